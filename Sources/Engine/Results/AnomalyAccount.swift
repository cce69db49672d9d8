public import Properties

/// What a report says about one anomaly beside its code and subject, in the names of the design.
public struct AnomalyAccount: Hashable, Codable, Sendable {
  public struct Wait: Hashable, Codable, Sendable {
    public enum Kind: String, Codable, Sendable {
      case reply, retry, signal, confirmation
      /// A trigger that has not started.
      case start
    }

    /// A node, or `node.handler`.
    public var waiter: String
    public var kind: Kind
    /// The callee, step, signal or channel.
    public var target: String
    /// Where there is one, the next wait is that of the work in the way.
    public var obstacle: WaitChain.Obstacle?

    public init(waiter: String, kind: Kind, target: String, obstacle: WaitChain.Obstacle? = nil) {
      (self.waiter, self.kind, self.target, self.obstacle) = (waiter, kind, target, obstacle)
    }
  }

  public var reason: AnomalyReason
  /// The node whose work it is.
  public var worker: String?
  /// ORPHAN: the callee, or the signal.
  public var other: String?
  /// PARTIAL and SAGA: the effects that stand.
  public var effects: [String] = []
  /// STUCK: who waits for whom, from the outermost caller on.
  public var waits: [Wait] = []
  /// The position in `waits` that the last one waits for; nil without a cycle.
  public var cycleStart: Int?

  public init(_ reason: AnomalyReason, worker: String? = nil) { (self.reason, self.worker) = (reason, worker) }
}
