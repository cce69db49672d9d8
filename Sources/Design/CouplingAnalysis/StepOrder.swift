public import Primitives
public import ProgressGraph

/// Control flow within a handler, including the branches that depend on reading or writing a database row.
extension Graph {
  /// The given steps, each followed by the steps nested in its `found`, `missing` or `else` branches.
  public func withRowBranches(_ steps: [StepID]) -> [StepID] {
    steps.flatMap { [$0] + withRowBranches(self[$0].row?.branches.flatMap(\.self) ?? []) }
  }

  /// True if one of these steps is a `stop` without a `when` condition.
  public func stops(_ steps: [StepID]) -> Bool { steps.contains { self[$0].verb.isStop && self[$0].when == nil } }

  /// True if these steps always end the handler, with a `stop` or a `fail`.
  func ends(_ steps: [StepID]) -> Bool {
    steps.contains { self[$0].verb.endsHandler && self[$0].when == nil }
  }

  /// The nearest step that encloses `step`, ignoring reads and writes that hold it in `found`, `missing` or `else`.
  func group(of step: StepID) -> StepID? {
    guard let parent = self[step].parent else { return nil }
    return self[parent].row != nil && self[parent].undo != step ? group(of: parent) : parent
  }
}

extension GraphIndex {
  /// True if every attempt that reaches `later` has passed `earlier`. Both must belong to one handler.
  public func precedes(_ earlier: StepID, _ later: StepID) -> Bool {
    guard self[earlier].event == nil || self[earlier].event == self[later].event else { return false }
    if graph.nesting(of: later).contains(where: { $0 > earlier && isInOneList(earlier, $0) }) { return true }
    guard let parent = graph[earlier].parent, case .transaction = graph[parent].verb else { return false }
    return precedes(parent, later)
  }

  /// True for a step behind an unconditional `stop` or `fail`.
  public func isUnreachable(_ step: StepID) -> Bool {
    steps(of: graph[step].handler).contains { graph.ends([$0]) && precedes($0, step) }
  }

  private func isInOneList(_ one: StepID, _ other: StepID) -> Bool {
    guard graph[one].parent == graph[other].parent, self[one].branch == self[other].branch else { return false }
    guard let parent = graph[one].parent else { return true }
    if case .parallel(let branches, _) = graph[parent].verb {
      return branches.contains { $0.contains(one) && $0.contains(other) }
    }
    if case .call(let call) = graph[parent].verb {
      return call.fallbacks.contains { $0.steps.contains(one) && $0.steps.contains(other) }
    }
    return graph[parent].undo != other
  }
}
