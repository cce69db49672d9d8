import LogContract
import MachineContract
import Primitives
import ProgressGraph

/// Selects the next records to deliver, their consumers and their batches.
extension BrokerMachine {
  /// Delivers all ready records, as far as consumers have capacity.
  ///
  /// - Parameter consumer: limits the pass to this consumer's records, if no other consumer's state has changed.
  func serve(_ consumer: NodeID? = nil, into out: inout LabOutbox) {
    guard !isReading else { return }
    for lane in lanes(of: consumer) where !lanes[lane].entries.isEmpty {
      if channel == deployment.engine {
        invokeReady(lane, into: &out)
      } else {
        while serve(lane: lane, into: &out) {}
      }
    }
  }

  func order(of lane: Int) -> TopicOrder {
    guard let group = lanes[lane].group else { return settings.isFifo ? .key : .none }
    return isStream(group) ? .partition : settings.order
  }

  /// The id of the group within which a record is delivered in order; nil if unordered, as in a topic without a key.
  func group(of entry: LaneEntry, in order: TopicOrder) -> UInt64? {
    switch order {
    case .partition: 0
    case .key: entry.message.key ?? (settings.kind == .queue ? 0 : nil)
    case .none: nil
    }
  }

  /// Delivers ready records, with only the oldest record or batch of each ordering group outstanding: in flight,
  /// awaiting redelivery or being dead-lettered. A processed record blocks nothing.
  ///
  /// - Returns: true if delivery stopped because a batch became full, so that the caller should call again.
  private func serve(lane: Int, into out: inout LabOutbox) -> Bool {
    var next = lanes[lane].entries.firstIndex(in: .ready)
    guard next != nil, var consumer = nextConsumer(for: lane) else { return false }
    let order = order(of: lane)
    let withBatchOut = order == .none ? [] : groupsWithBatchOut(lane, order)
    while let entry = next {
      next = lanes[lane].entries.firstIndex(in: .ready, from: entry + 1)
      var uncommitted: UInt64?
      if let group = group(of: lanes[lane].entries[entry], in: order) {
        let isOnlyGroup = order == .partition || lanes[lane].entries.count(.key, group) == lanes[lane].entries.count
        let key = isOnlyGroup ? nil : group
        if withBatchOut.contains(group) || isHeldUp(lane, entry, key: key) {
          if isOnlyGroup { return false }
          continue
        }
        uncommitted = lastProcessed(lane, before: entry, key: key)
      }
      deliver(lane, entry, to: consumer, following: uncommitted, into: &out)
      if rows[consumer].reader.batch > 1, lanes[lane].filling == nil { return true }
      guard next != nil, let following = nextConsumer(for: lane) else { return false }
      consumer = following
    }
    return false
  }

  /// True if a record cannot be delivered yet, because an older record of its ordering group is outstanding.
  ///
  /// - Parameter key: the ordering key; nil if all records are ordered together and `entry` is the first ready one.
  private func isHeldUp(_ lane: Int, _ entry: Int, key: UInt64?) -> Bool {
    if let key {
      var older = entry
      while let next = lanes[lane].entries.lastIndex(.key, key, before: older) {
        if holdsUp(lane, next) { return true }
        older = next
      }
      return false
    }
    // Check only the first record in each delivery state: any others would belong to the same outstanding batch.
    let stages: [LaneEntry.Stage] = [.held, .acknowledging, .returned, .delayed, .parking, .leaving]
    guard entry > 0 else { return false }
    for stage in stages {
      var first = lanes[lane].entries.firstIndex(in: stage)
      while let older = first, older < entry, isSetAside(lane, older) {
        first = lanes[lane].entries.firstIndex(in: stage, from: older + 1)
      }
      if let first, first < entry, holdsUp(lane, first) { return true }
    }
    return false
  }

  private func holdsUp(_ lane: Int, _ entry: Int) -> Bool {
    switch lanes[lane].entries[entry].state {
    case .processed: false
    case .acknowledging(_, let consumer): !isStream(consumer) && row(of: consumer).reader.prefetch == 0
    case .ready, .delayed, .leased, .parking, .retiring, .exhausted: !isFilling(lane, entry) && !isSetAside(lane, entry)
    }
  }

