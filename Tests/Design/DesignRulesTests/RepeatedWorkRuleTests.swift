import DesignRules
import GraphFile
import Testing

/// What is done a second time, and by whom it is noticed: HW204 about third parties, HW404 about what takes back.
///
/// Method: small designs that differ in the word that decides.
@Suite struct RepeatedWorkRuleTests {
  private func codes(_ nodes: String) throws -> [String] {
    let decoded = GraphReader.decode(
      "nodes:\n  web: {kind: client, do: [{call: o, retry: 3}]}\n\(nodes)", file: "a.yaml")
    return RuleBook.judge(try #require(decoded.graph, "\(decoded.diagnostics)")).map(\.code)
  }

  /// A crash between the refund and its record makes the journal begin the refund again.
  @Test(arguments: ["effect", "write"], [("", true), (", key: id", false)])
  func `a journal does not make an undo happen once`(_ verb: String, _ key: (text: String, isFound: Bool)) throws {
    let refund = "{\(verb): refund\(key.text)}"
    let own = try codes("  o: {work: durable, do: [{effect: hold, key: id, undo: \(refund)}, {fail: no}]}")
    #expect(own.contains("HW404") == key.isFound)
    let called = try codes(
      """
        o: {work: durable, do: [{effect: hold, key: id, undo: {call: bank}}, {fail: no}]}
        bank: {work: durable, do: [\(refund)]}
      """)
    #expect(called.contains("HW404") == key.isFound)
  }

  @Test(arguments: [
    // Whoever asks about the bank, or about its charge, knows what became of the first request.
    ("{read: bank}, {call: bank}", "none", false), ("{read: charge}, {call: bank}", "none", false),
    ("{read: weather}, {call: bank}", "none", true), ("{call: bank}, {read: bank}", "none", true),
    // Only the run reads again, not the retry of its call.
    ("{read: bank}, {call: bank, retry: 1}", "none", true),
    // The journal has what was read before the first request.
    ("{read: bank}, {call: bank}", "durable", true),
    ("{choose: {ask: [{read: bank}], pay: [{call: bank}]}}", "none", true),
  ]) func `a look counts if it is about that very call`(_ steps: String, _ work: String, _ isFound: Bool) throws {
    let found = try codes(
      """
        o: {work: \(work), do: [\(steps)]}
        bank: {kind: external, do: [{effect: charge}]}
      """)
    #expect(found.contains("HW204") == isFound, "\(found)")
  }
}
