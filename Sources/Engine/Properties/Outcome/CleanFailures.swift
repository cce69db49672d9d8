import MachineContract
import Primitives

/// FAIL: the outside was told "failed", and no effect of its trigger stands. A timer's work has nobody to tell.
func cleanFailures(_ evidence: Evidence) -> [CleanFailure] {
  lazy var held = evidence.heldRoots
  return evidence.ledger.roots.compactMap { root in
    guard root.timer == nil, let step = evidence.toldFailed(root), !root.effects.contains(where: evidence.stands)
    else { return nil }
    guard !held.contains(root.root) else { return nil }
    let calls = root.work.map { evidence.ledger.works[$0].calls.map { evidence.ledger.calls[$0] } }
    let hasTimedOut = calls?.max { $0.failedAt < $1.failedAt }?.outcome == .failed(.timedOut)
    return CleanFailure(root: root.root, step: step, reason: hasTimedOut ? .requestTimedOut : .requestFailed)
  }
}

extension Evidence {
  /// What a log still holds may yet happen: whatever its caller was told, that is stuck work and no clean failure.
  fileprivate var heldRoots: Set<UInt64> {
    Set(unfinished.filter(isUnfinishedRun).map(\.unit.root))
      .union(ledger.calls(where: isHeldByEngine).map { ledger.works[$0.work].unit.root })
  }

  /// The event by which the outside knew that its trigger failed; nil where it knows nothing, or was answered.
  func toldFailed(_ root: RootRecord) -> EventStep? {
    guard let index = root.work else { return nil }
    if ledger.works[index].isFinished { return swallowedFailure(index) }
    let start = ledger.works[index]
    if start.lastAttemptFailed || start.isAborted { return max(start.failedAt, start.abortedAt) }
    return lastFailedCall(of: start)
  }

  /// A start that finished was told of a failure only where it ignores errors and made no other call that succeeded.
  private func swallowedFailure(_ start: Int) -> EventStep? {
    if ledger.works[start].calls.contains(where: { ledger.calls[$0].outcome == .answered }) { return nil }
    return lastFailedCall(of: ledger.works[start])
  }

  /// A client may announce nothing but its calls: then the last failed one, tried as often as it may be, tells.
  private func lastFailedCall(of start: WorkRecord) -> EventStep? {
    start.calls.map { ledger.calls[$0] }.filter { $0.hasFailed && uncertainty(of: $0) != nil }.map(\.failedAt).max()
  }
}