  /// The lease id of the latest record before `entry`, with the same ordering key, that is processed but uncommitted.
  private func lastProcessed(_ lane: Int, before entry: Int, key: UInt64?) -> UInt64? {
    let (column, value): (LaneEntry.Column, _) = key.map { (.key, $0) } ?? (.stage, LaneEntry.Stage.processed.rawValue)
    var older = entry
    while let next = lanes[lane].entries.lastIndex(column, value, before: older) {
      if case .processed(let lease, _) = lanes[lane].entries[next].state { return lease }
      older = next
    }
    return nil
  }

  /// The ordering groups that have a batch in flight. A failed batch's records are redelivered together, not singly.
  private func groupsWithBatchOut(_ lane: Int, _ order: TopicOrder) -> Set<UInt64> {
    guard candidates(for: lane).contains(where: { rows[$0].reader.batch > 1 }) else { return [] }
    let leased = (lanes[lane].all(.held) + lanes[lane].all(.returned)).filter {
      !isFilling(lane, $0) && !isSetAside(lane, $0)
    }
    return Set(leased.compactMap { group(of: lanes[lane].entries[$0], in: order) })
  }

  @inline(never)
  private func deliver(
    _ lane: Int, _ entry: Int, to consumer: Int, following: UInt64?, into out: inout LabOutbox
  ) {
    let number = newLease()
    let node = consumers[consumer]
    lanes[lane].update(entry) { record in
      record.deliveries += 1
      record.state = .leased(number: number, consumer: node, isHeld: true)
      record.lease = LeaseState()
    }
    let record = lanes[lane].entries[entry]
    out.observe(.delivered(trigger(record.message, consumer: node), attempt: record.deliveries))
    if deployment.isMeasured, !deployment.graph.expectations.drains.isEmpty {
      out.observe(.handedOut(channel, node, message: record.message.id))
    }
    var delivery = Delivery(
      message: record.message, lease: number, attempt: record.deliveries,
      position: RecordPosition(channel: channel, partition: lanes[lane].partition, offset: record.offset),
      endsSession: consumerStates[consumer].hasLapsed)
    delivery.follows = following
    if rows[consumer].hasOwners, deployment.rules > .release6 {
      delivery.group = group(of: record, in: order(of: lane)).map {
        ($0 &+ UInt64(lane).fingerprint) ^ channel.fingerprint
      }
    }
    delivery.session = consumerStates[consumer].session
    if lanes[lane].filling == nil {
      consumerStates[consumer].busy += 1
      takeToken(for: consumer, into: &out)
    }
    if rows[consumer].reader.batch > 1 {
      let batch = lanes[lane].filling?.delivery.lease ?? number
      lanes[lane].entries[entry].lease.batch = batch
      heldInBatch.update(batch, default: 1) { $0 += 1 }
      fill(lane, with: delivery, for: consumer, into: &out)
    } else {
      send(delivery, to: consumer, into: &out)
    }
    armLease(lane, entry, into: &out)
    noteDelivery(lane, entry, into: &out)
  }

  func send(_ delivery: consuming Delivery, to consumer: Int, into out: inout LabOutbox) {
    // Prefetched records that must stay in order wait at the broker and skip the network, which could reorder them.
    if let instance = prefetching.take(), node(at: instance) == consumers[consumer] {
      return out.send(.instant(.prefetched(delivery)), to: instance)
    }
    let machine = deployment.machine(of: consumers[consumer])
    let (lease, attempt) = (delivery.lease, delivery.attempt)
    out.send(.deliver(delivery), to: machine)
    // Probe whether the consumer got the delivery only if deliveries can run out, pile up, or be acknowledged late.
    guard settings.counts != .calls, attempt > 1 || settings.acceptsLateAcks || rows[consumer].deliveryLimit != nil
    else { return }
    out.send(.instant(.offer(lease: lease)), to: machine)
  }

  func newLease() -> UInt64 {
    nextLease += 1
    return nextLease
  }

  // MARK: Batches

  func isFilling(_ lane: Int, _ entry: Int) -> Bool {
    lanes[lane].entries[entry].lease.batch.map { $0 == lanes[lane].filling?.delivery.lease } ?? false
  }

