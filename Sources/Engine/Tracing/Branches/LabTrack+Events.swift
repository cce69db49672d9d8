package import ClusterModel
package import GraphNodes
import LabEngine
package import Primitives
import Simulation

extension LabTrack {
  /// The machine whose state or inbox an event changes.
  package func machine(of event: Event<LabMachine>) -> MachineID? {
    switch event {
    case .sent(let id): execution.simulator.cluster.receiver(of: id)
    case .delivered(let envelope), .lost(let envelope, _), .refused(let envelope): envelope.to
    case .armed(let machine, _), .disarmed(let machine, _), .fired(let machine, _), .choiceOpened(let machine, _),
      .chosen(let machine, _, _), .choiceAbandoned(let machine, _), .writeStarted(let machine, _),
      .writeCompleted(let machine, _), .writeAbandoned(let machine, _), .crashed(let machine, _, _),
      .restarted(let machine), .paused(let machine), .resumed(let machine), .refusing(let machine),
      .accepting(let machine), .observed(let machine, _):
      machine
    case .severed, .healed: nil
    }
  }
}
