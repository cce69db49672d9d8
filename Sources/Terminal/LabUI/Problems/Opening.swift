import Primitives
import ProgressGraph
import Remedies
import Results
import Screen
public import Stepping

/// How far the lab is in choosing its own first screen.
public enum Opening: Sendable {
  case awaitingCheck
  /// It has chosen a problem, and the user has done nothing yet.
  case onProblem
  /// The same for the run that the command line names.
  case onRun
  /// From now on only the user moves the screen.
  case over
}

/// Opening problems and their stories.
extension AppState {
  /// The anomaly whose story is shown, or is to be shown.
  public var openedProblem: Riddle? { panes.story.problem }

  /// The selected row, if it is a question that the keys can answer.
  var openQuestion: OpenQuestion? {
    focus.isAboutProblems && fileErrors.isEmpty && find.isEmpty ? problems.selected?.question : nil
  }

  /// True if the Story pane has the dock.
  var showsStory: Bool {
    if focus == .story || !fileErrors.isEmpty && !focus.isInStrip || opening == .awaitingCheck { return true }
    return focus == .problems && problems.cursor != nil || panes.story.why.map { moment.step >= $0.firstStep } == true
  }

  /// Shows the story of the present run, with the keys.
  public mutating func openStory(of problem: Riddle?) {
    problems.select(row: nil)
    selectCulprit(of: problem)
    focus(on: .story)
  }

  mutating func list(_ report: GraphReport) -> [Command] {
    problems.show(report)
    if case .anomaly(let code, let subject)? = openedProblem { problems.select(FailureID(code, subject)) }
    guard opening == .awaitingCheck, let worst = problems.worst else { return [] }
    opening = .onProblem
    focus(on: .story)
    return openProblem(worst)
  }

  /// Moves the cursor of the list, and shows the run of the row that it lands on.
  mutating func openProblem(_ position: Int) -> [Command] {
    problems.select(row: position)
    guard let row = problems.selected else { return [] }
    playback.isPlaying = false
    isInspecting = false
    if let command = row.command { return [command] }
    // The map must not go on showing the failure of another row.
    panes.story = StoryState()
    if let place = places.first(where: { name(of: $0) == row.problem?.subject }) { reveal(place) }
    return (busy.isEmpty ? [] : [.letGo]) + (moment.step > 0 ? [.go(to: 0)] : [])
  }

  /// Returns false for a key that does not answer the selected question.
  mutating func answerQuestion(with key: Key) -> Bool {
    guard let question = openQuestion, key == .character("y") || key == .character("n") else {
      return false
    }
    guard beginEditing(), let draft = whatIf.draft else { return true }
    let dialog = key == .character("y") ? draft.allowing(question) : draft.forbidding(question, whatIf.options)
    _ = carryOut(EditStep.show(dialog))
    return true
  }
}
