import LogContract
import MachineContract
public import Primitives
import ProgressGraph

/// Signals and replies to messages: to a wait of the node itself, or over the network to another node's.
///
/// Whoever sends one goes on when the waiting node has it, and until then says it again, under one id.
extension NodeMachine {
  // MARK: Sending

  func performSignal(
    _ name: NameID, key: NameID?, _ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox
  ) {
    if units[unit].attempts.awaited == 0 { units.setAwaited(derivedID(step, unit), at: unit) }
    guard let target = deployment.waits.routes.target(of: name, from: id) else {
      return completeStep(unit, into: &out)
    }
    let root = units[unit].work.root
    let isUnshared = key.map(isFresh) ?? false
    let value = isUnshared ? nil : deployment.value(of: key, for: Lineage(root: root)).packed
    // Without a key, a signal is for the work that sends it, and so for its item.
    let items = key == nil ? units[unit].work.items : graph.items(units[unit].work.items, deciding: key)
    units[unit].phase = .storing
    send(
      Signal(id: units[unit].attempts.awaited, name: name, key: value, root: root, items: items), to: target, unit,
      into: &out)
  }

  /// The reply to the message that started the unit. It has an id of its own for each message, so that a redelivery
  /// replies the same again.
  func sendReply(_ unit: UnitHandle, into out: inout LabOutbox) {
    guard let address = units[unit].trigger.replyTo ?? top(of: unit).flatMap({ units[$0].trigger.replyTo }) else {
      preconditionFailure("nobody asked for a reply")
    }
    // A strand may outlive the unit that was asked, and still has to say again what is not confirmed.
    units[unit].trigger.replyTo = address
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(units[unit].work.trigger)
    fingerprinter.feed(address)
    let root = units[unit].work.root
    units.setAwaited(fingerprinter.value, at: unit)
    if units[unit].phase != .replying { units[unit].attempts.repeats = 0 }
    units[unit].phase = .replying
    send(
      Signal(
        id: fingerprinter.value, name: address.name, key: KeyValue(field: nil, root: root).packed, root: root,
        items: units[unit].work.items),
      to: address.node, unit, into: &out)
  }

  private func send(
    _ signal: Signal, to target: NodeID, _ unit: UnitHandle, into out: inout LabOutbox
  ) {
    if target == id { return accept(signal, from: .unit(units[unit].serial), into: &out) }
    out.send(.signal(signal), to: deployment.machine(of: target))
    repeatLater(unit, into: &out)
  }

  // MARK: Confirmed

  /// The waiting node has what this unit sent.
  func signalArrived(_ unit: UnitHandle, into out: inout LabOutbox) {
    if units[unit].phase == .replying {
      units[unit].hasReplied = true
      if let top = top(of: unit) { units[top].hasReplied = true }
    }
    guard currentStep(of: unit) == nil else { return completeStep(unit, into: &out) }
    // What a finished unit still had to say is said.
    if units[unit].phase == .replying {
      conclude(unit, into: &out)
    } else {
      recordEnd(unit, into: &out)
    }
  }

  /// Everything is done. Before the end is recorded and the trigger acknowledged, whoever waits for this unit has what
  /// it waits for: the sender of its message a reply, and a run of the node itself its input.
  func conclude(_ unit: UnitHandle, into out: inout LabOutbox) {
    if units[unit].trigger.replyTo != nil, !units[unit].hasReplied { return sendReply(unit, into: &out) }
    guard let name = deployment.waits.input(of: units[unit].work.handler) else {
      return recordEnd(unit, into: &out)
    }
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(units[unit].work.handler)
    fingerprinter.feed(node.work == .none ? freshID() : units[unit].identity)
    let root = units[unit].work.root
    let key = deployment.value(of: deployment.waits.key(ofInput: units[unit].work.handler), for: Lineage(root: root))
    units[unit].phase = .storing
    units.setAwaited(fingerprinter.value, at: unit)
    send(
      Signal(
        id: fingerprinter.value, name: name, key: key.packed, root: root,
        items: units[unit].trigger.work.items),
      to: id, unit, into: &out)
  }

