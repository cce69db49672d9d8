import ArgumentParser
import Curses
import LabEngine
import LabUI
import Lessons
import Reporting
import Text
import Tracing

/// Lessons that run in the lab.
struct LearnCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "learn",
    abstract: "Take guided lessons in the lab, which checks each task as you do it.",
    discussion: """
      EXAMPLES:
        headway learn                                the lessons and your progress
        headway learn 1.1                            start, or continue where you left off
        headway learn break-it --plain               the same as lines of text, without a screen
        headway learn charge-once                    a challenge: find a design of your own
        headway learn 1.2 --hint
        headway learn --new 'Idempotency keys'       your own lesson (docs/writing-lessons.md)
        headway learn --check Tutorials/02-break-it  verifies that a lesson works

      Your progress is saved: leave whenever you like, and come back to the same run and step.
      """)

  @Argument(help: ArgumentHelp("A lesson by its position or name, or a folder with one.", valueName: "lesson"))
  var lesson: String?

  @Flag(help: "List the lessons; the same as naming none.")
  var list = false

  @Option(help: ArgumentHelp("The output format of the list.", valueName: "text|json"))
  var format: DataOptions.Format = .text

  @Flag(help: "Print the next hint for the current step.")
  var hint = false

  @Flag(help: "Print the solution of the current step.")
  var solution = false

  @Flag(help: "Reset your progress in this lesson, or in all. Completed lessons stay completed.")
  var reset = false

  @Flag(help: "Use a line-based text interface, for screen readers, pipes and simple terminals.")
  var plain = false

  @Option(
    help: ArgumentHelp("Use your own design in the lesson; not every lesson supports this.", valueName: "graph"),
    completion: .file())
  var graph: String?

  @Flag(help: "Restart the lesson.")
  var fresh = false

  @Flag(help: "Verify that this lesson works: its texts, hints, goals, solutions and dead ends.")
  var check = false

  @Flag(help: "Verify every lesson of the course.")
  var checkAll = false

  @Option(
    name: .customLong("new"), help: ArgumentHelp("Create a lesson template in a new folder.", valueName: "title"))
  var newTitle: String?

  func run() throws {
    try refuseContradictions()
    if let newTitle { return try LessonDraft(title: newTitle).write() }
    if checkAll { return try LessonProof.run(LessonFolder.course()) }
    guard let lesson, !list else {
      guard reset else { return try tellCourse() }
      try progress()?.reset(nil)
      return Console.message("all lessons are reset")
    }
    let folder = try LessonFolder.find(lesson)
    if check { return try LessonProof.run([folder]) }
    let source = LessonFolder.source(of: folder)
    // Also for a lesson that cannot be read any more.
    if reset, graph == nil { return try forget(LessonFolder.id(of: GraphPaths.real(folder) ?? folder), from: source) }
    var read = try about(graph, LessonFolder.read(folder))
    read.source = source
    if reset { return try forget(read.id, from: source) }
    if hint || solution { return try tellHelp(read) }
    let room = try LessonRoom(read, isFresh: fresh, crew: Workers.all)
    guard plain || !Console.isInteractive else { return try open(room) }
    var lines = PlainLesson(room, style: Console.style(of: 1, colour: .auto))
    try lines.run()
  }

  /// In the lab.
  private func open(_ room: LessonRoom) throws {
    let screen = try LabScreen(
      try ConfigFiles.current.settings(), usesColour: Console.environment("NO_COLOR") == nil)
    let first = room.play.lesson.id
    var room = room
    let ending: LabLoop.Ending
    do {
      ending = try LabLoop.teach(in: &room, on: screen)
    } catch {
      screen.terminal.close()
      throw error
    }
    try ending.conclude(screen)
    let isDone = LearnFile()?.record(of: room.play.lesson.id)?.isDone ?? false
    let name = room.play.lesson.id == first ? lesson ?? first : room.play.lesson.id
    let again = "`headway learn \(quotedPath(name))` resumes where you left off"
    Console.message(isDone ? "this lesson is done; `headway learn` lists what comes next" : again)
  }

  private func refuseContradictions() throws(CommandFailure) {
    let asked = [
      (list, "--list"), (hint, "--hint"), (solution, "--solution"), (reset, "--reset"), (check, "--check"),
      (checkAll, "--check-all"), (newTitle != nil, "--new"),
    ].filter(\.0).map(\.1)
    if asked.count > 1 {
      throw CommandFailure(message: "`\(asked[0])` and `\(asked[1])` cannot be combined", status: 64)
    }
    if let first = asked.first, ["--hint", "--solution", "--check"].contains(first), lesson == nil {
      throw CommandFailure(message: "`\(first)` needs a lesson; `headway learn` lists them", status: 64)
    }
  }

  private func about(_ path: String?, _ lesson: Lesson) throws(CommandFailure) -> Lesson {
    guard let path else { return lesson }
    guard case .text(let bytes, _) = GraphInput.read(.file(path: path)) else { throw .cannot("cannot read '\(path)'") }
    guard let own = lesson.about(Lesson.File(name: GraphPaths.name(of: path), bytes: bytes)) else {
      throw CommandFailure(message: "the lesson `\(lesson.id)` only works with its own design", status: 64)
    }
    return own
  }

  // MARK: Progress

  private func progress() -> LearnFile? {
    let file = LearnFile()
    if let damage = file?.setAsideIfDamaged() { Console.message("warning: \(damage)") }
    return file
  }

  private func tellCourse() throws {
    let records = progress()?.records() ?? []
    let lessons = try LessonFolder.parts().map { part in
      CourseText.Part(part.title, try part.places.map { ($0.position, try LessonFolder.read($0.path)) })
    }
    if format == .json { return try Console.output(CourseText.json(lessons, records)) }
    guard !lessons.isEmpty else { throw CommandFailure.cannot(LessonFolder.noCourse) }
    try Console.output(CourseText.bytes(lessons, records, width: Console.style(of: 1, colour: .auto).width))
  }

  private func forget(_ name: String, from source: String) throws {
    if let file = progress(), let id = file.id(ofLesson: name, from: source) { try file.reset(id) }
    Console.message("'\(name)' is reset")
  }

  private func tellHelp(_ lesson: Lesson) throws {
    let file = progress()
    let lesson = file?.place(lesson) ?? lesson
    let record = file?.record(of: lesson.id)
    var play = record.flatMap { LessonPlay(lesson, $0) } ?? LessonPlay(lesson, start: .init(branch: 0, step: 0))
    let step = play.step
    guard hint else {
      if step.challenge != nil {
        play.noteSolutionSeen(keeping: play.bestScore)
        _ = try? file?.update(lesson.id) { play.record(after: $0) }
        Console.message("you have seen the solution, so this challenge is not scored until --fresh")
      }
      var lines = ["Step \(play.position + 1): \(filled(step.task))"] + step.solution.map { "  \($0.text)" }
      for case .design(let name) in step.solution where step.challenge != nil {
        lines.append(String(decoding: lesson.design(named: name)?.bytes ?? [], as: UTF8.self))
      }
      let isTold = step.solution.contains { if case .answer = $0 { true } else { false } }
      if !isTold, case .words(let right)? = step.question?.answer { lines += right.prefix(1).map { "  answer \($0)" } }
      return try Console.output(Array((lines.joined(separator: "\n") + "\n").utf8))
    }
    guard let text = play.hint() else {
      throw CommandFailure.cannot("there are no more hints; `--solution` shows how it is done")
    }
    do throws(CommandFailure) {
      try LearnFile()?.update(lesson.id) { play.record(after: $0) }
    } catch {
      Console.message("warning: the next hint will be this one again: \(error.message ?? "")")
    }
    try Console.output(Array((filled(text) + "\n").utf8))
  }

  /// With the learner's own keys, in backquotes: `>` alone looks like no key at all.
  private func filled(_ text: String) -> String {
    let keys = (try? ConfigFiles.current.settings().keyMap().get()) ?? KeyMap()
    return KeyedText(text).text { name in keys.keyName(ofLessonWord: name).map { "`\($0)`" } }
  }
}

/// Runs the checks of lessons, and tells what they found.
enum LessonProof {
  static func run(_ folders: [String]) throws(CommandFailure) {
    guard !folders.isEmpty else { throw .cannot(LessonFolder.noCourse) }
    let crew = Workers.all
    let results = crew.map(folders.count) { position in complaint(about: folders[position]) }
    for result in results { Console.message(result.text) }
    if let signal = Interruption.signal { throw .verdict(128 + signal) }
    if results.contains(where: { !$0.isGood }) { throw .verdict(1) }
  }

  private static func complaint(about folder: String) -> (isGood: Bool, text: String) {
    do throws(CommandFailure) {
      let lesson = try LessonFolder.read(folder)
      let mistakes = LessonCheck(lesson, key: key).mistakes()
      guard mistakes.isEmpty else {
        throw LessonFolder.failure(mistakes, in: "\(folder)/\(Lesson.fileName)")
      }
      return (true, "\(lesson.id): \(counted(lesson.steps.count, "step works", "steps work"))")
    } catch {
      return (false, error.message ?? folder)
    }
  }

  private static let keys = KeyMap()

  @Sendable private static func key(_ name: String) -> String? { keys.keyName(ofLessonWord: name) }
}
