import GraphFile
import Properties
import Testing

/// Which expectations a report calls implied.
@Suite struct ExpectationOriginTests {
  @Test func `an effect under at_most_once is no default`() throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{effect: voucher}, {effect: mail}]}
      expect: {at_most_once: [voucher]}
      """
    let graph = try #require(GraphReader.decode(text, file: "design.yaml").graph)
    let stated = Properties.Expectation.all(in: graph).filter { $0.origin(in: graph) == nil }.map { $0.name(in: graph) }
    #expect(stated.contains("at_most_once voucher") && !stated.contains("once mail"))
  }
}
