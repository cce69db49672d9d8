import LogContract
import MachineContract
import Primitives
import ProgressGraph

/// Which records go out next, to whom, and in which batches.
extension BrokerMachine {
  /// Hands out everything that is ready, as far as consumers have room.
  ///
  /// - Parameter consumer: the only one for whom anything has changed, where that is known.
  mutating func serve(_ consumer: NodeID? = nil, into out: inout Outbox<BrokerMachine>) {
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

  /// Records of one group are delivered in order. Those without a key are one group in a queue, and none in a topic.
  func group(of entry: LaneEntry, in order: TopicOrder) -> UInt64? {
    switch order {
    case .partition: 0
    case .key: entry.message.key ?? (settings.kind == .queue ? 0 : nil)
    case .none: nil
    }
  }

  /// Of each group only the oldest record is out, or one batch of the oldest: whether it is in flight, waits for its
  /// redelivery or is on its way to the dead letters. What is processed holds nothing up.
  ///
  /// - Returns: true if it stopped at a batch that was full.
  private mutating func serve(lane: Int, into out: inout Outbox<BrokerMachine>) -> Bool {
    guard lanes[lane].filling != nil || consumerWithRoom(for: lane) != nil else { return false }
    let order = order(of: lane)
    var blocked = order == .none ? [] : groupsWithBatchOut(lane, order)
    var uncommitted: [UInt64: UInt64] = [:]
    for entry in lanes[lane].entries.indices {
      let group = group(of: lanes[lane].entries[entry], in: order)
      if let group, blocked.contains(group) { continue }
      switch lanes[lane].entries[entry].state {
      case .ready:
        guard let consumer = lanes[lane].filling?.consumer ?? consumerWithRoom(for: lane) else { return false }
        deliver(lane, entry, to: consumer, following: group.flatMap { uncommitted[$0] }, into: &out)
        if readers[consumer].batch > 1, lanes[lane].filling == nil { return true }
      case .processed(let lease, _):
        if let group { uncommitted[group] = lease }
        continue
      case .acknowledging(_, let consumer): if isStream(consumer) { continue }
      case .delayed, .leased, .parking, .retiring, .exhausted: break
      }
      guard let group, !isFilling(lane, entry) else { continue }
      if order == .partition { return false }
      blocked.insert(group)
    }
    return false
  }

  /// The records of a batch come back one by one, and go out again together.
  private func groupsWithBatchOut(_ lane: Int, _ order: TopicOrder) -> Set<UInt64> {
    guard candidates(for: lane).contains(where: { readers[$0].batch > 1 }) else { return [] }
    return Set(
      lanes[lane].entries.indices.compactMap { entry in
        guard case .leased = lanes[lane].entries[entry].state, !isFilling(lane, entry) else { return nil }
        return group(of: lanes[lane].entries[entry], in: order)
      })
  }

  private mutating func deliver(
    _ lane: Int, _ entry: Int, to consumer: Int, following: UInt64?, into out: inout Outbox<BrokerMachine>
  ) {
    let number = newLease()
    lanes[lane].entries[entry].deliveries += 1
    lanes[lane].entries[entry].state = .leased(number: number, consumer: consumers[consumer], isHeld: true)
    lanes[lane].entries[entry].lease = LeaseState()
    let record = lanes[lane].entries[entry]
    out.observe(.delivered(trigger(record.message, consumer: consumers[consumer]), attempt: record.deliveries))
    var delivery = Delivery(
      message: record.message, lease: number, attempt: record.deliveries,
      position: RecordPosition(channel: channel, partition: lanes[lane].partition, offset: record.offset),
      endsSession: hasLapsed[consumer])
    delivery.follows = following
    if lanes[lane].filling == nil { busy[consumer] += 1 }
    if readers[consumer].batch > 1 {
      let batch = lanes[lane].filling?.delivery.lease ?? number
      lanes[lane].entries[entry].lease.batch = batch
      heldInBatch[batch, default: 1] += 1
      fill(lane, with: delivery, for: consumer, into: &out)
    } else {
      send(delivery, to: consumer, into: &out)
    }
    armLease(lane, entry, into: &out)
  }

  private func send(_ delivery: Delivery, to consumer: Int, into out: inout Outbox<BrokerMachine>) {
    let machine = deployment.machine(of: consumers[consumer])
    out.send(.deliver(delivery), to: machine)
    // Whether it is received matters only where deliveries can be used up.
    guard settings.counts != .calls, readers[consumer].limit(at: deployment.graph[consumers[consumer]]) != nil else {
      return
    }
    out.send(.instant(.offer(lease: delivery.lease)), to: machine)
  }

  mutating func newLease() -> UInt64 {
    nextLease += 1
    return nextLease
  }

  // MARK: Batches

  func isFilling(_ lane: Int, _ entry: Int) -> Bool {
    lanes[lane].entries[entry].lease.batch.map { $0 == lanes[lane].filling?.delivery.lease } ?? false
  }

  private mutating func fill(
    _ lane: Int, with delivery: Delivery, for consumer: Int, into out: inout Outbox<BrokerMachine>
  ) {
    if lanes[lane].filling == nil {
      lanes[lane].filling = OpenBatch(consumer: consumer, delivery: delivery)
      // Without a window, records that come within one poll are a batch all the same.
      out.arm(.window(lane: lane), after: .exactly(max(readers[consumer].window, .milliseconds(20))))
    } else {
      lanes[lane].filling?.delivery.others.append(delivery)
    }
    if lanes[lane].filling?.delivery.others.count == readers[consumer].batch - 1 { closeBatch(lane, into: &out) }
  }

  mutating func closeBatch(_ lane: Int, into out: inout Outbox<BrokerMachine>) {
    guard let batch = lanes[lane].filling.take() else { return }
    out.disarm(.window(lane: lane))
    send(batch.delivery, to: batch.consumer, into: &out)
    finished(by: consumers[batch.consumer], batch: batch.delivery.lease)
  }

  /// The entries that are out under this lease, or in the batch that it began.
  func batch(_ lease: UInt64) -> [(lane: Int, entry: Int)] {
    guard let (lane, first) = entry(where: { $0.holder != nil && ($0.lease.batch ?? $0.holder?.lease) == lease }) else {
      return []
    }
    guard lanes[lane].entries[first].lease.batch != nil else { return [(lane, first)] }
    return lanes[lane].entries.indices.filter { lanes[lane].entries[$0].lease.batch == lease }.map { (lane, $0) }
  }

  // MARK: Room

  /// Positions in `consumers` of those that the lane may serve.
  private func candidates(for lane: Int) -> Range<Int> {
    guard lanes[lane].group != nil else { return consumers.indices }
    let consumer = lane / (lanes.count / consumers.count)
    return consumer..<consumer + 1
  }

  private func consumerWithRoom(for lane: Int) -> Int? {
    candidates(for: lane).lazy
      .filter { busy[$0] < deployment.capacity(of: consumers[$0], reading: readers[$0].concurrency) }
      .min { busy[$0] < busy[$1] }
  }

  /// A record no longer takes room at the consumer. A batch takes that of one until its last record is back.
  mutating func finished(by consumer: NodeID, batch: UInt64?) {
    if let batch, let held = heldInBatch.removeValue(forKey: batch), held > 1 {
      heldInBatch[batch] = held - 1
      return
    }
    if let position = consumers.firstIndex(of: consumer), busy[position] > 0 { busy[position] -= 1 }
  }
}
