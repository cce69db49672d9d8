import LabEngine
import LabGraph
import Lessons
import ProgressGraph
import Reporting
import Results
import Screen
import Stepping
import Text

/// Menus of what took longer than a key press: findings of a check, a shrunk run.
extension AppState {
  mutating func show(_ report: GraphReport) {
    lesson?.open(.check)
    problems.show(report)
    // Whoever is in the middle of something else is not interrupted.
    guard layers.isEmpty else {
      notice = "the check is done; \(keys.keyName(of: .check)) lists what it found"
      return
    }
    open(.menu(runPicker(.problems)))
  }

  /// Selects who did at this step what a finding is about: `DUP email` was done by somebody. Where nobody did anything,
  /// whoever would have.
  mutating func selectCulprit(of finding: Riddle?) {
    if focus.isInStrip, finding != nil { focus = .graph }
    if finding != openedProblem { panes.story = StoryState(about: finding) }
    let subject = if case .anomaly(_, let subject)? = finding { subject } else { "" }
    panes.story.openingStep = moment.step
    panes.runs.isPending = false
    if opening == .onProblem { renewWriteMark() }
    let anomaly = history.events.first { $0.step == moment.step && $0.kind == .anomaly }
    let named = places.first { name(of: $0) == subject }
    let doer = graph.steps.first { $0.label == subject }.map { Edge.End.node(graph[$0.handler].node) }
    if let place = anomaly?.place ?? named ?? doer { reveal(place) }
  }

  func menu(_ shrinking: LabSession.Shrinking) -> Menu {
    let needed =
      shrinking.before == 1 ? "its one intervention" : "\(shrinking.after) of \(shrinking.before) interventions"
    return Menu(
      title:
        "\(shrinking.code.rawValue) \(shrinking.subject) needs \(shrinking.after == 0 ? "no intervention" : needed)",
      items: [
        Menu.Item(key: .escape, label: "look at this run", effect: .command(.go(to: moment.step))),
        Menu.Item(
          key: .character("s"), label: "save it as a regression beside the graph",
          detail: "headway check replays it first, and reports if it no longer applies",
          effect: .command(.saveRegression)),
      ])
  }
}
