import LabEngine
import Primitives
import ProgressGraph
import Remedies
import Reporting
import Results
import Screen
public import Stepping
import Tracing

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

/// Whether the dock tells the story of whichever run is shown.
enum StoryDocking {
  case closed, docked
  /// The user has asked for another pane. Esc brings the story back.
  case covered
}

/// What the story pane is waiting for.
public enum StoryWork: Equatable, Sendable {
  case story(branch: Int, Riddle?)
  /// The fix for `AppState.explanation`, which this title tells from another of the same run.
  case advice(branch: Int, title: String)
}

/// Opening runs and their stories.
extension AppState {
  /// The anomaly whose story is shown, or is to be shown.
  public var openedProblem: Riddle? { panes.story.problem }

  /// The selected row, if it is a question that the keys can answer.
  var openQuestion: OpenQuestion? {
    focus.isAboutProblems && fileErrors.isEmpty && find.isEmpty ? problems.selected?.question : nil
  }

  /// True if the Story pane has the dock.
  var showsStory: Bool {
    if focus.isAboutProblems || !fileErrors.isEmpty && !focus.isInStrip || opening == .awaitingCheck { return true }
    if storyDocking == .docked || isPickingRun && lesson == nil { return true }
    return panes.story.why.map { moment.step >= $0.firstStep } == true
  }

  public var explanation: Explanation? { panes.story.why?.explanation }

  /// The headline of the selected entry, while the story is that of its run.
  var storyHeadline: String? {
    guard problems.selected != nil, !panes.runs.isPending, let problem = panes.runs.opened, problem.blame != nil,
      explainedAnomaly?.failure == problem.violation?.failure
    else { return nil }
    return problem.plainWords
  }

  public var missingStory: StoryWork? {
    if let why = panes.story.why {
      guard case .violation = why.explanation.question, !why.isAdvised, !isInChallenge else { return nil }
      return .advice(branch: history.current, title: why.story.title)
    }
    guard focus.isAboutProblems || storyDocking == .docked, graph.logAlone == nil, split == nil, !focus.isInStrip,
      opening != .awaitingCheck, !panes.runs.isPending, describedRow == nil
    else { return nil }
    return .story(branch: history.current, openedProblem)
  }

  /// The selected row, if the story pane describes it because it has no run.
  var describedRow: ProblemRow? { problems.selected.flatMap { $0.command == nil ? $0 : nil } }

  /// True if the story is about the design as a whole, so that a changed design has to choose its story anew.
  public var isOnVerdict: Bool { focus.isAboutProblems && describedRow != nil }

  /// True while the lab is still choosing or reading the story that it opens on.
  var isAwaitingStory: Bool { opening != .over && panes.story.why == nil && describedRow == nil }

  /// True if playing starts from the beginning, because the story has been told to its end.
  var replaysStory: Bool {
    guard !playback.isPlaying, split == nil, moment.step > 0, storyDocking == .docked else { return false }
    return moment.step >= (focus.isAboutProblems ? panes.story.steps.last ?? history.tip : history.tip)
  }

  /// The step at which the selection has work, if a story has left the run where a fault would hit nothing.
  var stepToBreak: Int? {
    guard lesson == nil, split == nil, view == .run, selectedMessage == nil, moment.step > 0,
      replaysStory || panes.story.openingStep == moment.step,
      history.events.last(where: { $0.kind == .effect })?.step ?? 0 <= moment.step
    else { return nil }
    guard selectedEdge == nil else { return 0 }
    return history.events.first { $0.place == selection && [.began, .delivered].contains($0.verb) }?.step ?? 0
  }

  /// In a lesson, the story would give the answers away.
  mutating func dockStory() {
    guard lesson == nil, graph.logAlone == nil else { return }
    storyDocking = .docked
    if !LabLayout.hasRoomForInspector(width) { isInspecting = false }
  }

  /// Gives the story the dock and the keys, also in a lesson.
  mutating func showStory() {
    storyDocking = .docked
    focus(on: .story)
  }

  /// Shows the story of the present run, with the keys.
  public mutating func openStory(of problem: Riddle?) {
    problems.select(row: nil)
    selectCulprit(of: problem)
    focus(on: .story)
    refreshDrawing()
  }

  mutating func list(_ report: GraphReport) -> [Command] {
    let hasOpenedEarly = opening == .onProblem && problems.status != .finished
    problems.show(report)
    if case .anomaly(let code, let subject)? = openedProblem, isRunOfProblem(history.current) {
      problems.select(FailureID(code, subject))
    }
    return opening == .awaitingCheck || hasOpenedEarly ? openWorstProblem() : []
  }

  mutating func openWorstProblem() -> [Command] {
    guard let worst = problems.worst else { return [] }
    opening = .onProblem
    focus(on: .story)
    return open(run: .problem(worst))
  }

  /// Moves the cursor of the list, and shows the run of the row that it lands on.
  mutating func open(run id: RunID) -> [Command] {
    playback.isPlaying = false
    isInspecting = false
    problems.select(row: nil)
    panes.runs = RunsPane(chosen: id, isPending: true)
    switch id {
    case .scenario(let position): return [.showScenario(position)]
    case .own(let branch):
      panes.runs.isPending = false
      let step = graph.logAlone == nil ? history.branches[branch].tip : moment.step
      return (busy.isEmpty ? [] : [.letGo]) + [.show(LabPoint(branch: branch, step: step))]
    case .problem(let position):
      problems.select(row: position)
      panes.runs.opened = problems.selected?.problem
      if let command = problems.selected?.command { return [command] }
      // The map must not go on showing the failure of another row.
      panes.story = StoryState()
      let service = graph.nodeIDs.first { graph[$0].kind != .client }.map(Edge.End.node)
      let named = places.first { name(of: $0) == problems.selected?.problem?.subject }
      if let place = named ?? service { reveal(place) }
      return [.showScenario(nil)]
    }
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
