public import Lessons
public import Primitives
import ProgressGraph
import Results
import Stepping

/// What a learner asks of the lesson beside the lab.
public enum LessonWish: Equatable, Sendable {
  case goOn, hint, solution
  /// The step from its beginning.
  case again
  /// The step's search on the log bench.
  case search
  /// The step's edit.
  case apply
  case answer(String)
  /// A numbered answer, by its position.
  case choose(Int)
  case nextLesson
}

/// What has just become of the lesson.
public enum LessonTurn: Equatable, Sendable {
  /// A step begins, or is gone on with after a pause.
  case step
  case hint
  case reached
  case edited
  /// A challenge has a new verdict, or none any more.
  case judged
  case answered(String, LessonPlay.Verdict)
  /// Why the learner's attempt does not count; nil once that attempt is no longer shown.
  case nearMiss(String?)
  /// What the lesson says to it, and the branch that keeps the try, if it made one.
  case deadEnd(String, branch: String?)
  /// The solution was played; with the answer, where the step asks something.
  case solved(answer: String?)
  case trouble(String)
}

/// The lesson as the screen has it.
///
/// Owner: `update`. `play` is replaced as a whole, like the session.
public struct LessonDesk: Sendable {
  @Boxed public private(set) var play: LessonPlay
  /// What was opened since the step began.
  public private(set) var opened: [View] = []
  public private(set) var nearMiss: String?
  /// What the panel reports.
  private(set) var turn = LessonTurn.step
  /// The lines that the step's edit would change.
  private(set) var edit: [EditedLine]
  /// The title of the next lesson of the course.
  let next: String?
  /// True while keys go to the panel.
  var hasKeys = false
  /// Rows of the text that are out of sight above.
  var passed = 0
  let design: String
  private var neededViews: [View]

  /// Of the learner's copy.
  let path: String?
  /// - Parameter design: the text of the design that the lab runs.
  public init(_ play: LessonPlay, design: String, path: String? = nil, next: Lesson?) {
    self.path = path
    neededViews = play.step.neededViews
    self.play = play
    self.design = design
    self.next = next?.title
    edit = play.edit(of: design)
  }

  fileprivate mutating func turn(to play: LessonPlay, _ turn: LessonTurn?) {
    (self.play, edit) = (play, play.edit(of: design))
    neededViews = play.step.neededViews
    guard let turn else { return }
    // News stands at the end of the text.
    switch turn {
    case .step: (opened, nearMiss, passed, hasKeys) = ([], nil, 0, false)
    case .judged, .edited, .solved, .answered(_, .right), .answered(_, .guessed): (nearMiss, passed) = (nil, 0)
    case .reached: (nearMiss, passed) = (nil, play.stage == .asked ? .max : 0)
    case .deadEnd: (nearMiss, passed) = (nil, .max)
    case .hint, .trouble, .answered(_, .wrong): passed = .max
    case .nearMiss(let text):
      nearMiss = text
      guard text != nil else { return }
      passed = .max
    }
    // A solution may have opened a new screen.
    if case .solved = turn { hasKeys = true }
    self.turn = turn
  }

  /// The answers that digits give now.
  var choices: [LessonStep.Question.Choice] {
    play.stage == .asked || play.takesGuess ? play.step.question?.choices ?? [] : []
  }

  /// False for a solved challenge while the learner tries for a better score.
  var isStepOver: Bool { play.stage == .done && (play.step.challenge == nil || play.verdict?.score != nil) }

  func needs(_ view: View) -> Bool { neededViews.contains(view) || opened.contains(view) }

  mutating func open(_ view: View) {
    if !opened.contains(view) { opened.append(view) }
  }
}

extension LabView {
  /// As lessons call it.
  var lessonView: View {
    switch self {
    case .run: .graph
    case .coupling, .matrix: .coupling
    case .safety, .requests: .progress
    case .load: .load
    case .replicas: .log
    }
  }
}

extension Pane {
  /// As lessons call it.
  var view: View {
    switch self {
    case .graph, .problems, .runs, .story: .graph
    case .inspector: .inspector
    case .time: .time
    case .log: .log
    case .events: .events
    case .lanes: .lanes
    case .properties: .properties
    case .progress: .progress
    }
  }
}

extension AppState {
  /// True while the learner is guessing: the timeline and the charts then end at the current step.
  var hidesFuture: Bool { lesson.map { $0.play.step.isGuess && $0.play.stage != .done } ?? false }

  /// True if the first of two logs is at its end, and the second still has something to show.
  public var awaitsSecondLog: Bool { graph.logAlone != nil && moment.step == history.tip && split?.isOver == false }

  public var isInChallenge: Bool { lesson?.play.step.challenge != nil }

  /// True if what the lesson shows would be cut beside its panel.
  var needsWidth: Bool { split != nil || shownLog?.machines.count ?? 0 > 3 }

  /// Tells the lesson what is on the screen after a key or a click.
  mutating func noteViews() {
    let shown: [View?] = [
      focus.view, view.lessonView, logView.showsAnatomy ? .anatomy : nil, boundaries.map { _ in .boundaries },
    ]
    for case let view? in shown { lesson?.open(view) }
  }

  /// Opens the panel of a lesson.
  public mutating func teach(_ desk: LessonDesk) { lesson = desk }

  /// Shows what became of the lesson, without interrupting what the learner is doing.
  mutating func turn(to play: LessonPlay, _ turn: LessonTurn?) {
    lesson?.turn(to: play, turn)
    if turn == .reached { playback.isPlaying = false }
    // The list of the check that has finished the step would cover the panel, and keep Enter from going on.
    if turn == .reached, play.stage == .done, play.step.solution.last == .check, card != nil, !whatIf.isOpen {
      _ = closeLayer()
    }
    if turn != nil, play.stage == .done { tellStoryOfStep() }
    guard turn == .step else { return }
    storyDocking = .closed
    panes.story = StoryState()
    (layers, playback.isPlaying, isInspecting, isEnlarged, focus, bottom) = ([], false, false, false, .graph, .events)
    select(replica: nil)
    split = nil
    showBoundaries(false)
    if let view = play.step.view { show(view) }
  }

  /// A finished step has no answer left to give away, so its faults get the story that the lab shows for any run.
  private mutating func tellStoryOfStep() {
    guard !isInChallenge, graph.logAlone == nil, view == .run, split == nil, focus == .graph, bottom == .events,
      lesson?.needs(.events) == false, LabLayout(self).dock != nil,
      digest.faults.contains(where: { $0.start.step <= moment.step })
    else { return }
    showStory()
  }

  /// False where finding the fix is the learner's task, or where Enter goes on to the next step.
  var offersFixes: Bool { !isInChallenge && lesson?.isStepOver != true }

  /// Opens a view that the lesson speaks of.
  public mutating func show(_ view: View) {
    logView.showsAnatomy = view == .anatomy && graph.logAlone != nil
    if view == .boundaries, graph.logAlone == nil { showBoundaries(true) }
    if let main = LabView.allCases.first(where: { $0.lessonView == view }) {
      switchView(to: main)
      if view == .log, let place = moment.logs.first?.place, logsOfSelection.isEmpty { selection = place }
    } else if let pane = Pane.allCases.first(where: { $0.view == view }) {
      focus(on: pane)
    }
  }
}
