import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Searching
import Simulation

/// Judges the runs of an `OutageStudy` as `run` would, and keeps what they violate.
final class JudgedRuns {
  struct Run {
    let plan: RunPlan
    let requests: [RequestOutcome]
    /// One of `requests` stands for all that ended alike.
    let requestCount: Int

    var owesWork: Bool { requests.contains(where: \.isOwed) }
  }

  static let mostStepsUnderLoad = 1_000_000

  let deployment: Deployment
  let seed: UInt64
  let pace: () -> Pace
  private(set) var tally: SearchTally
  private let hasJitteredLimit: Bool

  init(_ deployment: Deployment, seed: UInt64, pace: @escaping () -> Pace) {
    self.deployment = deployment
    self.seed = seed
    self.pace = pace
    tally = SearchTally(deployment.graph)
    hasJitteredLimit = deployment.graph.hasJitteredLimit
  }

  /// The fault with unlucky backoffs, if those can matter.
  func unlucky(_ fault: Fault) -> Fault { fault.shorteningBackoffs(hasJitteredLimit, in: deployment.graph) }

  /// Runs a load until its first rest, without judging it.
  func execute(_ faults: [Fault], under load: Load) -> ObservedRun {
    ObservedRun(
      unobserved: RunPlan(name: "load", load: load, faults: faults, outcome: nil), in: deployment,
      blankJudge: WorkJudge(graph: deployment.graph, same: load.same), seed: seed, mostSteps: Self.mostStepsUnderLoad,
      pace: pace)
  }

  /// Nil if the run or its recovery was cut.
  func judge(_ run: ObservedRun) -> Run? {
    guard run.execution.isComplete else { return nil }
    var execution = run.execution
    execution.recoveryMode = .ifItFails
    execution.finish(pace: pace)
    guard execution.isComplete else { return nil }
    var plan = run.plan
    // The command of the run is shorter without a setting that changed nothing.
    if !execution.simulator.hasShortenedBackoff {
      plan.faults = plan.faults.map { $0.shorteningBackoffs(false, in: deployment.graph) }
    }
    let judgement = execution.judgement
    tally.take(judgement, of: plan, in: execution, seed: seed)
    let count = judgement.requests.reduce(0) { $0 + $1.count }
    return Run(plan: plan, requests: judgement.requests.map(\.outcome), requestCount: count)
  }
}

extension Fault {
  fileprivate func shorteningBackoffs(_ shortens: Bool, in graph: Graph) -> Fault {
    var fault = self
    fault.shortensBackoffs = shortens
    fault.text = FaultText(graph: graph).text(of: fault)
    return fault
  }
}
