public import Primitives

/// Messages in the order in which they were stored, for one group of consumers or for all.
public struct Lane: Equatable, Sendable {
  /// A topic's consumer group. Nil: anybody takes anything.
  public let group: NodeID?
  public let partition: Int
  public internal(set) var entries = IndexedList<LaneEntry>()
  /// The offset of the record to come.
  var nextOffset: UInt64 = 0
  var filling: OpenBatch?

  mutating func append(_ message: ChannelMessage, number: Int) {
    entries.append(LaneEntry(message: message, offset: nextOffset, number: number))
    nextOffset += 1
  }

  /// The only way to change the state of an entry, which it is found by.
  mutating func set(_ entry: Int, to state: LaneEntry.State) { entries.update(at: entry) { $0.state = state } }

  func first(_ stage: LaneEntry.Stage, from start: Int = 0) -> Int? {
    entries.firstIndex(.stage, stage.rawValue, from: start)
  }

  /// What is ready waits, and so does what was offered to a consumer that is away.
  var waitingCount: Int { entries.count(.stage, LaneEntry.Stage.ready.rawValue) + entries.count(.untaken, 0) }

  var firstWaiting: Int? {
    let (ready, untaken) = (first(.ready), entries.firstIndex(.untaken, 0))
    return ready.map { min($0, untaken ?? $0) } ?? untaken
  }

  func all(_ stage: LaneEntry.Stage) -> [Int] { entries.positions(.stage, stage.rawValue) }

  /// Cost: a search by halves.
  func entry(at offset: UInt64) -> Int? {
    var (low, high) = (0, entries.count)
    while low < high {
      let middle = (low + high) / 2
      if entries[middle].offset == offset { return middle }
      if entries[middle].offset < offset { low = middle + 1 } else { high = middle }
    }
    return nil
  }

  /// The entries that are with a consumer, processed or not, in order.
  public var out: [Int] { (all(.held) + all(.returned) + all(.processed)).sorted() }
}

public struct LaneEntry: Equatable, Sendable {
  public enum State: Equatable, Sendable {
    case ready
    /// Invisible until its sender's `delay` is over.
    case delayed
    /// With a consumer until the lease ends. `isHeld` false: it gave up, and the lease runs on.
    case leased(number: UInt64, consumer: NodeID, isHeld: Bool)
    /// Processed, and committed later: with the next checkpoint of a stream job, or the next `commit` of a reader.
    case processed(number: UInt64, consumer: NodeID)
    /// The acknowledgement is on its way into the log.
    case acknowledging(number: UInt64, consumer: NodeID)
    /// On its way to the dead-letter queue, which was told of it again this often.
    case parking(consumer: NodeID, repeats: Int)
    /// The retirement is on its way into the log.
    case retiring(consumer: NodeID, as: Retirement)
    /// An invocation that used up its attempts: nothing will move it.
    case exhausted
  }
  public let message: ChannelMessage
  /// Its place in the lane since the log began, counted from 0.
  public let offset: UInt64
  /// Its place among the records of all lanes.
  var number = 0
  public internal(set) var deliveries = 0
  public internal(set) var state = State.ready
  /// It has outlived the channel's retention while somebody was at work on it: deleted once that comes to nothing.
  var isOverdue = false
  /// Older than its dead-letter queue would keep it.
  var hasAgedOut = false
  /// Deliveries that did not count towards the limit.
  var uncounted = 0
  /// Deliveries that nobody took.
  var refusals = 0
  var lease = LeaseState()

  /// Of a record that is with a consumer, processed or not.
  var holder: (lease: UInt64, consumer: NodeID)? {
    switch state {
    case .leased(let number, let consumer, _), .processed(let number, let consumer): (number, consumer)
    case .ready, .delayed, .acknowledging, .parking, .retiring, .exhausted: nil
    }
  }

  /// True while it takes room at its consumer.
  var isHeld: Bool { if case .leased(_, _, true) = state { true } else { false } }
  /// True for a repeated delivery to a consumer that hangs. It fetches nothing, so no further copy goes out until it
  /// answers again.
  var isBuffered: Bool { lease.isUnreceived && uncounted > 0 && !isOverdue }

  var isProcessed: Bool { if case .processed = state { true } else { false } }
}

extension LaneEntry: Indexed {
  public enum Column: Int, CaseIterable { case stage, lease, message, key, untaken }

  /// A state without its details.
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

/// What a broker knows of the delivery that is out.
struct LeaseState: Equatable, Sendable {
  /// How a delivery came to nothing.
  enum End: UInt64, Sendable {
    /// The consumer has reported a failure.
    case failed
    /// Nobody took it.
    case untaken
    /// The consumer gave no sign of life.
    case lapsed
    /// The consumer lives, and took too long.
    case overdue
  }

  /// Both as of the last time that its timer fired.
  var age = SimDuration.zero
  var silence = SimDuration.zero
  /// The first lease of its batch; nil for a record that comes alone.
  var batch: UInt64?
  var end: End?
  /// Its consumer hung when it was sent, and has not been seen with it since.
  var isUnreceived = false
  /// Its consumer has committed it ahead of the work, so it does not come again.
  var isCommitted = false
  /// Of a record that waits out a delay at its consumer: how many holds have ended meanwhile, and what will be left of
  /// the delay when the present one ends.
  var timeouts: UInt8 = 0
  var restOfDelay = SimDuration.zero
}

/// A batch that is being filled.
struct OpenBatch: Equatable, Sendable {
  /// A position among the channel's consumers.
  let consumer: Int
  var delivery: Delivery
}

/// An open batch and the times of a lease are fed without a tag, which would change the hashes of saved runs. Read as
/// what else could follow, they would have to match a message id or a sum of fingerprints, or a lane's length would
/// have to match a silence in microseconds.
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
  /// Left out: `number`, which the log has; `refusals`, which only paces; `lease.end`, which the broker feeds where
  /// it decides something.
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
