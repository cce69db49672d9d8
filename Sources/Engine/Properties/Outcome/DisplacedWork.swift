import MachineContract
import Primitives
import ProgressGraph

/// Work that `busy` has replaced, or joined to another run (Tests/Engine/OutcomeTests/README.md#a-second-start).
extension Evidence {
  /// True for work that is no longer owed because of other work: it was displaced, or its own trigger cancelled it.
  func isWithdrawn(_ work: WorkRecord) -> Bool { work.isDisplaced || isCancelled(work) }

  /// True if the work joined a run whose effect cannot stand for its own: it is counted or keyed by another value.
  func isLostByJoining(_ name: NameID, at step: StepID, in work: WorkRecord) -> Bool {
    guard let openRoot = work.rare.control.joinedRoot, !isApplied(name, for: work.unit.lineage) else { return false }
    let below = catalogue.index.handlers(below: [catalogue.index.vertex(after: step)].compactMap(\.self))
    let applying = ([step] + below.flatMap(catalogue.index.steps(of:))).filter {
      catalogue.names[$0.index].contains(name)
    }
    let keys = applying.compactMap { graph[$0].verb.identity }.filter { !graph.isFresh($0) }
    return (catalogue.values.fields[name].map { [$0] } ?? keys).contains {
      catalogue.value(of: $0, for: work.unit.lineage) != catalogue.value(of: $0, for: Lineage(root: openRoot))
    }
  }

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
