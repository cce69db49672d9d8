import Foundation
import GraphFile
import LabTesting
import Testing

/// `HEADWAY_ACCEPT=1` rewrites the page.
@Suite struct KeyIndexTests {
  @Test func `the page says what the tables say`() throws {
    let file = URL(fileURLWithPath: Repository.path("docs/keys.md"))
    if ProcessInfo.processInfo.environment["HEADWAY_ACCEPT"] == "1" { try Data(KeyIndex.page.utf8).write(to: file) }
    #expect(try FixtureFolder.text(file) == KeyIndex.page)
  }

  /// The JSON Schema is written by another walk over the tables.
  @Test func `the index has every key of the JSON Schema`() throws {
    func keys(in value: Any) -> [String] {
      if let list = value as? [Any] { return list.flatMap(keys) }
      guard let map = value as? [String: Any] else { return [] }
      let properties = map["properties"] as? [String: Any] ?? [:]
      let others = map.filter { $0.key != "properties" }.values
      return Array(properties.keys) + (Array(properties.values) + others).flatMap(keys)
    }
    let schema = try JSONSerialization.jsonObject(with: Data(GraphReader.jsonSchema().utf8))
    #expect(Set(keys(in: schema)) == Set(KeyIndex.names))
  }

  @Test func `a key of several maps has a paragraph for each, without Markdown links`() throws {
    let paragraphs = try #require(KeyIndex.uses(of: "dedup")).paragraphs
    #expect(paragraphs.prefix(2).map { $0.prefix { $0 != ":" } } == ["In a step (tx)", "In a channel (queue, topic)"])
    #expect(paragraphs[1].contains("repeated sends (docs/graph-file.md#repeated-sends)"))
    #expect(KeyIndex.uses(of: "retries") == nil)
  }
}
