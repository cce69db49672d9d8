import Glibc
import LabEngine
import LabUI
import Lessons
import LogStories
import ProgressGraph
import Reporting
import Results
import Screen
import SessionText
import Stepping
import Text
import Tracing

/// A lesson as a conversation in lines: for screen readers, for pipes, and for terminals that cannot draw.
///
/// The learner types moves (`docs/writing-lessons.md#moves`) and reads what happened.
struct PlainLesson {
  /// What can be typed beside moves.
  private enum Word: String, CaseIterable {
    case help, task, hint, solution, on, again, edit, places, quit

    var help: String {
      switch self {
      case .help: "List all commands"
      case .task: "Read this step once more"
      case .hint: "Read the next hint"
      case .solution: "See how it is done"
      case .on: "Go on to the next step of the lesson"
      case .again: "Begin this step again"
      case .edit: "Edit the design, or reload it after a change"
      case .places: "List the nodes and channels with their state"
      case .quit: "Leave; your progress is saved"
      }
    }
  }

  private var room: LessonRoom
  private let style: TextStyle
  private var play: LessonPlay { room.play }
  private var session: LabSession { room.practice.session }

  init(_ room: LessonRoom, style: TextStyle) { (self.room, self.style) = (room, style) }

  /// Goes on until the learner leaves, or there is nothing more to read.
  mutating func run() throws(CommandFailure) {
    let lesson = play.lesson
    say("\(lesson.title) (\(counted(lesson.steps.count, "step")), about \(lesson.minutes) minutes)")
    if !room.notice.isEmpty { say("Note: \(room.notice)") }
    if play.position == 0 { say("Type a command: `help` lists them, `quit` leaves.") }
    tellStep()
    while true {
      if let trouble = room.keeper?.trouble ?? room.trouble { say("Note: \(trouble)") }
      if Console.isTerminal(STDIN_FILENO) { Console.write(Array("> ".utf8), to: STDOUT_FILENO) }
      guard Console.hasReader(), let line = readLine() else { return }
      if let signal = Interruption.signal { throw .verdict(128 + signal) }
      let text = line.split(whereSeparator: \.isWhitespace).joined(separator: " ")
      do throws(CommandFailure) {
        if text == Word.quit.rawValue || text == "q" { return }
        if !text.isEmpty { try take(text) }
      } catch {
        // Wrong words are no reason to end a lesson; what cannot be kept is told and gone on from as well.
        say(error.message ?? "that did not work")
      }
    }
  }

  private mutating func take(_ text: String) throws(CommandFailure) {
    if let number = Int(text), play.stage == .asked || play.takesGuess, let count = play.step.question?.choices.count,
      count > 0
    {
      return (1...count).contains(number) ? tell(room.choose(number - 1)) : say("the answers are 1 to \(count)")
    }
    guard let word = Word(rawValue: text) else { return try carryOut(text) }
    switch word {
    case .help: tellHelp()
    case .task: tellStep()
    case .hint: say(room.hint().map(filled) ?? "there are no more hints; `solution` shows how it is done")
    case .solution: try solve()
    case .on:
      if try room.goOn() { return tellStep() }
      say(play.isDone ? "this was the last step" : "this step is not done yet; `hint` helps")
    case .again:
      try room.beginAgain()
      tellStep()
    case .edit: try edit()
    case .places: show(.graph)
    case .quit: preconditionFailure("whoever reads the line ends the lesson")
    }
  }

  /// The word that does here what a key does in the lab.
  static let twins: [Action: String] = [
    .stepForward: "step", .stepBack: "back", .nextNotable: "next", .previousNotable: "previous", .firstStep: "go start",
    .tip: "go end", .goToStep: "go", .nextChange: "next", .previousChange: "previous", .faultMenu: "fault",
    .faultList: "heal", .inputMenu: "input", .chooseNext: "choose", .scenarioMenu: "run", .branchMenu: "branch",
    .undo: "undo", .redo: "redo", .explain: "why", .check: "check", .editSource: "edit", .overlay: "show coupling",
    .help: "help", .open: "select", .nextPlace: "select", .left: "select", .right: "select", .up: "select",
    .down: "select", .compare: "show compare", .focusGraph: "places", .focusInspector: "show inspector",
    .focusTime: "branch", .focusLog: "show log", .focusEvents: "show events", .focusLanes: "show lanes",
    .focusProperties: "show properties", .focusProgress: "show progress", .whatIf: "edit",
    .boundaries: "show boundaries", .decide: "decide",
    .nextView: "show anatomy", .playPause: "go end",
  ]

  // MARK: Moves

  private mutating func carryOut(_ text: String) throws(CommandFailure) {
    let move: Move
    do throws(LessonMistake) { move = try Move(text) } catch { throw CommandFailure(message: error.message, status: 1) }
    if case .answer(let answer) = move { return check(answer) }
    let before = session.point
    let turn = try room.carryOut(move)
    tell(what: move, since: before)
    if move == .check || play.step.challenge?.unit == .faults { play.verdictLines.forEach(say) }
    tell(move == .check && play.verdict?.score != nil ? .reached : turn)
  }

