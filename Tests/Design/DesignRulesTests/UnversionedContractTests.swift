import DesignRules
import GraphFile
import Testing

@Suite struct UnversionedContractTests {
  @Test(arguments: [("own", "other", true), ("other", "own", true), ("own", "own", false)])
  func `any writer of another team needs a schema`(first: String, second: String, isReported: Bool) throws {
    let text = """
      channels: {events: {kind: topic}}
      nodes:
        first: {team: \(first), do: [{publish: events}]}
        second: {team: \(second), do: [{publish: events}]}
        reader: {team: own, trigger: events, do: [{write: row, key: id}]}
      """
    let graph = try #require(GraphReader.decode(text, file: "a.yaml").graph)
    #expect(RuleBook.judge(graph).contains { $0.code == "HW309" } == isReported)
  }
}
