import Primitives
import ProgressGraph

/// Recognizes a run that does not terminate: a loop of events that feeds itself, or retries while nothing is broken.
///
/// Such a run goes on without new work after the last trigger and the last fault. Its horizon may be years away.
struct Patience: Sendable {
  /// For how many actions a run may do so. Nil for a load so large that only the step limit ends the run.
  var steps: Int?
  private let lastTrigger: SimInstant
  /// The last step at which a trigger was yet to come, a fault not over, or new work found.
  private var disturbedAt = 0

  /// Allows steps for every trigger, and for every execution of a step that loops and fan-outs can make of it.
  init(with load: Load, in graph: Graph, lastTrigger: SimInstant = .start) {
    let limit = Execution.leastStepLimit
    let executions = graph.stepIDs.reduce(0) { min(limit, $0 + graph.mostExecutions(of: $1)) }
    let allowed = 250_000 + (2_000 + 50 * executions) * load.count
    steps = load.count <= 1_000 && allowed < limit ? allowed : nil
    self.lastTrigger = lastTrigger
  }

  var lastStep: Int { steps.map { disturbedAt + $0 } ?? .max }

  func isOver(at step: Int) -> Bool { steps.map { step - disturbedAt >= $0 } ?? false }

  @inline(__always)
  mutating func note(_ step: RunStep, endOfFaults: SimInstant, hasNewWorkSince: (Int) -> Bool) {
    guard let allowed = steps else { return }
    if step.time <= max(lastTrigger, endOfFaults) {
      disturbedAt = step.number
      // The backlog of a long fault may take more actions to drain than it took to build.
      if step.time > lastTrigger { steps = max(allowed, 2 * disturbedAt) }
    } else if step.number - disturbedAt == allowed, hasNewWorkSince(disturbedAt + allowed / 2) {
      disturbedAt = step.number
    }
  }
}
