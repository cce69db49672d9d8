import Foundation
import Testing

@testable import Lessons

/// Lessons as their authors write them, right and wrong.
@Suite struct LessonReaderTests {
  static let lesson = """
    title: Twice
    summary: A charge too many.
    design: shop.yaml
    steps:
      - say: Look for the charge.
        task: Go to the charge.
        goal: times(charge) = 1
        hints: [a, b, c]
        solution: [until: times(charge) = 1]
        done: There it is.
      - say: What if `pay` dies now?
        task: Crash `pay`, and go to the end.
        goal: seen(DUP, charge) >= 1 and ended
        dead_end: {when: ended and seen(any) = 0, say: Nothing died., way: [go: end]}
        ask: How often was the card charged?
        value: times(charge)
        hints: [a <nextNotable>, b, c]
        solution: [fault: {crash: pay, restart: 1s}, go: end]
        done: Twice.
    aha: A retry without a key is a second order.
    """

  static func read(_ text: String) -> (lesson: Lesson?, mistakes: [LessonMistake]) {
    Lesson.read(
      Array(text.utf8), folder: "07-twice",
      designs: [Lesson.File(name: "a.yaml", bytes: []), Lesson.File(name: "shop.yaml", bytes: Array(Sample.text.utf8))])
  }

  @Test func `a lesson is read with everything that it says`() throws {
    let lesson = try #require(Self.read(Self.lesson).lesson, "\(Self.read(Self.lesson).mistakes)")
    #expect((lesson.id, lesson.number) == ("twice", 7))
    #expect(lesson.designs.map(\.name) == ["shop.yaml", "a.yaml"])
    #expect(lesson.steps.map(\.line) == [5, 11])
    #expect(lesson.steps[1].solution == [.fault("{crash: pay, restart: 1s}"), .go(.end)])
    #expect(lesson.steps[1].deadEnds.first?.way == [.go(.end)])
  }

  /// Each change is one that an author could make by mistake, with the place that must be pointed at.
  @Test(arguments: [
    ("times(charge) = 1\n", "times(charge = 1\n", 7, 24, "a `,` or a `)` is missing here"),
    ("design: shop.yaml", "design: shp.yaml", 3, 9, "the folder has no design `shp.yaml`; it has a.yaml, shop.yaml"),
    ("done: There", "dune: There", 10, 5, "a step has no `dune`"),
    ("[until: times(charge) = 1]", "[untl: times(charge) = 1]", 9, 16, "there is no move `untl`"),
    ("title: Twice\n", "", 1, 1, "`title` is missing here"),
    ("value: times(charge)", "within: 1", 15, 10, "a question needs `choices`, an `answer`, or a `value`"),
    ("value: times(charge)", "choices: [right: a]", 16, 14, "`choices` must be a list of 2 to 9 answers"),
    ("value: times(charge)", "choices: [right: a, wrong: b]", 16, 25, "`because` is missing here"),
    ("value: times(charge)", "edit: b.yaml", 16, 11, "the folder has no design `b.yaml`"),
    ("value: times(charge)", "view: map", 16, 11, "there is no view `map`"),
  ])
  func `a mistake is told with its place`(
    _ old: String, _ new: String, _ line: Int, _ column: Int, _ message: String
  ) throws {
    let range = try #require(Self.lesson.range(of: old))
    let (lesson, mistakes) = Self.read(Self.lesson.replacingCharacters(in: range, with: new))
    #expect(lesson == nil)
    let found = mistakes.first { $0.message.hasPrefix(message) }
    #expect(found.map { [$0.line, $0.column] } == [line, column], "\(mistakes)")
  }

  @Test(arguments: ["", "- a", "a: [", "steps: 3", "steps: [3]", "steps: [{say: [1]}]", "title: {a: b}", "\u{0}"])
  func `no text at all ends the reader`(_ text: String) {
    #expect(Self.read(text).lesson == nil)
    #expect(!Self.read(text).mistakes.isEmpty)
  }

  @Test(arguments: [
    ("title: ", "title:\u{A0}", "non-breaking space"), ("title: ", "```yaml\ntitle: ", "Markdown code fence"),
    ("  - say: Look", "\t- say: Look", "tab"),
  ])
  func `what pasting has left is named, as in a design`(old: String, new: String, cause: String) {
    let mistakes = Self.read(Self.lesson.replacing(old, with: new)).mistakes
    #expect(mistakes.count == 1 && mistakes[0].message.contains(cause), "\(mistakes)")
  }

  @Test func `words are read in any case`() throws {
    let step = "{say: a, task: b, done: c, view: Load, challenge: {counts: Edits, par: 1, without: [Durable]}}"
    let lesson = try #require(Self.read("{title: a, summary: b, aha: c, design: shop.yaml, steps: [\(step)]}").lesson)
    #expect(
      lesson.challenge?.unit == .edits && lesson.challenge?.forbidden == ["durable"] && lesson.steps[0].view == .load)
  }
}