  // MARK: Receiving

  /// True where this node has a wait of this name.
  public func awaits(_ name: NameID) -> Bool { deployment.waits.routes.isAwaited(name, at: id) }

  /// Signals that no wait has taken.
  public var unreadSignals: Int { signals.unread.count }

  /// Takes a signal in once, whoever sends it how often. A durable node confirms what its journal holds.
  func accept(_ signal: Signal, from sender: SignalBox.Sender, into out: inout LabOutbox) {
    // Whoever is not told asks again.
    guard phase != .recovering else { return }
    if signals.isKnown(signal.id) { return confirm(signal, to: sender, into: &out) }
    let isWorkerAway = server.worker == .stopped
    guard isWorkerAway || !signals.joins(signal, sender) else { return }
    noteOrder(of: signal, from: sender)
    if isDropped(signal) {
      signals.discard(signal)
      announce(signal, into: &out)
      return confirm(signal, to: sender, into: &out)
    }
    if isWorkerAway {
      server.signals.append(signal)
      announce(signal, into: &out)
      return confirm(signal, to: sender, into: &out)
    }
    guard node.work == .durable else { return receive(signal, [sender], into: &out) }
    signals.record(signal, for: sender)
    journal?.append(.signalled(signal), into: &out)
  }

  /// The server has confirmed this signal, so a wait need not wait for the journal, where it precedes the wait's end.
  func receive(stored signal: Signal, into out: inout LabOutbox) {
    guard !signals.isKnown(signal.id) else { return }
    if !signals.joins(signal, .outside) {
      signals.record(signal, for: .outside)
      journal?.append(.signalled(signal), into: &out)
    }
    if stored(.signalTaken, of: signal.id) != nil { return signals.discard(signal) }
    if signals.insert(signal) { passToWait(signal, into: &out) }
  }

  /// True for a signal that is not kept for later, while no unit has come to its wait.
  private func isDropped(_ signal: Signal) -> Bool {
    guard node.handlers.contains(where: { deployment.program(of: $0).unbufferedSignals.contains(signal.name) }) else {
      return false
    }
    return !units.handles().contains { unit in
      guard [.ready, .journaling(.wait), .choosing, .waiting].contains(units[unit].phase),
        let (_, wait) = currentWait(of: unit), isInTime(signal, for: unit)
      else { return false }
      return signal.completes(wait.signals, for: units[unit].work.lineage, in: deployment)
    }
  }

  func recorded(_ signal: Signal, into out: inout LabOutbox) {
    receive(signal, signals.recorded(signal), into: &out)
  }

  private func receive(
    _ signal: Signal, _ senders: [SignalBox.Sender], into out: inout LabOutbox
  ) {
    if signals.insert(signal) { announce(signal, into: &out) }
    for sender in senders { confirm(signal, to: sender, into: &out) }
    passToWait(signal, into: &out)
  }

  private func passToWait(_ signal: Signal, into out: inout LabOutbox) {
    if let unit = units.first(where: { isWaiting($0, for: signal) }),
      takeSignal(among: [signal.name], for: unit) != nil
    {
      endWait(unit, with: signal, into: &out)
    }
  }

  func announce(_ signal: Signal, into out: inout LabOutbox) {
    out.observe(.signalled(ReceivedSignal(id: signal.id, name: signal.name, node: id, root: signal.root)))
  }

  private func confirm(
    _ signal: Signal, to sender: SignalBox.Sender, into out: inout LabOutbox
  ) {
    switch sender {
    case .machine(let machine): out.send(.stored(message: signal.id), to: machine)
    case .unit(let serial):
      guard let unit = units.handle(of: serial), units[unit].attempts.awaited == signal.id else { return }
      signalArrived(unit, into: &out)
    case .outside: break
    }
  }
}
