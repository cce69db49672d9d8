import EngineTesting
import ProgressGraph
import Testing

/// An effect in the `on_error` of a block stands in for every step of that name in the block.
@Suite struct StandInTests {
  private func isDuplicate(block: String, fallback: String) throws -> Bool {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{do: [\(block), {fail: refused}], on_error: [\(fallback)]}]}
      expect: {at_most_once: [mail]}
      """
    return try JudgedRun(design).outcome.contains(.dup)
  }

  @Test func aStepThatDidNotRunHidesNoRepeat() throws {
    let skipped = "{read: vip, row: id, found: [{effect: mail}]}"
    #expect(try isDuplicate(block: "\(skipped), {effect: mail}", fallback: "{effect: mail}"))
    #expect(try !isDuplicate(block: skipped, fallback: "{effect: mail}"))
  }

  @Test func aFallbackThatMeetsTheKeyMayAddAnotherEffect() throws {
    let first = "{effect: mail, key: buyer_id}"
    #expect(try !isDuplicate(block: first, fallback: "\(first), {effect: mail, key: seller_id}"))
  }
}
