public import LogContract
public import MachineContract
public import Primitives

/// What the logs under channels and journals hold. Large cases are indirect, since a record is copied often.
public enum Record: LogPayload {
  /// A trigger, stored.
  indirect case message(ChannelMessage)
  /// The same trigger once more, under the same id: what the fault `duplicate: CHANNEL` leaves behind.
  indirect case repeated(ChannelMessage)
  /// Acknowledged by a consumer: a queue's ack, a topic's offset commit, an engine's completed invocation. `failure` is
  /// the invocation's result, nil for success.
  case acknowledged(message: UInt64, consumer: NodeID, failure: FailureReason? = nil, text: NameID? = nil)
  /// A delivery has begun or come back, in a channel that `remembers`.
  indirect case delivery(DeliveryNote)
  /// Given up for this consumer.
  case retired(message: UInt64, consumer: NodeID, as: Retirement)
  /// A dead letter of this consumer is back in the channel, under the id that it had there.
  case redriven(message: UInt64, consumer: NodeID)
  /// A table's snapshot, and the source offsets it goes up to.
  indirect case snapshot(Snapshot)
  /// A durable run exists from here on.
  indirect case runStarted(RunStart)
  /// A step of a run is done; replay goes on at `next`. `strand` is the strand's path, empty for the run itself.
  /// `number` counts the steps of the run, or strand, from 1: a log that changes its leader can hold an append twice.
  case stepDone(run: UInt64, strand: [UInt64] = [], step: StepID, next: Int, number: Int)
  /// A run, or a strand of it, waits from here on.
  case waiting(run: UInt64, strand: [UInt64] = [], step: StepID)
  /// A signal or reply that a run waits for, or will.
  indirect case signalled(Signal)
  /// A terminal error: from here on these compensations run, in this order.
  case compensating(run: UInt64, undos: [Undo], reason: FailureReason)
  /// Nil is success.
  case runEnded(run: UInt64, failure: FailureReason?)

  /// Records that waited for the same append, in order; none of them is a group.
  case group([Record])

  public var members: [Record] { if case .group(let records) = self { records } else { [self] } }
}

/// Where the deliveries of a record stand. The latest note of a record replaces the earlier ones.
public struct DeliveryNote: Equatable, Sendable {
  let message: UInt64
  let consumer: NodeID
  let lease: UInt64
  let deliveries: Int
  let uncounted: Int
  /// Nil while the delivery is out.
  let end: LeaseState.End?
}

/// How a channel gives a record up.
public enum Retirement: UInt8, Equatable, Sendable {
  /// Dropped after its last delivery, or to make room.
  case dropped
  /// In the dead-letter queue.
  case parked
  /// Deleted: nobody finished it within the channel's retention.
  case expired
  /// Skipped by a subscriber that has no stored offset, and starts at the latest record.
  case passedOver
}

/// A record of a queue, a topic or the durable-execution engine.
public struct ChannelMessage: Equatable, Sendable {
  /// Chosen by the sender; a repeated send that the channel does not recognise gets another.
  public var id: UInt64
  public var channel: ChannelID
  public var root: UInt64
  /// The path of the work it triggers.
  public var path: UInt64
  /// The ordering key's value, packed.
  public var key: UInt64?
  public var event: NameID?
  /// What the sender did by sending: told to observers once the record is in the log. Nil for a parked record and for
  /// an invocation, which are no effects of their own.
  public var effect: AppliedEffect?
  /// An invocation's target; nil in a queue or topic.
  public var invocation: Invocation?
  public var isCompensation: Bool
  /// True for the output of a transaction that is still open.
  public var isUncommitted = false
  /// Which strand it came from.
  public var strand: StrandPath
  public var items: ItemPath
  /// Who waits for the consumer's reply.
  public var replyTo: ReplyAddress?
  /// The life of the sender, where the channel recognises a repeated send only within one.
  public var session: UInt64 = 0

  var lineage: Lineage { Lineage(root: root, items: items) }

  /// The id that its sender gave it.
  var sentID: UInt64 { isUncommitted ? id : effect?.record ?? id }

  public init(
    id: UInt64, channel: ChannelID, root: UInt64, path: UInt64, key: UInt64?, event: NameID?,
    effect: AppliedEffect?, invocation: Invocation? = nil, isCompensation: Bool, strand: StrandPath = .none,
    items: ItemPath = .none,
    replyTo: ReplyAddress? = nil
  ) {
    self.id = id
    self.channel = channel
    self.root = root
    self.path = path
    self.key = key
    self.event = event
    self.effect = effect
    self.invocation = invocation
    self.isCompensation = isCompensation
    self.strand = strand
    self.items = items
    self.replyTo = replyTo
  }
}

