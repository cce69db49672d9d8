import CouplingAnalysis
import DesignRules
import Primitives
import ProgressGraph

/// Durable nodes whose runs would not find their way after the update.
///
/// A journal tells which steps are done by their order, and decisions by their names. So steps may only be added behind
/// the last one, and branches and unrecorded steps anywhere. A step whose object is renamed is another step to it.
extension DesignDiff {
  func replayChange(of handler: HandlerID, to same: HandlerID) -> DesignChange? {
    let (one, other) = (old[handler].node, new[same].node)
    guard old[one].work == .durable, new[other].work == .durable,
      let fork = fork(old[handler].steps, new[same].steps, in: nil)
    else { return nil }
    let change = "changes its steps \(fork.isAdded ? "by adding one" : "at `\(old[fork.old].label)`")"
    let trial = GraphIndex(stored).deploy(changing: fork.old).map {
      "; try it on the old version with the fault `\($0)`"
    }
    let remark: Remark =
      old[one].isPinned
      ? .safe(change, because: "runs in progress are pinned to the old steps")
      : .breaking(change, because: "runs in progress no longer match their journal\(trial ?? "")")
    return DesignChange(new[other].name, remark, at: fork.new.map { .step($0) } ?? .handler(same))
  }

  /// With `isAdded`, `old` is the step in which the new one is nested.
  private typealias Fork = (old: StepID, new: StepID?, isAdded: Bool)

  /// The first place where the two ways part; nil where the new one is the old one, or goes on behind it.
  private func fork(_ before: [StepID], _ after: [StepID], in parent: StepID?) -> Fork? {
    let (before, after) = (old.journaled(before), new.journaled(after))
    for (index, step) in before.enumerated() {
      guard after.indices.contains(index), canReplay(step, as: after[index]) else {
        return (step, after.indices.contains(index) ? after[index] : nil, false)
      }
      let blocks = new.blocks(of: after[index])
      for block in old.blocks(of: step) {
        let same = blocks.first { $0.path == block.path }
        // A reply needs no arm to be replayed.
        let isReply = block.kind == .alternative && old[step].verb.callee != nil
        guard same != nil || isReply else { return (step, after[index], false) }
        if let fork = fork(block.steps, same?.steps ?? [], in: step) { return fork }
      }
      // A run that took such an answer has gone on without these steps.
      let known = old.blocks(of: step).map(\.path)
      for arm in blocks where arm.kind == .alternative && !known.contains(arm.path) {
        guard old[step].verb.callee != nil || old.signalNames(at: step).contains(arm.name) else { continue }
        if let fork = fork([], arm.steps, in: step) { return fork }
      }
    }
    return before.count == after.count ? nil : parent.map { ($0, after[before.count], true) }
  }

  private func canReplay(_ step: StepID, as other: StepID) -> Bool {
    let signals = stored.signalNames(at: step)
    guard signals.isEmpty else { return signals.allSatisfy(new.signalNames(at: other).contains) }
    return stored.phrase(of: step) == new.phrase(of: other) && old[step].verb.isActivity == new[other].verb.isActivity
  }
}

extension Graph {
  /// The steps that a journal refers to. In an activity, those are waits for signals, undos and what is `recorded`.
  fileprivate func journaled(_ steps: [StepID]) -> [StepID] {
    inlined(steps).filter { self[$0].isRecorded }.flatMap { id -> [StepID] in
      let hasEntry = self[id].isTask || self[id].undo != nil || !self[id].verb.awaitedSignals.isEmpty
      if hasEntry || activity(around: id) == nil { return [id] }
      if case .choose(let choose) = self[id].verb, choose.isRecorded == true { return [id] }
      return inlineBlocks(of: id).flatMap { journaled($0.steps) }
    }
  }
}
