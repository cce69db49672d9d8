import ProgressGraph

/// What `rides_out` forbids.
extension RequestOutcome {
  /// True if the request was accepted, and is neither done nor declined.
  public var isOwed: Bool { result != .done && isAccepted && !isDeclined }
}
