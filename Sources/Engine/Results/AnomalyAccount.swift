public import Properties

/// The details of one anomaly beyond its code and subject, using the design's names.
public struct AnomalyAccount: Hashable, Codable, Sendable {
  public struct Wait: Hashable, Codable, Sendable {
    public enum Kind: String, Codable, Sendable {
      case reply, retry, signal, confirmation
      /// A trigger that has not started.
      case start
    }

    /// The waiting node, or `node.handler`.
    public var waiter: String
    public var kind: Kind
    /// The callee, step, signal or channel.
    public var target: String
    /// The reason why the work cannot start, if any. The next wait is then that of the blocking work.
    public var obstacle: WaitChain.Obstacle?

    public init(waiter: String, kind: Kind, target: String, obstacle: WaitChain.Obstacle? = nil) {
      (self.waiter, self.kind, self.target, self.obstacle) = (waiter, kind, target, obstacle)
    }
  }

  public var reason: AnomalyReason
  /// The node that owns the work.
  public var worker: String?
  /// For an ORPHAN anomaly: the callee whose result was not received, or the unused signal.
  public var other: String?
  /// PARTIAL and SAGA: the effects that remain applied.
  public var effects: [String] = []
  /// STUCK: the chain of waits, starting at the outermost caller.
  public var waits: [Wait] = []
  /// The index in `waits` that the last entry waits for; nil without a cycle.
  public var cycleStart: Int?

  public init(_ reason: AnomalyReason, worker: String? = nil) { (self.reason, self.worker) = (reason, worker) }
}
