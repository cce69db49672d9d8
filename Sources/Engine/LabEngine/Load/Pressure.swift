/// The utilization of a node or channel at one step of a run: busy slots, queue length and refusals.
public struct Pressure: Equatable, Sendable {
  /// The node's number of concurrency slots; nil for a channel, and for a node without a limit.
  public var places: Int?
  public var busy = 0
  public var waiting: Int
  /// The number of requests or records that the node or channel has refused so far.
  public var refused: Int
  /// True if the node or channel refused a request or record within the last simulated second.
  public var isRefusing: Bool

  public var isCrowded: Bool { waiting > max(10, places ?? 0) }
}