/// A reliable RPC as the engine stores it.
public struct Invocation: Equatable, Sendable {
  public var step: StepID
  public var caller: NodeID
  /// False where nobody waits for the result.
  public var isAwaited: Bool
  /// What the checkers count an implied effect by, packed.
  public var countedKey: UInt64

  public init(step: StepID, caller: NodeID, isAwaited: Bool, countedKey: UInt64) {
    self.step = step
    self.caller = caller
    self.isAwaited = isAwaited
    self.countedKey = countedKey
  }
}

/// The beginning of a durable run: all that replay needs to know.
public struct RunStart: Equatable, Sendable {
  /// What the run is known by: the business key of its request, else the id of its trigger.
  public var run: UInt64
  public var unit: WorkUnit
  public var event: NameID?
  public var isCompensation: Bool
  public var replyTo: ReplyAddress?

  public init(run: UInt64, unit: WorkUnit, event: NameID?, isCompensation: Bool, replyTo: ReplyAddress? = nil) {
    self.run = run
    self.unit = unit
    self.event = event
    self.isCompensation = isCompensation
    self.replyTo = replyTo
  }
}

extension Record: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .message(let message):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(message)
    case .group(let records):
      fingerprinter.feed(12 as UInt64)
      fingerprinter.feed(records)
    case .repeated(let message):
      fingerprinter.feed(8 as UInt64)
      fingerprinter.feed(message)
    case .acknowledged(let message, let consumer, let failure, let text):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(message)
      fingerprinter.feed(consumer)
      fingerprinter.feed(failure.map { UInt64($0.rawValue) })
      if let text { fingerprinter.feed(text) }
    case .delivery(let note):
      fingerprinter.feed(20 as UInt64)
      fingerprinter.feed(note)
    case .retired(let message, let consumer, let retirement):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(message)
      fingerprinter.feed(consumer)
      fingerprinter.feed(UInt64(retirement.rawValue))
    case .redriven(let message, let consumer):
      fingerprinter.feed(21 | UInt64(consumer.raw) << 8)
      fingerprinter.feed(message)
    case .runStarted(let start):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(start.run)
      fingerprinter.feed(start.unit)
      fingerprinter.feed(start.event)
      fingerprinter.feed(start.isCompensation)
      fingerprinter.feed(start.replyTo)
    case .stepDone(let run, let strand, let step, let next, let number):
      fingerprinter.feed(5 as UInt64)
      fingerprinter.feed(number)
      fingerprinter.feed(run)
      fingerprinter.feed(strand)
      fingerprinter.feed(step)
      fingerprinter.feed(next)
    case .waiting(let run, let strand, let step):
      fingerprinter.feed(11 as UInt64)
      fingerprinter.feed(run)
      fingerprinter.feed(strand)
      fingerprinter.feed(step)
    case .signalled(let signal):
      fingerprinter.feed(10 as UInt64)
      fingerprinter.feed(signal)
    case .compensating(let run, let undos, let reason):
      fingerprinter.feed(6 as UInt64)
      fingerprinter.feed(run)
      fingerprinter.feed(undos)
      fingerprinter.feed(UInt64(reason.rawValue))
    case .snapshot(let snapshot):
      fingerprinter.feed(9 as UInt64)
      fingerprinter.feed(snapshot)
    case .runEnded(let run, let failure):
      fingerprinter.feed(7 as UInt64)
      fingerprinter.feed(run)
      fingerprinter.feed(failure.map { UInt64($0.rawValue) })
    }
  }
}

extension DeliveryNote: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(message)
    fingerprinter.feed(consumer)
    fingerprinter.feed(lease)
    fingerprinter.feed(deliveries)
    fingerprinter.feed(uncounted)
    fingerprinter.feed(end?.rawValue)
  }
}

extension Invocation: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(step)
    fingerprinter.feed(caller)
    fingerprinter.feed(isAwaited)
    fingerprinter.feed(countedKey)
  }
}

extension ChannelMessage: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(id)
    fingerprinter.feed(channel)
    fingerprinter.feed(root)
    fingerprinter.feed(path)
    fingerprinter.feed(key)
    fingerprinter.feed(event)
    fingerprinter.feed(effect)
    fingerprinter.feed(invocation)
    fingerprinter.feed(UInt64(isCompensation ? 1 : 0) | (isUncommitted ? 2 : 0))
    // Inverted, so that a session is never taken for a branch, which is also fed only where there is one.
    if session != 0 { fingerprinter.feed(~session) }
    if strand != .none { fingerprinter.feed(strand) }
    fingerprinter.feed(items)
    fingerprinter.feed(replyTo)
  }
}

extension ChannelMessage: Indexed {
  public enum Column: Int, CaseIterable { case id, channel }

  public func key(_ column: Column) -> UInt64? { column == .id ? id : UInt64(channel.raw) }
}
