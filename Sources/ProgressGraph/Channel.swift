public import Primitives

/// How a channel hands its records on: to one consumer, to every group, or as the latest value of each key.
public enum ChannelKind: String, CaseIterable, Sendable {
  case queue, topic, table
}

/// A durable buffer between nodes: a queue, a topic, or a table materialised from one.
public struct Channel: Hashable, Sendable {
  public var name: String
  public var kind: ChannelKind
  /// The replicated log under it; a table has none.
  public var log: LogSpecification?
  /// The queue that takes what failed `maxDeliveries` times; nil where nothing is parked.
  public var deadLetters: ChannelID?
  /// Deliveries before parking; nil is unlimited.
  public var maxDeliveries: Int?
  /// Who redrives parked work: an owner, a team or a node, as a label.
  public var redrive: String?
  /// A queue's visibility timeout, or a topic consumer's session.
  public var lease: SimDuration
  public var isFifo: Bool
  /// The field that orders or partitions records; nil spreads them round robin.
  public var key: NameID?
  /// Topics; 1 for every other kind.
  public var partitions: Int
  public var retention: SimDuration?
  public var schema: String?
  public var compatibility: String?
  /// Tables: the topic it is made from, and how often it commits.
  public var source: ChannelID?
  public var commitInterval: SimDuration
  /// False for one that steps or triggers imply, and for a dead-letter queue.
  public var isDeclared: Bool
  /// The channel whose parked records this one holds; nil for every other.
  public var parksFor: ChannelID?

  public init(name: String, kind: ChannelKind) {
    self.name = name
    self.kind = kind
    switch kind {
    case .queue: log = LogSpecification(protocol: .raft)
    case .topic: log = LogSpecification(protocol: .kafka)
    case .table: log = nil
    }
    deadLetters = nil
    maxDeliveries = nil
    redrive = nil
    lease = kind == .topic ? .seconds(45) : .seconds(30)
    isFifo = false
    key = nil
    partitions = kind == .topic ? 3 : 1
    switch kind {
    case .queue: retention = .hours(14 * 24)
    case .topic: retention = .hours(7 * 24)
    case .table: retention = nil
    }
    schema = nil
    compatibility = nil
    source = nil
    commitInterval = .seconds(60)
    isDeclared = true
    parksFor = nil
  }
}
