import GraphFile
import ProgressGraph
import Testing

/// Method: one node whose rows, lock and deploy are written in several ways.
@Suite struct RowReadingTests {
  private func text(keys: String = "", steps: String, rest: String = "expect: {}") -> String {
    """
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {\(keys)do: [\(steps)]}
    \(rest)
    """
  }

  private static let rewrite = "{read: paid, row: id}, {write: paid, row: id}"

  @Test func `branches are off the main path, and a guard counts its effect by the row`() throws {
    let steps = """
      {read: paid, row: id, found: [{effect: notice}, {stop: done}]}, \
      {write: paid, row: id, if: unchanged, else: []}, {effect: mail}
      """
    let graph = try #require(GraphReader.decode(text(steps: steps), file: "shop.yaml").graph)
    let rows = graph.steps.compactMap(\.row)
    #expect(rows.map { $0.branches.map(\.count) } == [[2, 0], [0]] && rows.map(\.isConditional) == [false, true])
    #expect(graph.expectations.atMostOnce.map { graph[$0] } == ["notice"])
    #expect(graph.expectations.oncePerValue.map { [graph[$0.effect], graph[$0.field]] } == [["mail", "id"]])
    #expect(graph.usualLoad.count == 2 && graph.usualLoad.same.map { graph[$0] } == ["id"])
  }

  @Test(arguments: [
    ("", "{read: paid, found: [{stop: done}]}", "found", "needs `row`"),
    ("", "{write: paid, if: unchanged}", "if", "needs `row`"),
    ("", "{write: paid, row: id, else: []}", "else", "needs `if: unchanged`"),
    ("", "{write: paid, row: id, if: unchanged}", "if", "has not read a row"),
    ("", "{write: paid, row: uuid}", "uuid", "names no row"),
    ("", "{read: paid, row: id, found: []}, {write: paid}", "paid", "the same `row: id`"),
    ("", "{write: paid, row: id}, {read: paid, row: id}", "paid", "nothing in this handler depends"),
    ("serial: {by: id, lease: 0s}, ", rewrite, "0s", "must be longer than zero"),
    ("pinned: true, ", rewrite, "pinned", "is for durable nodes"),
  ])
  func `a mistake has its cause and its place`(_ keys: String, _ steps: String, _ place: String, _ cause: String) {
    let decoded = GraphReader.decode(text(keys: keys, steps: steps), file: "shop.yaml")
    #expect(decoded.diagnostics.map { decoded.source.text(in: $0.span) } == [place])
    #expect(decoded.diagnostics.allSatisfy { ($0.message + ($0.hint ?? "")).contains(cause) })
  }

  @Test(arguments: [
    ("{deploy: shop}", "needs an injection point"), ("{deploy: shop, at: 1s, changes: paid}", "is for durable nodes"),
    ("{hold: shop, before: paid-2, until: piad}", "did you mean `paid`?"), ("{hold: shop, before: paid-2}", "`until`"),
    ("{hold: shop, before: paid-2, until: work, for: 1h}", "a hold with `for` has no `until`"),
  ])
  func `a fault that cannot be injected says why`(_ fault: String, _ cause: String) {
    let design = text(steps: Self.rewrite, rest: "scenarios: {it: {faults: [\(fault)]}}")
    let messages = GraphReader.decode(design, file: "shop.yaml").diagnostics.map { $0.message + ($0.hint ?? "") }
    #expect(messages.count == 1 && messages[0].contains(cause), "\(messages)")
  }
}
