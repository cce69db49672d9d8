import Testing

@testable import Lessons

/// What lessons say of the lab: read from texts, each with its meaning written by hand beside it.
@Suite struct ExpressionTests {
  @Test(arguments: [
    ("1 + 2 = 3", true), ("1 - 2 = 3", false), ("99.5% >= 0.995", true), ("2 > 10", false), ("not 0 and 1", true),
    ("0 or 1 and 0", false), ("(0 or 1) and 1", true), ("crashed = crashed", true), ("'a b' != 'a c'", true),
  ])
  func `constants mean what they say`(_ text: String, _ isTrue: Bool) throws {
    let practice = try #require(Practice(Sample.shop))
    #expect(practice.isTrue(try Expression(text)) == isTrue)
  }

  @Test(arguments: [
    ("", 1), ("seen(DUP", 9), ("seen DUP", 6), ("saw(DUP)", 1), ("1 +", 4), ("(1 = 1", 7), ("seen()", 1), ("'abc", 1),
    ("= 3", 1), ("log(orders)", 1), ("1 = 1 = 1", 7),
  ])
  func `a mistake is pointed at`(_ text: String, _ column: Int) {
    let mistake = #expect(throws: LessonMistake.self) { try Expression(text) }
    #expect(mistake?.column == column, "\(mistake?.message ?? "")")
  }
}
