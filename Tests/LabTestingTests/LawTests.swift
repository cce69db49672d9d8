import Testing

@testable import LabTesting

/// The place of the issues that these tests cause on purpose. They are kept out of the run's count of known issues.
private let planted = #_sourceLocation

/// A law that is broken, or that skips too much, must fail. `withKnownIssue` fails here if it does not.
@Suite(.filterIssues { $0.sourceLocation != planted }) struct LawTests {
  private struct Unreadable: Error {}

  @Test func `skipped cases are counted by reason`() {
    let line = Law.count(0..<10, minimumPercent: 50, at: planted) {
      $0 < 5 ? .checked : .skipped($0 < 7 ? "long" : "empty")
    }
    #expect(line == "law: skipped cases are counted by reason: 5 checked, 5 skipped (empty: 3; long: 2)")
  }

  @Test(arguments: [(10, 4, 50), (3, 0, 1), (0, 0, 100)])
  func `a law below its minimum fails`(cases: Int, checked: Int, percent: Int) {
    withKnownIssue {
      _ = Law.count(0..<cases, minimumPercent: percent, at: planted) { $0 < checked ? .checked : .skipped("long") }
    }
    withKnownIssue {
      _ = Law.count(0..<cases, minimumPercent: percent, enough: 2, at: planted) {
        $0 < cases - checked ? .skipped("long") : .checked
      }
    }
  }

  @Test(arguments: [(0, "4 checked, 0 skipped"), (3, "3 checked, 3 skipped (long: 3)")])
  func `a law that has enough ends as soon as its minimum holds`(skipped: Int, counts: String) {
    let line = Law.count(0..<10, minimumPercent: 50, enough: 4, at: planted) {
      $0 < skipped ? .skipped("long") : .checked
    }
    #expect(line.hasSuffix(": \(counts)"))
  }

  @Test(arguments: ["expect", "require", "throw"])
  func `a case that fails is named, and the others still run`(way: String) {
    var line = ""
    withKnownIssue {
      line = Law.count(0..<4, minimumPercent: 100, at: planted) { number in
        if way == "expect" { #expect(number != 1, sourceLocation: planted) }
        if way == "require" { try #require(number != 1, sourceLocation: planted) }
        if way == "throw", number == 1 { throw Unreadable() }
        return .checked
      }
    }
    #expect(line.hasSuffix("3 checked, 0 skipped, failed for 1"))
  }

  @Test func `a known exception does not fail its law`() {
    let line = Law.count(0..<2, minimumPercent: 100, at: planted) { number in
      withKnownIssue {
        #expect(number != 1, sourceLocation: planted)
      } when: {
        number == 1
      }
      return .checked
    }
    #expect(line.hasSuffix("2 checked, 0 skipped"))
  }
}
