package import GraphNodes
package import LabEngine
import Primitives
package import ProgressGraph
package import Properties
package import Results
import Searching
import Simulation

/// What a known run shows when it is made again without a trace, often on an edited design.
package struct Replay {
  /// The deployed one, to which the judgement refers.
  let graph: Graph
  package let judgement: Judgement
  let findings: [SearchTally.Finding]
  let steps: Int
  /// False if it was cut before its end, so that it proves no failure absent.
  package let isComplete: Bool
  /// The faults that never struck.
  package let unstruck: [Fault]

  /// Nil if `pace` has stopped it.
  package init?(_ plan: RunPlan, on deployment: Deployment, seed: UInt64, pace: () -> Pace) {
    var run = Execution(deployment, load: plan.load, faults: plan.faults, choices: plan.choices, seed: seed)
    run.finishSkippingLoops(pace: pace)
    guard !run.isStopped else { return nil }
    graph = deployment.graph
    judgement = run.judgement
    findings = SearchTally.findings(in: judgement)
    steps = run.simulator.steps
    isComplete = run.isComplete
    unstruck = run.unstruck
  }

  /// False if a fault other than a hold never struck.
  var hasAllFaults: Bool { unstruck.allSatisfy(\.kind.isHold) }

  func failure(of finding: SearchTally.Finding) -> FailureID { FailureID(finding.code, finding.subject(in: graph)) }

  func finding(reportedAs violation: ViolationReport) -> SearchTally.Finding? {
    findings.first { $0.isReported(as: violation, in: graph) }
  }
}

extension SearchTally.Finding {
  func isReported(as violation: ViolationReport, in graph: Graph) -> Bool {
    code == violation.code && (anomaly == nil) == violation.isCleanFailure && breaksRidesOut == violation.breaksRidesOut
      && subject(in: graph) == violation.subject
  }
}
