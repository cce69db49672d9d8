/// Statistics of an exhaustive search over all orders in which a design's events can occur.
public struct InterleavingReport: Equatable, Codable, Sendable {
  public enum Bound: Equatable, Codable, Sendable {
    case states(Int)
    case depth(Int)
    /// The search was cancelled.
    case stopped
  }

  /// The number of states that the search visited, counting a state again for each transition into it.
  public var states: Int
  public var distinctStates: Int
  /// The number of actions needed to reach the state that is farthest from the initial state.
  public var depth: Int
  /// The number of states that the search reached in which the run has ended.
  public var ends: Int
  /// The maximum number of crashes that the search injected in any one run.
  public var crashes: Int
  /// The limit that ended the exhaustive search early; nil if the search was complete.
  public var bound: Bound?
  /// True if the design has log replicas. The search suppressed their elections, so the first leader never changes.
  public var heldBack: Bool

  public init(
    states: Int, distinctStates: Int, depth: Int, ends: Int, crashes: Int, bound: Bound?, heldBack: Bool
  ) {
    self.states = states
    self.distinctStates = distinctStates
    self.depth = depth
    self.ends = ends
    self.crashes = crashes
    self.bound = bound
    self.heldBack = heldBack
  }
}
