import Primitives
public import ProgressGraph
public import Properties

/// The details of one anomaly beyond its code and subject, using the design's names.
public struct AnomalyAccount: Hashable, Codable, Sendable {
  public struct Wait: Hashable, Codable, Sendable {
    public enum Kind: String, Codable, Sendable {
      case reply, retry, signal, confirmation
      /// The waiting work is a queued trigger that has not started.
      case start
    }

    /// The name of the node that is waiting, or `node.handler` for a named handler.
    public var waiter: String
    public var kind: Kind
    /// The name of what is waited for: a called node, a retried step, a signal or a channel.
    public var target: String
    /// Why the awaited work cannot start, if it cannot. The next wait in the chain is then that of the blocking work.
    public var obstacle: WaitChain.Obstacle?

    public init(waiter: String, kind: Kind, target: String, obstacle: WaitChain.Obstacle? = nil) {
      (self.waiter, self.kind, self.target, self.obstacle) = (waiter, kind, target, obstacle)
    }
  }

  public var reason: AnomalyReason
  /// As `AnomalySubject.members`.
  public var members: [String]?
  /// As `FailureID.terms`.
  public var terms: [FailureID.Term]?
  /// The name of the node whose work has the anomaly.
  public var worker: String?
  /// The item or turn that it is about, if it is not about a whole request.
  public var item: String?
  /// For an ORPHAN anomaly: the callee whose result was not received, or the unused signal.
  public var other: String?
  /// For half-done work (a PARTIAL or SAGA anomaly): the names of the effects that remain applied.
  public var effects: [String] = []
  /// For missing work: the effects that must happen, and do not.
  public var missing: [String]?
  /// For a STUCK anomaly: the chain of waits that blocks the work, starting at the outermost caller.
  public var waits: [Wait] = []
  /// In a deadlock, the index of the entry in `waits` that the last entry waits for; nil if there is no cycle.
  public var cycleStart: Int?
  /// For a declared row: its name, and its states and the crashes between them, as `queued` and `(worker crashes)`.
  public var row: String?
  public var history: [String]?
  /// The state that is wrong.
  public var state: String?
  /// For STATE and for a stuck row: what should have held, such as `map=done`.
  public var expected: String?
  /// As `Anomaly.isPremature`; nil stands for false.
  public var isPremature: Bool?
  /// Nil unless only the recovery has shown that it breaks an expectation.
  public var recovery: RecoveryRole?
  /// For a violation of `rides_out`: what became of the request.
  public var result: RequestResult?
  /// The row whose expiry led to it.
  public var expiredRow: ExpiredRow?

  public init(_ failure: CleanFailure, in graph: Graph) {
    (reason, recovery) = (failure.reason, failure.followsRecovery ? .survived : nil)
    result = failure.result
    expiredRow = ExpiredRow(failure.expiredRow, in: graph)
  }

  /// - Parameter broken: the expectations that its failure breaks.
  package mutating func noteMissingEffects(of broken: [Expectation], in graph: Graph) {
    let effects = broken.compactMap { expectation -> NameID? in
      if case .once(let effect) = expectation { return effect }
      return if case .eventually(let effect) = expectation { effect } else { nil }
    }
    missing = effects.withoutRepeats.map { graph[$0] }
  }

  public init(_ reason: AnomalyReason, worker: String? = nil) { (self.reason, self.worker) = (reason, worker) }
}
