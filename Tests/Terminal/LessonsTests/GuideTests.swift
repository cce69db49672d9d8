import Foundation
import LabTesting
import Testing

@testable import Lessons

/// The page for authors names everything that can be written, so that nobody has to read the code.
@Suite struct GuideTests {
  private let page: String

  init() throws {
    page = try String(contentsOfFile: Repository.path("docs/writing-lessons.md"), encoding: .utf8)
  }

  @Test(arguments: Measure.allCases)
  func `every measure is in the table of values`(_ measure: Measure) {
    #expect(page.contains("`\(measure.rawValue)\(measure.arguments.lowerBound == 0 ? "`" : "(")"))
  }

  @Test(arguments: MoveWord.allCases)
  func `every move is in the table of moves`(_ word: MoveWord) {
    #expect(page.contains("`\(word.rawValue)`") || page.contains("`\(word.rawValue) "))
  }

  @Test(arguments: View.allCases)
  func `every view can be found`(_ view: View) { #expect(page.contains("`\(view.rawValue)`")) }
}
