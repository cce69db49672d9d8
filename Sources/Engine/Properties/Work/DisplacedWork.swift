import MachineContract
import Primitives
import ProgressGraph

/// Work that `busy` has replaced, or joined to another run (docs/judge.md#a-second-start).
extension Evidence {
  /// True for work that is no longer owed because of other work: it was displaced, or its own trigger cancelled it.
  func isWithdrawn(_ work: WorkRecord) -> Bool { work.isDisplaced || isCancelled(work) }

  /// True if a forward effect of the work, or of its calls, remains.
  func hasLeftEffect(_ work: Int) -> Bool {
    effects(below: work).contains { stands($0) && catalogue.index[ledger.effects[$0].step].role == .forward }
  }

  /// True for a run that was replaced after the last effect on its path, and has undone none.
  func wasReplacedWhenWhole(_ position: Int) -> Bool {
    let work = ledger.works[position]
    guard work.isDisplaced, !effects(below: position).contains(where: { isUndone[$0] }) else { return false }
    return gaps[work.unit.root].allSatisfy { gap in
      guard gap.work == position, case .step(let step, let owner) = gap.omitted else { return true }
      return gap.effects.isEmpty || isOffPath(step, in: owner, item: gap.items)
    }
  }

  /// True if the work failed only because it, or the work that it called, was replaced.
  func hasFailedByReplacement(_ position: Int) -> Bool {
    let failed = ledger.works[position].calls.map { ledger.calls[$0] }.filter(\.hasFailed)
    return ledger.works[position].isDisplaced
      || !failed.isEmpty && failed.allSatisfy { $0.callees.contains { $0 > position && hasFailedByReplacement($0) } }
  }
}
