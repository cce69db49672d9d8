import MachineContract
public import Primitives
import ProgressGraph

/// The records of a delivered batch, except the one in progress. A consumer processes them in sequence, in one slot.
struct Batch: Equatable, Sendable, Fingerprintable {
  let channel: ChannelID
  /// The batch's records that are still to be processed, in reverse order.
  var rest: [Arrival]
  /// The leases of the batch's succeeded records (and, in `failed`, failed ones) not yet reported to the broker.
  var done: [Unit.Lease] = []
  var failed: [Unit.Lease] = []
  /// For a topic ordered by key: the keys of the unfinished records. `failedKeys` holds the keys of failed records.
  var keys: [UInt64] = []
  var failedKeys: Set<UInt64> = []
  /// True once the `max_runtime` timer has started. One such timer covers the whole batch.
  var isTimed = false

  var leases: [Unit.Lease] { done + failed + rest.reversed().compactMap(\.lease) }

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

/// A node as a consumer: accepts deliveries, and reports their results to the broker.
extension NodeMachine {
  func take(_ delivery: Delivery, into out: inout LabOutbox) {
    let channel = delivery.message.channel
    let consumer = deployment.consumer(id, of: channel)
    guard let handler = consumer.handler else { preconditionFailure("\(node.name) does not consume this channel") }
    if isStream, recognises(delivery.position, delivery, into: &out) { return }
    let needsSlot = node.busy == .wait || !isSecondStart(arrival(of: delivery, at: handler))
    if needsSlot, !hasRoom, deployment.reportsRoom(id, to: channel) || isBusyWithPoll(of: consumer.reader) {
      return out.send(.instant(.full(lease: delivery.lease)), to: deployment.broker(of: channel))
    }
    if closedChannels.contains(channel) || needsSlot && isFull(for: delivery, at: handler) {
      return out.send(
        .gaveUp(channel: channel, lease: delivery.lease, wasRefused: true), to: deployment.broker(of: channel))
    }
    var first = arrival(of: delivery, at: handler)
    guard !delivery.others.isEmpty else { return admit(first, into: &out) }
    let others = delivery.others.map { arrival(of: $0, at: handler) }
    guard !node.splitsBatches else {
      for arrival in [first] + others { admit(arrival, into: &out) }
      return
    }
    first.batch = Batch(channel: channel, rest: others.reversed())
    if graph[channel].kind == .topic, graph[channel].order == .key {
      first.batch?.keys = ([delivery] + delivery.others).reversed().map { $0.message.key ?? $0.message.id }
    }
    admit(first, into: &out)
  }

  /// True if this instance is too busy to fetch a delivery. That can happen because the broker overestimates capacity:
  /// it counts unavailable instances, and the slots of timed-out deliveries.
  private func isFull(for delivery: Delivery, at handler: HandlerID) -> Bool {
    let channel = delivery.message.channel
    guard machineCount > 1 || delivery.attempt > 1, !hasRoom, graph[channel].counts != .calls,
      delivery.follows == nil, !ownsGroup(of: delivery)
    else { return false }
    let reader = deployment.reader(handler, of: channel)
    return (machineCount > 1 || reader.pulls) && (reader.polls || inbox.count >= reader.prefetch)
  }

  private func arrival(of delivery: Delivery, at handler: HandlerID) -> Arrival {
    let message = delivery.message
    let work = WorkUnit(
      node: id, handler: handler, root: message.root, path: message.path, trigger: message.id, strand: message.strand,
      items: message.items)
    // A stream job that upserts uses the sender's message id, so a message stored twice still writes only one row.
    let identity = isStream && journal != nil ? message.sentID : message.id
    var arrival = Arrival(
      work: work, identity: identity, event: message.event, isCompensation: message.isCompensation,
      attempt: delivery.attempt, lease: Unit.Lease(channel: message.channel, number: delivery.lease),
      origin: isStream ? delivery.position : nil, replyTo: message.replyTo, memory: startMemory(hasKey: false))
    if let group = delivery.group { arrival.join(group: group, isCopy: arrival.lease.map(holds) == true) }
    return arrival
  }

  /// True if a delivered record must wait because its channel's trigger has reached its own `concurrency` limit.
  @inline(__always)
  func isPrefetched(_ arrival: Arrival) -> Bool { arrival.lease.map { isAtLimit($0.channel, for: arrival) } ?? false }

