/// How far an exploration goes.
public struct ExplorationBounds: Equatable, Sendable {
  /// Distinct states. They are numbered with 32 bits, so a larger bound counts as that.
  public let states: Int
  /// Actions on a path.
  public let depth: Int

  public init(states: Int, depth: Int = 10_000) {
    self.states = min(states, Int(UInt32.max))
    self.depth = depth
  }
}

/// Why an exploration came to its end.
public enum ExplorationEnd: Equatable, Sendable {
  /// Every state was reached.
  case exhausted
  case stateBound, depthBound
  /// The caller had seen enough.
  case stopped
}

/// How far an exploration has come.
public struct ExplorationProgress: Equatable, Sendable {
  /// Distinct states.
  public let states: Int
  /// Steps from a state to a state, seen or not.
  public let transitions: Int
  /// The length of the longest of the shortest paths.
  public let depth: Int
  /// States that wait to be expanded.
  public let queued: Int
  /// States with the mark of that name.
  public let counted: Int
}

/// A notable state, reached for the first time.
public struct Visit {
  /// Rises from 0, the start, in the order in which states are reached.
  public let number: Int
  public let depth: Int
  public let row: [UInt32]
  public let isFinal: Bool
}
