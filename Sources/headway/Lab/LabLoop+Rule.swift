import LabEngine
import LabUI
import LogBench
import Stepping

/// Running a counterexample again with the rule that it lacks.
extension LabLoop {
  /// Switches between the two runs. Only the counterexample's session is saved.
  func toggleRule() {
    if let broken = counterexample.take() {
      session = broken
      return showLog(restoring: nil)
    }
    guard let recipe = BenchRecipe(design.loaded.text), let rule = recipe.missingRule,
      let graph = try? Lab.load(recipe.restoringRule(script: state.logView.story), file: design.loaded.file).graph
    else { return handle(.failed("this schedule cannot be repeated with the rule")) }
    counterexample = session
    session = LabSession(graph, .calm(of: graph), design.options)
    // The first decision that the rule changes.
    let known = counterexample?.history.logStory.moments.map(\.event) ?? []
    session.go(to: session.history.logStory.moments.first { !known.contains($0.event) }?.step ?? .max)
    showLog(restoring: rule)
    state.notice =
      "with \(rule), "
      + (session.history.logStory.violationStep == nil
        ? "this schedule breaks no invariant" : "an invariant still breaks")
  }

  private func showLog(restoring rule: String?) {
    dropResults()
    state.logView.restoredRule = rule
    state = state.following(session.graph, history: session.history, moment: session.moment)
    handle(.session(session.history, session.moment))
  }
}