  private func fill(
    _ lane: Int, with delivery: consuming Delivery, for consumer: Int, into out: inout LabOutbox
  ) {
    if lanes[lane].filling == nil {
      lanes[lane].filling = OpenBatch(consumer: consumer, delivery: delivery)
      // Wait at least 20 ms even without a batch window, because records that arrive within one poll form a batch.
      out.arm(.window(lane: lane), after: .exactly(max(rows[consumer].reader.window, .milliseconds(20))))
    } else {
      lanes[lane].filling?.delivery.others.append(delivery)
    }
    let size = consumerStates[consumer].takesSingleRecords ? 1 : rows[consumer].reader.batch
    if lanes[lane].filling?.delivery.others.count == size - 1 { closeBatch(lane, into: &out) }
  }

  func closeBatch(_ lane: Int, into out: inout LabOutbox) {
    guard let batch = lanes[lane].filling.take() else { return }
    out.disarm(.window(lane: lane))
    send(batch.delivery, to: batch.consumer, into: &out)
    finished(by: consumers[batch.consumer], batch: batch.delivery.lease)
  }

  /// The positions of the record delivered under this lease and, if that record began a batch, of the whole batch.
  func batch(_ lease: UInt64) -> SmallList<(lane: Int, entry: Int)> {
    let first = leased(lease)
    if let first, candidates(for: first.lane).allSatisfy({ rows[$0].reader.batch == 1 }) { return [first] }
    guard rows.contains(where: { $0.reader.batch > 1 }) else { return [] }
    for lane in first.map({ $0.lane..<$0.lane + 1 }) ?? lanes.indices {
      let entries = lanes[lane].entries
      let members = lanes[lane].out.filter { (entries[$0].lease.batch ?? entries[$0].holder?.lease) == lease }
      guard let oldest = members.first else { continue }
      guard entries[oldest].lease.batch != nil else { return [(lane, oldest)] }
      return members.reduce(into: []) { if entries[$1].lease.batch != nil { $0.append((lane, $1)) } }
    }
    return []
  }

  // MARK: Room

  /// The indices in `consumers` of the consumers that may receive records from this record sequence (`lane`).
  private func candidates(for lane: Int) -> Range<Int> {
    guard lanes[lane].group != nil else { return consumers.indices }
    let consumer = lane / (lanes.count / consumers.count)
    return consumer..<consumer + 1
  }

  /// True if exactly one worker pulls from this record sequence (`lane`) and may acknowledge late. Lease expiry then
  /// has no effect while the worker holds a record, because no other worker can pull that record.
  func hasSoleWorker(_ lane: Int) -> Bool {
    guard settings.acceptsLateAcks, case let candidates = candidates(for: lane), candidates.count == 1 else {
      return false
    }
    return rows[candidates.lowerBound].reader.pulls && rows[candidates.lowerBound].capacity == 1
  }

  /// The consumer whose batch is being filled, or else the least busy one that has room.
  private func nextConsumer(for lane: Int) -> Int? {
    if let consumer = lanes[lane].filling?.consumer { return consumer }
    var idlest: Int?
    for consumer in candidates(for: lane)
    where consumerStates[consumer].busy < rows[consumer].capacity && hasToken(for: consumer) {
      if awaitsRoom(at: consumers[consumer], in: lane) { continue }
      if rows[consumer].reader.onError == .retry, isFullOfRetries(consumer, in: lane) { continue }
      if let idlest, consumerStates[idlest].busy <= consumerStates[consumer].busy { continue }
      idlest = consumer
    }
    return idlest
  }

  /// True if the consumer has left a record, and will say when it has room. It would refuse the whole backlog too.
  private func awaitsRoom(at consumer: NodeID, in lane: Int) -> Bool {
    guard deployment.reportsRoom(consumer, to: channel) else { return false }
    return lanes[lane].entries.positions(.untaken, 0).contains { lanes[lane].entries[$0].holder?.consumer == consumer }
  }

  /// Frees the consumer slot that a delivered record occupied. A batch occupies one slot until all its records end.
  func finished(by consumer: NodeID, batch: UInt64?) {
    if let batch, let held = heldInBatch.removeValue(forKey: batch), held > 1 {
      heldInBatch[batch] = held - 1
      return
    }
    if let position = consumers.firstIndex(of: consumer), consumerStates[position].busy > 0 {
      consumerStates[position].busy -= 1
    }
  }
}
