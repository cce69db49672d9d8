import LabEngine
import Primitives
import Results
import Testing

@testable import Lessons

/// Lessons on a design that asks a person.
@Suite struct AnswerTests {
  private static let design = """
    nodes:
      desk: {kind: client, do: [{call: bot, key: ticket_id}]}
      bot:
        work: durable
        do:
          - {reply: started}
          - {wait: {approved: [{effect: refund}], rejected: []}, from: outside, timeout: 1d}
    """

  @Test func `a move picks an answer, and a goal sees it`() throws {
    var practice = try #require(Practice(Lab.load(Array(Self.design.utf8), file: "bot.yaml")))
    #expect(practice.isTrue(try Lessons.Expression("decided(approved) + decided(rejected) = 0")))
    for (name, refunds) in [("no answer", 0), ("approved", 1), ("rejected", 0)] {
      try practice.carryOut(Move("decide \(name)"), crew: OneByOne()) { .goOn }
      #expect(
        practice.isTrue(try Lessons.Expression("decided('\(name)') = 1 and times(refund) = \(refunds) and ended")))
    }
    #expect(throws: LessonMistake.self) { try practice.carryOut(.decide("maybe"), crew: OneByOne()) { .goOn } }
  }
}
