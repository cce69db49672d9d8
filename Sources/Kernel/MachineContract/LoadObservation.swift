public import Primitives

/// What nodes and brokers tell of their lines and limits. Only a run that is measured has the first five.
public enum LoadObservation: Equatable, Sendable {
  /// The places that one instance holds, and the work that waits for one.
  case occupancy(NodeID, busy: Int, waiting: Int)
  /// A ticket names a piece of work while it waits at one instance.
  case joinedLine(NodeID, ticket: UInt32)
  case leftLine(NodeID, ticket: UInt32)
  /// The node has worked for a caller who had given up.
  case servedInVain(NodeID)
  case backlog(ChannelID, Backlog)

  /// A limit of the node refuses a request or a trigger.
  case shed(WorkUnit)
  /// A full channel refuses a record.
  case overflowed(ChannelID, root: UInt64)
  case breakerOpened(StepID)
  case breakerClosed(StepID)
  /// An open breaker fails the attempt, which is never sent.
  case shortCircuited(StepID)
  case cacheHit(StepID, root: UInt64)
}

/// What waits in a channel. Records are numbered from 0 in the order in which they were stored.
public struct Backlog: Equatable, Sendable {
  /// For the consumer group that is furthest behind.
  public var waiting = 0
  /// The first record that waits, and the first that is not finished; `stored` where there is none.
  public var oldest: Int
  public var unfinished: Int
  public let stored: Int

  public init(stored: Int) { (oldest, unfinished, self.stored) = (stored, stored, stored) }
}
