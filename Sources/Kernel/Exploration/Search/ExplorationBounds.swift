/// The limits at which a search of a state space stops.
public struct ExplorationBounds: Equatable, Sendable {
  /// The maximum number of distinct states. Clamped to `UInt32.max`, because state numbers have 32 bits.
  public let states: Int
  /// The maximum number of actions on a path.
  public let depth: Int

  public init(states: Int, depth: Int = 10_000) {
    self.states = min(states, Int(UInt32.max))
    self.depth = depth
  }
}

/// The reason an exploration ended.
public enum ExplorationEnd: Equatable, Sendable {
  /// The search visited every reachable state.
  case exhausted
  case stateBound, depthBound
  /// A callback of the caller asked the search to stop.
  case stopped
}

/// The counters of an exploration so far.
public struct ExplorationProgress: Equatable, Sendable {
  /// The number of distinct states that the search has reached.
  public let states: Int
  /// Transitions taken, including those to states already visited.
  public let transitions: Int
  /// The greatest distance of any reached state from the start.
  public let depth: Int
  /// The number of reached states whose successors are not explored yet.
  public let queued: Int
  /// The number of reached states that the model flagged with `StateMarks.counted`.
  public let counted: Int
}

/// A state that the model marked for reporting (`StateMarks.notable`), reached for the first time.
public struct Visit {
  /// The state's number in order of discovery; the start state is 0.
  public let number: Int
  public let depth: Int
  public let row: [UInt32]
  public let isFinal: Bool
}
