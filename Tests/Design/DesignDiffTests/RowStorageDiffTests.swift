import DesignDiff
import GraphFile
import Testing

/// Method: one row moves or gets another lifetime, which is exactly one change.
@Suite struct RowStorageDiffTests {
  private func design(_ keys: String) -> String {
    """
    rows: {count: {by: id, range: [0, 2], \(keys)}}
    nodes:
      web: {kind: client, do: [{call: cart}]}
      cart: {work: durable, do: [{write: count, add: 1}]}
    """
  }

  @Test(
    arguments: [
      ("", "in: cart", .breaking, "lives in the journal of `cart` instead of the shared database"),
      ("in: cart", "in: cart, memory: true", .risky, "lives in the memory of `cart` instead of the journal of `cart`"),
      ("in: cart, memory: true", "", .risky, "lives in the shared database instead of the memory of `cart`"),
      ("", "expires: 5m", .risky, "expires after 5m"),
      ("expires: 5m", "expires: 1h", .risky, "expires after 1h instead of 5m"),
      ("expires: 5m", "", .risky, "no longer expires"),
    ] as [(String, String, DesignChange.Weight, String)])
  func `the change is named and weighed`(_ old: String, _ new: String, _ weight: DesignChange.Weight, _ text: String)
    throws
  {
    let before = try #require(GraphReader.decode(design(old), file: "old.yaml").graph)
    let after = try #require(GraphReader.decode(design(new), file: "new.yaml").graph)
    let changes = DesignDiff(from: before, to: after).changes
    #expect(changes.map(\.change) == [text])
    #expect(changes.map(\.weight) == [weight])
  }
}
