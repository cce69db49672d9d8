import LabGraph
public import Lessons

/// What a learner asks of the lesson beside the lab.
public enum LessonWish: Equatable, Sendable {
  case goOn, hint, solution
  /// The step from its beginning.
  case again
  /// The step's search on the log bench.
  case search
  /// With the key that was held back in front of it (`Prompt.heldBack`).
  case answer(String, behind: String = "")
}

/// What has just become of the lesson.
public enum LessonTurn: Equatable, Sendable {
  /// A step begins, or is gone on with after a pause.
  case step
  case hint
  case reached
  case right
  /// What was answered.
  case wrong(String)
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
  public internal(set) var play: LessonPlay
  /// What was opened since the step began.
  public private(set) var opened: [View] = []
  /// What the card tells of.
  var turn = LessonTurn.step

  init(_ play: LessonPlay) { self.play = play }

  mutating func open(_ view: View) {
    if !opened.contains(view) { opened.append(view) }
  }

  /// The pane that has the focus while a key is pressed, and what lies over the graph.
  mutating func open(_ pane: Pane, _ overlay: Overlay) {
    open(pane.view)
    switch overlay {
    case .state: break
    case .coupling: open(.coupling)
    case .progress: open(.progress)
    }
  }

  mutating func forgetViews() { opened = [] }
}

extension Pane {
  /// As lessons call it.
  var view: View {
    switch self {
    case .graph, .problems, .runs: .graph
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
  /// Takes over what became of the lesson, and tells it. Whoever is in the middle of something else finds it below.
  mutating func turn(to play: LessonPlay, _ turn: LessonTurn?) {
    if lesson == nil { lesson = LessonDesk(play) }
    lesson?.play = play
    guard let turn else { return }
    lesson?.turn = turn
    if turn == .step { lesson?.forgetViews() }
    showLesson()
  }

  /// The learner asks for the card: what is long past is not told again.
  mutating func openLesson() {
    switch lesson?.turn {
    case .deadEnd, .wrong, .trouble, .hint: lesson?.turn = .step
    case .step, .reached, .right, .solved, nil: break
    }
    showLesson()
  }

  /// What a solution was about comes into sight.
  public mutating func show(_ view: View) {
    if let pane = Pane.allCases.first(where: { $0.view == view }) { focus(on: pane) }
  }

  private mutating func showLesson() {
    guard let lesson else { return }
    playback.isPlaying = false
    layers.removeAll { layer in
      switch layer {
      case .menu(let menu): menu.isLesson
      case .prompt(let prompt): prompt.purpose == .answer
      }
    }
    var card = LessonCard(lesson, keys).menu
    // What is new stands at the end, except for a beginning.
    switch lesson.turn {
    case .hint, .wrong, .trouble: card.passed = .max
    case .step, .reached, .right, .deadEnd, .solved: break
    }
    // A question is there to be answered: letters are letters of the answer.
    let question: [Layer] = lesson.play.stage == .asked ? [.prompt(Prompt(.answer))] : []
    layers.insert(contentsOf: [.menu(card)] + question, at: 0)
  }
}
