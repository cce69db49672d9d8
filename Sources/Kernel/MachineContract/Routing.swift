/// The rule that picks the receiving instance for a message addressed to a service's first instance.
public enum Routing: Sendable {
  case direct
  /// The message goes to the instance that holds the state it refers to, or else to the instance it was addressed to.
  case toOwner
  /// The message goes to the instance that holds the state it refers to, or else to an available instance.
  case balanced
  /// Like `balanced`, but a duplicate goes to the instance that the original goes to.
  case ordered
  /// Like `balanced`, but an undetected crashed instance gets the message if no running instance holds its state.
  case pinned
}

/// How well a service instance suits a message. The load balancer compares these claims to pick the receiver.
public enum Claim: Equatable, Sendable {
  /// The instance holds the state that the message refers to, whether or not it is available.
  case owner
  /// The available instance with the lowest rank gets the message, however busy it is.
  case preferred(rank: Int)
  case load(Int, capacity: Int)
}
