public import LogContract
public import MachineContract
public import Primitives

/// Everything that nodes, brokers and the engine say to each other.
///
/// What carries a whole record is indirect: every message, output and event is as large as the largest of them, and the
/// kernel moves each several times.
public enum NodeMessage: Equatable, Sendable {
  case request(Request)
  case reply(Reply)
  /// A sender to a broker: store this.
  indirect case put(ChannelMessage)
  /// The broker to the sender: it is in the log.
  case stored(message: UInt64)
  /// A consumer that came up tells the broker that it holds nothing. The sessions of a stream job are numbered upwards;
  /// for every other consumer the number is 0.
  case subscribe(channel: ChannelID, session: UInt64)
  /// The broker to a stream job: this session, or a later one, has begun.
  case subscribed(channel: ChannelID, session: UInt64)
  indirect case deliver(Delivery)
  /// The work is done; or, with `ack: before`, about to begin.
  case acknowledge(channel: ChannelID, lease: UInt64)
  /// A stream job has processed the record and commits its offset with the next checkpoint.
  case processed(channel: ChannelID, lease: UInt64)
  /// The acknowledgement is in the log.
  case acknowledged(channel: ChannelID, lease: UInt64)
  /// The broker to a consumer that asked for an acknowledgement before its work: the record is not its own any more.
  /// A stream job also gets it when its record is parked.
  case leaseOver(channel: ChannelID, lease: UInt64)
  /// The attempt is over without success; the lease runs on. `wasRefused`: the consumer never took it.
  case gaveUp(channel: ChannelID, lease: UInt64, wasRefused: Bool)
  /// To the node that waits; confirmed as stored.
  case signal(Signal)
  indirect case log(LogMessage<Record>)
  /// Arrives in the action that sends it, and so is never part of a state.
  case instant(Notice)
}

/// What a standing connection tells.
public enum Notice: Equatable, Sendable {
  public enum Liveness: Sendable {
    case holding
    /// The consumer has crashed, or does not have the delivery.
    case gone
    /// It is paused or cut off.
    case silent
  }

  public enum RedriveStage: Sendable {
    case requested
    /// The dead-letter queue still has the letter.
    case granted
    /// The record is in the channel's log again.
    case stored
  }

  /// A broker listens for a consumer's heartbeat. `isDue`: because the lease's timer has fired.
  case probe(ChannelID, lease: UInt64, isDue: Bool)
  case liveness(Liveness, lease: UInt64, isDue: Bool)
  /// Goes with a delivery, and comes back as `unreceived` if no instance of the consumer runs to take it.
  case offer(lease: UInt64)
  case unreceived(lease: UInt64)
  /// To a dead-letter queue: this record is as old as the queue keeps them.
  case agedOut(message: UInt64)
  /// Between a broker and its dead-letter queue, about the letter with this id.
  case redrive(RedriveStage, letter: UInt64)
  /// To the instances of the sender's own node: one of them is to do the work of this durable timer.
  case overdue(root: UInt64)
  /// To the sender's other instances: the engine's reply to an invocation that they may have asked for, too.
  case result(Reply)
  /// Among the instances of a node, about what they have in common.
  indirect case peer(PeerNotice)
  /// A reader with `prefetch` is done with a record of an ordered lane, and takes the next one from its buffer.
  case done(lease: UInt64)
  indirect case prefetched(Delivery)
  /// A consumer's connection has closed, with the leases of the records that it worked on and of those that it kept.
  /// `isOrderly`: it puts them all back, under `on_shutdown: requeue`.
  case closed(working: [UInt64], waiting: [UInt64], isOrderly: Bool)
  /// A consumer takes records again, after an outage or after it was `full`.
  case available
  /// To the instance that has exceeded the hold of this delivery, under `on_timeout: stop`.
  case disconnect(ChannelID, lease: UInt64)
  /// Under `ack: poll`: the position behind this record is committed, while its work goes on.
  case committed(lease: UInt64)
  indirect case database(DatabaseNotice)
  /// A reader that pulls has no slot for this delivery. Over the network, its next `available` could overtake this.
  case full(lease: UInt64)
}

/// An RPC on the wire.
public struct Request: Equatable, Sendable {
  /// Stays the same when the caller sends it again.
  public var id: UInt64
  public var root: UInt64
  public var path: UInt64
  /// What the checkers count an implied effect by, packed: the key, or the root where there is none that lasts.
  public var countedKey: UInt64
  /// Which strand it came from.
  public var strand: StrandPath
  public var items: ItemPath
  /// The value of `key`, packed.
  public var key: UInt64?
  public var isAwaited: Bool
  /// From the engine or a durable caller: the target knows an invocation that it has or had in hand.
  public var isReliable: Bool
  public var isCompensation: Bool
  public var handler: HandlerID
  /// The calling step.
  public var step: StepID
  @Narrow public var attempt: Int
  /// Which retry it is, where only the reply to this one counts; else 0.
  var retry: UInt32 = 0

