public import Primitives

/// A sequence of messages in storage order, for one consumer group or for all consumers.
public struct Lane: Equatable, Sendable {
  /// A topic's consumer group; nil if any consumer may take any record.
  public let group: NodeID?
  public let partition: Int
  public internal(set) var entries = IndexedList<LaneEntry>()
  /// The offset of the next record.
  var nextOffset: UInt64 = 0
  var filling: OpenBatch?

  mutating func append(_ message: ChannelMessage, number: Int) {
    entries.append(LaneEntry(message: message, offset: nextOffset, number: number))
    nextOffset += 1
  }

  /// Changes an entry's state. All changes must go through here, because entries are indexed by state.
  mutating func set(_ entry: Int, to state: LaneEntry.State) { entries.update(at: entry) { $0.state = state } }

  func first(_ stage: LaneEntry.Stage, from start: Int = 0) -> Int? {
    entries.firstIndex(.stage, stage.rawValue, from: start)
  }

  /// The number of records that are ready for delivery, or were offered to an unavailable consumer.
  var waitingCount: Int { entries.count(.stage, LaneEntry.Stage.ready.rawValue) + entries.count(.untaken, 0) }

  var firstWaiting: Int? {
    let (ready, untaken) = (first(.ready), entries.firstIndex(.untaken, 0))
    return ready.map { min($0, untaken ?? $0) } ?? untaken
  }

  func all(_ stage: LaneEntry.Stage) -> [Int] { entries.positions(.stage, stage.rawValue) }

  /// Finds the entry by binary search.
  func entry(at offset: UInt64) -> Int? {
    var (low, high) = (0, entries.count)
    while low < high {
      let middle = (low + high) / 2
      if entries[middle].offset == offset { return middle }
      if entries[middle].offset < offset { low = middle + 1 } else { high = middle }
    }
    return nil
  }

  /// The entries that have been delivered to a consumer, processed or not, in order.
  public var out: [Int] { (all(.held) + all(.returned) + all(.processed)).sorted() }
}

public struct LaneEntry: Equatable, Sendable {
  public enum State: Equatable, Sendable {
    case ready
    /// Invisible until its sender's `delay` is over.
    case delayed
    /// Assigned to a consumer until the lease ends. If `isHeld` is false, the consumer gave up but the lease runs on.
    case leased(number: UInt64, consumer: NodeID, isHeld: Bool)
    /// Processed, to be committed with a stream job's next checkpoint or a reader's next `commit`.
    case processed(number: UInt64, consumer: NodeID)
    /// The acknowledgement is being written to the log.
    case acknowledging(number: UInt64, consumer: NodeID)
    /// Being sent to the dead-letter queue; `repeats` counts the resends.
    case parking(consumer: NodeID, repeats: Int)
    /// The record's removal is being written to the log.
    case retiring(consumer: NodeID, as: Retirement)
    /// An asynchronous invocation that has used up its attempts. This state is final.
    case exhausted
  }
  public let message: ChannelMessage
  /// The record's position in its sequence (lane) since the log began, from 0.
  public let offset: UInt64
  /// The record's position among all records of the channel, across its lanes.
  var number = 0
  public internal(set) var deliveries = 0
  public internal(set) var state = State.ready
  /// True if retention ended while the record was leased. It is deleted if that delivery fails.
  var isOverdue = false
  /// True if the record is older than its dead-letter queue's retention.
  var hasAgedOut = false
  /// Deliveries that did not count towards the limit.
  var uncounted = 0
  /// Deliveries that no consumer accepted.
  var refusals = 0
  var lease = LeaseState()

  /// The lease and consumer of a delivered record, processed or not.
  var holder: (lease: UInt64, consumer: NodeID)? {
    switch state {
    case .leased(let number, let consumer, _), .processed(let number, let consumer): (number, consumer)
    case .ready, .delayed, .acknowledging, .parking, .retiring, .exhausted: nil
    }
  }

  /// True while the record occupies a slot at its consumer.
  var isHeld: Bool { if case .leased(_, _, true) = state { true } else { false } }
  /// True for a redelivery to a hung consumer. It fetches nothing, so no further copy is sent until it responds.
  var isBuffered: Bool { lease.isUnreceived && uncounted > 0 && !isOverdue }

  var isProcessed: Bool { if case .processed = state { true } else { false } }
}

extension LaneEntry: Indexed {
  public enum Column: Int, CaseIterable { case stage, lease, message, key, untaken }

  /// `State` without its associated values.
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

  public func key(_ column: Column) -> UInt64? {
    switch column {
    case .stage: stage.rawValue
    case .lease: if case .acknowledging(let number, _) = state { number } else { holder?.lease }
    case .message: message.id
    case .untaken: lease.end == .untaken && stage == .returned ? 0 : nil
    case .key: message.key ?? 0
    }
  }
}

/// The broker's state for a record's current delivery.
struct LeaseState: Equatable, Sendable {
  /// The reason why a delivery ended unsuccessfully.
  enum End: UInt64, Sendable {
    /// The consumer has reported a failure.
    case failed
    /// No consumer accepted the delivery.
    case untaken
    /// The lease expired without a heartbeat.
    case lapsed
    /// The consumer is alive, but exceeded `max_hold`.
    case overdue
  }

  /// The delivery's age and the time without a heartbeat, both as of the timer's last firing.
  var age = SimDuration.zero
  var silence = SimDuration.zero
  /// The first lease of the record's batch; nil without a batch.
  var batch: UInt64?
  var end: End?
  /// True if the consumer was hung at delivery, and has not been seen holding the record since.
  var isUnreceived = false
  /// True if the consumer committed the record before processing it, so it is not redelivered.
  var isCommitted = false
  /// For a record delayed at its consumer: the `max_hold` timeouts so far, and the delay left after the next one.
  var timeouts: UInt8 = 0
  var restOfDelay = SimDuration.zero
}

/// A batch that is being filled.
struct OpenBatch: Equatable, Sendable {
  /// An index into the channel's consumers.
  let consumer: Int
  var delivery: Delivery
}

/// An open batch and a lease's times are hashed without a tag, which would change the hashes of saved runs. To collide,
/// they would have to equal a message id or a sum of fingerprints, or a lane's length a silence in microseconds.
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
  /// Omits `number` (the log has it), `refusals` (it only affects pacing) and `lease.end` (the broker hashes it when it
  /// matters).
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
