import MachineContract
import Primitives
import ProgressGraph

/// The entries that accept half-done work by what it lacks (Tests/Engine/CheckingTests/README.md#tolerances).
extension ReferenceJudge {
  func isStuck(_ gap: Gap) -> Bool { gap.state == .stuck || isRecovered && gap.state == .parked }

  /// Looks for an entry that names the holder, a channel that leads to it, or that of its unconfirmed message.
  func tolerance(_ codes: [AnomalyCode], at gap: Gap, before step: StepID) -> Excuse? {
    let lost = lineage(step).filter { send in
      graph[send].verb.isUnconfirmed && table[gap.holder].ended.contains(send)
        && !table.effects.contains { $0.step == send && $0.unit.root == gap.holder.root }
    }
    let channels = lost.compactMap { graph[$0].verb.output }.compactMap { design.name(spelled: graph[$0].name) }
    return tolerance(codes, nil, gap.holder.handler) ?? channels.compactMap { tolerance(codes, $0, nil) }.first
  }

  /// For a group: each member that it lacks may be lost, or its work ended at places that entries name.
  func tolerance(_ codes: [AnomalyCode], ofLacking steps: [StepID], _ root: UInt64) -> Excuse? {
    let isTolerated = steps.allSatisfy { step in
      guard !wasUndone(step, root) else { return false }
      let all = gaps(ofEffect: step, root)
      let counting =
        all.first { $0.state == .parked }.map { [$0] }
        ?? (all.allSatisfy { $0.state == .skipped } ? all : all.filter { $0.state != .skipped })
      return mayBeLost(step, root)
        || !counting.isEmpty && counting.allSatisfy { tolerance(codes, at: $0, before: step) != nil }
    }
    return isTolerated ? .tolerated : nil
  }

  /// For a handler: each open effect that it leads to may be lost, and none of them was undone.
  func tolerance(_ code: AnomalyCode, ofHalfDone key: Key) -> Excuse? {
    let effects = graph.stepIDs.filter { graph[$0].verb.ownEffect != nil && leads(key, to: $0) }
    let open = effects.filter { step in parts.contains { $0.isOpen(step, key.root) } }
    // A message stands for the effects that follow from it.
    let lacking = open.filter { step in
      !isCarrier(step) || !effects.contains { !isCarrier($0) && lineage($0).contains(step) && isDue($0, key.root) }
    }
    let isTolerated = lacking.allSatisfy { step in
      mayBeLost(step, key.root) || tolerance([code], graph[step].verb.ownEffect, nil) != nil
    }
    return isTolerated && !lacking.isEmpty && !effects.contains { wasUndone($0, key.root) } ? .tolerated : nil
  }

  private func mayBeLost(_ step: StepID, _ root: UInt64) -> Bool {
    graph.expectations.tolerate.contains { $0.anomaly == .lost && $0.subject == graph[step].verb.ownEffect }
      && !parts.contains { $0.gaps(ofEffect: step, root).contains(where: $0.isStuck) && $0.isOpen(step, root) }
  }

  private func wasUndone(_ step: StepID, _ root: UInt64) -> Bool {
    parts.contains { part in
      part.table.effects.contains { $0.step == step && $0.unit.root == root && part.isUndone($0) }
    }
  }
}
