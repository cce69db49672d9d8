import MachineContract
public import Primitives

/// Messages and links.
extension Cluster {
  /// Does the action `.deliver`.
  @inline(__always)
  public mutating func deliver(_ id: EnvelopeID, into scratch: inout Scratch) -> Bool {
    scratch.begin()
    return deliver(id, scratch.record)
  }

  mutating func deliver(_ id: EnvelopeID, _ record: ActionRecord<M>) -> Bool {
    guard let header = envelopes.header(of: id), !waitsForResume(.deliver(id), of: header.to) else { return false }
    let mayFail = !severedLinks.isEmpty || self[header.to].status == .crashed || self[header.to].isRefusing
    if mayFail, failToDeliver(id, record) { return true }
    if record.options.isTraced, let envelope = self[id] { record.note(.delivered(envelope)) }
    record.end(header.purpose)
    let message = envelopes.remove(id)
    if record.options.keepsCause, let (root, path) = M.work(in: message) {
      record.cause = (header.to, .work(root: root, path: path))
    }
    if !services.isEmpty { countComing(message, to: header.to, -1) }
    step(header.to, header.purpose, endsAction: true, record) {
      $0.machine.step(receiving: message, from: header.from, into: &$1)
    }
    return true
  }

  /// Returns false, with nothing changed, if the receiver takes the message.
  @inline(never)
  private mutating func failToDeliver(_ id: EnvelopeID, _ record: ActionRecord<M>) -> Bool {
    guard let envelope = self[id] else { return false }
    let isSevered = isSevered(from: envelope.from, to: envelope.to)
    if !isSevered, serverTakes(.message(envelope.message, from: envelope.from), at: envelope.to) { return false }
    if isSevered || self[envelope.to].status == .crashed {
      discard(envelope, as: .lost(envelope, isSevered ? .linkSevered : .receiverCrashed), record)
      bounce(envelope.message, from: envelope.from, to: envelope.to, record)
      reportLoss(of: envelope, record)
      return true
    }
    guard self[envelope.to].isRefusing, let refusal = M.refusal(of: envelope.message) else { return false }
    discard(envelope, as: .refused(envelope), record)
    post(refusal, from: envelope.to, to: envelope.from, envelope.purpose, record)
    return true
  }

  private mutating func bounce(_ message: M.Message, from: MachineID, to: MachineID, _ record: ActionRecord<M>) {
    guard self[from].isRunning, let notice = M.bounce(message, hasCrashed: self[to].status == .crashed) else { return }
    step(from, .message(notice, from: to), .work, record)
  }

  /// A connection needs both ways.
  mutating func deliverInstant(from sender: MachineID, _ record: ActionRecord<M>) {
    record.hasReachedOthers = true
    let first = record.instant.removeFirst()
    guard !record.instant.isEmpty else { return deliverInstant(first.message, from: sender, to: first.to, record) }
    // The receiver's own zero-latency messages come before the rest of these.
    var rest: [(message: M.Message, to: MachineID)] = []
    while !record.instant.isEmpty { rest.append(record.instant.removeFirst()) }
    deliverInstant(first.message, from: sender, to: first.to, record)
    for next in rest { deliverInstant(next.message, from: sender, to: next.to, record) }
  }

  private mutating func deliverInstant(
    _ message: M.Message, from sender: MachineID, to addressee: MachineID, _ record: ActionRecord<M>
  ) {
    let receiver = services.isEmpty ? addressee : route(message, from: sender, to: addressee)
    if self[receiver].isRefusing, M.refusal(of: message) != nil { return }
    guard self[receiver].isRunning, !isSevered(from: sender, to: receiver), !isSevered(from: receiver, to: sender)
    else {
      return bounce(message, from: sender, to: receiver, record)
    }
    step(receiver, .work, record) { $0.machine.step(receiving: message, from: sender, into: &$1) }
  }

  mutating func drop(_ id: EnvelopeID, _ record: ActionRecord<M>) -> Bool {
    guard let envelope = self[id] else { return false }
    discard(envelope, as: .lost(envelope, .dropped), record)
    reportLoss(of: envelope, record)
    return true
  }

  mutating func duplicate(_ id: EnvelopeID, _ record: ActionRecord<M>) -> Bool {
    guard let envelope = self[id] else { return false }
    record.outbox.messages.append(envelope.message)
    let keepsReceiver = M.routing(of: envelope.message) == .ordered
    postNext(from: envelope.from, to: envelope.to, keepsReceiver: keepsReceiver, envelope.purpose, record)
    return true
  }

  private mutating func discard(_ envelope: Envelope<M>, as event: Event<M>, _ record: ActionRecord<M>) {
    _ = envelopes.remove(envelope.id)
    if !services.isEmpty { countComing(envelope.message, to: envelope.to, -1) }
    record.end(envelope.purpose)
    record.note(event)
  }

  mutating func countComing(_ message: M.Message, to machine: MachineID, _ change: Int) {
    guard !services[machine.index].isEmpty else { return }
    let routing = M.routing(of: message)
    if routing != .direct, routing != .toOwner { coming[machine.index] += change }
  }

  /// Precondition: no machine is in a step, so the outbox has no message.
  mutating func post(
    _ message: __owned M.Message, from: MachineID, to: MachineID, _ purpose: TimerPurpose, _ record: ActionRecord<M>
  ) {
    record.outbox.messages.append(message)
    postNext(from: from, to: to, purpose, record)
  }

  /// Moves the next message of the outbox into the network.
  @inline(never)
  mutating func postNext(
    from: MachineID, to: MachineID, keepsReceiver: Bool = false, _ purpose: TimerPurpose, _ record: ActionRecord<M>
  ) {
    var (to, purpose) = (to, purpose)
    if !services.isEmpty, !services[to.index].isEmpty {
      to = admit(record.outbox.messages[0], from: from, toInstanceOf: to, keepsReceiver: keepsReceiver)
    }
    if purpose == .background, M.isWork(record.outbox.messages[0]) { purpose = .work }
    let id = envelopes.insert(from: from, to: to, purpose, record.outbox.messages.removeFirst())
    record.cues.append(.sent(id, purpose))
    record.trace(.sent(id))
  }

  /// Picks the instance that gets a message, and counts the message as its load.
  @inline(never)
  private mutating func admit(
    _ message: M.Message, from: MachineID, toInstanceOf service: MachineID, keepsReceiver: Bool
  ) -> MachineID {
    let instance = keepsReceiver ? service : route(message, from: from, to: service)
    countComing(message, to: instance, 1)
    return instance
  }

  public func isSevered(from: MachineID, to: MachineID) -> Bool {
    !severedLinks.isEmpty && severedLinks.contains(Link(from: from, to: to))
  }

  mutating func sever(_ link: Link, _ record: ActionRecord<M>) -> Bool {
    guard !severedLinks.contains(link) else { return false }
    severedLinks.insert(link, at: severedLinks.firstIndex { link < $0 } ?? severedLinks.count)
    record.note(.severed(from: link.from, to: link.to))
    for machine in [link.from, link.to] { record.cues.append(.disturbed(machine)) }
    return true
  }

  mutating func heal(_ link: Link, _ record: ActionRecord<M>) -> Bool {
    guard let position = severedLinks.firstIndex(of: link) else { return false }
    severedLinks.remove(at: position)
    record.note(.healed(from: link.from, to: link.to))
    for machine in [link.from, link.to] { record.cues.append(.disturbed(machine)) }
    return true
  }
}
