import CouplingAnalysis
import DesignRules
import Primitives
import ProgressGraph

/// Durable nodes whose runs would not find their way after the update.
///
/// A journal tells which steps are done by their order, and decisions by their names. So steps may only be added behind
/// the last one, and branches and unrecorded steps anywhere.
extension DesignDiff {
  func replayChange(of handler: HandlerID, to same: HandlerID) -> DesignChange? {
    let (one, other) = (old[handler].node, new[same].node)
    guard old[one].work == .durable, new[other].work == .durable,
      let fork = fork(old[handler].steps, new[same].steps, in: nil)
    else { return nil }
    let change = "changes its steps \(fork.isAdded ? "by adding one" : "at `\(old[fork.old].label)`")"
    let trial = oldIndex.deploy(changing: fork.old).map { "; try it on the old version with the fault `\($0)`" }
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
    let (before, after) = (before.filter { old[$0].isRecorded }, after.filter { new[$0].isRecorded })
    for (index, step) in before.enumerated() {
      guard after.indices.contains(index), old.phrase(of: step) == new.phrase(of: after[index]) else {
        return (step, after.indices.contains(index) ? after[index] : nil, false)
      }
      let blocks = new.blocks(of: after[index])
      for block in old.blocks(of: step) {
        guard let same = blocks.first(where: { $0.path == block.path }) else { return (step, after[index], false) }
        if let fork = fork(block.steps, same.steps, in: step) { return fork }
      }
    }
    return before.count == after.count ? nil : parent.map { ($0, after[before.count], true) }
  }
}
