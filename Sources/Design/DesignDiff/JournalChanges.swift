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
      let ways = Self.ways(from: after[index], in: new)
      for way in Self.ways(from: step, in: old) {
        guard let same = ways.first(where: { $0.name == way.name }) else { return (step, after[index], false) }
        if let fork = fork(way.steps, same.steps, in: step) { return fork }
      }
    }
    return before.count == after.count ? nil : parent.map { ($0, after[before.count], true) }
  }

  /// The steps nested in a step, by the name under which a run enters them.
  private static func ways(from step: StepID, in graph: Graph) -> [(name: String, steps: [StepID])] {
    let undo = graph[step].undo.map { [("undo", [$0])] } ?? []
    switch graph[step].verb {
    case .choose(let choose): return undo + choose.branches.map { ($0.name, $0.steps) }
    case .transaction(let steps, _): return undo + [("tx", steps)]
    case .each(_, let steps, _): return undo + [("each", steps)]
    case .parallel(let branches, _): return undo + branches.enumerated().map { ("\($0.offset)", $0.element) }
    case .wait(let wait): return undo + [("else", wait.otherwise)]
    case .call(let call):
      return undo + call.fallbacks.map { ($0.error.map(graph.word(for:)) ?? "on_error", $0.steps) }
    case .read:
      let branches = graph[step].row.map { [$0.found, $0.missing] + $0.cases.map(\.steps) } ?? [[], []]
      return undo + branches.enumerated().map { (graph.name(ofBranch: $0.offset, of: step), $0.element) }
    case .write: return undo + (graph[step].row?.otherwise.map { [("else", $0)] } ?? [])
    case .compute, .send, .publish, .effect, .checkpoint, .signal, .reply, .fail, .stop: return undo
    }
  }
}
