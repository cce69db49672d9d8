import DesignDiff
import Testing

/// What means the same is the same, however it is written.
///
/// Method: one design in two orders, of keys, nodes, branches, lists and lines; nothing has changed.
@Suite struct ReorderingTests {
  @Test(arguments: [
    ("kind: topic, key: customer_id", "key: customer_id, kind: topic"),
    ("order_id, retry: 1, timeout: 5s", "order_id, timeout: 5s, retry: 1"),
    ("availability: 90%, sync_depth: 4", "sync_depth: 4, availability: 90%"),
    ("once: [charge, parcel, email]", "once: [email, parcel, charge]"), ("[[charge, parcel]]", "[[parcel, charge]]"),
    ("core: [shop, bank, packer]", "core: [packer, bank, shop]"),
    ("{slow: bank, at: 0s, by: 9s, for: 1m}", "{slow: bank, for: 1m, at: 0s, by: 9s}"),
    // What the file leaves out, it may say.
    ("kind: queue,", "kind: queue, fifo: false,"), ("kind: queue,", "kind: queue, log: {protocol: raft, replicas: 3},"),
    ("schema: order.v1,", "schema: order.v1, compat: backward,"),
    ("{trigger: orders, work: idempotent, do: [{when", "{work: idempotent, handlers: {orders: [{when"),
  ]) func anotherOrderIsNoChange(_ part: String, _ other: String) throws {
    var new = ShopVersions.base.replacing(part, with: other)
    if other.contains("handlers") {
      new = new.replacing("effect: email, key: order_id}]}", with: "effect: email, key: order_id}]}}")
    }
    #expect(ShopVersions.base.contains(part))
    #expect(try ShopVersions.changes(ShopVersions.base, new).isEmpty)
  }

  @Test func nodesMayStandAnywhere() throws {
    let bank = try #require(ShopVersions.base.firstRange(of: "  mailer:"))
    let line = ShopVersions.base[bank.lowerBound...].prefix { $0 != "\n" } + "\n"
    let new = ShopVersions.base.replacing(line, with: "").replacing("nodes:\n", with: "nodes:\n\(line)")
    #expect(try ShopVersions.changes(ShopVersions.base, new).isEmpty)
  }

  /// Method: three steps of one name and three keys change places. By position, each would have another key.
  @Test func stepsOfOneNameFindEachOther() throws {
    func version(_ keys: [String]) -> String {
      let steps = keys.map { "{write: row, key: \($0)}" }.joined(separator: ", ")
      return "nodes: {web: {kind: client, do: [{call: a}]}, a: {do: [\(steps)]}}"
    }
    #expect(try ShopVersions.changes(version(["x", "y", "z"]), version(["z", "x", "y"])).isEmpty)
    let found = try ShopVersions.changes(version(["x", "y", "z"]), version(["z", "w", "y"]))
    #expect(found.map(\.change) == ["has the key w at `row-2` instead of x"], "\(found)")
  }

  /// Method: a journal knows a decision by its name, so branches have no order, and another one breaks no run.
  @Test func aJournalFindsItsBranches() throws {
    func version(_ branches: String) -> String {
      """
      nodes:
        web: {kind: client, do: [{call: a}]}
        a: {work: durable, do: [{choose: {\(branches)}}, {write: end, key: id}]}
      """
    }
    let (left, right) = ("left: [{write: x, key: id}]", "right: [{write: y, key: id}]")
    #expect(try ShopVersions.changes(version("\(left), \(right)"), version("\(right), \(left)")).isEmpty)
    let more = try ShopVersions.changes(version(left), version("\(left), \(right)"))
    #expect(!more.isEmpty && more.allSatisfy { $0.weight == .safe }, "\(more)")
    let less = try ShopVersions.changes(version("\(left), \(right)"), version(left))
    #expect(less.first?.weight == .breaking, "\(less)")
  }

  /// Method: a circle has no first member, but its finding is named after one.
  @Test func aMistakeIsTheSameWhereverItsNodesStand() throws {
    let nodes = ["a: {do: [{call: b}]}", "b: {do: [{call: a}]}"]
    func version(_ nodes: [String]) -> String {
      "nodes: {web: {kind: client, do: [{call: a}]}, \(nodes.joined(separator: ", "))}"
    }
    #expect(try ShopVersions.changes(version(nodes), version(nodes.reversed())).isEmpty)
  }
}
