import DesignDiff
import Testing

/// Method: names are replaced in the text of a design, and the two versions are paired and compared.
@Suite struct RenamesTests {
  private static let twins = """
    channels: {orders: {kind: topic, dlq: true, redrive: ops}}
    rows: {order: {by: order_id, states: [open, paid]}}
    nodes:
      web: {kind: client, do: [{call: order-service.place}]}
      order-service: {handlers: {place: [{write: order, to: paid}, {publish: orders}]}}
      mail: {handlers: {orders: [{effect: mail}]}}
      audit: {trigger: orders, do: [{effect: line}]}
      copy: {trigger: orders, do: [{effect: line}]}
    """

  private func compare(_ old: String, _ new: String) throws -> (renames: Renames, changes: [String]) {
    let (before, after) = (try ShopVersions.graph(old), try ShopVersions.graph(new))
    let renames = Renames(from: DesignParts(before), to: DesignParts(after))
    return (renames, DesignDiff(from: before, to: after, renames: renames).changes.map(\.change))
  }

  private func pairs(_ old: String, _ new: String) throws -> [String] {
    try compare(old, new).renames.pairs.map { "\($0.kind.rawValue) \($0.old) \($0.new)" }
  }

  @Test(arguments: [["web"], ["bank"], ["orders"], ["label"], ["parcel"], ["packer", "jobs", "label", "invoice"]])
  func `a rename is no edit, also in expectations, waivers and scenarios`(names: [String]) throws {
    let base = ShopVersions.base.replacing("bank-is-slow", with: "slow").replacing("on: shop", with: "on: \(names[0])")
    let found = try compare(base, names.reduce(base) { $0.replacing($1, with: "new_\($1)") })
    #expect(found.renames.pairs.map(\.old).sorted() == names.sorted() && found.changes.isEmpty, "\(found.changes)")
  }

  @Test func `an edit beside a rename is told with the new name`() throws {
    let new = ShopVersions.base.replacing("jobs", with: "tasks").replacing("lease: 60s", with: "lease: 50s")
    let (before, after) = (try ShopVersions.graph(ShopVersions.base), try ShopVersions.graph(new))
    let renames = Renames(from: DesignParts(before), to: DesignParts(after))
    let changes = DesignDiff(from: before, to: after, renames: renames).changes
    #expect(changes.map { "\($0.subject) \($0.change)" } == ["tasks has a shorter lease"])
  }

  @Test func `a journal still knows a step by its old name`() throws {
    let old = "nodes: {web: {kind: client, do: [{call: flow}]}, flow: {work: durable, do: [{effect: a}, {wait: 1h}]}}"
    let found = try compare(old, old.replacing("effect: a", with: "effect: b"))
    #expect(found.renames.pairs.count == 1 && found.changes == ["changes its steps at `a`"])
  }

  @Test func `handlers, states and dead letters follow, and longer names do not`() throws {
    let new = Self.twins.replacing("orders", with: "events").replacing("order:", with: "sale:")
      .replacing("write: order", with: "write: sale").replacing("order-service", with: "sale-desk")
    let found = try compare(Self.twins, new)
    #expect(found.changes.isEmpty, "\(found.changes)")
    #expect(
      found.renames.oldSpelling("mail.events events.dlq sale=paid sale-2 sale-desk.place sale_id resale")
        == "mail.orders orders.dlq order=paid order-2 order-service.place sale_id resale")
  }

  @Test func `a node can leave the name that it shared with an effect`() throws {
    let found = try compare(Self.twins, Self.twins.replacing("  mail:", with: "  mailer:"))
    #expect(found.changes.isEmpty && found.renames.oldSpelling("mailer, mail") == "mail, mail")
    #expect(found.renames.newSpelling("mail") == "mail")
  }

  @Test(arguments: [
    // Either could be either.
    twins.replacing("audit", with: "one").replacing("copy", with: "other"),
    // The name of a state.
    twins.replacing("orders", with: "paid"),
    // One name for a renamed node and for a new effect.
    twins.replacing("web:", with: "visit:").replacing(
      "{effect: mail}", with: "{effect: mail}, {effect: visit}"),
    // Another kind of part.
    twins.replacing("effect: mail", with: "write: letter"),
    // It has moved too.
    twins.replacing("{effect: mail}", with: "").replacing(
      "{publish: orders}", with: "{publish: orders}, {effect: post}"),
  ])
  func `what is ambiguous is no rename`(new: String) throws {
    #expect(try pairs(Self.twins, new) == [])
  }

  private static func shop(_ steps: String, _ expected: String) -> String {
    """
    nodes:
      web: {kind: client, do: [{call: shop, retry: 1}]}
      shop: {do: [{write: order, key: id}, \(steps)]}
    expect: {\(expected)}
    """
  }

  /// A baseline that accepts a repeated `metric` would accept a repeated `payment`.
  @Test(arguments: [
    ("", shop("{effect: payment}", "at_most_once: [payment]"), ["effect metric payment"]),
    // More is expected of it.
    ("", shop("{effect: payment}", "once: [payment]"), []),
    // It may be `charge`, without its key.
    (", {effect: charge, key: id}", shop("{effect: payment}", "at_most_once: [payment]"), []),
    // There still is a `metric`.
    ("", shop("{effect: payment}, {write: metric, key: id}", "at_most_once: [payment]"), []),
  ])
  func `a part in the place of another is that one only if nothing tells them apart`(
    more: String, new: String, expected: [String]
  ) throws {
    #expect(try pairs(Self.shop("{effect: metric}" + more, "at_most_once: [metric]"), new) == expected)
  }
}
