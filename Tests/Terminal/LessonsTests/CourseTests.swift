import Foundation
import LabEngine
import LabTesting
import Stepping
import Testing
import Tracing

@testable import Lessons

/// Method: steps of the shipped lessons are played by moves, the way a learner went wrong in them.
@Suite struct CourseTests {
  private static let root = Repository.path("Tutorials")

  static func lesson(_ folder: String) throws -> Lesson {
    func bytes(_ name: String) throws -> [UInt8] {
      Array(try Data(contentsOf: URL(fileURLWithPath: "\(root)/\(folder)/\(name)")))
    }
    let names = try FileManager.default.contentsOfDirectory(atPath: "\(root)/\(folder)").sorted()
    let designs = try names.filter { $0 != Lesson.fileName }.map { Lesson.File(name: $0, bytes: try bytes($0)) }
    let (lesson, mistakes) = Lesson.read(try bytes(Lesson.fileName), folder: folder, designs: designs)
    return try #require(lesson, "\(folder): \(mistakes)")
  }

  private func play(_ folder: String, step: Int, _ moves: String...) throws -> (play: LessonPlay, practice: Practice) {
    let lesson = try Self.lesson(folder)
    var practice = try #require(LessonPlay.begin(lesson, RunOptions())).practice
    var play = LessonPlay(lesson, position: step - 1, start: practice.session.point)
    try play.beginStep(in: &practice)
    for move in moves { try play.carryOut(try Move(move), in: &practice) }
    return (play, practice)
  }

