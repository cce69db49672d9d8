public import Lessons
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
  public private(set) var play: LessonPlay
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
  private let design: String

  /// - Parameter design: the text of the design that the lab runs.
  public init(_ play: LessonPlay, design: String, next: Lesson?) {
    (self.play, self.design, self.next, edit) = (play, design, next?.title, play.edit(of: design))
  }

  fileprivate mutating func turn(to play: LessonPlay, _ turn: LessonTurn?) {
    (self.play, edit) = (play, play.edit(of: design))
    guard let turn else { return }
    // News stands at the end of the text.
    switch turn {
    case .step: (opened, nearMiss, passed, hasKeys) = ([], nil, 0, false)
    case .edited, .solved, .answered(_, .right): (nearMiss, passed) = (nil, 0)
    case .reached: (nearMiss, passed) = (nil, play.stage == .asked ? .max : 0)
    case .deadEnd: (nearMiss, passed) = (nil, .max)
    case .hint, .trouble, .answered(_, .wrong): passed = .max
    case .nearMiss(let text):
      nearMiss = text
      guard text != nil else { return }
      passed = .max
    }
    self.turn = turn
  }

  mutating func open(_ view: View) {
    if !opened.contains(view) { opened.append(view) }
  }

  /// The pane that has the focus while a key is pressed, and the view in the main pane.
  mutating func open(_ pane: Pane, _ view: LabView) {
    open(pane.view)
    open(view.lessonView)
  }
}

extension LabView {
  /// As lessons call it.
  fileprivate var lessonView: View {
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

  /// Opens the panel of a lesson.
  public mutating func teach(_ desk: LessonDesk) { lesson = desk }

  /// Shows what became of the lesson, without interrupting what the learner is doing.
  mutating func turn(to play: LessonPlay, _ turn: LessonTurn?) {
    lesson?.turn(to: play, turn)
    if turn == .reached { playback.isPlaying = false }
    guard turn == .step else { return }
    (layers, playback.isPlaying, isInspecting, isEnlarged, focus, bottom) = ([], false, false, false, .graph, .events)
    select(replica: nil)
    if let view = play.step.view { show(view) }
  }

  /// Opens a view that the lesson speaks of.
  public mutating func show(_ view: View) {
    if let main = LabView.allCases.first(where: { $0.lessonView == view }) {
      switchView(to: main)
      if view == .log, let place = moment.logs.first?.place, logsOfSelection.isEmpty { selection = place }
    } else if let pane = Pane.allCases.first(where: { $0.view == view }) {
      focus(on: pane)
    }
  }
}
