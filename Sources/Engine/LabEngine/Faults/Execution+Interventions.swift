import ClusterModel
package import GraphNodes
import LabWorld
import LogContract
package import LogDescriptors
package import Primitives
import ProgressGraph
package import Simulation

/// How a person's interventions become what the simulator does.
extension Execution {
  package typealias Operation = PlannedFault<LabMachine>.Operation

  /// Arranges that the intervention is the next thing to happen.
  ///
  /// - Returns: false, with nothing changed, where there is nothing to do: what was to be healed works, the message has
  ///   arrived.
  package mutating func carryOut(_ intervention: Intervention) -> Bool {
    guard arrange(intervention) else { return false }
    if benchDriver != nil {
      benchDriver?.wrappedValue.scripted = nil
      watchRecovery(around: MachineID(0))
    }
    return true
  }

  private mutating func arrange(_ intervention: Intervention) -> Bool {
    switch intervention {
    case .fault(let fault):
      guard let planned = FaultPlanner(deployment: deployment).plan(fault) else { return false }
      inject(fault, planned)
      return true
    case .message(let fault, let code, _): return breakMessage(code, fault)
    case .heal(let scope): return heal(Reach(scope, in: deployment))
    case .withdraw(let position, _):
      guard pendingFaults.contains(position) else { return false }
      withdraw(fault: position)
      return true
    case .skipped: return true
    case .healAll: return heal(.everything)
    case .quiet:
      let pending = pendingFaults
      for position in pending { withdraw(fault: position) }
      return heal(.everything) || !pending.isEmpty
    case .input(let code, _):
      let actions = actions(ofInput: code).filter(simulator.cluster.allows)
      guard !actions.isEmpty else { return false }
      countInput()
      decide { for action in actions { $0.decide(.act(action)) } }
      if case .fire(let machine, .replica) = actions[0] { watchRecovery(around: machine) }
      if case .sever(let machine, _) = actions[0] { watchRecovery(around: machine) }
      return true
    case .next(let code, _):
      let cluster = simulator.cluster
      guard let next = simulator.upcoming.first(where: { ActionCode.text(of: $0.action, in: cluster) == code }) else {
        return false
      }
      decide { $0.bringForward(next) }
      return true
    }
  }

  // MARK: Inputs

  /// Besides an `ActionCode`, `isolate 3` cuts a machine off from the others of its log, and `ask 3 append c` is a
  /// request to a log that runs alone.
  private func actions(ofInput code: String) -> [Action<LabMachine>] {
    if let request = standaloneLog?.requests.first(where: { $0.code == code }) {
      return [.invoke(request.machine, .log(request.operation))]
    }
    guard let machine = deployment.allMachines.first(where: { Intervention.code(isolating: $0) == code }) else {
      return ActionCode.action(code, in: simulator.cluster).map { [$0] } ?? []
    }
    let others = deployment.placement(at: machine)?.replicas.filter { $0 != machine } ?? []
    return others.flatMap { [.sever(from: machine, to: $0), .sever(from: $0, to: machine)] }
  }

  /// Runs the timers of a machine's log for as long as it may need to recover, even if no work waits for it.
  private mutating func watchRecovery(around machine: MachineID) {
    guard let log = deployment.placement(at: machine) else { return }
    decide { simulator in
      simulator.disturb(machine)
      simulator.stayAwake(until: simulator.now + LabMachine.settlingTime(of: log.specification))
    }
  }

  // MARK: Messages

  private mutating func breakMessage(_ code: String, _ fault: MessageFault) -> Bool {
    guard case .deliver(let id)? = ActionCode.action("deliver " + code, in: simulator.cluster),
      let envelope = simulator.cluster[id], let from = end(envelope.from), let to = end(envelope.to)
    else { return false }
    switch fault {
    case .drop: decide { $0.decide(.act(.drop(id))) }
    case .duplicate: decide { $0.decide(.act(.duplicate(id))) }
    case .delay(let delay): decide { $0.decide(.postpone(id, by: delay)) }
    case .reorder:
      guard let lead = lead(of: id) else { return false }
      decide { $0.decide(.postpone(id, by: lead)) }
    }
    note(Fault(kind: .message(fault, .link(from: from, to: to)), point: .at(simulator.now), text: ""))
    watchRecovery(around: max(envelope.from, envelope.to))
    return true
  }

  private func end(_ machine: MachineID) -> FaultTarget? {
    if let node = deployment.node(at: machine) { return .node(node) }
    if let replica = deployment.target(ofReplica: machine) { return replica }
    return deployment.brokers.firstIndex(of: machine).map { .channel(ChannelID($0)) }
  }

  /// How long before the next message on the same way this one would arrive; nil where none follows it.
  private func lead(of id: EnvelopeID) -> SimDuration? {
    guard let envelope = simulator.cluster[id] else { return nil }
    let arrivals = simulator.upcoming.compactMap { upcoming -> (id: EnvelopeID, instant: SimInstant)? in
      guard case .deliver(let other) = upcoming.action, let flying = simulator.cluster[other],
        flying.from == envelope.from, flying.to == envelope.to
      else { return nil }
      return (other, upcoming.instant)
    }
    guard let position = arrivals.firstIndex(where: { $0.id == id }), position + 1 < arrivals.count else { return nil }
    return arrivals[position + 1].instant - arrivals[position].instant
  }

  // MARK: Healing

