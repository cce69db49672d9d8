public import Primitives

/// The settings with which one handler reads one channel, including those inherited from the channel.
public struct Reader: Hashable, Sendable {
  /// The records that are redelivered if one record of a batch fails, from fewest to most.
  public enum Partial: String, CaseIterable, Sendable {
    case record, rest
    /// The whole batch. The first failure also ends the attempt.
    case all
  }

  /// The point at which acknowledgements become final. A crash redelivers everything since the last commit.
  public enum Commit: Hashable, Sendable {
    case record, batch
    case every(SimDuration)
  }

  public var channel: ChannelID
  /// Records in one attempt, 1...10,000.
  public var batch = 1
  /// The longest wait for a batch to fill.
  public var window = SimDuration.zero
  public var partial = Partial.record
  public var commit = Commit.record
  /// Concurrent attempts per instance; nil to use the node's setting.
  public var concurrency: Int?
  /// The number of records that each instance buffers in addition to those in progress.
  public var prefetch = 0
  /// If true, an instance fetches a record only when it has a free slot, so no redelivery waits behind slow work.
  public var pulls = false
  public var maxDeliveries: Int?
  public var deadLetters: ChannelID?
  public var backoff: Backoff?
  public var start: StartPosition

  /// Creates a reader that inherits all of the channel's settings.
  public init(of id: ChannelID, in graph: Graph) {
    channel = id
    (maxDeliveries, deadLetters) = (graph[id].maxDeliveries, graph[id].deadLetters)
    (backoff, start) = (graph[id].backoff, graph[id].start)
  }

  /// The delivery limit, and whether a record is then dead-lettered or dropped; nil if deliveries are unlimited.
  public func limit(at node: Node) -> (deliveries: Int, then: PoisonPolicy)? {
    let policy = node.poisonPolicy ?? (deadLetters != nil ? .park : maxDeliveries != nil ? .drop : .block)
    return policy == .block ? nil : (maxDeliveries ?? 5, policy)
  }
}

extension Graph {
  /// True if the broker knows at once when the reader can take a record: it pulls, or its connection is monitored.
  public func isConnected(_ reader: Reader) -> Bool { reader.pulls || self[reader.channel].onCrash != .lease }

  public func reader(_ handler: HandlerID, of channel: ChannelID) -> Reader {
    self[handler].readers.first { $0.channel == channel } ?? Reader(of: channel, in: self)
  }

  /// The reader of the node's first handler that the channel triggers.
  public func reader(_ node: NodeID, of channel: ChannelID) -> Reader {
    let handler = self[node].handlers.first { self[$0].triggers.contains(.channel(channel)) }
    return handler.map { reader($0, of: channel) } ?? Reader(of: channel, in: self)
  }
}
