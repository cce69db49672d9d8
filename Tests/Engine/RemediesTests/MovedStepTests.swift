import LabEngine
import Primitives
import ProgressGraph
import Testing

@testable import Remedies

/// Method: the text that a pattern makes of a small design, without a search.
@Suite struct MovedStepTests {
  private func edited(_ text: String, by pattern: RemedyPattern) throws -> [String] {
    let draft = try #require(Draft(load(text)))
    return Proposer(draft, about: ["shop"]).instances(of: pattern).map {
      String(decoding: draft.making($0).bytes, as: UTF8.self)
    }
  }

  private func shop(_ steps: String, _ rest: String = "") -> String {
    "nodes:\n  web: {kind: client, do: [{call: shop, key: id}]}\n  shop: {do: [\(steps)]}\n\(rest)"
  }

  @Test(arguments: ["\n", "\r\n"])
  func `comments and faults follow the steps to their consumer`(lineBreak: String) throws {
    let before = """
      scenarios:
        dies: {faults: [{crash: shop, after: join/post}, {crash: shop, after: user}]}
        fails: {faults: [{poison: shop/post}, {drop: post -> shop}, {partition: [shop, post]}]}
      nodes:
        web: {kind: client, do: [{call: shop.join, key: id}]}
        post: {do: [{effect: mail, key: id}]}
        shop:
          instances: 2
          handlers:
            join:
              - write: user
              - reply: created
              # Greet the user.
              - call: post  # v3
                timeout: 2s
      """
    let after = """
      scenarios:
        dies: {faults: [{crash: shop-worker, after: post}, {crash: shop, after: user}]}
        fails: {faults: [{poison: shop-worker/post}, {drop: post -> shop-worker}, {partition: [shop-worker, post]}]}
      channels:
        shop-outbox: {kind: queue, dlq: true, redrive: shop-team, retention: forever}
      nodes:
        web: {kind: client, do: [{call: shop.join, key: id}]}
        post: {do: [{effect: mail, key: id}]}
        shop:
          instances: 2
          handlers:
            join:
              - tx:
                  - write: user
                  - send: shop-outbox
              - reply: created
        shop-worker:
          instances: 2
          trigger: shop-outbox
          do:
            # Greet the user.
            - call: post  # v3
              timeout: 2s
      """
    #expect(
      try edited(before.replacing("\n", with: lineBreak), by: .outbox) == [after.replacing("\n", with: lineBreak)])
  }

  @Test func `a moved effect is still counted by its row`() throws {
    let text = shop("{read: used, row: code, found: [{stop: used}]}, {effect: gift}, {write: used, row: code}")
    let moved = try #require(try edited(text, by: .uniqueInsert).last)
    let graph = try #require(load(moved).graph)
    #expect(moved.contains("do: [{effect: gift, key: code}]"), "\(moved)")
    #expect(graph.expectations.oncePerValue.contains { graph[$0.effect] == "gift" && graph[$0.field] == "code" })
  }

  @Test(arguments: [
    ("{tx: [{write: a}]}, {publish: news}", "{tx: [{write: a}, {publish: news}]}"),
    ("{write: a}, {reply: ok}, {publish: news}", "{tx: [{write: a}, {publish: news}]}, {reply: ok}"),
    ("{tx: [{write: a}]}, {effect: b}", "{tx: [{write: a}, {send: shop-outbox}]}"),
    ("{effect: email}, {write: a}", "{tx: [{write: a}, {send: shop-outbox}]}"),
  ])
  func `an outbox commits its message with the write`(before: String, after: String) throws {
    #expect(try edited(shop(before), by: .outbox).first?.contains("shop: {do: [\(after)]}") == true)
  }

  @Test(arguments: [
    "{write: a}, {choose: {fine: [{effect: charge}], poor: [{fail: Declined}]}}",
    "{write: a, undo: {write: b}}, {effect: c}", "{effect: charge}, {write: a}",
    "{read: b, row: x}, {write: a}, {effect: c}, {write: b, row: x}",
  ])
  func `steps that others depend on stay in their handler`(steps: String) throws {
    #expect(try edited(shop(steps), by: .outbox).isEmpty)
  }

  @Test(arguments: [
    ("{effect: email}, {effect: charge}", true), ("{effect: shipParcel}, {effect: charge}", true),
    ("{effect: charge}, {effect: parcel, undo: {effect: recall}}", false), ("{effect: a}, {effect: b}", false),
    ("{effect: verify_email}, {write: account}", false), ("{effect: create_mailbox}, {effect: import}", false),
    ("{effect: collect_funds}, {effect: payout}", false), ("{effect: payout}, {effect: collect_funds}", true),
    ("{effect: email}, {write: email_sent}", false), ("{effect: email}, {wait: 1d}, {effect: charge}", false),
  ])
  func `an irreversible step passes only what does not need it`(steps: String, moves: Bool) throws {
    #expect(try edited(shop(steps), by: .irreversibleStepLast).isEmpty != moves)
  }

  @Test(arguments: [("price", false), ("rate", true)])
  func `a write waits only for a query that does not read it`(table: String, moves: Bool) throws {
    let text = shop("{write: price}, {call: quote}, {send: prices}", "  quote: {do: [{read: \(table)}]}\n")
    #expect(try edited(text, by: .outbox).isEmpty != moves)
  }

  @Test func `a reply comes before the payment that it reports only as a last resort`() throws {
    let draft = try #require(Draft(load(shop("{write: order}, {effect: charge}, {reply: paid}"))))
    #expect(Proposer(draft, about: ["shop"]).instances(of: .outbox).map(\.hasLastResort) == [true])
  }

  @Test func `a required effect keeps its place`() throws {
    let rule = "expect: {implies: [{if: charge, then: email, always: true}]}\n"
    #expect(try edited(shop("{effect: email}, {effect: charge}", rule), by: .irreversibleStepLast).isEmpty)
  }
}
