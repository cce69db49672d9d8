package import ClusterModel
package import GraphNodes
package import MachineContract
package import Primitives
package import ProgressGraph
import Properties

extension WorkJudge {
  /// Shows the judge what an action did, as far as it may see it.
  ///
  /// - Returns: what was observed of work, for whoever else looks at it.
  @discardableResult
  package mutating func take(
    _ event: Event<LabMachine>, in deployment: Deployment, step: Int, at instant: SimInstant
  ) -> WorkObservation? {
    switch event {
    case .observed(let machine, .work(let observation)):
      observe(observation, on: machine, step: step, at: instant)
      return observation
    case .crashed(let machine, _, _):
      if let node = deployment.node(at: machine) { noteLostMemory(of: node, on: machine, step: step) }
      return nil
    case .observed, .sent, .delivered, .lost, .refused, .armed, .disarmed, .fired, .choiceOpened, .chosen,
      .choiceAbandoned, .writeStarted, .writeCompleted, .writeAbandoned, .restarted, .paused, .resumed, .refusing,
      .accepting, .severed, .healed:
      return nil
    }
  }
}

extension Judgement {
  /// Of the anomalies that violate an expectation, sorted, each once. A caller told "failed" where the work must
  /// complete is lost work.
  package var violatingCodes: [AnomalyCode] { Set(violations.map(\.cause.code)).sorted() }
}
