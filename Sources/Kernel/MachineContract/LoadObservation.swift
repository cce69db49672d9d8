public import Primitives

/// Observations of the queues and limits of nodes and brokers. Only measured runs emit the first five cases.
public enum LoadObservation: Equatable, Sendable {
  /// The number of busy concurrency slots of one instance of the node, and the amount of work queued for a slot.
  case occupancy(NodeID, busy: Int, waiting: Int)
  /// A piece of work entered an instance's queue. `ticket` identifies the work until it leaves the queue.
  case joinedLine(NodeID, ticket: UInt32)
  case leftLine(NodeID, ticket: UInt32)
  /// The node did work for a caller that had already given up.
  case servedInVain(NodeID)
  case backlog(ChannelID, Backlog)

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
  /// The numbers of the first waiting record and the first unfinished record; each is `stored` if there is none.
  public var oldest: Int
  public var unfinished: Int
  public let stored: Int

  public init(stored: Int) { (oldest, unfinished, self.stored) = (stored, stored, stored) }
}