  private func isAtLimit(_ channel: ChannelID, for arrival: Arrival) -> Bool {
    guard
      let limit = graph[arrival.work.handler].readers.first(where: { $0.channel == channel && $0.prefetch > 0 })?
        .concurrency
    else { return false }
    return units.handles { $0.strand == nil && $0.trigger.lease?.channel == channel }.count >= limit
  }

  func holds(_ lease: Unit.Lease) -> Bool {
    if worksOn(lease) || uncommitted.contains(lease) { return true }
    if inbox.arrivals.firstIndex(.lease, lease.number, where: { $0.lease == lease }) != nil { return true }
    // Search the newest batches first: a hung worker can have thousands of expired batches before the wanted one.
    return inbox.arrivals.firstIndex(.batch, 0) != nil
      && inbox.arrivals.reversed().contains { $0.batch?.holds(lease) == true }
  }

  private func worksOn(_ lease: Unit.Lease) -> Bool {
    units.contains { $0.trigger.lease == lease || $0.trigger.batch?.holds(lease) == true }
  }

  /// Reports the result of a record's processing to the broker, or defers that to the end of its batch.
  ///
  /// - Returns: the next record of the batch.
  func report(_ unit: UnitHandle, hasFailed: Bool, isKilled: Bool, into out: inout LabOutbox) -> Arrival? {
    let (lease, handler) = (units[unit].trigger.lease, units[unit].work.handler)
    if let channel = lease?.channel ?? units[unit].trigger.batch?.channel,
      deployment.consumer(id, of: channel).reader.onError != nil
    {
      let poll = units[unit].trigger.batch.take() ?? Batch(channel: channel, rest: [])
      let reader = deployment.consumer(id, of: channel).reader
      return report(unit, in: poll, of: reader, hasFailed: hasFailed, isKilled: isKilled, into: &out)
    }
    // Under `ack: poll` the record's offset is already committed, so a failure is not reported to the broker.
    let hasFailed = hasFailed && node.acknowledgement != .poll
    guard units[unit].trigger.isInBatch, var batch = units[unit].trigger.batch.take() else {
      if let lease { if hasFailed { giveUp(lease, into: &out) } else { acknowledge(lease, for: handler, into: &out) } }
      return nil
    }
    let reader = deployment.reader(handler, of: batch.channel)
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
      batch = Batch(channel: batch.channel, rest: [], failed: batch.leases)
    }
    if batch.rest.isEmpty || reader.partial != .all && reader.commit != .batch {
      for lease in batch.done { acknowledge(lease, for: handler, into: &out) }
      batch.done = []
    }
    guard var next = batch.rest.popLast() else {
      for lease in batch.failed { giveUp(lease, into: &out) }
      return nil
    }
    // Under `ack: before`, acknowledging the first record covered the whole batch, so the next one needs no lease.
    if node.acknowledgement == .before { next.lease = nil }
    next.batch = batch
    return next
  }

  /// Splits a batch into single records, for when its current record joins an existing workflow and starts no work.
  func dissolve(_ batch: Batch?, of handler: HandlerID, into out: inout LabOutbox) {
    guard let batch else { return }
    for lease in batch.done { acknowledge(lease, for: handler, into: &out) }
    for lease in batch.failed { giveUp(lease, into: &out) }
    for arrival in batch.rest.reversed() { admit(arrival, into: &out) }
  }

  func giveUp(_ lease: Unit.Lease, into out: inout LabOutbox) {
    out.send(
      .gaveUp(channel: lease.channel, lease: lease.number, wasRefused: false), to: deployment.broker(of: lease.channel))
  }

  func acknowledge(_ lease: Unit.Lease, for handler: HandlerID, into out: inout LabOutbox) {
    let broker = deployment.broker(of: lease.channel)
    let reader = deployment.reader(handler, of: lease.channel)
    if reader.prefetch > 0, !reader.polls, deployment[lease.channel].isOrdered {
      out.send(.instant(.done(lease: lease.number)), to: broker)
    }
    guard case .every(let interval) = reader.commit else {
      return out.send(.acknowledge(channel: lease.channel, lease: lease.number), to: broker)
    }
    if node.acknowledgement != .poll || uncommitted.lastIndex(of: lease) == nil {
      commit(lease, within: interval, into: &out)
    }
    out.send(.processed(channel: lease.channel, lease: lease.number), to: broker)
  }

  private func commit(_ lease: Unit.Lease, within interval: SimDuration, into out: inout LabOutbox) {
    if !uncommitted.contains(where: { $0.channel == lease.channel }) {
      out.arm(.commit(lease.channel), after: .exactly(interval))
    }
    uncommitted.append(lease)
  }

