import ClusterModel
package import GraphNodes
package import Primitives
package import ProgressGraph
package import Simulation

/// Turns the faults of a file into what a simulator carries out on the machines of a deployment.
package struct FaultPlanner {
  private typealias Operation = PlannedFault<LabMachine>.Operation

  package let deployment: Deployment

  package init(deployment: Deployment) {
    self.deployment = deployment
  }
  private var graph: Graph { _read { yield deployment.graph } }

  /// Nil for a fault on a machine that does not exist: an ideal log has no replica to break, a table without a source
  /// no job.
  package func plan(_ fault: Fault) -> PlannedFault<LabMachine>? {
    var planned = planOperations(of: fault)
    planned?.shortensBackoffs = fault.shortensBackoffs
    return planned
  }

  private func planOperations(of fault: Fault) -> PlannedFault<LabMachine>? {
    guard graph.logAlone == nil || fault.hitsOnlyReplicas else { return nil }
    switch fault.kind {
    case .crash(let target, let restart, let disk):
      if case .node(let node) = target, fault.instance != nil, graph[node].instances > 1, graph[node].machineCount == 1
      {
        return plan(fault, ofOneOwnerIn: node, away: min(restart ?? .forever, graph[node].takeover), disk)
      }
      func crash(_ machine: MachineID) -> (Operation, Operation) {
        (.act(.crash(machine, fate(disk, at: machine))), .act(.restart(machine)))
      }
      if case .logReplica(let channel, _) = target, graph[channel].isOneProcess, let replica = machine(of: target) {
        // The replica is first, because a search reads from the first crash whether any write was lost.
        return plan(fault, [replica, deployment.broker(of: channel)].map(crash), for: restart)
      }
      return plan(fault, on: target, for: restart, crash)
    case .pause(let target, let length):
      return plan(fault, on: target, for: length) { (.act(.pause($0)), .act(.resume($0))) }
    case .down(let node, let length):
      var planned = plan(fault, on: .node(node), for: length) { (.act(.refuse($0)), .act(.accept($0))) }
      guard fault.point == .at(.start), fault.instance == nil || graph[node].instances == 1 else { return planned }
      for topic in graph.topicsReadFromLatest(by: node) {
        planned?.injections.insert(
          .init(.act(.invoke(deployment.broker(of: topic), .startLate(node, after: length)))), at: 0)
      }
      return planned
    case .slow(let node, let delay, let length):
      return plan(fault, on: .node(node), for: length) { (.slow($0, by: delay), .slow($0, by: .zero)) }
    case .skew(let node, let distance, let length):
      return plan(fault, on: .node(node), for: length) { (.jump($0, by: distance), .jump($0, by: .zero - distance)) }
    case .poison(let step):
      let machine = deployment.machine(of: deployment.graph[deployment.graph[step].handler].node)
      return PlannedFault(.at(.start), [.init(.act(.invoke(machine, .poison(step, nth: fault.nth))))])
    case .lostResult(let step):
      let machine = deployment.machine(of: graph[graph[step].handler].node)
      let beginning = ObservationPattern(.before(.step(step)), at: nil)
      return PlannedFault(.observed(beginning, nth: fault.nth), [.init(.act(.invoke(machine, .loseResult(step))))])
    case .partition(let left, let right, let isOneWay, let length):
      return plan(fault, cuts(from: left, to: right) + (isOneWay ? [] : cuts(from: right, to: left)), for: length)
    case .message(.duplicate, .channel(let channel)):
      let broker = deployment.broker(of: channel)
      return PlannedFault(.at(.start), [.init(.act(.invoke(broker, .storeTwice(nth: fault.nth))))])
    case .message(let kind, let link):
      return pattern(of: link).map { PlannedFault(.message($0, nth: fault.nth, kind)) }
    case .deploy(let node, let grace, let changes): return plan(fault, deployOf: node, grace: grace, changes: changes)
    case .hold(let target, let until, let times, let length):
      return plan(fault, holdAt: target, until: until, times: times, length: length)
    case .redrive(let channel): return plan(fault, redriveOf: channel)
    }
  }

  /// First fixes every node that the records can reach, or poison would park them again.
  private func plan(_ fault: Fault, redriveOf channel: ChannelID) -> PlannedFault<LabMachine> {
    let index = GraphIndex(graph)
    let nodes = eachOnce(index.handlers(below: [index.vertex(of: channel)]).map { graph[$0].node })
    let operations: [(MachineID, RecoveryOperation)] =
      nodes.map { (deployment.machine(of: $0), .fix) }
      + deployment.consumers[channel.index].map { (deployment.broker(of: channel), .redrive($0)) }
    return PlannedFault(
      fault.isRedriveAtRest ? .manual : trigger(of: fault, countedAt: nil),
      operations.map { .init(.act(.invoke($0, .recover($1)))) })
  }

  /// The times are the latest: the simulator brings the rest forward when an instance has drained.
  private func plan(_ fault: Fault, deployOf node: NodeID, grace: SimDuration, changes: StepID?)
    -> PlannedFault<LabMachine>
  {
    var planned = PlannedFault<LabMachine>(trigger(of: fault, countedAt: nil))
    var start = SimDuration.zero
    for machine in deployment.machines(of: node) {
      let restart = start + fault.kind.duration
      planned.injections.append(.init(after: start, .drain(machine)))
      if !deployment.channelsRequeued(by: node).isEmpty {
        planned.injections.append(.init(after: start + grace, .act(.invoke(machine, .shutDown))))
      }
      planned.injections += [
        .init(after: start + grace, .act(.crash(machine, .keepPending))),
        .init(after: restart, .act(.restart(machine))), .init(after: restart, .act(.accept(machine))),
      ]
      if let changes, !graph[node].isPinned {
        planned.injections.append(.init(after: restart, .act(.invoke(machine, .change(changes)))))
      }
      start = restart
    }
    return planned
  }

  private func plan(_ fault: Fault, holdAt target: FaultTarget, until: StepID?, times: Int, length: SimDuration?)
    -> PlannedFault<LabMachine>
  {
    typealias Sign = PlannedHold<LabMachine>.Sign
    let end: Sign = until.map { graph[$0].row == nil ? .point(.after(.step($0))) : .access($0) } ?? .arrival
    // A firing that is held back is not late, so no row may age meanwhile.
    let hasAges = deployment.sharedRows.longestAge > .zero || graph.rows.contains { $0.expires != nil }
    let hold = PlannedHold(
      at: machines(of: target), from: fault.point == .at(.start) ? .arrival : .point(fault.point), nth: fault.nth,
      until: end, times: times, length: length, lifetimeOfRows: LateRequests.lifetimes(in: deployment).max() ?? .zero,
      freezesFor: { if case .invoke(_, .tick) = $0 { hasAges } else { false } })
    return PlannedFault(.hold(hold))
  }

  private func trigger(of fault: Fault, countedAt machine: MachineID?) -> PlannedFault<LabMachine>.Trigger {
    if case .at(let instant) = fault.point { return .at(instant) }
    return .observed(ObservationPattern(fault.point, at: machine), nth: fault.nth)
  }

  /// Of a journal or a checkpoint another instance becomes the owner, and goes on as after a restart. That of a journal
  /// starts new runs after a second, however long the open ones have to wait.
  private func plan(_ fault: Fault, ofOneOwnerIn node: NodeID, away: SimDuration, _ disk: DiskFate)
    -> PlannedFault<LabMachine>?
  {
    let machine = deployment.machine(of: node)
    let restart = graph[node].work == .durable ? min(away, .seconds(1)) : away
    var planned = plan(fault, on: .node(node), for: restart.finite) {
      (.act(.crash($0, fate(disk, at: $0))), .act(.restart($0)))
    }
    guard away > restart else { return planned }
    planned?.injections.append(.init(after: restart, .act(.invoke(machine, .owner(isAway: true)))))
    if away != .forever {
      planned?.injections.append(.init(after: away, .act(.invoke(machine, .owner(isAway: false)))))
    }
    return planned
  }

  /// The machine that a fault names; nil for a replica that the deployment does not have.
  package func machine(of target: FaultTarget) -> MachineID? {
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

  private func fate(_ disk: DiskFate, at machine: MachineID) -> CrashFate {
    switch disk {
    case .keep: deployment.placement(at: machine)?.specification.buffersInMemory == true ? .losePending : .keepPending
    case .loseUnsynced: .losePending
    case .wipe: .wipeDisk
    }
  }

  private func machines(of target: FaultTarget, instance: Int? = nil) -> [MachineID] {
    guard case .node(let node) = target else { return machine(of: target).map { [$0] } ?? [] }
    let all = deployment.machines(of: node)
    return instance.map { [all[min($0, all.count) - 1]] } ?? all
  }

  private func plan(
    _ fault: Fault, on target: FaultTarget, for length: SimDuration?,
    _ operations: (MachineID) -> (Operation, Operation)
  ) -> PlannedFault<LabMachine>? {
    let machines = machines(of: target, instance: fault.instance)
    return plan(fault, machines.map(operations), for: length, countedAt: fault.instance == nil ? nil : machines.first)
  }

  /// - Parameters:
  ///   - operations: what begins the fault and what ends it, for each machine or link.
  ///   - length: nil for one that never ends.
  private func plan(
    _ fault: Fault, _ operations: [(Operation, Operation)], for length: SimDuration?,
    countedAt machine: MachineID? = nil
  ) -> PlannedFault<LabMachine>? {
    guard !operations.isEmpty else { return nil }
    var planned = PlannedFault<LabMachine>(trigger(of: fault, countedAt: machine), operations.map { .init($0.0) })
    if let length { planned.injections += operations.map { .init(after: length, $0.1) } }
    return planned
  }

  private func cuts(from: FaultTarget, to: FaultTarget) -> [(Operation, Operation)] {
    machines(of: from).flatMap { from in
      machines(of: to).map { (.act(.sever(from: from, to: $0)), .act(.heal(from: from, to: $0))) }
    }
  }

  /// Between two ends every message counts; on a channel, what it delivers.
  private func pattern(of link: FaultLink) -> MessagePattern<LabMachine>? {
    switch link {
    case .link(let from, let to):
      let (senders, receivers) = (machines(of: from), machines(of: to))
      return senders.isEmpty || receivers.isEmpty ? nil : linkPattern(from: senders, to: receivers)
    case .channel(let channel):
      let consumers = deployment.consumers[channel.index].flatMap(deployment.machines)
      return MessagePattern(from: [deployment.broker(of: channel)], to: consumers) { message, _ in
        if case .node(.deliver) = message { true } else { false }
      }
    }
  }

  /// A file knows nodes and edges, not the engine: a request that the engine makes on a node's behalf is a message from
  /// that node.
  private func linkPattern(from: [MachineID], to: [MachineID]) -> MessagePattern<LabMachine> {
    guard let engine = deployment.engine.map({ deployment.broker(of: $0) }), from != [engine] else {
      return MessagePattern(from: from, to: to) { _, _ in true }
    }
    let graph = deployment.graph
    return MessagePattern(from: from + [engine], to: to) { message, sender in
      guard sender == engine else { return true }
      guard case .node(.request(let request)) = message else { return false }
      return graph[graph[request.step].handler].node.raw == from[0].raw
    }
  }
}

extension Graph {
  /// A node that is down from the very start has no position in these, and misses what they get meanwhile.
  package func topicsReadFromLatest(by node: NodeID) -> [ChannelID] {
    eachOnce(self[node].handlers.flatMap { self[$0].channels }).filter {
      self[$0].kind == .topic && reader(node, of: $0).start == .latest
    }
  }
}

extension Fault {
  var isRedriveAtRest: Bool { kind.isRedrive && point == .at(.start) }

  fileprivate var hitsOnlyReplicas: Bool {
    guard case .at = point else { return false }
    return kind.keyword.has(.unreachable)
      && kind.targets.allSatisfy { if case .logReplica = $0 { true } else { false } }
  }
}
