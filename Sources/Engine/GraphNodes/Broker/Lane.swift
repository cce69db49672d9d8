public import Primitives

/// A broker's sequence of records in storage order: one partition, for one consumer group or for all consumers.
public struct Lane: Equatable, Sendable {
  /// The node (consumer group) that reads this sequence of a topic's records; nil if any consumer may take any record.
  public let group: NodeID?
  public let partition: Int
  public internal(set) var entries = IndexedList<LaneEntry>()
  /// The offset that the next record appended to this sequence will get.
  var nextOffset: UInt64 = 0
  var filling: OpenBatch?

  mutating func append(_ message: ChannelMessage, number: Int) {
    entries.append(LaneEntry(message: message, offset: nextOffset, number: number))
    nextOffset += 1
  }

  mutating func set(_ entry: Int, to state: LaneEntry.State) { update(entry) { $0.state = state } }

  /// Changes a record's delivery state, and keeps the indexes of that state up to date.
  @inline(__always)
  mutating func update(_ entry: Int, _ change: (inout LaneEntry) -> Void) {
    let (old, new) = entries[entry].stateKeys(around: change)
    if new.stage != old.stage { entries.reindex(entry, in: .stage, formerKey: old.stage) }
    if new.lease != old.lease { entries.reindex(entry, in: .lease, formerKey: old.lease) }
    if new.untaken != old.untaken { entries.reindex(entry, in: .untaken, formerKey: old.untaken) }
  }

  func all(_ stage: LaneEntry.Stage) -> [Int] { entries.positions(.stage, stage.rawValue) }

  /// The index in `entries` of the record with this offset, found by binary search; nil if there is none.
  func entry(at offset: UInt64) -> Int? {
    var (low, high) = (0, entries.count)
    while low < high {
      let middle = (low + high) / 2
      if entries[middle].offset == offset { return middle }
      if entries[middle].offset < offset { low = middle + 1 } else { high = middle }
    }
    return nil
  }

  /// The indices of the records that are delivered to a consumer and not yet acknowledged or committed, ascending.
  public var out: [Int] { (all(.held) + all(.returned) + all(.processed)).sorted() }
}

/// These are not methods of `Lane`, because each call would copy the lane.
extension IndexedList<LaneEntry> {
  @inline(__always)
  func firstIndex(in stage: LaneEntry.Stage, from start: Int = 0) -> Int? {
    firstIndex(.stage, stage.rawValue, from: start)
  }

  /// The number of records that are ready for delivery, or were offered to an unavailable consumer.
  var waitingCount: Int { count(.stage, LaneEntry.Stage.ready.rawValue) + count(.untaken, 0) }

  var firstWaiting: Int? {
    let (ready, untaken) = (firstIndex(in: .ready), firstIndex(.untaken, 0))
    return ready.map { Swift.min($0, untaken ?? $0) } ?? untaken
  }
}

public struct LaneEntry: Equatable, Sendable {
  public enum State: Equatable, Sendable {
    case ready
    /// The record cannot be delivered until its `delay` is over.
    case delayed
    /// The record is assigned to a consumer until its lease ends. `isHeld` is false once the consumer gave it up.
    case leased(number: UInt64, consumer: NodeID, isHeld: Bool)
    /// The record is processed, and awaits a stream job's next checkpoint or its consumer's next offset commit.
    case processed(number: UInt64, consumer: NodeID)
    /// The consumer's acknowledgement of the record is being written to the broker's log.
    case acknowledging(number: UInt64, consumer: NodeID)
    /// The record is being sent to the dead-letter queue; `repeats` counts the resends.
    case parking(consumer: NodeID, repeats: Int)
    /// The record's removal is being written to the log.
    case retiring(consumer: NodeID, as: Retirement)
    /// The record is an asynchronous function invocation that has used up its attempts. This state is final.
    case exhausted
  }
  public let message: ChannelMessage
  /// The record's position in its partition, counted from 0 since the channel's log began.
  public let offset: UInt64
  /// The record's position among all records of the channel, across all its partitions.
  var number = 0
  public internal(set) var deliveries = 0
  public internal(set) var state = State.ready
  /// True if the record's retention ended during a delivery. The record is deleted if that delivery fails.
  var isOverdue = false
  /// True if the record is older than its dead-letter queue's retention.
  var hasAgedOut = false
  /// The number of this record's deliveries that did not count towards its delivery limit.
  var uncounted = 0
  /// The number of this record's deliveries that no consumer accepted.
  var refusals = 0
  var lease = LeaseState()

  /// The lease id and the consumer of a delivered record, processed or not; nil if the record is not delivered.
  var holder: (lease: UInt64, consumer: NodeID)? {
    switch state {
    case .leased(let number, let consumer, _), .processed(let number, let consumer): (number, consumer)
    case .ready, .delayed, .acknowledging, .parking, .retiring, .exhausted: nil
    }
  }

  /// True while the record occupies a slot at its consumer.
  var isHeld: Bool { if case .leased(_, _, true) = state { true } else { false } }
  /// True if the record was redelivered to a hung consumer. No further copy is sent until that consumer responds.
  var isBuffered: Bool { lease.isUnreceived && uncounted > 0 && !isOverdue }

  var isProcessed: Bool { if case .processed = state { true } else { false } }
}

