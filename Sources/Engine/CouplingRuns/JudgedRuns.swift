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
  }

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
    return Run(plan: plan, requests: judgement.requests.map(\.outcome))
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
