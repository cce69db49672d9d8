import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results

/// Repeats the runs of edited designs on the unedited one, each once.
struct Reruns: Sendable {
  /// What one run does to the unedited design.
  struct Damage: Sendable {
    let violations: [FailureID]
    /// Also what breaks no expectation.
    let harms: [FailureID]
  }

  let graph: Graph
  private let deployment: Deployment
  private let options: RunOptions
  private let known = SharedCache<RunSpecification.Key, Damage?>()

  init(on graph: Graph, _ options: RunOptions) {
    self.graph = graph
    self.options = options
    deployment = Deployment(graph, logs: options.logs.deployed)
  }

  /// Nil if its faults do not fit or never strike. Discard all answers once `pace` has stopped one.
  func damage(of run: RunSpecification, pace: () -> Pace) -> Damage? {
    known.value(for: run.key) {
      let deployed = deployment.graph
      guard let judgement = FailingRun(run, in: deployed, options).judgement(on: deployment, pace: pace) else {
        return nil
      }
      let violations = judgement.violations.map { FailureID($0.cause, in: deployed) }
      // A request that is stuck can have lost work too.
      let losses = judgement.anomalies.filter { $0.code == .lost && !$0.isExcused }.map { FailureID($0, in: deployed) }
      let harms = Harm.all(in: judgement, of: deployed).map(\.failure)
      return Damage(violations: violations, harms: harms + violations.filter { $0.code == .partial } + losses)
    }
  }
}