  /// Under `ack: poll`, commits the offsets of records as their processing begins: at once, or at the next commit.
  func storePositions(of arrival: Arrival, into out: inout LabOutbox) {
    for lease in arrival.leases {
      if case .every(let interval) = deployment.reader(arrival.work.handler, of: lease.channel).commit {
        commit(lease, within: interval, into: &out)
      } else {
        out.send(.instant(.committed(lease: lease.number)), to: deployment.broker(of: lease.channel))
      }
    }
  }

  func commitPositions(in channel: ChannelID, into out: inout LabOutbox) {
    for lease in uncommitted where lease.channel == channel {
      // Only commit a record that is still in progress: acknowledging it would release the partition's next record.
      let isInProgress = node.acknowledgement == .poll && worksOn(lease)
      out.send(
        isInProgress ? .instant(.committed(lease: lease.number)) : .acknowledge(channel: channel, lease: lease.number),
        to: deployment.broker(of: channel))
    }
    uncommitted.removeAll { $0.channel == channel }
  }
}

// MARK: - Connections

extension NodeMachine {
  var connectedChannels: [ChannelID] {
    guard !isStream else { return [] }
    return node.handlers.flatMap { handler in
      graph[handler].channels.filter { graph.isConnected(deployment.reader(handler, of: $0)) }
    }
  }

  /// Those from which the node fetches as soon as an outage is over.
  var channelsToCatchUpOn: [ChannelID] {
    isStream && deployment.rules > .release5 ? node.handlers.flatMap { graph[$0].channels } : connectedChannels
  }

  func announceAvailability(into out: inout LabOutbox) {
    for channel in channelsToCatchUpOn { out.send(.instant(.available), to: deployment.broker(of: channel)) }
  }

  /// Pulls again, if the work that has just ended leaves the only free slot.
  func announceRoom(into out: inout LabOutbox) {
    guard units.slotCount == capacity - 1 else { return }
    for channel in connectedChannels where deployment.reportsRoom(id, to: channel) {
      out.send(.instant(.available), to: deployment.broker(of: channel))
    }
  }

  public func closingNotices() -> [(message: NodeMessage, receiver: MachineID)] {
    connectedChannels.filter { graph[$0].onCrash != .lease }.compactMap { channel in
      closingNotice(for: channel).map { ($0, deployment.broker(of: channel)) }
    } + noticesForLocks
  }

  /// Puts unfinished records back into the channels with `on_shutdown: requeue`.
  func shutDown(into out: inout LabOutbox) {
    for channel in deployment.channelsRequeued(by: id) {
      if let notice = closingNotice(for: channel, isOrderly: true) {
        out.send(notice, to: deployment.broker(of: channel))
      }
    }
  }

  /// The message that hands this instance's unfinished deliveries back to the channel's broker; nil if it has none.
  private func closingNotice(for channel: ChannelID, isOrderly: Bool = false) -> NodeMessage? {
    let working = units.all.flatMap(\.trigger.leases).filter { $0.channel == channel }
    let waiting = (uncommitted + inbox.arrivals.flatMap(\.leases)).filter {
      $0.channel == channel && !working.contains($0)
    }
    if working.isEmpty, waiting.isEmpty { return nil }
    return .instant(.closed(working: working.map(\.number), waiting: waiting.map(\.number), isOrderly: isOrderly))
  }

  /// Stops consuming a channel. Work in progress continues, but all deliveries return to the broker.
  func stopReading(_ channel: ChannelID, into out: inout LabOutbox) {
    guard !closedChannels.contains(channel) else { return }
    closedChannels.append(channel)
    if let notice = closingNotice(for: channel) { out.send(notice, to: deployment.broker(of: channel)) }
    for position in inbox.arrivals.indices.reversed() where inbox.arrivals[position].lease?.channel == channel {
      _ = inbox.remove(at: position, into: &out)
    }
  }
}

extension Deployment {
  /// The channels into which a node puts unfinished records back at a deploy. A stream job goes by its checkpoint.
  package func channelsRequeued(by node: NodeID) -> [ChannelID] {
    guard self[node].kind != .stream else { return [] }
    return graph.channelIDs.filter { graph[$0].onShutdown == .requeue && consumers[$0.index].contains(node) }
  }
}

extension Arrival {
  /// The lease of this delivered record, and the leases of the other records in its batch.
  fileprivate var leases: [Unit.Lease] { (lease.map { [$0] } ?? []) + (batch?.leases ?? []) }
}
