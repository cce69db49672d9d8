package import ClusterModel
package import GraphNodes
import MachineContract
import Primitives

/// Actions as words, for run files: `deliver 3 17`, `fire 4 0`, `crash 2 keep`.
///
/// Machines are slots. An envelope is its slot and serial; a timer is its position among the timers of its machine and
/// an open choice its position among the choices, which is why reading one needs the cluster as it is just before the
/// action.
package enum ActionCode {
  package static func text(of action: Action<LabMachine>, in cluster: Cluster<LabMachine>) -> String {
    switch action {
    case .deliver(let id): "deliver \(text(of: id))"
    case .drop(let id): "drop \(text(of: id))"
    case .duplicate(let id): "duplicate \(text(of: id))"
    case .fire(let machine, let timer):
      "fire \(machine.raw) \(cluster[machine].timers.firstIndex { $0.timer == timer } ?? -1)"
    case .choose(let machine, let token, let option):
      "choose \(machine.raw) \(cluster[machine].choices.firstIndex { $0.token == token } ?? -1) \(option)"
    case .completeWrite(let machine): "sync \(machine.raw)"
    case .crash(let machine, .keepPending): "crash \(machine.raw) keep"
    case .crash(let machine, .losePending): "crash \(machine.raw) lose"
    case .crash(let machine, .wipeDisk): "crash \(machine.raw) wipe"
    case .restart(let machine): "restart \(machine.raw)"
    case .pause(let machine): "pause \(machine.raw)"
    case .resume(let machine): "resume \(machine.raw)"
    case .refuse(let machine): "refuse \(machine.raw)"
    case .accept(let machine): "accept \(machine.raw)"
    case .sever(let from, let to): "sever \(from.raw) \(to.raw)"
    case .heal(let from, let to): "heal \(from.raw) \(to.raw)"
    case .invoke(let machine, .trigger(let root)): "trigger \(machine.raw) \(root)"
    case .invoke(let machine, .tick(let firing)):
      "tick \(machine.raw) \(firing.handler.raw) \(firing.root) \(firing.isDurable ? "every" : "cron")"
    case .invoke(let machine, .poison(let step, let nth)): "poison \(machine.raw) \(step.raw) \(nth)"
    case .invoke(let machine, .loseResult(let step)): "lose \(machine.raw) \(step.raw)"
    case .invoke(let machine, .log): "ask \(machine.raw)"
    case .invoke(let machine, .change(let step)): "change \(machine.raw) \(step.raw)"
    case .invoke(let machine, .storeTwice(let nth)): "twice \(machine.raw) \(nth)"
    case .invoke(let machine, .startLate(let node, let delay)): "late \(machine.raw) \(node.raw) \(delay.microseconds)"
    case .invoke(let machine, .owner(let isAway)): "\(isAway ? "hold" : "claim") \(machine.raw)"
    case .invoke(let machine, .shutDown): "shutdown \(machine.raw)"
    case .invoke(let machine, .signal(let signal)):
      "signal \(machine.raw) \(signal.name.raw) \(signal.root) \(signal.id)"
    case .invoke(let machine, .recover(let operation)):
      ([verb(of: operation)] + ([UInt64(machine.raw)] + arguments(of: operation)).map(String.init))
        .joined(separator: " ")
    }
  }

  package static func beginsRecovery(_ text: String) -> Bool { text.prefix { $0 != " " } == verb(of: .begin) }

  package static func verb(of operation: RecoveryOperation) -> String {
    switch operation {
    case .begin: "recover"
    case .fix: "fix"
    case .redrive: "redrive"
    case .redriveSingly: "redrive-singly"
    case .redriveSome(_, _, let singly): singly ? "redrive-singly" : "redrive"
    case .resume, .resumeRun: "unsuspend"
    case .rerun: "rerun"
    }
  }

  private static func arguments(of operation: RecoveryOperation) -> [UInt64] {
    switch operation {
    case .begin, .fix, .resume: []
    case .resumeRun(let serial): [UInt64(serial)]
    case .redrive(let consumer), .redriveSingly(let consumer): [UInt64(consumer.raw)]
    case .redriveSome(let consumer, let messages, _): [UInt64(consumer.raw)] + messages
    case .rerun(let work, let event):
      [UInt64(work.handler.raw), work.root, work.path, work.strand.raw] + arguments(event, work.items)
    }
  }

  /// Saved runs end at the event. Where items follow, a number that is no name stands for a missing event.
  private static func arguments(_ event: NameID?, _ items: ItemPath) -> [UInt64] {
    let name = event.map { UInt64($0.raw) }
    return items == .none ? [name].compactMap(\.self) : [name ?? 1 << 16, items.raw]
  }

  package static func text(of id: EnvelopeID) -> String { "\(id.slot) \(id.serial)" }

  /// Nil for words that are no action, or name what this cluster does not have: files come from anywhere.
  package static func action(_ text: String, in cluster: Cluster<LabMachine>) -> Action<LabMachine>? {
    let words = text.split(separator: " ", omittingEmptySubsequences: false)
    guard let verb = words.first else { return nil }
    let reader = Reader(words: Array(words.dropFirst()), cluster: cluster)
    switch verb {
    case "deliver": return reader.envelope().map { .deliver($0) }
    case "drop": return reader.envelope().map { .drop($0) }
    case "duplicate": return reader.envelope().map { .duplicate($0) }
    case "fire": return reader.timer()
    case "choose": return reader.choice()
    case "sync": return reader.machine(of: 1).map { .completeWrite($0) }
    case "crash": return reader.crash()
    case "restart": return reader.machine(of: 1).map { .restart($0) }
    case "pause": return reader.machine(of: 1).map { .pause($0) }
    case "resume": return reader.machine(of: 1).map { .resume($0) }
    case "refuse": return reader.machine(of: 1).map { .refuse($0) }
    case "accept": return reader.machine(of: 1).map { .accept($0) }
    case "sever": return reader.link().map { .sever(from: $0, to: $1) }
    case "heal": return reader.link().map { .heal(from: $0, to: $1) }
    case "trigger", "tick", "poison", "twice", "shutdown", "late", "signal", "hold", "claim", "change", "lose":
      return reader.operation(verb)
    case "recover", "fix", "redrive", "redrive-singly", "unsuspend", "rerun": return reader.recovery(verb)
    default: return nil
    }
  }

  private struct Reader {
    let words: [Substring]
    let cluster: Cluster<LabMachine>

    func machine(at position: Int = 0, of count: Int) -> MachineID? {
      guard words.count == count, let raw = UInt16(words[position]), Int(raw) < cluster.slots.count else { return nil }
      return MachineID(raw: raw)
    }

    func envelope() -> EnvelopeID? {
      guard words.count == 2, let slot = UInt32(words[0]), let serial = UInt32(words[1]) else { return nil }
      return EnvelopeID(slot: slot, serial: serial)
    }

    func timer() -> Action<LabMachine>? {
      guard let machine = machine(of: 2), let position = Int(words[1]),
        cluster[machine].timers.indices.contains(position)
      else { return nil }
      return .fire(machine, cluster[machine].timers[position].timer)
    }

    func choice() -> Action<LabMachine>? {
      guard let machine = machine(of: 3), let position = Int(words[1]), let option = Int(words[2]),
        cluster[machine].choices.indices.contains(position)
      else { return nil }
      return .choose(machine, cluster[machine].choices[position].token, option: option)
    }

    func crash() -> Action<LabMachine>? {
      guard let machine = machine(of: 2) else { return nil }
      switch words[1] {
      case "keep": return .crash(machine, .keepPending)
      case "lose": return .crash(machine, .losePending)
      case "wipe": return .crash(machine, .wipeDisk)
      default: return nil
      }
    }

    func link() -> (MachineID, MachineID)? {
      guard let from = machine(of: 2), let to = machine(at: 1, of: 2) else { return nil }
      return (from, to)
    }

    private func tick(at node: NodeMachine) -> TimerFiring? {
      guard let handler = UInt16(words[1]), let root = UInt64(words[2]), root >> 40 == 0,
        words[3] == "every" || words[3] == "cron", case .tick(HandlerID(raw: handler), _) = RootNumber(root)
      else { return nil }
      let firing = TimerFiring(
        node: node.id, handler: HandlerID(raw: handler), root: root, isDurable: words[3] == "every")
      return node.has(firing) ? firing : nil
    }

    private func signal(at node: NodeMachine) -> Signal? {
      guard let name = UInt16(words[1]), let root = UInt64(words[2]), root >> 40 == 0, let id = UInt64(words[3]),
        node.awaits(NameID(raw: name))
      else { return nil }
      return Signal(fromOutside: NameID(raw: name), root: root, id: id)
    }

    func recovery(_ verb: Substring) -> Action<LabMachine>? {
      let numbers = words.compactMap { UInt64($0) }
      guard numbers.count == words.count, !words.isEmpty, let machine = machine(of: words.count) else { return nil }
      let (node, isBroker) = (cluster[machine].machine.node, cluster[machine].machine.broker != nil)
      let operation: RecoveryOperation? =
        switch (verb, words.count) {
        case ("recover", 1) where node != nil: .begin
        case ("fix", 1) where node != nil || isBroker: .fix
        case ("unsuspend", 1) where node != nil || isBroker: .resume
        case ("unsuspend", 2) where node != nil: UInt32(words[1]).map { .resumeRun(serial: $0) }
        case ("redrive", 2) where isBroker: UInt16(words[1]).map { .redrive(NodeID(raw: $0)) }
        case ("redrive-singly", 2) where isBroker: UInt16(words[1]).map { .redriveSingly(NodeID(raw: $0)) }
        case ("redrive", 3...) where isBroker, ("redrive-singly", 3...) where isBroker:
          UInt16(words[1]).map {
            .redriveSome(NodeID(raw: $0), messages: Array(numbers.dropFirst(2)), singly: verb == "redrive-singly")
          }
        case ("rerun", 5...7): node.flatMap { rerun(numbers, at: $0) }
        default: nil
        }
      return operation.map { .invoke(machine, .recover($0)) }
    }

    private func rerun(_ numbers: [UInt64], at node: NodeMachine) -> RecoveryOperation? {
      guard let handler = UInt16(words[1]).map(HandlerID.init(raw:)), let id = node.owner(of: handler),
        numbers[2] >> 40 == 0
      else { return nil }
      let items = ItemPath(raw: numbers.dropFirst(6).first ?? 0)
      let work = WorkUnit(
        node: id, handler: handler, root: numbers[2], path: numbers[3], trigger: 0, strand: StrandPath(raw: numbers[4]),
        items: items)
      return .rerun(work, event: words.dropFirst(5).first.flatMap { UInt16($0) }.map(NameID.init(raw:)))
    }

    /// Only nodes take ticks and poison, and only brokers store twice: anything else would trap.
    func operation(_ verb: Substring) -> Action<LabMachine>? {
      guard let first = words.first, let raw = UInt16(first), Int(raw) < cluster.slots.count else { return nil }
      let machine = MachineID(raw: raw)
      switch cluster[machine].machine {
      case .node where verb == "trigger" && words.count == 2, .broker where verb == "trigger" && words.count == 2:
        // Keys are packed above bit 40.
        guard let root = UInt64(words[1]), root >> 40 == 0 else { return nil }
        return .invoke(machine, .trigger(root: root))
      case .node(let node) where verb == "tick" && words.count == 4:
        return tick(at: node.shared).map { .invoke(machine, .tick($0)) }
      case .node(let node) where verb == "signal" && words.count == 4:
        return signal(at: node.shared).map { .invoke(machine, .signal($0)) }
      case .node(let node) where verb == "poison" && words.count == 3:
        guard let step = UInt16(words[1]), let nth = Int(words[2]), nth > 0, node.shared.has(StepID(raw: step))
        else { return nil }
        return .invoke(machine, .poison(StepID(raw: step), nth: nth))
      case .node(let node) where (verb == "change" || verb == "lose") && words.count == 2:
        guard let step = UInt16(words[1]), node.shared.has(StepID(raw: step)) else { return nil }
        return .invoke(machine, verb == "lose" ? .loseResult(StepID(raw: step)) : .change(StepID(raw: step)))
      case .node where (verb == "hold" || verb == "claim") && words.count == 1:
        return .invoke(machine, .owner(isAway: verb == "hold"))
      case .node where verb == "shutdown" && words.count == 1: return .invoke(machine, .shutDown)
      case .broker where verb == "twice" && words.count == 2:
        guard let nth = Int(words[1]), nth > 0 else { return nil }
        return .invoke(machine, .storeTwice(nth: nth))
      case .broker where verb == "late" && words.count == 3:
        guard let node = UInt16(words[1]), let delay = Int64(words[2]), delay >= 0 else { return nil }
        return .invoke(machine, .startLate(NodeID(raw: node), after: SimDuration(microseconds: delay)))
      case .node, .broker, .replica, .ideal, .database:
        return nil
      }
    }
  }
}
