/// How full a node or a channel is at a moment.
public struct Pressure: Equatable, Sendable {
  /// Nil for a channel, and for a node without a limit.
  public var places: Int?
  public var busy = 0
  public var waiting: Int
  /// So far.
  public var refused: Int
  /// True within a second of a refusal.
  public var isRefusing: Bool

  public var isCrowded: Bool { waiting > max(10, places ?? 0) }
}
