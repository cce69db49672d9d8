import LogContract
import MachineContract
import Primitives
import ProgressGraph

/// Accepts records: deduplicates repeated sends, and forwards copies to subscribed queues.
extension BrokerMachine {
  /// Stores a sent record. A resend that arrives while the original is still being written is always deduplicated.
  func store(_ message: ChannelMessage, for sender: MachineID, into out: inout LabOutbox) {
    if let position = storing.firstIndex(.sentID, message.id) {
      if !storing[position].senders.contains(sender) { storing[position].senders.append(sender) }
    } else if recognises(message) {
      if !answersInsteadOfConfirming(message) { out.send(.stored(message: message.id), to: sender) }
      if let failure = results[message.id] { answerCaller(of: message, failure, into: &out) }
    } else if refusesRecords {
      // A full channel sends no confirmation, so the sender retries.
      out.observe(.overflowed(channel, root: message.root))
    } else {
      var record = message
      while known.contains(record.id) { record.id = record.id.fingerprint }
      storing.append(PendingPut(message: record, senders: [sender]))
      log.append(.message(record), into: &out)
    }
  }

  /// Stores a record whose sender is not part of the design. Until it is in the log, nothing is owed for it.
  func storeFromOutside(root: UInt64, into out: inout LabOutbox) {
    guard !isReading, case .channel(channel, let event) = deployment.graph.entryPoint(ofRoot: root)?.source else {
      return
    }
    guard !refusesRecords else { return out.observe(.overflowed(channel, root: root)) }
    let lineage = Lineage(root: root)
    out.announce(lineage, starting: deployment.sharedRows.createdByChannel[channel.index], in: deployment)
    let key = settings.key.map { deployment.value(of: $0, for: lineage).packed }
    let record = ChannelMessage(
      id: root.fingerprint, channel: channel, root: root, path: channel.fingerprint, key: key, event: event,
      effect: nil, isCompensation: false)
    storing.append(PendingPut(message: record, senders: []))
    log.append(.message(record), into: &out)
  }

  private func recognises(_ message: ChannelMessage) -> Bool {
    switch memory(for: message) {
    case .none: false
    case .forever: known.contains(message.id)
    case .window, .session: recent.contains(message.id ^ message.session)
    }
  }

  func remember(_ message: ChannelMessage, into out: inout LabOutbox) {
    switch memory(for: message) {
    case .none, .forever: break
    case .session: recent.insert(message.sentID ^ message.session)
    case .window(let length):
      recent.insert(message.sentID)
      out.armDurably(.dedup(message.sentID), after: .exactly(length), purpose: .expiry)
    }
  }

  /// How long the broker deduplicates a send: forever for reliable calls, forwarded records and exactly-once streams.
  private func memory(for message: ChannelMessage) -> SendMemory {
    if message.isUncommitted { return .session }
    guard let sender = message.effect?.unit.node else { return .forever }
    return isStream(sender) && deployment.graph[sender].guarantee == .exactlyOnce
      ? .forever : deployment[channel].sendMemory
  }

  // MARK: Copies

  /// Copies a topic's record to subscribed queues, in order to FIFO ones. The queues deduplicate resent copies.
  func forward(_ message: ChannelMessage, into out: inout LabOutbox) {
    for queue in deployment.subscribers[channel.index] {
      var copy = message
      (copy.id, copy.channel, copy.effect) = ((message.id ^ queue.fingerprint).fingerprint, queue, nil)
      copy.key =
        deployment.graph[queue].key.map { deployment.value(of: $0, for: message.lineage).packed } ?? message.key
      let isNext = forwarding.firstIndex(.channel, UInt64(queue.raw)) == nil
      forwarding.append(copy)
      if isNext {
        forwardNext(to: queue, into: &out)
      } else if !deployment.graph[queue].isFifo {
        out.send(.put(copy), to: deployment.broker(of: queue))
      }
    }
  }

  func forwarded(_ id: UInt64, into out: inout LabOutbox) {
    guard let position = forwarding.firstIndex(.id, id) else { return }
    forwardingRepeats = 0
    let queue = forwarding.remove(at: position).channel
    if deployment.graph[queue].isFifo { forwardNext(to: queue, into: &out) }
    if forwarding.isEmpty { out.disarm(.forwarding) }
  }

  func forwardAgain(into out: inout LabOutbox) {
    forwardingRepeats = min(forwardingRepeats + 1, NodeMachine.mostRepeats)
    for queue in deployment.subscribers[channel.index] { forwardNext(to: queue, into: &out) }
  }

  private func forwardNext(to queue: ChannelID, into out: inout LabOutbox) {
    guard let next = forwarding.firstIndex(.channel, UInt64(queue.raw)) else { return }
    for copy in deployment.graph[queue].isFifo ? [next] : forwarding.positions(.channel, UInt64(queue.raw)) {
      out.send(.put(forwarding[copy]), to: deployment.broker(of: queue))
    }
    out.arm(.forwarding, after: .exactly(NodeMachine.pause(after: forwardingRepeats)))
  }
}
