public import Primitives

/// The settings with which one handler reads one channel, including those inherited from the channel.
public struct Reader: Hashable, Sendable {
  /// Which records of a batch are redelivered if one of them fails. The cases go from fewest to most.
  public enum Partial: String, CaseIterable, Sendable {
    case record, rest
    /// The whole batch is redelivered, and processing stops at its first failing record.
    case all
  }

  /// When a consumer commits its acknowledgements. A crash redelivers everything since the last commit.
  public enum Commit: Hashable, Sendable {
    case record, batch
    case every(SimDuration)
  }

  /// Where the reader of a topic goes on after it has lost its connection.
  public enum Resume: String, CaseIterable, Sendable {
    case stored
    /// Nobody stores its offset, so it begins at its `start` again.
    case start
  }

  /// What the consumer's code does with a record whose handler fails.
  public enum ErrorResponse: String, CaseIterable, Sendable {
    /// It tries the record again before it goes on, so a batch keeps its order.
    case retry
    /// It acknowledges the record, and goes on with the next.
    case skip
    /// It also acknowledges the rest of the batch, unprocessed.
    case skipRest = "skip_rest"
    /// The record comes back after its backoff, and later ones overtake it.
    case later
  }

  /// Whether the reader of a topic gets the output of a stream job's transactions before they commit.
  public enum Isolation: String, CaseIterable, Sendable {
    case readCommitted = "read_committed"
    case readUncommitted = "read_uncommitted"
  }

  public var channel: ChannelID
  /// The most records that the consumer processes in one batch, 1...10,000.
  public var batch = 1
  /// The longest wait for a batch to fill.
  public var window = SimDuration.zero
  public var partial = Partial.record
  public var commit = Commit.record
  /// The most deliveries that each consumer instance processes at once; nil to use the node's setting.
  public var concurrency: Int?
  /// The number of records that each consumer instance buffers in addition to those in progress.
  public var prefetch = 0
  /// If true, a consumer fetches a record only when it has capacity, so no redelivery waits behind slow work.
  public var pulls = false
  public var maxDeliveries: Int?
  public var deadLetters: ChannelID?
  public var backoff: Backoff?
  public var start: StartPosition
  public var resume = Resume.stored
  /// Nil where the file is silent: the broker redelivers the record, and `partial` says what becomes of its batch.
  public var onError: ErrorResponse?
  public var isolation = Isolation.readCommitted

  /// Creates a reader that inherits all of the channel's settings.
  public init(of id: ChannelID, in graph: Graph) {
    channel = id
    (maxDeliveries, deadLetters) = (graph[id].maxDeliveries, graph[id].deadLetters)
    (backoff, start) = (graph[id].backoff, graph[id].start)
  }

  /// True if its batches are polls: each is fetched when the last has ended, and times out as a whole.
  public var polls: Bool { batch > 1 && onError != nil }

  /// True if it acknowledges a record whose handler fails.
  public var skipsFailures: Bool { onError == .skip || onError == .skipRest }

  /// True if it goes back to the first record whenever it reconnects.
  public var rereadsAll: Bool { resume == .start && start == .earliest }

  /// The delivery limit, and whether a record is then dead-lettered or dropped; nil if deliveries are unlimited.
  public func limit(at node: Node) -> (deliveries: Int, then: PoisonPolicy)? {
    let policy = node.poisonPolicy ?? (deadLetters != nil ? .park : maxDeliveries != nil ? .drop : .block)
    return policy == .block ? nil : (maxDeliveries ?? 5, policy)
  }
}

extension Graph {
  /// True if the broker learns at once that a consumer is available, since it pulls or has a monitored connection.
  public func isConnected(_ reader: Reader) -> Bool {
    reader.pulls || reader.resume == .start || self[reader.channel].onCrash != .lease
  }

  public func reader(_ handler: HandlerID, of channel: ChannelID) -> Reader {
    self[handler].readers.first { $0.channel == channel } ?? Reader(of: channel, in: self)
  }

  /// The settings with which a node consumes a channel: those of its first handler that the channel triggers.
  public func reader(_ node: NodeID, of channel: ChannelID) -> Reader {
    let handler = self[node].handlers.first { self[$0].triggers.contains(.channel(channel)) }
    return handler.map { reader($0, of: channel) } ?? Reader(of: channel, in: self)
  }
}
