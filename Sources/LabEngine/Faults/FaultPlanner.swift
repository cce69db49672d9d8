import ClusterModel
import GraphNodes
import LabWorld
import MachineContract
import Primitives
import ProgressGraph
import Simulation

/// Turns the faults of a file into what a simulator carries out on the machines of a deployment.
struct FaultPlanner {
  let deployment: Deployment

  /// Nil for a fault on a machine that does not exist: an ideal log has no replica to break, a table without a source
  /// no job.
  func plan(_ fault: Fault) -> PlannedFault<LabMachine>? {
    switch fault.kind {
    case .crash(let target, let restart, let disk):
      guard let machine = machine(of: target) else { return nil }
      var injections = [PlannedFault<LabMachine>.Injection(.act(.crash(machine, fate(disk))))]
      if let restart { injections.append(.init(after: restart, .act(.restart(machine)))) }
      return PlannedFault(trigger(of: fault), injections)
    case .pause(let target, let length):
      guard let machine = machine(of: target) else { return nil }
      return lasting(length, fault, .act(.pause(machine)), .act(.resume(machine)))
    case .down(let node, let length):
      let machine = deployment.machine(of: node)
      return lasting(length, fault, .act(.refuse(machine)), .act(.accept(machine)))
    case .slow(let node, let delay, let length):
      let machine = deployment.machine(of: node)
      return lasting(length, fault, .slow(machine, by: delay), .slow(machine, by: .zero))
    case .skew(let node, let distance, let length):
      let machine = deployment.machine(of: node)
      return lasting(length, fault, .jump(machine, by: distance), .jump(machine, by: .zero - distance))
    case .poison(let step):
      let machine = deployment.machine(of: deployment.graph[deployment.graph[step].handler].node)
      return PlannedFault(.at(.start), [.init(.act(.invoke(machine, .poison(step, nth: fault.nth))))])
    case .partition(let left, let right, let isOneWay, let length):
      return partition(left, right, isOneWay: isOneWay, length, fault)
    case .message(.duplicate, .channel(let channel)):
      let broker = deployment.broker(of: channel)
      return PlannedFault(.at(.start), [.init(.act(.invoke(broker, .storeTwice(nth: fault.nth))))])
    case .message(let kind, let link):
      return pattern(of: link).map { PlannedFault(.message($0, nth: fault.nth, kind)) }
    }
  }

  /// The machine that a fault names; nil for a replica that the deployment does not have.
  func machine(of target: FaultTarget) -> MachineID? {
    switch target {
    case .node(let node): return deployment.machine(of: node)
    case .channel(let channel): return deployment.brokers[channel.index]
    case .logReplica(let channel, let number): return replica(number, of: .channel(channel))
    case .journalReplica(let node, let number): return replica(number, of: .journal(node))
    }
  }

  private func replica(_ number: Int, of owner: Deployment.LogOwner) -> MachineID? {
    guard let placement = deployment.placements.first(where: { $0.owner == owner }), !placement.isIdeal,
      placement.replicas.indices.contains(number - 1)
    else { return nil }
    return placement.replicas[number - 1]
  }

  private func fate(_ disk: DiskFate) -> CrashFate {
    switch disk {
    case .keep: .keepPending
    case .loseUnsynced: .losePending
    case .wipe: .wipeDisk
    }
  }

  private func trigger(of fault: Fault) -> PlannedFault<LabMachine>.Trigger {
    if case .at(let instant) = fault.point { return .at(instant) }
    return .observed(ObservationPattern(fault.point), nth: fault.nth)
  }

  private func lasting(
    _ length: SimDuration, _ fault: Fault, _ begin: PlannedFault<LabMachine>.Operation,
    _ end: PlannedFault<LabMachine>.Operation
  ) -> PlannedFault<LabMachine> {
    PlannedFault(trigger(of: fault), [.init(begin), .init(after: length, end)])
  }

  private func partition(
    _ left: FaultTarget, _ right: FaultTarget, isOneWay: Bool, _ length: SimDuration, _ fault: Fault
  ) -> PlannedFault<LabMachine>? {
    guard let left = machine(of: left), let right = machine(of: right) else { return nil }
    var injections: [PlannedFault<LabMachine>.Injection] = [.init(.act(.sever(from: left, to: right)))]
    if !isOneWay { injections.append(.init(.act(.sever(from: right, to: left)))) }
    injections.append(.init(after: length, .act(.heal(from: left, to: right))))
    if !isOneWay { injections.append(.init(after: length, .act(.heal(from: right, to: left)))) }
    return PlannedFault(trigger(of: fault), injections)
  }

  /// Between two ends every message counts; on a channel, what it delivers.
  private func pattern(of link: FaultLink) -> MessagePattern<LabMachine>? {
    switch link {
    case .link(let from, let to):
      guard let from = machine(of: from), let to = machine(of: to) else { return nil }
      return linkPattern(from: from, to: to)
    case .channel(let channel):
      let consumers = deployment.consumers[channel.index].map { deployment.machine(of: $0) }
      return MessagePattern(from: [deployment.broker(of: channel)], to: consumers) { message, _ in
        if case .node(.deliver) = message { true } else { false }
      }
    }
  }

  /// A file knows nodes and edges, not the engine: a request that the engine makes on a node's behalf is a message from
  /// that node.
  private func linkPattern(from: MachineID, to: MachineID) -> MessagePattern<LabMachine> {
    guard let engine = deployment.engine.map({ deployment.broker(of: $0) }), from != engine else {
      return MessagePattern(from: [from], to: [to]) { _, _ in true }
    }
    let graph = deployment.graph
    return MessagePattern(from: [from, engine], to: [to]) { message, sender in
      guard sender == engine else { return true }
      guard case .node(.request(let request)) = message else { return false }
      return graph[graph[request.step].handler].node.raw == from.raw
    }
  }
}
