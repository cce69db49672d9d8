import LabEngine
import Primitives
import ProgressGraph
import Results
import Testing

@testable import Remedies

/// A scenario that declares repeats follows a fix that ends some of them.
@Suite struct DeclaredRepeatTests {
  @Test func `the count of a keyed effect follows, while another is still repeated`() throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: pay, retry: 1}]}
        pay: {do: [{effect: charge}, {effect: mail}]}
      scenarios:
        lost-reply: {faults: [{drop: pay -> web}], effects: {charge: 2, mail: 2}, outcome: [DUP]}
      """
    let original = try #require(Draft(load(text)))
    let keyed = try #require(Draft(load(text.replacing("effect: charge", with: "effect: charge, key: id"))))
    let graph = keyed.settled(ending: .dup, since: original, idealLogs) { .goOn }.graph
    #expect(graph.scenarios[0].claims.map { $0.text(in: graph) } == ["{charge: 1}", "{mail: 2}"])
  }
}
