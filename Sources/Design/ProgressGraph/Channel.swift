public import Primitives

/// How a channel hands its records on: to one consumer, to every group, or as the latest value of each key.
public enum ChannelKind: String, CaseIterable, Sendable {
  case queue, topic, table
}

/// What uses up one of a record's deliveries.
public enum DeliveryCount: String, CaseIterable, Sendable {
  /// Each that was received and not acknowledged.
  case all
  /// Those whose consumer reports a failure.
  case failures
  /// Those whose consumer dies.
  case crashes
  /// As `all`, and those that nobody took.
  case calls
}

/// What becomes of the deliveries of a consumer whose process is killed.
public enum CrashResponse: String, CaseIterable, Sendable {
  /// The broker cannot tell it from a silent consumer, and waits for the lease to end.
  case lease
  /// Its connection closes, and the broker takes them back at once.
  case requeue
  /// A parent process survives, and reports the work in progress as failed.
  case fail
}

/// What a consumer does with unfinished work when the `grace` of a deploy is over.
public enum ShutdownResponse: String, CaseIterable, Sendable {
  /// Nothing: it is killed, as in a crash.
  case kill
  /// It puts the records back, which uses up no delivery.
  case requeue
}

/// What a consumer does when a delivery is taken from it after `max_hold`.
public enum TimeoutResponse: String, CaseIterable, Sendable {
  case `continue`
  /// The instance takes no more records of the channel until it is restarted.
  case stop
}

/// What a broker knows of its deliveries after a restart.
public enum DeliveryMemory: String, CaseIterable, Sendable {
  case nothing
  /// How often each record was delivered. The restart ends the deliveries that are out.
  case counts
  /// Also which records are out, and until when.
  case deliveries
}

/// Where a message waits for the end of its `delay`.
public enum DelayPlace: String, CaseIterable, Sendable {
  case broker
  /// Delivered and unacknowledged, so the hold applies to the delay.
  case consumer
}

/// How long a channel recognises a repeated send. Outside of that, it stores a second record with a new id.
public enum SendMemory: Hashable, Sendable {
  case none, forever
  case window(SimDuration)
  /// Until the sender restarts.
  case session
}

/// Where a subscriber without a position begins.
public enum StartPosition: String, CaseIterable, Sendable {
  case earliest, latest
}

/// Within what a topic delivers its records in order.
public enum TopicOrder: Sendable {
  case partition, key, none
}

/// A durable buffer between nodes: a queue, a topic, or a table materialised from one.
public struct Channel: Hashable, Sendable {
  public var name: String
  public var kind: ChannelKind
  /// The replicated log under it; a table has none.
  public var log: LogSpecification?
  /// False where `log` is a default of its kind or its product.
  public var statesLog = false
  /// The channel that takes what failed `maxDeliveries` times; nil where nothing is parked.
  public var deadLetters: ChannelID?
  /// Deliveries before a record is parked, or dropped; nil is unlimited.
  public var maxDeliveries: Int?
  /// Who redrives parked work: an owner, a team or a node, as a label.
  public var redrive: String?
  /// After how long without a sign of life a delivery goes to another consumer. May be `forever`.
  public var lease: SimDuration
  /// Of a queue.
  public var isFifo = false
  /// The field that orders or partitions records; nil spreads them round robin.
  public var key: NameID?
  /// Topics; 1 for every other kind.
  public var partitions: Int
  public var retention: SimDuration?
  /// From this retention on, expiry is a limit of the system and no mistake of the design.
  public static let longRetention = SimDuration.hours(24)
  public var schema: String?
  public var compatibility: String?
  /// Tables: the topic it is made from, and how often it commits.
  public var source: ChannelID?
  public var commitInterval = SimDuration.seconds(60)
  /// False for one that steps or triggers imply, and for a dead-letter queue.
  public var isDeclared = true
  /// Of `NAME.dlq`: the channel of that name. Nil for every other, also for one that a `dlq` names.
  public var parksFor: ChannelID?
  /// The product whose defaults it has; only a label.
  public var product: String?
  /// Nil where the file is silent; see `hold`.
  public var maxHold: SimDuration?
  /// The wait before a failed record comes again; nil for the rest of the lease.
  public var backoff: Backoff?
  public var counts = DeliveryCount.all
  /// An acknowledgement after the lease still finishes the record.
  public var acceptsLateAcks = false
  public var onCrash = CrashResponse.lease
  /// False if, under `on_crash: lease`, the delivery to a consumer that dies is a record's last, whatever its limit.
  public var retriesAfterCrash = true
  /// How long its client repeats a send that nobody awaits; may be `forever`. Nil if the client has no buffer.
  public var producerTimeout: SimDuration?
  public var onShutdown = ShutdownResponse.kill
  public var onTimeout = TimeoutResponse.continue
  public var remembers = DeliveryMemory.nothing
  public var delays = DelayPlace.broker
  /// Nil where the file is silent; see `sendMemory`.
  public var dedup: SendMemory?
  public var start = StartPosition.earliest
  public var order = TopicOrder.partition
  /// Expired records are parked, too.
  public var parksExpired = false
  /// The retention of a parked record counts from its first send.
  public var keepsAge = false
  /// False for a topic that keeps records for its subscribers only: as a `dlq` that nobody reads, it loses them.
  public var keepsUnread = true
  /// Of a queue: the topics from which it takes a copy of each record.
  public var subscriptions: [ChannelID] = []
  /// Records that may wait to be handed out, for each consumer group.
  public var maxWaiting: Int?
  public var overflow = Overflow.refuse

  /// How long a living consumer may work on a delivery; until then its lease is renewed. May be `forever`.
  public var hold: SimDuration { maxHold ?? (kind == .topic ? max(lease, .seconds(5 * 60)) : lease) }

  /// True where a record may have to wait until an older one is finished.
  public var isOrdered: Bool { kind == .topic ? order != .none : isFifo }

  public var sendMemory: SendMemory {
    dedup ?? (kind == .topic ? .session : isFifo ? .window(.seconds(5 * 60)) : .none)
  }

  /// True if one process is both the broker and its log, as in Redis: a product that runs on a single server, or a
  /// single replica that buffers in memory.
  public var isOneProcess: Bool {
    guard let log, log.protocol != .ideal else { return false }
    // Kafka's controller is a second machine, but stores no records.
    if log.protocol == .kafka { return log.count("replicas") == 1 && log.buffersInMemory }
    return log.layout.machineCount == 1 && (product != nil || log.buffersInMemory)
  }

  public init(name: String, kind: ChannelKind) {
    self.name = name
    self.kind = kind
    switch kind {
    case .queue: log = LogSpecification(protocol: .raft)
    case .topic: log = LogSpecification(protocol: .kafka)
    case .table: log = nil
    }
    lease = kind == .topic ? .seconds(45) : .seconds(30)
    partitions = kind == .topic ? 3 : 1
    switch kind {
    case .queue: retention = .hours(14 * 24)
    case .topic: retention = .hours(7 * 24)
    case .table: retention = nil
    }
  }
}
