public import Primitives

/// Observations of the queues and limits of nodes and brokers. Only measured runs emit the first seven cases.
public enum LoadObservation: Equatable, Sendable {
  /// The number of busy concurrency slots of one instance of the node, and the amount of work queued for a slot.
  case occupancy(NodeID, busy: Int, waiting: Int)
  /// A piece of work entered an instance's queue. `ticket` identifies the work until it leaves the queue.
  case joinedLine(NodeID, ticket: UInt32)
  case leftLine(NodeID, ticket: UInt32)
  /// The node did work for a caller that had already given up.
  case servedInVain(NodeID)
  case backlog(ChannelID, Backlog)
  /// Delivered records entered an instance's queue, or left it if `change` is negative.
  case recordsQueued(ChannelID, NodeID, change: Int)
  /// A record left its broker's backlog for a consumer. Only in a design with `drains`.
  case handedOut(ChannelID, NodeID, message: UInt64)

  /// A node rejects a request or a trigger because one of its limits is reached (load shedding).
  case shed(WorkUnit)
  /// A full channel rejects a record.
  case overflowed(ChannelID, root: UInt64)
  case breakerOpened(StepID)
  case breakerClosed(StepID)
  /// An open circuit breaker fails a call of this step without sending it.
  case shortCircuited(StepID)
  case cacheHit(StepID, root: UInt64)
}

/// The backlog of a channel. Records are numbered from 0 in the order in which they were stored.
public struct Backlog: Equatable, Sendable {
  /// The number of waiting records of the consumer group that is furthest behind.
  public var waiting = 0
  /// Those of `waiting` that the broker has delivered beyond the consumers' slots.
  public var prefetched = 0
  /// The numbers of the first waiting record and the first unfinished record; each is `stored` if there is none.
  public var oldest: Int
  public var unfinished: Int
  public let stored: Int

  public init(stored: Int) { (oldest, unfinished, self.stored) = (stored, stored, stored) }
}
