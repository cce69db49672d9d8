public import LabEngine
import LogBench
public import Primitives
import ProgressGraph
import Reporting
public import Results
import Stepping
public import Tracing

/// How far somebody has come in a lesson, and what the lesson says to what they do.
///
/// Owner: whoever runs it, beside the `Practice` that it is about. Goals are looked at after every action, whatever it
/// was: every way counts.
public struct LessonPlay: Sendable {
  public enum Stage: String, CaseIterable, Sendable {
    /// The goal is not reached.
    case open
    /// It is, and the question is not answered.
    case asked
    case done
  }

  /// What an action has come to.
  public enum Turn: Equatable, Sendable {
    /// The goal is reached; the question, if the step has one, comes now.
    case reached
    /// It cannot be reached from there: the text, and the learner is back where the step began.
    case deadEnd(String)
  }

  public enum Verdict: Equatable, Sendable {
    case right
    /// With the lesson's reason, if it has one for this answer.
    case wrong(String?)
    /// The run will tell.
    case guessed
  }

  public let lesson: Lesson
  /// Of the step in the lesson, from 0.
  public private(set) var position: Int
  public private(set) var stage: Stage
  /// How many hints have been shown.
  public private(set) var hints: Int
  /// Where the step began: there, dead ends lead back to. Whoever changes the design says where that is in the new one.
  public var start: LabPoint

  /// The position of the answer that the learner has guessed.
  public private(set) var guess: Int?
  /// Of a challenge: on the design or the run that the learner has now.
  public private(set) var verdict: ChallengeVerdict?
  public internal(set) var bestScore: Int?
  public internal(set) var hasSeenSolution = false

  public var takesGuess: Bool { step.asksFirst && stage == .open && guess == nil }
  public var step: LessonStep { lesson.steps[position] }
  public var isLast: Bool { position == lesson.steps.count - 1 }
  public var isDone: Bool { isLast && stage == .done }

  /// Goes on where somebody was; a position that the lesson does not have is its beginning.
  public init(_ lesson: Lesson, position: Int = 0, stage: Stage = .open, hints: Int = 0, start: LabPoint) {
    let isKnown = lesson.steps.indices.contains(position)
    self.lesson = lesson
    self.position = isKnown ? position : 0
    self.stage = isKnown ? stage : .open
    self.hints = isKnown ? hints : 0
    self.start = start
  }

  /// Begins a lesson at its first step. Nil for a lesson whose design cannot be executed.
  public static func begin(_ lesson: Lesson, _ options: RunOptions) -> (play: LessonPlay, practice: Practice)? {
    guard let practice = Practice(lesson.firstDesign, options) else { return nil }
    return (LessonPlay(lesson, start: practice.session.point), practice)
  }

  // MARK: Going on

  /// Does what the lesson does when this step begins, and remembers where that is.
  public mutating func beginStep(
    in practice: inout Practice, crew: any Crew = OneByOne(), pace: @escaping @Sendable () -> Pace = { .goOn }
  ) throws(LessonMistake) {
    if let log = step.log { practice.open(log) } else { practice.leaveLog() }
    practice.selectedReplica = nil
    for move in step.begin { try carryOut(move, in: &practice, crew: crew, pace: pace) }
    practice.forgetViews()
    start = practice.session.point
    (stage, hints) = (.open, 0)
    guess = nil
    verdict = nil
    if step.goal == nil, step.challenge == nil { stage = step.question == nil ? .done : .asked }
  }

  /// Begins the step once more.
  ///
  /// - Parameter design: the one that it began with, which the learner may have changed; nil where that is not known.
  public mutating func beginAgain(
    in practice: inout Practice, with design: LoadedGraph?, crew: any Crew = OneByOne(),
    pace: @escaping @Sendable () -> Pace = { .goOn }
  ) throws(LessonMistake) {
    practice.leaveLog()
    if step.log == nil, let design, design.text != practice.design.text, let older = Practice(design, practice.options)
    {
      practice.replace(with: older)
      start = practice.session.point
    }
    practice.session.show(start)
    try beginStep(in: &practice, crew: crew, pace: pace)
  }

  /// Goes to the next step; false at the end of the lesson, and while this one is not done.
  public mutating func goOn() -> Bool {
    guard stage == .done, !isLast else { return false }
    position += 1
    return true
  }

  /// Looks at what an action has led to. Nil where nothing has come of it for the lesson.
  public mutating func look(at practice: inout Practice) -> Turn? {
    if step.challenge != nil, let goal = step.goal {
      return take(practice.isTrue(goal) ? ChallengeJudge(lesson)?.verdict(onRunOf: practice) : nil)
    }
    guard stage == .open, let goal = step.goal else { return nil }
    if practice.isTrue(goal) {
      stage = step.question == nil ? .done : .asked
      if let guess { _ = choose(guess) }
      return .reached
    }
    guard let end = step.deadEnds.first(where: { practice.isTrue($0.when) }) else { return nil }
    practice.session.show(start)
    return .deadEnd(end.text)
  }

  /// Records the verdict of a challenge, which is still judged once it is done: the score may improve.
  @discardableResult
  public mutating func take(_ verdict: ChallengeVerdict?) -> Turn? {
    self.verdict = verdict
    guard let score = verdict?.score else { return nil }
    if !hasSeenSolution { bestScore = min(score, bestScore ?? score) }
    defer { stage = .done }
    return stage == .done ? nil : .reached
  }

  /// Ends the scoring of a challenge.
  ///
  /// - Parameter score: the best one from before the solution was shown.
  public mutating func noteSolutionSeen(keeping score: Int?) {
    hasSeenSolution = true
    bestScore = score
  }

