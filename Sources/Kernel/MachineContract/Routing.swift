/// The rule that picks the receiving instance for a message addressed to a service's first instance.
public enum Routing: Sendable {
  case direct
  /// The instance that holds the state that the message refers to (its owner), if there is one.
  case toOwner
  /// The instance that owns the message's state, or else an available instance.
  case balanced
  /// The instance that owns the message's state, even one whose crash has not been detected yet.
  case pinned
}

/// An instance's claim on a message, by which the load balancer picks the receiver.
public enum Claim: Equatable, Sendable {
  /// The instance holds the state that the message refers to, whether or not it is available.
  case owner
  /// The available instance with the lowest rank gets the message, however busy it is.
  case preferred(rank: Int)
  case load(Int, capacity: Int)
}
