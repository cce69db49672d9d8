import GraphFile
import Primitives
import ProgressGraph
import Testing

/// Method: the steps before and after one effect vary, and its field is read off the loaded design.
@Suite struct EffectValueTests {
  private func decode(_ steps: String, rest: String = "expect: {once: [mail]}") -> Decoded {
    GraphReader.decode(
      """
      rows:
        order: {by: order_id, states: [new, paid], initial: new}
        account: {by: account_id, states: [open, closed], initial: open}
        stock: {by: sku, range: [0, 5], initial: 5}
      nodes:
        web: {kind: client, do: [{call: shop, key: token}]}
        shop: {do: [\(steps)]}
        store:
          handlers:
            claim: [{write: order, from: [new], to: paid, else: [{reply: known}]}]
            release: [{write: order, to: new}]
      \(rest)
      """, file: "design.yaml")
  }

  private static let claim = "{write: order, from: [new], to: paid, else: [{stop: paid}]}"
  private static let claimByCall = "{call: store.claim, is: {known: [{stop: paid}]}}"

  @Test(arguments: [
    ("{effect: mail}", "request"),
    ("{effect: mail, key: uuid}", "request"),
    ("{effect: mail, key: mail_id}", "key mail_id"),
    ("\(claim), {effect: mail, key: mail_id}", "claim order_id, or mail_id"),
    ("\(claimByCall), {effect: mail}", "claim order_id"),
    ("{call: store.claim}, {effect: mail}", "request"),
    ("\(claim), {effect: mail}, {write: order, to: new}", "request"),
    ("\(claimByCall), {effect: mail, key: mail_id}, {call: store.release}", "key mail_id"),
    ("\(claim), {effect: mail}, {choose: {keep: [], undo: [{write: order, to: new}]}}", "claim order_id, or request"),
    ("{write: account, from: [open], else: [{stop: closed}]}, {effect: mail}", "request"),
    ("{read: order, is: {paid: [{stop: paid}]}}, {effect: mail}", "row order_id, or request"),
    ("{write: order, to: paid}, {write: account, to: closed}, {effect: mail}", "row account_id, or order_id, request"),
    ("{write: order, to: paid}, {effect: mail}, {write: account, to: closed}", "row order_id, or account_id, request"),
    ("{write: order, to: paid}, {write: stock, add: -1}, {effect: mail}", "row order_id, or request"),
    ("{write: stock, add: -1}, {effect: mail}", "row sku, or request"),
    ("{write: stock, add: -1}, {effect: mail, key: mail_id}", "key mail_id"),
    ("\(claim), {each: 2, by: line_id, do: [{effect: mail}]}", "item line_id"),
  ])
  func `the first rank that fits names the field`(steps: String, expected: String) throws {
    let graph = try #require(decode(steps).graph)
    let found = graph.expectations.value(of: graph.expectations.once[0]).map { value in
      let others = value.otherReadings.map { $0.map { graph[$0] } ?? "request" }.joined(separator: ", ")
      return "\(value.source) \(graph[value.field])" + (others.isEmpty ? "" : ", or \(others)")
    }
    #expect(found ?? "request" == expected)
  }

  @Test(arguments: ["none", "None", "false", "off"])
  func `any word for none counts an effect for each request`(word: String) throws {
    let decoded = decode("\(Self.claim), {effect: mail}", rest: "expect: {once: [{mail: \(word)}]}")
    let graph = try #require(decoded.graph)
    #expect(graph.expectations.values.first?.source == .statedRequest && graph.expectations.oncePerValue.isEmpty)
    #expect(!decoded.diagnostics.contains { $0.message.contains(word) })
    #expect(graph.usualLoad.same.map { graph[$0] } == ["order_id"])
  }

  @Test func `belongs_to is transitive, and passes unique on`() throws {
    let workflow = "workflow: {unique: [account_id], belongs_to: {token: [session, sku], session: account_id}}"
    let graph = try #require(decode("{effect: mail}", rest: workflow).graph)
    let token = try #require(graph.keyFields.first { graph[$0] == "token" })
    #expect(graph.fields(sharedWith: [token]).map { graph[$0] }.sorted() == ["account_id", "session", "sku", "token"])
    #expect(graph.workflow.unique.map { graph[$0] }.sorted() == ["account_id", "session", "token"])
  }

  @Test(arguments: [
    ("workflow: {belongs_to: {token: order_id, order_id: token}}", "`order_id` would belong to itself"),
    ("workflow: {belongs_to: {token: token}}", "`token` would belong to itself"),
    ("workflow: {belongs_to: {token: ordr_id}}", "uses the field `ordr_id`"),
    ("workflow: {belongs_to: {line_id: order_id}}", "`line_id` is a field of an item"),
    ("expect: {implies: [{if: {order: paid}, then: mail, by: sku}]}", "is judged by `order_id`"),
    ("expect: {implies: [{if: note, then: mail, by: line_id}]}", "`line_id` is a field of an item"),
    ("expect: {implies: [{if: note, then: mail, by: oder_id}]}", "uses the field `oder_id`"),
    ("expect: {implies: [{if: note, then: mail, by: uuid}]}", "is new each time"),
  ])
  func `a field that cannot be meant is an error`(rest: String, message: String) {
    let decoded = decode("{effect: mail}, {each: 2, by: line_id, do: [{effect: note}]}", rest: rest)
    #expect(decoded.graph == nil && decoded.diagnostics.contains { $0.message.contains(message) })
  }
}