extension LaneEntry: Indexed {
  public enum Column: Int, CaseIterable { case stage, lease, message, key, untaken }

  /// A record's delivery `State` without its associated values, for use as an index key.
  enum Stage: UInt64 { case ready, delayed, held, returned, processed, acknowledging, parking, leaving }

  var stage: Stage {
    switch state {
    case .ready: .ready
    case .delayed: .delayed
    case .leased(_, _, let isHeld): isHeld ? .held : .returned
    case .processed: .processed
    case .acknowledging: .acknowledging
    case .parking: .parking
    case .retiring, .exhausted: .leaving
    }
  }

  @inline(__always)
  public func key(_ column: Column) -> UInt64? {
    switch column {
    case .stage: stage.rawValue
    case .lease: if case .acknowledging(let number, _) = state { number } else { holder?.lease }
    case .message: message.id
    case .untaken: lease.end == .untaken && stage == .returned ? 0 : nil
    case .key: message.key ?? 0
    }
  }

  fileprivate typealias StateKeys = (stage: UInt64?, lease: UInt64?, untaken: UInt64?)

  /// Applies a change, and returns the keys of the delivery state before and after it.
  @inline(__always)
  fileprivate mutating func stateKeys(around change: (inout LaneEntry) -> Void) -> (old: StateKeys, new: StateKeys) {
    let old = (key(.stage), key(.lease), key(.untaken))
    change(&self)
    return (old, (key(.stage), key(.lease), key(.untaken)))
  }
}

/// The broker's state for a record's current delivery.
struct LeaseState: Equatable, Sendable {
  /// The reason why a delivery ended unsuccessfully.
  enum End: UInt64, Sendable {
    /// The consumer reported that it failed to process the record.
    case failed
    /// No consumer accepted the delivery.
    case untaken
    /// The lease expired without a heartbeat.
    case lapsed
    /// The consumer is alive, but has held the record for longer than `max_hold`.
    case overdue
  }

  /// A delivery's age, and (`silence`) its time without a heartbeat, as of the last firing of its lease timer.
  var age = SimDuration.zero
  var silence = SimDuration.zero
  /// The id of the record's batch, which is the lease id of the batch's first record; nil without a batch.
  var batch: UInt64?
  var end: End?
  /// True if the consumer was hung at delivery, and has not been seen holding the record since.
  var isUnreceived = false
  /// True if the consumer committed the record's offset before processing it, so the record is never redelivered.
  var isCommitted = false
  /// For a record that its consumer holds until a `delay` ends: how often `max_hold` has timed out so far, and
  /// (`restOfDelay`) the delay that is left after the next timeout.
  var timeouts: UInt8 = 0
  var restOfDelay = SimDuration.zero
}

/// A batch of records that the broker is still collecting and has not yet sent to its consumer.
struct OpenBatch: Equatable, Sendable {
  /// The consumer that will receive the batch, as an index into the channel's consumers.
  let consumer: Int
  @Boxed var delivery: Delivery
}

/// The open batch and the lease times are hashed without a marker, because adding one would change the state hashes of
/// saved runs. A collision is unlikely: they would have to equal a message id, a sum of hashes or a record count.
extension Lane: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(group)
    fingerprinter.feed(partition)
    fingerprinter.feed(entries)
    fingerprinter.feed(nextOffset)
    if let filling {
      fingerprinter.feed(filling.consumer)
      fingerprinter.feed(filling.delivery)
    }
  }
}

extension LaneEntry: Fingerprintable {
  /// Hashes the record's state without `number` (hashed with the log), `refusals` (affects only timing) and `lease.end`
  /// (the broker hashes it when it matters).
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(message)
    fingerprinter.feed(offset)
    fingerprinter.feed(deliveries)
    let committed: UInt64 = lease.isCommitted ? 1 << 63 : 0
    fingerprinter.feed(
      UInt64(uncounted) << 3 | (lease.isUnreceived ? 4 : 0) | (hasAgedOut ? 2 : 0) | (isOverdue ? 1 : 0)
        | committed)
    if lease.age > .zero || lease.silence > .zero || lease.batch != nil {
      fingerprinter.feed(Int(lease.age.microseconds))
      fingerprinter.feed(Int(lease.silence.microseconds))
      fingerprinter.feed(lease.batch)
    }
    switch state {
    case .ready: fingerprinter.feed(0 as UInt64)
    case .leased(let number, let consumer, let isHeld):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(number)
      fingerprinter.feed(consumer)
      fingerprinter.feed(isHeld)
    case .acknowledging(let number, let consumer):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(number)
      fingerprinter.feed(consumer)
    case .parking(let consumer, let repeats):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(consumer)
      fingerprinter.feed(repeats)
    case .retiring(let consumer, let retirement):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(consumer)
      fingerprinter.feed(UInt64(retirement.rawValue))
    case .exhausted: fingerprinter.feed(5 as UInt64)
    case .processed(let number, let consumer):
      fingerprinter.feed(6 as UInt64)
      fingerprinter.feed(number)
      fingerprinter.feed(consumer)
    case .delayed:
      fingerprinter.feed(7 | UInt64(lease.timeouts) << 8 | (lease.restOfDelay > .zero ? 1 << 16 : 0))
      if lease.restOfDelay > .zero { fingerprinter.feed(Int(lease.restOfDelay.microseconds)) }
    }
  }
}
