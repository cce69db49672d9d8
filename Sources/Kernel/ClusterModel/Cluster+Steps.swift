import MachineContract
public import Primitives

// What a search has to know to compute a step once, and use it in other states.

extension Cluster {
  /// Does an action, and tells whether it was local: decided by the links and the slot of its own machine, and without
  /// effect on any other slot.
  ///
  /// - Returns: nil for an action that is not enabled.
  public mutating func applyTellingLocality(_ action: Action<M>) -> (events: [Event<M>], isLocal: Bool)? {
    var scratch = Scratch()
    let isAlone = machine(of: action).map { instances(of: $0).isEmpty } ?? true
    guard apply(action, into: &scratch) else { return nil }
    return (scratch.events, isAlone && !scratch.hasSentInstant && !scratch.events.contains(where: involvesOthers))
  }

  /// Where an action happens: for a message, at its receiver. Nil for one that is no longer in flight.
  public func machine(of action: Action<M>) -> MachineID? {
    switch action {
    case .deliver(let id), .drop(let id), .duplicate(let id): self[id]?.to
    case .fire(let machine, _), .choose(let machine, _, _), .completeWrite(let machine), .crash(let machine, _),
      .restart(let machine), .pause(let machine), .resume(let machine), .refuse(let machine), .accept(let machine),
      .sever(let machine, _), .heal(let machine, _), .invoke(let machine, _):
      machine
    }
  }

  /// Routing looks at all instances, and a bounce goes back to the sender.
  private func involvesOthers(_ event: Event<M>) -> Bool {
    if case .sent(let id) = event, let envelope = self[id] { return !instances(of: envelope.to).isEmpty }
    guard case .lost(let envelope, _) = event else { return false }
    return M.bounce(envelope.message, hasCrashed: self[envelope.to].status == .crashed) != nil
  }
}

extension Slot {
  /// Equal but for the counters that number timers, choices and writes. Stricter than equal fingerprints: the order of
  /// timers counts, and so does what a machine leaves out of its fingerprint.
  public func behaves(like other: Slot) -> Bool {
    (status, isPaused, isRefusing, incarnation) == (other.status, other.isPaused, other.isRefusing, other.incarnation)
      && machine == other.machine && store == other.store && pending == other.pending && ripe == other.ripe
      && timers.elementsEqual(other.timers) {
        ($0.timer, $0.range, $0.purpose, $0.isDurable) == ($1.timer, $1.range, $1.purpose, $1.isDurable)
      }
      && choices.elementsEqual(other.choices) {
        ($0.token, $0.weights, $0.purpose) == ($1.token, $1.weights, $1.purpose)
      }
      && held.elementsEqual(other.held) {
        ($0.message, $0.receiver, $0.purpose) == ($1.message, $1.receiver, $1.purpose)
          && $0.writesNeeded &- writesCompleted == $1.writesNeeded &- other.writesCompleted
      }
  }
}

extension Envelope: Fingerprintable {
  /// The same message as the nth that was ever sent.
  public func numbered(_ number: UInt32) -> Envelope {
    Envelope(id: EnvelopeID(slot: number, serial: number), from: from, to: to, message: message, purpose: purpose)
  }

  /// Left out: the id and the purpose, which no machine sees.
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(from)
    fingerprinter.feed(to)
    fingerprinter.feed(message)
  }
}
