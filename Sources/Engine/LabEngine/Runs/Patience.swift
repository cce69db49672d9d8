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
    let untilDeadlines = 50 * Self.attemptsUntilDeadlines(in: graph) * load.count
    steps = load.count <= 1_000 && allowed + untilDeadlines < limit ? allowed + untilDeadlines : nil
    self.lastTrigger = lastTrigger
  }

  /// Unlimited retries under a `within` end, but only after this many attempts.
  private static func attemptsUntilDeadlines(in graph: Graph) -> Int {
    guard graph.steps.contains(where: { $0.within != nil }) else { return 0 }
    let attempts = graph.stepIDs.compactMap { step -> Int? in
      let deadline = graph.scopes(of: step).compactMap { graph[$0].within?.finite }.min()
      guard let deadline, ErrorKind.allCases.contains(where: { graph.retry(of: step, after: $0) == .forever }) else {
        return nil
      }
      let pause = max(.milliseconds(1), graph.backoff(of: step).wait(afterRetries: 100))
      return Int(deadline.microseconds / pause.microseconds)
    }
    return min(attempts.max() ?? 0, Execution.leastStepLimit)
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
