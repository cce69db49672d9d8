/// Which of several instances gets a message that is addressed to the first.
public enum Routing: Sendable {
  case direct
  /// Its owner, if it has one.
  case toOwner
  /// Its owner, or else an instance that can take work.
  case balanced
  /// Its owner, also one that has crashed and not been missed yet.
  case pinned
}

/// What one instance has to do with a message.
public enum Claim: Equatable, Sendable {
  /// It holds what the message is about, whether or not it can act now.
  case owner
  /// Among the instances that can take work, the one of the lowest rank gets it, however busy.
  case preferred(rank: Int)
  case load(Int, capacity: Int)
}