  @Test func `every question has choices, every title a topic, and no solution needs an editor`() throws {
    for folder in try FileManager.default.contentsOfDirectory(atPath: Self.root) where !folder.contains(".") {
      let lesson = try Self.lesson(folder)
      #expect(lesson.title.contains(": ") && lesson.title.count <= 70, "\(folder)")
      for step in lesson.steps {
        #expect(step.question?.choices.isEmpty != true, "\(folder):\(step.line)")
        // The last two leave the edit to the search for fixes, and to the learner.
        let changesDesign = step.solution.contains { if case .design = $0 { true } else { false } }
        #expect(
          !changesDesign || step.challenge != nil || ["make-it-hold", "your-own-design"].contains(lesson.id),
          "\(folder):\(step.line)")
      }
    }
  }

  @Test func `a wrong answer has its reason, and the typed answers of earlier releases count`() throws {
    var (play, practice) = try play("01-see-the-graph", step: 1, "select mailer")
    #expect(play.look(at: &practice) == .reached)
    func verdict(_ text: String) -> LessonPlay.Verdict {
      var copy = play
      return copy.answer(text, in: practice)
    }
    let reason = LessonPlay.Verdict.wrong("No line leaves `pay`. It only replies to `shop`.")
    #expect(["3", "a call from pay", "4", "0"].map(verdict) == [reason, reason, .wrong(nil), .wrong(nil)])
    #expect(["2", "orders", "the dotted one"].map(verdict) == [.right, .right, .right])
    #expect([2, 7, 1].map { play.choose($0) } == [reason, .wrong(nil), .right])
  }

  @Test func `a guess is judged when the run has shown the answer`() throws {
    for (guess, stage) in [(2, LessonPlay.Stage.done), (0, .asked)] {
      var (play, practice) = try play("24-who-is-responsible", step: 2)
      #expect(play.choose(guess) == .guessed && play.stage == .open)
      try play.carryOut(.go(.end), in: &practice)
      #expect(
        play.look(at: &practice) == .reached && play.stage == stage && (play.wrongGuess == nil) == (stage == .done))
    }
  }

  @Test func `a counterexample has the place of the design until a step begins`() throws {
    var (play, practice) = try play("14-roles-taken-apart", step: 2)
    let design = practice.design.text
    try play.solve(in: &practice)
    #expect(practice.isOnLog && !practice.session.history.logStory.explanation.isEmpty)
    try play.beginAgain(in: &practice, with: nil)
    #expect(practice.design.text == design)
  }

  @Test func `the outline names every lesson, after those that it needs`() throws {
    let folders = try FileManager.default.contentsOfDirectory(atPath: Self.root).filter { !$0.contains(".") }
    let outline = try #require(TextFile.read("\(Self.root)/\(CoursePart.fileName)"))
    let lessons = try CoursePart.parts(of: folders, outline: Array(outline.utf8)).flatMap(\.folders).map(Self.lesson)
    #expect(lessons.map { "  - \($0.id)" } == outline.components(separatedBy: "\n").filter { $0.hasPrefix("  - ") })
    for (position, lesson) in lessons.enumerated() {
      #expect(lesson.needs.allSatisfy(lessons[..<position].map(\.id).contains), "\(lesson.id)")
    }
  }

  @Test func `a typed number is not mistaken for the number of a choice`() throws {
    var (play, practice) = try play("03-reliable-trigger", step: 3)
    play = LessonPlay(play.lesson, position: 2, stage: .asked, start: play.start)
    #expect(["2", "30"].map { play.answer($0, in: practice) } == [.wrong(nil), .right])
  }

  @Test func `the finding of a poison is not the crash that the task asks for`() throws {
    let (early, start) = try play("05-dual-write-and-outbox", step: 1, "apply", "go end")
    #expect(early.nearMiss(in: start) == nil)
    let (play, practice) = try play(
      "05-dual-write-and-outbox", step: 1, "apply", "fault {poison: shop/order}", "go end")
    let miss = try #require(play.nearMiss(in: practice))
    #expect(miss.contains("poison") && miss.contains("needs a `crash` fault at `shop`"))
  }

  @Test func `the outbox step explains the expectation that it leaves broken`() throws {
    var (play, practice) = try play("05-dual-write-and-outbox", step: 2)
    try play.solve(in: &practice)
    let broken = practice.session.moment.properties.filter { $0.verdict == .violated }.map(\.name)
    #expect(broken == ["once parcel"] && play.step.done.contains("`once parcel`"))
  }

  @Test func `an edit shows its lines, and keeps the scenario of the task`() throws {
    let (before, old) = try play("15-two-planes", step: 3)
    let step = LessonPlay(before.lesson, position: 3, start: before.start)
    let lines = step.edit(of: old.design.text).map { String($0.mark) + $0.text.prefix(4) }
    #expect(lines == ["-log:", "+log:", "-outc", "+outc"])
    let (play, practice) = try play("20-under-load", step: 3, "apply")
    #expect(play.edit(of: practice.design.text).isEmpty)
    #expect(practice.session.history.branches[play.start.branch].name == "pay-stops")
  }

  @Test func `the lesson on sequencers names machines by their roles`() throws {
    for step in try Self.lesson("19-order-here-data-there").steps {
      let prose = [step.task, step.done].joined().replacing(/\(`\w+`\)/, with: "")
      #expect(!prose.contains(/`([AQSBo]\d|M)`/), "\(prose)")
    }
  }

  @Test(arguments: [
    (1, "Compute 2 starts with no log"), (2, "kafka: writes resume after 9"), (3, "in loglet 2"),
    (4, "its pointer to the object"), (5, "the last that any sealed server has"), (6, "B2 acknowledges"),
  ])
  func `the second log of a comparison runs, and shows the answer`(step: Int, evidence: String) throws {
    var (play, practice) = try play("25-take-the-log-apart", step: step)
    #expect(play.takesGuess && play.comparison(in: practice).isEmpty)
    try play.solve(in: &practice)
    #expect(play.comparison(in: practice).contains { $0.contains(evidence) })
  }

  /// Method: release 0.5.0 had the same six steps without goals, so none of its fingerprints is left.
  @Test(arguments: 0..<6) func `a learner keeps the place among the ways to take a log apart`(position: Int) throws {
    var record = LessonRecord(
      id: "take-the-log-apart", contentHash: 1, position: position, steps: 6, stage: .asked, hints: 0,
      start: LabPoint(branch: 0, step: 0), isDone: false)
    (record.designHash, record.goalHash) = (0, 1)
    let play = try #require(LessonPlay(try Self.lesson("25-take-the-log-apart"), record))
    #expect(play.position == position && play.takesGuess)
  }
}
