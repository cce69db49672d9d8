import Foundation
import LabTesting
import Testing

@testable import Lessons

/// The checker must find what is wrong with a lesson that reads well: each case breaks a good one in one place.
@Suite struct LessonCheckTests {
  private func mistakes(_ old: String, _ new: String) throws -> [String] {
    let range = try #require(LessonReaderTests.lesson.range(of: old))
    let text = LessonReaderTests.lesson.replacingCharacters(in: range, with: new)
    let lesson = try #require(LessonReaderTests.read(text).lesson, "\(LessonReaderTests.read(text).mistakes)")
    return LessonCheck(lesson) { $0 == "nextNotable" ? ">" : nil }.mistakes().map { "\($0.line) \($0.message)" }
  }

  @Test func `a good lesson has no mistake`() throws { #expect(try mistakes("Twice", "Twice") == []) }

  @Test(
    arguments: Sweep.table([
      ("goal: times(charge) = 1", "goal: times(charge) >= 0", "5 the goal is already met"),
      ("[until: times(charge) = 1]", "[step]", "5 the solution does not reach the goal"),
      ("[until: times(charge) = 1]", "[until: times(charge) = 7]", "5 `solution`: `times(charge) = 7` never becomes"),
      ("way: [go: end]", "way: [next]", "11 `way` does not lead to the dead end"),
      ("<nextNotable>", "<nextNoteable>", "11 there is no action `nextNoteable`"),
      ("done: There", "edit: shop.yaml\n    done: There", "5 the `edit` changes nothing"),
      ("done: Twice", "choices: [right: 2, right: 3]\n    done: Twice", "11 the choice '3' is marked right"),
      ("hints: [a, b, c]", "hints: [a, b]", "5 a step needs three hints; this one has 2"),
      ("{crash: pay, restart: 1s}", "{crash: pai, restart: 1s}", "11 `solution`: no node is named `pai`"),
    ]))
  func `what does not work is found`(_ old: String, _ new: String, _ mistake: String) throws {
    let found = try mistakes(old, new)
    #expect(found.contains { $0.hasPrefix(mistake) }, "\(found)")
  }

  @Test func `a text that does not fit the screen is found`() throws {
    let wide = String(repeating: "wide ", count: 20)
    #expect(try mistakes("Look for the charge.", wide).contains { $0.contains("76 fit") })
    #expect(try mistakes("Go to the charge.", wide).contains { $0.hasPrefix("5 `task` is one line") })
  }
}
