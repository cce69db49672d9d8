import Documents
import GraphFile
import LabEngine
import Primitives
import ProgressGraph
import Results
import Testing

@testable import Lessons

/// Lessons and challenges on a design that asks a person.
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

  @Test(arguments: [
    ("{effect: refund}", "{do: [{effect: refund}], retry: 3}", "allowed"),
    (", rejected: []", "", "must keep its work `wait`"),
    ("{reply: started}", "{signal: approved}", "`approved` is not yours to give"),
  ])
  func `a challenge leaves the answers to the person`(old: String, new: String, objection: String) throws {
    func parts(_ text: String) throws -> (document: Item, graph: Graph) {
      let document = try #require(YamlDocument.readForeign(Array(text.utf8), file: "bot.yaml").document)
      return (document, try #require(Lab.load(Array(text.utf8), file: "bot.yaml").graph))
    }
    let rules = EditRules(
      challenge: Challenge(unit: .edits, par: 1, budget: 9), old: try parts(Self.design),
      new: try parts(Self.design.replacing(old, with: new)))
    #expect((rules.objection ?? "allowed").contains(objection))
  }
}
