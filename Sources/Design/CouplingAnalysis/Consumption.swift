public import Primitives
public import ProgressGraph

/// The combined delivery semantics of a channel, a handler that reads it, and the handler's node.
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

  /// The delivery limit, and whether a record is then dead-lettered or dropped; nil if deliveries are unlimited.
  public var limit: (deliveries: Int, then: PoisonPolicy)? { reader.limit(at: node) }

  /// True if a record is redelivered after its handler fails. For a durable node, that requires `ack: end`, since it
  /// otherwise acknowledges first.
  public var returnsAfterFailure: Bool { awaitsOutcome && !reader.skipsFailures }

  /// True if later records wait while a failed one is retried.
  public var blocksOnFailure: Bool { channel.isOrdered && returnsAfterFailure && reader.onError != .later }

  /// True if the fate of a record is still open when its handler ends.
  public var awaitsOutcome: Bool {
    node.work == .durable ? node.acknowledgement == .end : ![.before, .poll].contains(node.acknowledgement)
  }

  /// True if a record can be processed twice. With `ack: before`, that requires `late_ack: accepted`.
  public var canRunTwice: Bool { node.acknowledgement != .before || channel.acceptsLateAcks }

  /// True if a record is redelivered after its consumer crashes.
  public var returnsAfterCrash: Bool {
    !node.acknowledgement.isEarly && channel.lease != .forever && (!node.abandonsRuns || awaitsOutcome)
  }

  /// True if a record that always fails is redelivered forever.
  public var retriesFailuresForever: Bool { !reader.skipsFailures && (limit == nil || channel.counts == .crashes) }

  /// The longest time until a record reaches its delivery limit, including backoff; nil if unbounded.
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

  /// Every pair of a channel and a handler that consumes it, grouped by channel, in file order.
  public func consumptions() -> [Consumption] { graph.channelIDs.flatMap(consumptions(of:)) }

  /// The steps whose records this reader gets twice: before their job's transaction is aborted, and after its restart.
  public func abortedOutput(seenBy reader: Reader) -> [StepID] {
    guard reader.isolation == .readUncommitted else { return [] }
    return publishers(to: reader.channel).filter { step in
      let sender = graph[graph[graph[step].handler].node]
      return sender.kind == .stream && sender.guarantee == .exactlyOnce
    }
  }

  /// True for a topic that keeps records only for its subscribers and has no subscriber.
  public func discardsEverything(_ channel: ChannelID) -> Bool {
    !graph[channel].keepsUnread && consumers(of: channel).isEmpty && subscribers(of: channel).isEmpty
  }
}

extension Node {
  /// True if its open work goes on by itself after a crash.
  public var resumesRuns: Bool { work == .durable && onRestart == .resume }

  /// True if it has a journal from which nothing resumes a run.
  public var abandonsRuns: Bool { work == .durable && onRestart == .abandon }
}

extension Acknowledgement {
  /// True if the record is acknowledged before its processing ends.
  public var isEarly: Bool { self == .before || self == .fetch || self == .poll }
}
