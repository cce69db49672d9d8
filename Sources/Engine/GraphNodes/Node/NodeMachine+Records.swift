import MachineContract
import Primitives
import ProgressGraph

/// The records of one attempt beside the one in hand. They are worked on one after the other, in one unit's place.
struct Batch: Equatable, Sendable, Fingerprintable {
  let channel: ChannelID
  /// The next one last.
  var rest: [Arrival]
  /// Neither is reported yet.
  var done: [Unit.Lease] = []
  var failed: [Unit.Lease] = []
  /// Where a failure holds up its own key only: those of `rest` and of the record in hand, and those that have failed.
  var keys: [UInt64] = []
  var failedKeys: Set<UInt64> = []
  /// One `max_runtime` covers all of them.
  var isTimed = false

  func holds(_ lease: Unit.Lease) -> Bool {
    done.contains(lease) || failed.contains(lease) || rest.contains { $0.lease == lease }
  }

  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(rest)
    fingerprinter.feed(done)
    fingerprinter.feed(failed)
    fingerprinter.feed(isTimed)
  }
}

/// A node as a reader: takes deliveries, and tells the broker what became of them.
extension NodeMachine {
  mutating func take(_ delivery: Delivery, into out: inout Outbox<NodeMachine>) {
    let channel = delivery.message.channel
    guard let handler = node.handlers.first(where: { graph[$0].triggers.contains(.channel(channel)) })
    else { preconditionFailure("\(node.name) does not consume this channel") }
    if isStream, recognises(delivery.position, delivery, into: &out) { return }
    // The broker counts on the room of all instances, also of those that are away. One that has none does not fetch.
    if node.machineCount > 1, !hasRoom, graph[channel].counts != .calls, delivery.follows == nil,
      inbox.count >= graph.reader(handler, of: channel).prefetch
    {
      return out.send(
        .gaveUp(channel: channel, lease: delivery.lease, wasRefused: true), to: deployment.broker(of: channel))
    }
    var first = arrival(of: delivery, at: handler)
    guard !delivery.others.isEmpty else { return admit(first, into: &out) }
    let others = delivery.others.map { arrival(of: $0, at: handler) }
    // A start is acknowledged as soon as it is in the journal, whatever becomes of the others.
    guard node.work != .durable || node.acknowledgement == .end else {
      for arrival in [first] + others { admit(arrival, into: &out) }
      return
    }
    first.batch = Batch(channel: channel, rest: others.reversed())
    if graph[channel].kind == .topic, graph[channel].order == .key {
      first.batch?.keys = ([delivery] + delivery.others).reversed().map { $0.message.key ?? $0.message.id }
    }
    admit(first, into: &out)
  }

  private func arrival(of delivery: Delivery, at handler: HandlerID) -> Arrival {
    let message = delivery.message
    let work = WorkUnit(
      node: id, handler: handler, root: message.root, path: message.path, trigger: message.id, strand: message.strand)
    // An upsert leaves the same row, under whichever id a repeated send was stored.
    let identity = isStream && journal != nil ? message.sentID : message.id
    return Arrival(
      work: work, identity: identity, event: message.event, isCompensation: message.isCompensation,
      attempt: delivery.attempt, lease: Unit.Lease(channel: message.channel, number: delivery.lease),
      origin: isStream ? delivery.position : nil, replyTo: message.replyTo, memory: startMemory(hasKey: false))
  }

  /// True for a record beyond the `concurrency` of its reader, which may be lower than that of the node.
  func isPrefetched(_ arrival: Arrival) -> Bool {
    guard let channel = arrival.lease?.channel,
      let limit = graph[arrival.work.handler].readers.first(where: { $0.channel == channel && $0.prefetch > 0 })?
        .concurrency
    else { return false }
    return units.count { $0.strand == nil && $0.trigger.lease?.channel == channel } >= limit
  }

  func holds(_ lease: Unit.Lease) -> Bool {
    func has(_ arrival: Arrival) -> Bool { arrival.lease == lease || arrival.batch?.holds(lease) == true }
    // Newest first: a worker that hangs can have thousands of expired deliveries ahead of the one that is asked for.
    return units.contains { has($0.trigger) } || uncommitted.contains(lease) || inbox.reversed().contains(where: has)
  }

  /// Reports the unit's record, or keeps that for the end of its batch.
  ///
  /// - Returns: the next record of the batch.
  mutating func report(_ unit: Int, hasFailed: Bool, isKilled: Bool, into out: inout Outbox<NodeMachine>) -> Arrival? {
    let (lease, handler) = (units[unit].trigger.lease, units[unit].work.handler)
    guard var batch = units[unit].trigger.batch.take() else {
      if let lease { if hasFailed { giveUp(lease, into: &out) } else { acknowledge(lease, for: handler, into: &out) } }
      return nil
    }
    let reader = graph.reader(handler, of: batch.channel)
    let key = batch.keys.popLast() ?? 0
    if hasFailed { batch.failedKeys.insert(key) }
    if let lease {
      if hasFailed || reader.partial == .rest && batch.failedKeys.contains(key) {
        batch.failed.append(lease)
      } else {
        batch.done.append(lease)
      }
    }
    if isKilled || hasFailed && reader.partial == .all {
      batch = Batch(
        channel: batch.channel, rest: [], failed: batch.done + batch.failed + batch.rest.reversed().compactMap(\.lease))
    }
    if batch.rest.isEmpty || reader.partial != .all && reader.commit != .batch {
      for lease in batch.done { acknowledge(lease, for: handler, into: &out) }
      batch.done = []
    }
    guard var next = batch.rest.popLast() else {
      for lease in batch.failed { giveUp(lease, into: &out) }
      return nil
    }
    // The acknowledgement of the first was for all.
    if node.acknowledgement == .before { next.lease = nil }
    next.batch = batch
    return next
  }

  /// A record that joins an earlier run has no unit to carry its batch: the others go on one by one.
  mutating func dissolve(_ batch: Batch?, of handler: HandlerID, into out: inout Outbox<NodeMachine>) {
    guard let batch else { return }
    for lease in batch.done { acknowledge(lease, for: handler, into: &out) }
    for lease in batch.failed { giveUp(lease, into: &out) }
    for arrival in batch.rest.reversed() { admit(arrival, into: &out) }
  }

  func giveUp(_ lease: Unit.Lease, into out: inout Outbox<NodeMachine>) {
    out.send(
      .gaveUp(channel: lease.channel, lease: lease.number, wasRefused: false), to: deployment.broker(of: lease.channel))
  }

  mutating func acknowledge(_ lease: Unit.Lease, for handler: HandlerID, into out: inout Outbox<NodeMachine>) {
    let broker = deployment.broker(of: lease.channel)
    let reader = graph.reader(handler, of: lease.channel)
    if reader.prefetch > 0, graph[lease.channel].isOrdered {
      out.send(.instant(.done(lease: lease.number)), to: broker)
    }
    guard case .every(let interval) = reader.commit else {
      return out.send(.acknowledge(channel: lease.channel, lease: lease.number), to: broker)
    }
    if !uncommitted.contains(where: { $0.channel == lease.channel }) {
      out.arm(.commit(lease.channel), after: .exactly(interval))
    }
    uncommitted.append(lease)
    out.send(.processed(channel: lease.channel, lease: lease.number), to: broker)
  }

  mutating func commitPositions(in channel: ChannelID, into out: inout Outbox<NodeMachine>) {
    for lease in uncommitted where lease.channel == channel {
      out.send(.acknowledge(channel: channel, lease: lease.number), to: deployment.broker(of: channel))
    }
    uncommitted.removeAll { $0.channel == channel }
  }
}
