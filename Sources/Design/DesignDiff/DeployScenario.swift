import CouplingAnalysis
import Primitives
import ProgressGraph

/// Builds the `deploy` fault that tests how workflow runs in progress cope with a change to their steps.
extension GraphIndex {
  /// The text of a `deploy` fault that changes `step` while an unfinished workflow run has that step in its journal.
  /// Nil for a final step, which is journaled together with the end of its run.
  func deploy(changing step: StepID) -> String? {
    // Change the enclosing decision or transaction: not every run takes a branch, and a transaction is journaled whole.
    let changed = graph.nesting(of: step).first(where: isOwnEntry) ?? step
    let node = graph[graph[graph[step].handler].node].name
    return point(after: changed, in: node).map {
      "{deploy: \(scalar(node)), \($0), changes: \(scalar(path(of: changed)))}"
    }
  }

  /// True if every run journals the step by itself.
  private func isOwnEntry(_ step: StepID) -> Bool {
    let isInUnit = self[step].transaction != nil || graph.activity(around: step) != nil
    return self[step].isCertain && !isInUnit && !graph[step].isPlainBlock
  }

  /// When to inject the deploy. A waiting workflow restarts at once; a busy one needs `grace: 0s`, or it finishes
  /// first.
  private func point(after changed: StepID, in node: String) -> String? {
    // The step's name in a fault. A bare `work` would mean the whole handler, so a step named `work` gets a prefix.
    func site(_ step: StepID) -> String { scalar(path(of: step) == "work" ? "\(node)/work" : path(of: step)) }
    func waits(_ step: StepID) -> Bool { if case .wait = graph[step].verb { true } else { false } }
    let later = steps(of: graph[changed].handler).filter { step in
      step > changed && isOwnEntry(step)
        && (self[step].event == nil || self[step].event == self[changed].event)
        && (graph[step].parent == nil || precedes(changed, step))
    }
    if later.contains(where: waits) { return "after: \(site(changed))" }
    if let next = later.first ?? graph[changed].row?.missing.first { return "before: \(site(next)), grace: 0s" }
    if case .choose = graph[changed].verb { return "after: \(site(changed)), grace: 0s" }
    let inner = steps(of: graph[changed].handler).filter { graph.nesting(of: $0).contains(changed) }
    return inner.contains(where: waits) ? "before: \(site(changed))" : nil
  }

  /// The step's path in a fault: `step`, or `handler/step` if the node has another step of that name.
  private func path(of step: StepID) -> String {
    let (label, handler) = (graph[step].label, graph[graph[step].handler])
    let namesakes = graph[handler.node].handlers.flatMap(steps).count { graph[$0].label == label }
    guard namesakes > 1, let name = handler.name else { return label }
    return "\(name)/\(label)"
  }

  private func scalar(_ text: String) -> String {
    let isPlain =
      text.first?.isLetter == true && text.allSatisfy { $0.isLetter || $0.isNumber || "_-./".contains($0) }
      && !["null", "true", "false"].contains(text.lowercased())
    return isPlain ? text : "'" + text.map { $0 == "'" ? "''" : String($0) }.joined() + "'"
  }
}
