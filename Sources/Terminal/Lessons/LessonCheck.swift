import LabEngine
public import Primitives
import ProgressGraph
import Stepping
import Tracing

/// Proves that a lesson works, step by step, as its author could not do by looking.
///
/// Of every step: it fits the screen; its hints name keys that exist; where it begins, its goal is not reached; its
/// solution reaches it; its dead ends can be reached; and somebody who presses keys at random breaks nothing.
public struct LessonCheck: Sendable {
  public static let widest = 76
  public static let longest = 16
  /// Moves of the random player for each step.
  static let randomMoves = 200
  /// Steps of all branches that this player makes.
  static let randomSteps = 50_000

  public let lesson: Lesson
  /// What an action is done by, as learners see it; nil for one that does not exist.
  let key: @Sendable (String) -> String?
  let crew: any Crew

  public init(_ lesson: Lesson, crew: any Crew = OneByOne(), key: @escaping @Sendable (String) -> String?) {
    (self.lesson, self.crew, self.key) = (lesson, crew, key)
  }

  /// What is wrong, in the order of the steps.
  public func mistakes() -> [LessonMistake] {
    var mistakes = lesson.steps.flatMap { mistakesOfText(in: $0) }
    guard var (play, practice) = LessonPlay.begin(lesson, RunOptions()) else {
      let name = lesson.designs.first?.name ?? "its design"
      return mistakes + [LessonMistake(line: 1, "`\(name)` cannot be executed: `headway lint` says why")]
    }
    repeat {
      do throws(LessonMistake) {
        mistakes += try follow(&play, in: &practice)
      } catch {
        // What follows begins where this step should have ended.
        return mistakes + [error]
      }
    } while play.goOn()
    return mistakes
  }

  // MARK: What it says

  private func mistakesOfText(in step: LessonStep) -> [LessonMistake] {
    var complaints: [String] = []
    var texts = [step.text, step.task, step.done, step.question?.text ?? ""] + step.hints + step.deadEnds.map(\.text)
    texts += (step.question?.choices ?? []).flatMap { [$0.text, $0.objection ?? ""] }
    for name in texts.flatMap({ KeyedText($0).keys }) where key(name) == nil {
      complaints.append("there is no action `\(name)`; `headway keys` lists them")
    }
    let lines = KeyedText(step.text).text(key).split(separator: "\n", omittingEmptySubsequences: false)
    if lines.count > Self.longest { complaints.append("`say` has \(lines.count) lines; \(Self.longest) fit") }
    if let wide = lines.first(where: { $0.count > Self.widest }) {
      complaints.append("a line of `say` has \(wide.count) columns; \(Self.widest) fit: \(wide.prefix(30))...")
    }
    let task = KeyedText(step.task).text(key)
    if task.count > Self.widest || task.contains("\n") {
      complaints.append("`task` is one line of at most \(Self.widest) columns, not \(task.count)")
    }
    complaints += complaintsAboutPlaces(in: step)
    if step.hints.count != 3 { complaints.append("a step needs three hints; this one has \(step.hints.count)") }
    return complaints.map { LessonMistake(line: step.line, $0) }
  }

  private func complaintsAboutPlaces(in step: LessonStep) -> [String] {
    var expressions = step.deadEnds.map(\.when) + (step.goal.map { [$0] } ?? [])
    if case .value(let value, _)? = step.question?.answer { expressions.append(value) }
    let places = expressions.flatMap(\.places) + (step.challenge?.fixed ?? [])
    if lesson.isAboutAny {
      return places.prefix(1).map { "`\($0)` is specific to one design, but the lesson is for any design (`own`)" }
    }
    let graphs = (step.log?.loaded.map { [$0] } ?? lesson.designs.map { Lab.load($0.bytes, file: $0.name) }).compactMap(
      \.graph)
    return places.filter { name in
      !graphs.contains { $0.node(named: name) != nil || $0.channel(named: name) != nil }
    }.map { "no design of this lesson has `\($0)`" }
  }

  // MARK: What it does

