import GraphFile
import Testing

/// Method: a design that loads, with one name in a step, and the hints that it gets.
@Suite struct LookalikeTests {
  private func hints(_ step: String, beside node: String = "pay") throws -> [String] {
    let decoded = GraphReader.decode(
      """
      channels: {orders: queue, sales: topic, totals: {kind: table, from: sales}, lane1: queue}
      nodes:
        web: {kind: client, do: [{call: \(node)}, {send: mails}, {\(step)}]}
        \(node): {do: [{write: paid}]}
        mailer: {trigger: mails, do: [{effect: mail}]}
      expect: {}
      """, file: "g.yaml")
    try #require(decoded.graph != nil, "\(messages(decoded))")
    #expect(decoded.diagnostics.allSatisfy { $0.span.line == 3 })
    return decoded.diagnostics.compactMap { $0.hint?.firstMatch(of: /did you mean `(.*?)`/).map { String($0.1) } }
  }

  @Test(arguments: [
    ("call: pya", "pay"), ("call: pa", "pay"), ("call: payy.charge", "pay"), ("call: psy", "pay"), ("call: Pay", "pay"),
    ("send: ordres", "orders"), ("publish: sale", "sales"), ("send: mials", "mails"), ("send: Orders", "orders"),
    ("read: total", "totals"),
  ])
  func `one typo gets a suggestion`(step: String, meant: String) throws {
    #expect(try hints(step) == [meant])
  }

  @Test(arguments: [
    ("call: svc2", "svc1"), ("call: svc", "svc1"), ("call: zone-b", "zone-a"), ("call: shardB", "shardA"),
    ("call: dc", "db"), ("call: bank", "pay"), ("send: lane2", "pay"), ("read: paid", "pay"),
  ])
  func `a name of a series, or another name, gets none`(step: String, node: String) throws {
    #expect(try hints(step, beside: node) == [])
  }

  @Test func `a node does not mean itself`() {
    let text = "nodes: {web: {kind: client, do: [{call: mail}]}, mail: {do: [{call: email}]}}\nexpect: {}"
    #expect(GraphReader.decode(text, file: "g.yaml").diagnostics == [])
  }
}
