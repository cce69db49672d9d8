import ClusterModel
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph

/// The crashes of one interleaving as faults, each at the point of its node's work that came last before it.
struct PathCrashes {
  let deployment: Deployment
  private(set) var faults: [Fault] = []
  /// Both by machine.
  private var counts: [[FaultPoint: Int]]
  private var latest: [FaultPoint?]

  init(deployment: Deployment) {
    self.deployment = deployment
    latest = Array(repeating: nil, count: deployment.firstReplica)
    counts = Array(repeating: [:], count: deployment.firstReplica)
  }

  mutating func note(_ action: Action<LabMachine>) {
    guard case .crash(let machine, _) = action, let node = deployment.node(at: machine) else { return }
    let point = latest[machine.index] ?? .at(.start)
    var fault = Fault(
      kind: .crash(.node(node), restart: .seconds(1), disk: .keep), point: point,
      nth: counts[machine.index][point] ?? 1, text: "")
    fault.instance = deployment.instance(at: machine)
    fault.text = FaultText(graph: deployment.graph).text(of: fault)
    faults.append(fault)
  }

  mutating func read(_ events: [Event<LabMachine>]) {
    for event in events {
      guard case .observed(let machine, .work(let observation)) = event, machine.index < latest.count,
        let point = point(of: observation)
      else { continue }
      counts[machine.index][point, default: 0] += 1
      latest[machine.index] = point
    }
  }

  private func point(of observation: WorkObservation) -> FaultPoint? {
    if case .arrived(let unit, _) = observation { return .before(.work(unit.node)) }
    if case .began(_, let step) = observation { return .before(.step(step)) }
    if case .performed(let unit, let step) = observation, deployment.graph[unit.node].work == .durable {
      return .during(.step(step))
    }
    if case .waiting(_, let step) = observation { return .during(.step(step)) }
    if case .ended(_, let step) = observation { return .after(.step(step)) }
    if case .finished(let unit) = observation { return .after(.work(unit.node)) }
    return nil
  }
}