  /// Which machines and links a person means.
  struct Reach {
    /// Nil for all.
    private var machines: Set<MachineID>? = []
    private var link: Set<MachineID>?

    init(_ scope: HealScope, in deployment: Deployment) {
      let graph = deployment.graph
      func all(_ isMeant: (MachineID) -> Bool) -> Set<MachineID> { Set(deployment.allMachines.filter(isMeant)) }
      func owned(by place: Edge.End?) -> Set<MachineID> { all { place != nil && deployment.owner(of: $0) == place } }
      func named(_ name: String) -> Set<MachineID> {
        let node = graph.node(named: name)
        return all { deployment.address(of: $0) == name || node != nil && deployment.node(at: $0) == node }
      }
      switch scope {
      case .machine(let name): machines = named(name)
      case .node(let name): machines = owned(by: graph.node(named: name).map { .node($0) })
      case .channel(let name): machines = owned(by: graph.channel(named: name).map { .channel($0) })
      case .link(let from, let to): link = named(from).union(named(to))
      case .address(let name): machines = named(name).union(all { deployment.address(of: $0).hasPrefix(name + "/") })
      }
    }

    init(machines: Set<MachineID>? = [], link: Set<MachineID>? = nil) { (self.machines, self.link) = (machines, link) }
    static let everything = Reach(machines: nil)

    func covers(_ machine: MachineID) -> Bool { machines?.contains(machine) ?? true }

    func covers(from: MachineID, to: MachineID) -> Bool {
      if let link { return link.isSuperset(of: [from, to]) }
      return covers(from) || covers(to)
    }

    /// True for what changes a machine or a link that is meant.
    func covers(_ operation: Operation) -> Bool {
      switch operation {
      case .act(.crash(let machine, _)), .act(.restart(let machine)), .act(.pause(let machine)),
        .act(.resume(let machine)), .act(.refuse(let machine)), .act(.accept(let machine)), .slow(let machine, _),
        .jump(let machine, _), .drain(let machine):
        covers(machine)
      case .act(.sever(let from, let to)), .act(.heal(let from, let to)): covers(from: from, to: to)
      case .act(.deliver), .act(.drop), .act(.duplicate), .act(.fire), .act(.choose), .act(.completeWrite),
        .act(.invoke), .postpone:
        false
      }
    }
  }

  private mutating func heal(_ reach: Reach) -> Bool {
    let remedies = remedies(for: reach)
    guard !remedies.isEmpty else { return false }
    let injector = simulator.injector
    let planner = FaultPlanner(deployment: deployment)
    for position in faults.indices where lasts(position) {
      guard let injections = planner.plan(faults[position])?.injections,
        injections.contains(where: { reach.covers($0.operation) })
      else { continue }
      end(fault: position)
    }
    decide { simulator in
      simulator.withdraw { fault, operation in injector.hasInjected(fault) && reach.covers(operation) }
      for remedy in remedies { simulator.decide(remedy) }
    }
    return true
  }

  /// True for a fault that has struck and is yet to end, or never ends.
  private func lasts(_ position: Int) -> Bool {
    guard let number = witness.number(at: position), simulator.injector.hasInjected(number) else { return false }
    return !faults[position].kind.isFiniteOutage || simulator.scheduledInjections.contains { $0.fault == number }
  }

  /// What makes everything work again that is broken now.
  func remedies(for reach: Reach) -> [Operation] {
    let cluster = simulator.cluster
    var remedies: [Operation] = []
    for machine in cluster.machineIDs where reach.covers(machine) {
      let slot = cluster[machine]
      if slot.status == .crashed { remedies.append(.act(.restart(machine))) }
      if slot.isPaused { remedies.append(.act(.resume(machine))) }
      if slot.isRefusing { remedies.append(.act(.accept(machine))) }
      if simulator.slowness(of: machine) > .zero { remedies.append(.slow(machine, by: .zero)) }
    }
    for link in cluster.severedLinks where reach.covers(from: link.from, to: link.to) {
      remedies.append(.act(.heal(from: link.from, to: link.to)))
    }
    // A clock that jumped shows nowhere but in the jump back that is still to come.
    for injection in simulator.scheduledInjections
    where simulator.injector.hasInjected(injection.fault) && reach.covers(injection.operation) {
      if case .jump = injection.operation { remedies.append(injection.operation) }
    }
    return remedies
  }

  /// Positions of the faults that have not struck and still may.
  package var pendingFaults: [Int] {
    let unstruck = unstruck
    return faults.indices.filter { position in
      !isWithdrawn(position) && witness.number(at: position) != nil && unstruck.contains(faults[position])
        && !faults[position].liesInWait
    }
  }
}

extension Fault {
  /// Arranged at the very start: the machines know of it, and nobody can take it back.
  package var liesInWait: Bool {
    if case .message(.duplicate, .channel) = kind { true } else { kind.isPoison }
  }
}

extension Cluster<LabMachine> {
  /// Whether an action changes anything in this state.
  fileprivate func allows(_ action: Action<LabMachine>) -> Bool {
    var copy = self
    var scratch = Scratch()
    return copy.apply(action, into: &scratch)
  }
}

extension Intervention {
  package static func code(isolating machine: MachineID) -> String { "isolate \(machine.raw)" }
}

extension StandaloneRequest {
  /// A stored intervention has a colon before its text, so none may be in its code.
  package var code: String { "ask \(machine.raw) \(words.replacing(":", with: ""))" }
}