  /// Why the learner's guess was wrong, once the run has shown that.
  public var wrongGuess: String? {
    guard stage == .asked, let choice = guess.flatMap({ step.question?.choices[$0] }) else { return nil }
    return "You guessed \"\(choice.text)\". \(choice.objection ?? "")"
  }

  /// Opens what the step's search has found, at its end. A goal or an answer that still needs the design keeps it.
  public func showCounterexample(in practice: inout Practice) {
    if case .value? = step.question?.answer { return }
    guard stage != .open, step.search != nil, let report = practice.bench, report.finding.violation != nil else {
      return
    }
    practice.open(BenchRecipe(replaying: report))
    practice.session.go(to: .max)
  }

  /// Takes a typed answer. Every answer is wrong while nothing is asked.
  public mutating func answer(_ text: String, in practice: Practice) -> Verdict {
    guard stage == .asked, let question = step.question else { return .wrong(nil) }
    guard question.accepts(text, in: practice) else {
      return question.choice(meantBy: text).map { choose($0) } ?? .wrong(nil)
    }
    stage = .done
    return .right
  }

  /// Takes a numbered answer, by its position in the question's choices.
  public mutating func choose(_ position: Int) -> Verdict {
    if takesGuess, step.question?.choices.indices.contains(position) == true {
      guess = position
      return .guessed
    }
    guard stage == .asked, let choices = step.question?.choices, choices.indices.contains(position) else {
      return .wrong(nil)
    }
    if let objection = choices[position].objection { return .wrong(objection) }
    stage = .done
    return .right
  }

  /// Continues the step on an edited design, at the start of the scenario that the learner was in.
  public mutating func adopt(_ edited: Practice, in practice: inout Practice) {
    let branches = practice.session.history.branches
    let names = [practice.session.point.branch, start.branch].filter(branches.indices.contains).map {
      branches[$0].name
    }
    let selected = practice.selection.map { practice.session.graph.name(of: $0) }
    practice.replace(with: edited)
    verdict = nil
    practice.selection = selected.flatMap(practice.place)
    let scenarios = practice.session.graph.scenarios.map(\.name)
    if let name = names.first(where: { $0 != "calm" && scenarios.contains($0) }) { try? practice.run(name) }
    start = practice.session.point
  }

  /// The next hint; nil once all are shown.
  public mutating func hint() -> String? {
    guard hints < step.hints.count else { return nil }
    hints += 1
    return step.hints[hints - 1]
  }

  // MARK: Moves

  /// Does one move of the lesson's file, or one that a learner typed. A question is answered by `answer` alone.
  public mutating func carryOut(
    _ move: Move, in practice: inout Practice, crew: any Crew = OneByOne(),
    pace: @escaping @Sendable () -> Pace = { .goOn }
  ) throws(LessonMistake) {
    switch move {
    case .design(let name):
      guard let design = lesson.design(named: name) else {
        let known = lesson.designs.map(\.name).joined(separator: ", ")
        throw LessonMistake(line: 1, "the lesson has no design `\(name)`; it has \(known)")
      }
      practice.replace(with: try Self.practice(of: design, like: practice))
      hasSeenSolution = step.challenge != nil
    case .apply:
      guard let edit = step.edit, !lesson.isAboutOwn else { throw LessonMistake(line: 1, "this step offers no edit") }
      adopt(try Self.practice(of: edit, like: practice), in: &practice)
    case .bench:
      guard let order = step.search else { throw LessonMistake(line: 1, "this step has no search") }
      do {
        let report = try order.carryOut(crew: crew) { _ in pace() == .goOn }
        if report.finding.isComplete || report.finding.violation != nil { practice.bench = report }
      } catch {
        throw LessonMistake(line: 1, "the log bench rejects this search: \(error.complaint)")
      }
    case .check where step.challenge?.unit == .edits:
      let judge = ChallengeJudge(lesson)
      if judge?.excess(of: practice.design) == nil { try practice.carryOut(move, crew: crew, pace: pace) }
      take(judge?.verdict(on: practice.design, crew: crew, pace: pace))
    case .answer: throw LessonMistake(line: 1, "there is no question here")
    case .step, .go, .next, .previous, .until, .fault, .heal, .quiet, .input, .choose, .decide, .run, .branch, .undo,
      .redo,
      .select, .show, .check, .why, .finding:
      try practice.carryOut(move, crew: crew, pace: pace)
    }
  }

  private static func practice(of design: Lesson.File, like old: Practice) throws(LessonMistake) -> Practice {
    // It becomes the content of the learner's one file.
    let loaded = Lab.load(design.bytes, file: old.isOnLog ? design.name : old.design.file)
    guard let practice = Practice(loaded, old.options) else {
      throw LessonMistake(line: 1, "`\(design.name)` cannot be executed: \(loaded.diagnostics.first?.message ?? "")")
    }
    return practice
  }

  /// Plays the solution from where the step begins. The step is done then, and the learner sees how.
  public mutating func solve(
    in practice: inout Practice, crew: any Crew = OneByOne(), pace: @escaping @Sendable () -> Pace = { .goOn }
  ) throws(LessonMistake) {
    guard !lesson.isAboutOwn else {
      throw LessonMistake(line: 1, "the lesson has no solution for your own design")
    }
    if !step.begin.isEmpty || step.log != nil {
      try beginStep(in: &practice, crew: crew, pace: pace)
    } else {
      practice.leaveLog()
      practice.session.show(start)
    }
    hasSeenSolution = step.challenge != nil
    for move in step.solution {
      if case .answer = move { continue }
      try carryOut(move, in: &practice, crew: crew, pace: pace)
    }
    _ = look(at: &practice)
    if stage == .asked { stage = .done }
    showCounterexample(in: &practice)
  }
}
