import DesignDiff
import GraphFile
import ProgressGraph
import Testing

/// Method: `by`, `unique` or `belongs_to` changes so that the check asks less, which is a risk. The way back is safe.
@Suite struct ItemDiffTests {
  private static let design = """
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {serial: order_id, do: [{each: 2, by: part_id, do: [{compute: price}]}]}
      books: {trigger: every 1h, serial: shop_id, do: [{compute: sum}]}
    workflow: {start: web}
    """

  @Test(arguments: [
    ("by: part_id, ", "", "no longer counts the work of `each` by `part_id`"),
    ("start: web", "start: web, unique: [order_id]", "assumes that `order_id` is unique"),
    ("start: web", "start: web, belongs_to: {order_id: shop_id}", "assumes that `order_id` belongs to `shop_id`"),
  ])
  func `a weaker check is risky`(old: String, new: String, change: String) throws {
    let before = try #require(GraphReader.decode(Self.design, file: "a.yaml").graph)
    let after = try #require(GraphReader.decode(Self.design.replacing(old, with: new), file: "a.yaml").graph)
    let changes = DesignDiff(from: before, to: after).changes
    #expect(changes.map(\.change) == [change] && changes.map(\.weight) == [.risky])
    #expect(DesignDiff(from: after, to: before).changes.map(\.weight) == [.safe])
  }
}