  private mutating func check(_ answer: String) {
    guard play.stage == .asked else { return say("there is no open question") }
    tell(room.answer(answer))
  }

  private func tell(_ verdict: LessonPlay.Verdict) {
    switch verdict {
    case .wrong(let reason): say("No. \(reason.map(filled) ?? "Look again; `hint` helps.")")
    case .guessed: say("Now do the task, and see.")
    case .right:
      say("Right.")
      tellDone()
    }
  }

  private mutating func solve() throws(CommandFailure) {
    let before = session.point
    try room.solve()
    for move in play.step.solution { say("  \(move.text)") }
    if let question = play.step.question { say("  answer \(question.told(in: room.practice))") }
    tellEvents(since: before)
    if play.stage == .done { return tellDone() }
    say("The solution does not fit your design. Type `again` to restart this step, then play it.")
  }

  /// On a terminal through the editor; elsewhere the file was changed by other means.
  private mutating func edit() throws(CommandFailure) {
    guard !room.practice.isOnLog else { return say("a log runs alone here, and has no design to edit") }
    guard let path = room.designPath else { return say("there is no folder to save a changed design in") }
    if Console.isTerminal(STDIN_FILENO) {
      guard system("\(SourceEditor.name) \(quoted(path))") == 0 else {
        return say(
          "'\(SourceEditor.name)' did not work; set EDITOR, or change the file yourself and type `edit`:\n  \(path)")
      }
    }
    let turn = try room.reload()
    say("The design is \(path)")
    say(place)
    if play.step.challenge?.unit == .edits { try carryOut("check") } else { tell(turn) }
  }

  // MARK: Telling

  /// A terminal would break a long line inside of a word. A pipe gets whole lines.
  private func say(_ text: String) {
    let width = Console.isTerminal(STDOUT_FILENO) ? style.width : .max
    let lines = text.split(separator: "\n", omittingEmptySubsequences: false).flatMap { line in
      StyledLine(String(line)).wrapped(to: width, indent: line.prefix { $0 == " " }.count, glyphs: .unicode)
    }
    Console.write(Array(lines.map { $0.text + "\n" }.joined().utf8), to: STDOUT_FILENO)
  }

  /// Keys are told as the words that do the same here.
  private func filled(_ text: String) -> String {
    KeyedText(text).text { name in
      if let way = FaultWay(rawValue: name) { return "`\(way.words)`" }
      return Action(rawValue: name).map { Self.twins[$0].map { "`\($0)`" } ?? "(in the lab only: \(name))" }
    }
  }

  private var place: String {
    let branch = session.history.branches[session.point.branch].name
    return "step \(session.moment.step) of \(session.history.tip), on \(branch)"
  }

  private func tellStep() {
    say("\nStep \(play.position + 1) of \(play.lesson.steps.count)")
    say(filled(play.step.text))
    let edit = play.edit(of: room.practice.design.text)
    if !edit.isEmpty { say("\nThe edit (`apply` makes it, `edit` opens your editor):") }
    for line in edit { say("  \(line.mark) \(line.text)") }
    if let challenge = play.step.challenge { say(challenge.terms) }
    if play.step.challenge?.unit == .edits { say("Change \(room.designPath ?? "the design"); `edit` then judges it.") }
    if let view = play.step.view, view == .anatomy || view == .boundaries { show(view) }
    say("\nTo do: \(filled(play.step.task))")
    say(place)
    if play.stage == .asked || play.takesGuess { tellQuestion() }
    if play.stage == .done { tellDone() }
  }

  private func tellQuestion() {
    guard let question = play.step.question else { return }
    if let guess = play.wrongGuess { say(filled(guess)) }
    say("\(play.takesGuess ? "Guess first" : "Question"): \(filled(question.text))")
    for (position, choice) in question.choices.enumerated() { say("  \(position + 1)  \(filled(choice.text))") }
    say(question.choices.isEmpty ? "(type `answer ...`)" : "(type its number, or `answer ...`)")
  }

  private func tell(_ turn: LessonPlay.Turn?) {
    switch turn {
    case .reached: play.stage == .asked ? tellQuestion() : tellDone()
    case .deadEnd(let text):
      say("\(filled(text))\nYou are back where this step began; your attempt is kept as a run.")
    case nil: if let miss = play.nearMiss(in: room.practice) { say(miss) }
    }
  }

  private func tellDone() {
    say("\nDone. \(filled(play.step.done))")
    guard play.isLast else { return say("(type `on` to continue)") }
    say("\n\(play.lesson.aha)")
    for reading in play.lesson.readings {
      switch reading {
      case .explain(let term): say("  headway explain \(quoted(term))")
      case .source(let source, let purpose): say("  \(source): \(purpose)")
      }
    }
    let next = room.next.map { "`headway learn \($0.id)` starts the next one: \($0.title)" }
    say("This lesson is done; \(next ?? "`headway learn` lists the others").")
  }

