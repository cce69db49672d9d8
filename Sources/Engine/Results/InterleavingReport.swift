/// How far an exploration of interleavings came.
public struct InterleavingReport: Equatable, Codable, Sendable {
  public enum Bound: Equatable, Codable, Sendable {
    case states(Int)
    case depth(Int)
    /// Somebody outside.
    case stopped
  }

  /// Steps from a state to a state.
  public var states: Int
  public var distinctStates: Int
  /// The longest of the shortest paths.
  public var depth: Int
  /// States in which nothing is left to do.
  public var ends: Int
  /// Crashes that a path may have.
  public var crashes: Int
  /// Which bound was reached before everything was explored; nil where everything was.
  public var bound: Bound?
  /// True where there are replicas: their background activity was held back, the leader of the start stays.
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
