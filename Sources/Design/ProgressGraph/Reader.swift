public import Primitives

/// How one handler reads one channel, with what it takes from the channel filled in.
public struct Reader: Hashable, Sendable {
  /// What comes again if one record of a batch fails.
  public enum Partial: String, CaseIterable, Sendable {
    case record, rest
    /// The first failure also ends the attempt.
    case all
  }

  /// When acknowledgements become final. A crash brings back everything since then.
  public enum Commit: Hashable, Sendable {
    case record, batch
    case every(SimDuration)
  }

  public var channel: ChannelID
  /// Records in one attempt, 1...10,000.
  public var batch = 1
  /// How long a batch is filled.
  public var window = SimDuration.zero
  public var partial = Partial.record
  public var commit = Commit.record
  /// Attempts at once in each instance; nil for the node's own.
  public var concurrency: Int?
  /// Records that each instance holds beside those that it works on.
  public var prefetch = 0
  /// An instance asks for a record only when it has room, so no redelivery waits behind slow work.
  public var pulls = false
  public var maxDeliveries: Int?
  public var deadLetters: ChannelID?
  public var backoff: Backoff?
  public var start: StartPosition

  /// One that has no settings of its own.
  public init(of id: ChannelID, in graph: Graph) {
    channel = id
    (maxDeliveries, deadLetters) = (graph[id].maxDeliveries, graph[id].deadLetters)
    (backoff, start) = (graph[id].backoff, graph[id].start)
  }

  /// After how many counted deliveries a record is parked or dropped; nil where it is delivered for ever.
  public func limit(at node: Node) -> (deliveries: Int, then: PoisonPolicy)? {
    let policy = node.poisonPolicy ?? (deadLetters != nil ? .park : maxDeliveries != nil ? .drop : .block)
    return policy == .block ? nil : (maxDeliveries ?? 5, policy)
  }
}

extension Graph {
  /// True where the broker knows at once when the reader can take a record: it pulls, or its connection is watched.
  public func isConnected(_ reader: Reader) -> Bool { reader.pulls || self[reader.channel].onCrash != .lease }

  public func reader(_ handler: HandlerID, of channel: ChannelID) -> Reader {
    self[handler].readers.first { $0.channel == channel } ?? Reader(of: channel, in: self)
  }

  /// That of the node's first handler that the channel triggers.
  public func reader(_ node: NodeID, of channel: ChannelID) -> Reader {
    let handler = self[node].handlers.first { self[$0].triggers.contains(.channel(channel)) }
    return handler.map { reader($0, of: channel) } ?? Reader(of: channel, in: self)
  }
}
