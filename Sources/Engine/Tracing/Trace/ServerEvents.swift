import ClusterModel
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Results

/// Tells what an engine's server does from what its worker does. They share a machine, and make the same observations.
struct ServerEvents: Sendable {
  /// The machines that are crashed or paused, and those that take no work. For lookup only.
  private var stopped: Set<MachineID> = []
  private var refusing: Set<MachineID> = []
  /// The ids of the work that a worker has begun. For lookup only.
  private var begun: Set<UInt64> = []

  /// Nil for a design without a server.
  init?(_ graph: Graph) {
    guard graph.nodes.contains(where: { $0.attemptKeeper == .server }) else { return nil }
  }

  /// Has to see every event, and changes its translation if it is the server's.
  mutating func attribute(_ traced: inout TraceEvent?, of event: Event<LabMachine>, in deployment: Deployment) {
    follow(event)
    if case .fired(let machine, let armed) = event, stopped.contains(machine),
      case .node(.alarm(_, _, let step)) = armed.timer
    {
      traced = TraceEvent(deployment.lane(of: machine), .serverStoredTimer)
      traced?.site = step
    }
    guard case .observed(let machine, .work(let observation)) = event, let node = deployment.node(at: machine),
      deployment.graph[node].attemptKeeper == .server
    else { return }
    let isStopped = stopped.contains(machine)
    if case .arrived(let unit, _) = observation {
      begun.insert(unit.workID)
    } else if case .accepted(let unit) = observation, isStopped || !begun.contains(unit.workID) {
      traced?.verb = .serverStoredStart
      traced?.key = deployment.graph.label(ofRoot: unit.root)
    } else if case .replied(let unit, nil) = observation, isStopped || !begun.contains(unit.workID) {
      traced?.detail = .byServer
    } else if case .signalled = observation, isStopped || refusing.contains(machine) {
      traced?.detail = .byServer
    }
  }

  private mutating func follow(_ event: Event<LabMachine>) {
    switch event {
    case .crashed(let machine, _, _), .paused(let machine): stopped.insert(machine)
    case .restarted(let machine), .resumed(let machine): stopped.remove(machine)
    case .refusing(let machine): refusing.insert(machine)
    case .accepting(let machine): refusing.remove(machine)
    case .observed, .sent, .delivered, .lost, .refused, .armed, .disarmed, .fired, .choiceOpened, .chosen,
      .choiceAbandoned, .writeStarted, .writeCompleted, .writeAbandoned, .severed, .healed:
      break
    }
  }
}