  private func tell(what move: Move, since before: LabPoint) {
    switch move {
    case .show(let view): show(view)
    case .why: explain()
    case .check: if room.practice.check != nil || play.verdict == nil { tellFindings() }
    case .bench where room.practice.bench == nil: tellEvents(since: LabPoint(branch: 0, step: 0))
    case .bench:
      let outcome = room.practice.bench.map { BenchText.bytes(of: BenchOutcome($0), style: style) }
      Console.write(outcome ?? [], to: STDOUT_FILENO)
    case .select(let name):
      let facts = room.practice.selection.map { session.moment[$0].facts } ?? []
      say("\(name): " + facts.map { "\($0.label) \($0.value)" }.joined(separator: "; "))
    case .step, .go, .next, .previous, .until, .fault, .heal, .quiet, .input, .choose, .decide, .run, .branch, .undo,
      .redo,
      .finding, .design, .apply, .answer:
      tellEvents(since: before)
    }
  }

  /// What happened on the way, where it was a way forward; and where the learner is now.
  private func tellEvents(since before: LabPoint) {
    let (step, history) = (session.moment.step, session.history)
    if room.practice.isOnLog {
      for moment in history.logStory.moments where moment.step > before.step && moment.step <= step {
        say("  s\(moment.step) \(moment.event.sentence)")
      }
      play.comparison(in: room.practice).forEach(say)
    } else if session.point.branch == before.branch, step > before.step {
      let passed = history.events.filter { $0.step > before.step && $0.step <= step }
      let most = 12
      if passed.count > most { say("  ... \(passed.count - most) earlier events") }
      for event in passed.suffix(most) { say("  s\(event.step) \(event.sentence)") }
    }
    let seen = session.anomalies.map { "\($0.code.rawValue) \($0.subject)" }
    let trouble = seen.isEmpty ? "" : "; seen: " + seen.joined(separator: ", ")
    say(place + trouble)
  }

  private func tellFindings() {
    guard let check = room.practice.check else { return say("no check has finished yet; type `check`") }
    let violations = check.search?.violations ?? []
    if violations.isEmpty { say("no single fault causes a violation") }
    for violation in violations {
      let cause = violation.raceWords ?? violation.faults.texts.joined(separator: " ")
      say("  \(violation.code.rawValue) \(violation.subject): \(cause)")
    }
    if let first = violations.first { say("`finding \(first.code.rawValue)` shows the run") }
  }

  private func explain() {
    guard let broken = session.moment.properties.first(where: { $0.verdict == .violated }) else {
      return say("nothing is broken at this step")
    }
    guard !room.practice.isOnLog else {
      return say(session.history.logStory.explanation.map(\.event.sentence).joined(separator: "\n"))
    }
    let explanation = session.explain(.property(broken.name))
    let story = Story(explanation)
    say(story.title)
    for line in story.lines { say("  s\(line.step) \(line.text)") }
    guard let table = explanation.race.map(RaceTable.init) else { return }
    say(table.title)
    for row in table.rows(width: 70, glyphs: .ascii) {
      let step = row.step.map { "s\($0)" } ?? ""
      say("  \(step)\(String(repeating: " ", count: max(1, 6 - step.count)))\(row.text)")
    }
  }

  private func show(_ view: View) {
    switch view {
    case .anatomy, .boundaries: play.lines(for: view, in: room.practice).forEach(say)
    case _ where room.practice.isOnLog: tell(pane: .log)
    case .graph: tell(pane: .graph)
    case .inspector: tell(pane: .inspector)
    case .time, .load: tell(pane: .time)
    case .log: tell(pane: .log)
    case .events: tell(pane: .events)
    case .lanes: tell(pane: .lanes)
    case .properties: tell(pane: .properties)
    case .progress: tell(pane: .progress)
    case .coupling: tell(pane: .coupling)
    case .compare: tell(pane: .diff)
    case .why: explain()
    case .check: tellFindings()
    }
  }

  private func tell(pane: MomentText.Pane) {
    let before = LabPoint(branch: session.point.branch, step: max(0, session.moment.step - 1))
    let text = MomentText(
      graph: session.graph, history: session.history, moment: session.moment,
      other: pane == .diff ? session.moment(at: before) : nil)
    Console.write(text.bytes(pane: pane, room.practice.options, style: style), to: STDOUT_FILENO)
  }

  private func tellHelp() {
    for word in Word.allCases { say("  \(word.rawValue.padded(to: 28))\(word.help)") }
    for word in MoveWord.allCases {
      say("  \("\(word.rawValue) \(word.argument)".padded(to: 28))\(word.help)")
    }
  }
}
