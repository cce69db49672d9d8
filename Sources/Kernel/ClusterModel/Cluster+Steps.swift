import MachineContract
public import Primitives

// Support for a search that computes a step once and reuses it in other states.

extension Cluster {
  public enum StepScope: Sendable {
    case notEnabled
    /// It depended only on the links and its own machine's state, and changed no other machine.
    case local
    case global
  }

  public mutating func applyReportingScope(_ action: Action<M>, into scratch: inout Scratch) -> StepScope {
    let isAlone = machine(of: action).map { instances(of: $0).isEmpty } ?? true
    guard apply(action, into: &scratch) else { return .notEnabled }
    let isLocal = isAlone && !scratch.record.hasReachedOthers && !scratch.events.contains(where: involvesOthers)
    return isLocal ? .local : .global
  }

  /// The machine at which an action happens: for a message, its receiver. Nil if the message is no longer in flight.
  public func machine(of action: Action<M>) -> MachineID? {
    switch action {
    case .deliver(let id), .drop(let id), .duplicate(let id): self[id]?.to
    case .fire(let machine, _), .choose(let machine, _, _), .completeWrite(let machine), .crash(let machine, _),
      .restart(let machine), .pause(let machine), .resume(let machine), .refuse(let machine), .accept(let machine),
      .sever(let machine, _), .heal(let machine, _), .invoke(let machine, _):
      machine
    }
  }

  /// Whether an event involves other machines: routing reads all instances, and a bounce returns to the sender.
  private func involvesOthers(_ event: Event<M>) -> Bool {
    if case .sent(let id) = event, let envelope = self[id] { return !instances(of: envelope.to).isEmpty }
    guard case .lost(let envelope, _) = event else { return false }
    return M.bounce(envelope.message, hasCrashed: self[envelope.to].status == .crashed) != nil
  }
}

extension Slot {
  /// Whether two machine states are equal except for the counters that number timers, choices and writes. Stricter than
  /// equal fingerprints: it also compares timer order and the state that a machine omits from its fingerprint.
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
  /// A copy of the envelope with a new id, as if its message were the `number`th one sent in the run.
  public func numbered(_ number: UInt32) -> Envelope {
    Envelope(id: EnvelopeID(slot: number, serial: number), from: from, to: to, message: message, purpose: purpose)
  }

  /// Fingerprints the envelope without its id and its scheduling `purpose`, because no machine can see either.
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(from)
    fingerprinter.feed(to)
    fingerprinter.feed(message)
  }
}