  /// Plays one step to its end.
  ///
  /// - Throws: why the rest of the lesson cannot be tried.
  private func follow(_ play: inout LessonPlay, in practice: inout Practice) throws(LessonMistake) -> [LessonMistake] {
    let line = play.step.line
    var mistakes: [LessonMistake] = []
    try located(at: line, "begin") { () throws(LessonMistake) in try play.beginStep(in: &practice, crew: crew) }
    if play.step.challenge?.unit == .edits { try play.carryOut(.check, in: &practice, crew: crew) }
    if play.look(at: &practice) == .reached || play.verdict?.score != nil {
      mistakes.append(LessonMistake(line: line, "the goal is already met at the start of the step"))
      try play.beginStep(in: &practice, crew: crew)
    }
    if play.step.edit != nil, play.edit(of: practice.design.text).isEmpty {
      mistakes.append(LessonMistake(line: line, "the `edit` changes nothing in the design"))
    }
    for end in play.step.deadEnds { mistakes += try self.mistakes(of: end, play, practice) }
    wander(play, practice)
    try located(at: line, "solution") { () throws(LessonMistake) in try play.solve(in: &practice, crew: crew) }
    if let challenge = play.step.challenge, play.verdict?.score != challenge.par {
      let verdict =
        play.verdictLines.first ?? (challenge.unit == .edits ? "It lacks the move `check`." : "It misses the goal.")
      throw LessonMistake(line: line, "the solution does not reach the par of \(challenge.par). \(verdict)")
    }
    guard play.stage == .done else {
      throw LessonMistake(line: line, "the solution does not reach the goal `\(play.step.goal?.text ?? "")`")
    }
    guard let question = play.step.question else { return mistakes }
    if !question.accepts(question.told(in: practice), in: practice) {
      mistakes.append(LessonMistake(line: line, "the question has no answer that it accepts"))
    }
    for choice in question.choices where question.accepts(choice.text, in: practice) != (choice.objection == nil) {
      let mark = choice.objection == nil ? "right, but is rejected" : "wrong, but is accepted"
      mistakes.append(LessonMistake(line: line, "the choice '\(choice.text)' is marked \(mark) when it is typed"))
    }
    return mistakes
  }

  private func located(at line: Int, _ part: String, _ body: () throws(LessonMistake) -> Void) throws(LessonMistake) {
    do throws(LessonMistake) {
      try body()
    } catch {
      throw LessonMistake(line: line, "`\(part)`: \(error.message)")
    }
  }

  private func mistakes(
    of end: LessonStep.DeadEnd, _ play: LessonPlay, _ practice: Practice
  ) throws(LessonMistake) -> [LessonMistake] {
    var (play, practice) = (play, practice)
    for move in end.way {
      try located(at: play.step.line, "way") { () throws(LessonMistake) in
        try play.carryOut(move, in: &practice, crew: crew)
      }
    }
    guard case .deadEnd = play.look(at: &practice) else {
      return [LessonMistake(line: play.step.line, "`way` does not lead to the dead end `\(end.when.text)`")]
    }
    return []
  }

  /// Somebody who presses keys at random: what they do may even reach the goal, and must not end the program.
  private func wander(_ play: LessonPlay, _ practice: Practice) {
    var (play, practice) = (play, practice)
    var generator = SeededGenerator(seed: lesson.contentHash &+ UInt64(play.position))
    for _ in 0..<Self.randomMoves {
      // A design that a fault keeps busy for days of virtual time is looked at for as long as others are.
      guard practice.session.history.branches.reduce(0, { $0 + $1.tip }) < Self.randomSteps else { return }
      _ = try? play.carryOut(randomMove(in: practice, using: &generator), in: &practice)
      _ = play.look(at: &practice)
      _ = play.nearMiss(in: practice)
    }
  }

  private func randomMove(in practice: Practice, using generator: inout SeededGenerator) -> Move {
    let graph = practice.session.graph
    let names = graph.nodes.map(\.name) + graph.channels.map(\.name)
    let name = names[Int(generator.next(below: UInt64(names.count)))]
    let count = Int(generator.next(below: 30))
    // Looking around is quick, and what people do most; each deed runs a whole branch.
    switch generator.next(below: 40) {
    case 0: return .fault("{crash: \(name), restart: \(count)s}")
    case 1: return .input("")
    case 2: return .choose("")
    case 3: return .heal(name)
    case 4: return .undo
    case 5: return .redo
    case 6: return .quiet
    case 7...12: return .go(.step(count * 10))
    case 13...16: return .go(.end)
    case 17...20: return .select(name)
    case 21...24: return .previous
    case 25...29: return .step(-count)
    case _: return .next
    }
  }
}