  public init(
    id: UInt64, attempt: Int, handler: HandlerID, root: UInt64, path: UInt64, key: UInt64?, step: StepID,
    isAwaited: Bool, isReliable: Bool, isCompensation: Bool, countedKey: UInt64, strand: StrandPath = .none,
    items: ItemPath = .none
  ) {
    self.id = id
    self.attempt = attempt
    self.handler = handler
    self.root = root
    self.path = path
    self.key = key
    self.step = step
    self.isAwaited = isAwaited
    self.isReliable = isReliable
    self.isCompensation = isCompensation
    self.countedKey = countedKey
    self.strand = strand
    self.items = items
  }
}

/// The answer to a request; a nil failure is success.
public struct Reply: Equatable, Sendable {
  public var request: UInt64
  public var failure: FailureReason?
  /// The text of the `fail` that led to a terminal error, or of the `reply`, where a caller may go by it.
  public var text: NameID?
  /// That of its request.
  var retry: UInt32 = 0

  public init(request: UInt64, failure: FailureReason?, text: NameID? = nil) {
    self.text = text
    self.request = request
    self.failure = failure
  }
}

extension Request {
  var refusal: NodeMessage {
    var reply = Reply(request: id, failure: .refused)
    reply.retry = retry
    return .reply(reply)
  }
}

/// A record handed to a consumer, for the length of a lease.
public struct Delivery: Equatable, Sendable {
  public var message: ChannelMessage
  /// Counts the broker's deliveries; an acknowledgement names it.
  public var lease: UInt64
  public var attempt: Int
  public var position: RecordPosition
  /// To a stream job: its session is over, and whatever it did since its last checkpoint counts no more.
  public var endsSession: Bool
  /// To a stream job: the latest of its sessions that the broker knows.
  var session: UInt64 = 0
  /// The further records of its batch.
  public var others: [Delivery] = []
  /// The lease of an uncommitted record before it: whoever has that one owns the partition.
  public var follows: UInt64?
  /// Names the partition, session or key within which it is ordered. Nil where no two deliveries of it could overlap.
  var group: UInt64?

  public init(message: ChannelMessage, lease: UInt64, attempt: Int, position: RecordPosition, endsSession: Bool) {
    self.message = message
    self.lease = lease
    self.attempt = attempt
    self.position = position
    self.endsSession = endsSession
  }
}

extension NodeMessage: Fingerprintable {
  /// Left out: the attempt of a request, which is only told to observers.
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .request(let request):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(request.id)
      fingerprinter.feed(request.handler)
      fingerprinter.feed(request.root)
      fingerprinter.feed(request.path)
      fingerprinter.feed(request.key)
      fingerprinter.feed(request.step)
      fingerprinter.feed(request.countedKey)
      if request.strand != .none { fingerprinter.feed(request.strand) }
      fingerprinter.feed(request.items)
      fingerprinter.feed(
        UInt64(request.isAwaited ? 1 : 0) | (request.isCompensation ? 2 : 0) | (request.isReliable ? 4 : 0)
          | UInt64(request.retry) << 8)
    case .reply(let reply):
      fingerprinter.feed(2 | UInt64(reply.retry) << 8)
      fingerprinter.feed(reply.request)
      fingerprinter.feed(reply.failure.map { UInt64($0.rawValue) })
      if let text = reply.text { fingerprinter.feed(text) }
    case .put(let message):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(message)
    case .stored(let message):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(message)
    case .subscribe(let channel, let session):
      fingerprinter.feed(5 as UInt64)
      fingerprinter.feed(channel)
      fingerprinter.feed(session)
    case .subscribed(let channel, let session):
      fingerprinter.feed(14 as UInt64)
      fingerprinter.feed(channel)
      fingerprinter.feed(session)
    case .deliver(let delivery):
      fingerprinter.feed(6 as UInt64)
      fingerprinter.feed(delivery)
    case .instant: break
    case .acknowledge(let channel, let lease):
      fingerprinter.feed(7 as UInt64)
      fingerprinter.feed(channel)
      fingerprinter.feed(lease)
    case .acknowledged(let channel, let lease):
      fingerprinter.feed(8 as UInt64)
      fingerprinter.feed(channel)
      fingerprinter.feed(lease)
    case .gaveUp(let channel, let lease, let wasRefused):
      fingerprinter.feed(9 as UInt64)
      fingerprinter.feed(channel)
      fingerprinter.feed(lease)
      fingerprinter.feed(wasRefused)
    case .signal(let signal):
      fingerprinter.feed(13 as UInt64)
      fingerprinter.feed(signal)
    case .processed(let channel, let lease):
      fingerprinter.feed(11 as UInt64)
      fingerprinter.feed(channel)
      fingerprinter.feed(lease)
    case .log(let message):
      fingerprinter.feed(10 as UInt64)
      fingerprinter.feed(message)
    case .leaseOver(let channel, let lease):
      fingerprinter.feed(12 as UInt64)
      fingerprinter.feed(channel)
      fingerprinter.feed(lease)
    }
  }
}

extension Delivery: Fingerprintable {
  /// Left out: `follows`, which has decided where it goes, and `group`, which its record tells.
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(message)
    fingerprinter.feed(lease)
    fingerprinter.feed(attempt)
    fingerprinter.feed(position)
    fingerprinter.feed(endsSession)
    if session != 0 { fingerprinter.feed(session) }
    if !others.isEmpty { fingerprinter.feed(others) }
  }
}
