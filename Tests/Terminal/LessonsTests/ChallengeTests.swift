import Foundation
import GraphFile
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing

@testable import Lessons

/// Method: the challenges of the course are judged on designs and runs that their author has not written down.
@Suite struct ChallengeTests {
  /// - Parameter edits: pairs of a text of the first design and its replacement.
  private func verdict(_ name: String, _ edits: [String]) throws -> ChallengeVerdict? {
    let lesson = try CourseTests.lesson(name)
    var text = lesson.firstDesign.text
    for position in stride(from: 0, to: edits.count, by: 2) {
      try #require(text.contains(edits[position]))
      text.replace(edits[position], with: edits[position + 1], maxReplacements: 1)
    }
    return try verdict(of: lesson, on: text)
  }

  private func verdict(of lesson: Lesson, on text: String) throws -> ChallengeVerdict? {
    let design = Lab.load(Array(text.utf8), file: "mine.yaml")
    try #require(design.graph != nil, "\(design.diagnostics)")
    return ChallengeJudge(lesson)?.verdict(on: design, crew: OneByOne()) { .goOn }
  }

  private static let keyed = ["{effect: charge}", "{effect: charge, key: order_id}"]

  private static let attempts = Array(
    (TextFile.read(Repository.path("Tests/Fixtures/challenge-attempts.txt")) ?? "").components(separatedBy: "\n\n")
      .dropFirst())

  @Test(arguments: attempts) func `any solution counts, and no cheat`(attempt: String) throws {
    let lines = attempt.split(separator: "\n").map(String.init)
    let path = lines[0].prefix { $0 != ":" }.components(separatedBy: "/")
    let lesson = try CourseTests.lesson(path[0])
    var text = String(decoding: try #require(lesson.design(named: path[path.count - 1] + ".yaml")).bytes, as: UTF8.self)
    for line in lines.dropFirst().dropLast() {
      let sides = line.replacing("\\n", with: "\n").components(separatedBy: " => ")
      let name = line.prefix { $0 != ":" }
      if sides.count == 2 {
        try #require(text.contains(sides[0]))
        text.replace(sides[0], with: sides[1], maxReplacements: 1)
      } else if name == "channels" || name == "rows" {
        text += line + "\n"
      } else {
        text.replace(try Regex("\n  \(name):.*(\n    .*)*"), with: "")
        text.replace("\nexpect:", with: "\n  \(line)\nexpect:")
      }
    }
    var play = try #require(LessonPlay.begin(lesson, RunOptions())).play
    play.take(try verdict(of: lesson, on: text))
    let said = "= " + play.verdictLines[0]
    #expect(said.hasPrefix(lines[lines.count - 1]))
  }

  @Test func `every design challenge has another solution and a cheat`() throws {
    for folder in try FileManager.default.contentsOfDirectory(atPath: Repository.path("Tutorials")) {
      guard !folder.contains("."), try CourseTests.lesson(folder).challenge?.unit == .edits else { continue }
      let own = Self.attempts.filter { $0.hasPrefix(folder) }.joined()
      #expect(own.contains("= Solved") && own.contains("= Refused"), "\(folder)")
    }
  }

  @Test(arguments: [
    ("each: 3", "each: 2", "`mail` is skipped without a fault"),
    ("takes: 50ms", "takes: 1ms", "`compute: render` is not the same work any more"),
    ("{wait: 100ms}, ", "", "`wait: 100ms` no longer happens, even without a fault"),
  ])
  func `work that no expectation names has to stay`(old: String, new: String, reason: String) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop, key: order_id}]}
        shop:
          work: durable
          do: [{wait: 100ms}, {compute: render, takes: 50ms}, {each: 3, by: id, do: [{effect: mail, key: id}]}]
      """
    let text = """
      {title: t, summary: s, aha: a, design: shop.yaml,
       steps: [{say: s, task: t, done: d, challenge: {counts: edits, par: 1}}]}
      """
    let file = Lesson.File(name: "shop.yaml", bytes: Array(design.utf8))
    let lesson = try #require(Lesson.read(Array(text.utf8), folder: "mail", designs: [file]).lesson)
    #expect(try verdict(of: lesson, on: design.replacing(old, with: new)) == .refused(reason))
  }

  @Test func `a failure has its story, and a slow or costly design fails too`() throws {
    guard case .failed(_, let story, _)? = try verdict("charge-once", []) else {
      throw LessonMistake(line: 1, "it did not fail")
    }
    #expect(story.count { $0.contains("charge") } >= 2)
    let slow = [
      "  shop:\n    do:\n", "  shop:\n    work: durable\n    do:\n      - {wait: 200ms}\n      - {reply: ok}\n",
    ]
    #expect(String(describing: try verdict("fast-and-safe", Self.keyed + slow)).contains("the goal is 100ms"))
    let many = ["retry: 2", "retry: 1, timeout: 2s, backoff: 1s, factor: 3"]
    #expect(try verdict("charge-once", Self.keyed + many) == .failed("this works, but with 5 edits; the budget is 4"))
  }

  private func play(_ name: String, _ moves: String...) throws -> LessonPlay {
    var (play, practice) = try #require(LessonPlay.begin(try CourseTests.lesson(name), RunOptions()))
    try play.beginStep(in: &practice)
    for move in moves {
      try play.carryOut(try Move(move), in: &practice)
      _ = play.look(at: &practice)
    }
    return play
  }

  @Test func `every fault of a run counts, and the best run is the score`() throws {
    let (crash, pause) = ("fault {crash: packer, at: 1s}", "fault {pause: shop, at: 500ms, for: 1s}")
    #expect(try play("lose-an-order", pause, crash, "go end").bestScore == 2)
    let improved = try play("lose-an-order", pause, crash, "go end", "run calm", crash, "go end", "run calm")
    #expect(improved.isDone && LessonPlay(improved.lesson, improved.record(after: nil))?.bestScore == 1)
    let wiped = try play("lose-an-order", "fault {crash: packer, at: 1s, disk: WIPE}", "go end")
    #expect(wiped.verdict == .refused("this challenge is to be solved without `wipe`") && !wiped.isDone)
  }

  @Test func `the author's solution earns no score`() throws {
    let shown = try play("charge-once", "design solved.yaml", "check")
    #expect(shown.isDone && shown.bestScore == nil)
    #expect(try !play("lose-an-order", "check", "finding LOST", "go end").isDone)
  }

  @Test func `a design far above the budget is refused by its count`() throws {
    let nodes = (0..<50).map { "  extra\($0): {do: [{compute: sum}]}\n" }.joined()
    #expect(
      try verdict("charge-once", ["nodes:\n", "nodes:\n" + nodes]) == .refused("this has 50 edits; the budget is 4"))
  }
}
