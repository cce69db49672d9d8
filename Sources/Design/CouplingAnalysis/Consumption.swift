public import Primitives
public import ProgressGraph

/// One handler behind one channel: what the settings of the channel, the reader and the node mean together.
public struct Consumption: Sendable {
  public let handler: HandlerID
  public let node: Node
  public let channel: Channel
  public let reader: Reader

  public init(of channel: ChannelID, by handler: HandlerID, in graph: Graph) {
    self.handler = handler
    self.channel = graph[channel]
    node = graph[graph[handler].node]
    reader = graph.reader(handler, of: channel)
  }

  /// After how many counted deliveries a record is parked or dropped; nil where it is delivered for ever.
  public var limit: (deliveries: Int, then: PoisonPolicy)? { reader.limit(at: node) }

  /// A record whose work fails comes again. A durable node has acknowledged it by then, unless it says `ack: end`.
  public var returnsAfterFailure: Bool {
    node.work == .durable ? node.acknowledgement == .end : ![.before, .poll].contains(node.acknowledgement)
  }

  /// The work of a record can begin twice. With `ack: before` that takes a late acknowledgement that is accepted.
  public var canRunTwice: Bool { node.acknowledgement != .before || channel.acceptsLateAcks }

  /// A record whose consumer dies comes again.
  public var returnsAfterCrash: Bool { !node.acknowledgement.isEarly && channel.lease != .forever }

  /// No limit ends the deliveries of a record whose work always fails.
  public var retriesFailuresForever: Bool { limit == nil || channel.counts == .crashes }

  /// How long all counted deliveries of a record can take with the waits between them; nil without a limit.
  public var deliverySpan: SimDuration? {
    guard let deliveries = reader.maxDeliveries, channel.counts == .all || channel.counts == .calls else { return nil }
    let waits = reader.backoff?.upperBound(ofRetries: deliveries - 1) ?? .zero
    return (max(channel.lease, channel.maxHold ?? .zero) * Int64(deliveries) + waits).bounded
  }
}

extension GraphIndex {
  public func consumptions(of channel: ChannelID) -> [Consumption] {
    consumers(of: channel).map { Consumption(of: channel, by: $0, in: graph) }
  }

  /// By channel, each in the order of the file.
  public func consumptions() -> [Consumption] { graph.channelIDs.flatMap(consumptions(of:)) }

  /// True for a topic that keeps records for its subscribers only, and has none.
  public func discardsEverything(_ channel: ChannelID) -> Bool {
    !graph[channel].keepsUnread && consumers(of: channel).isEmpty && subscribers(of: channel).isEmpty
  }
}

extension Acknowledgement {
  /// The channel has let go of the record while the work is still going on.
  public var isEarly: Bool { self == .before || self == .fetch || self == .poll }
}

extension Channel {
  /// A record is handed out only when the one before it, of its key or partition, is acknowledged.
  public var deliversInTurn: Bool { kind == .topic ? order != .none : isFifo }
}
