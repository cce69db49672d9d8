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
  /// The latest decision, until its wait has set an alarm.
  @Boxed private var intention: TraceEvent? = nil
  /// The alarms that stand for a person's answer, and not for a timeout. For lookup only.
  private var answers: [NodeTimer: TraceEvent.Subject] = [:]

  /// Nil for a design without a server.
  init?(_ graph: Graph) {
    guard graph.nodes.contains(where: { $0.attemptKeeper == .server }) else { return nil }
  }

  /// Has to see every event, and changes its translation if it is the server's.
  mutating func attribute(_ traced: inout TraceEvent?, of event: Event<LabMachine>, in deployment: Deployment) {
    follow(event)
    if case .observed(_, .work(.chose)) = event { intention = traced }
    if case .armed(_, let armed) = event, case .node(let timer) = armed.timer, case .alarm(_, _, let step) = timer,
      intention?.site == step, let asked = intention.take()
    {
      answers[timer] = asked.verb == .willBeAnswered ? asked.subject : nil
    }
    if case .fired(let machine, let armed) = event, stopped.contains(machine), case .node(let timer) = armed.timer {
      traced = stored(timer, at: deployment.lane(of: machine))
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

  private func stored(_ timer: NodeTimer, at lane: TraceEvent.Lane) -> TraceEvent? {
    if case .within = timer { return TraceEvent(lane, .serverStoredTimer) }
    guard case .alarm(_, _, let step) = timer else { return nil }
    var event = TraceEvent(lane, .serverStoredTimer, answers[timer])
    event.site = step
    return event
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
