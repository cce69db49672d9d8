import EngineTesting
import ProgressGraph
import Results
import Testing

/// Method: one trigger reaches two handlers that name the same effect; and a durable run that is started twice.
@Suite struct SharedEffectTests {
  private func run(_ first: String, _ second: String, inOneNode: Bool = true, expect: String = "{once: [receipt]}")
    throws -> JudgedRun
  {
    let nodes =
      inOneNode
      ? "till: {handlers: {pay: [\(first)], notify: [\(second)]}}"
      : "till: {handlers: {pay: [\(first)]}}\n  post: {handlers: {notify: [\(second)]}}"
    return try JudgedRun(
      """
      nodes:
        guest: {kind: client, do: [{call: till.pay}, {call: \(inOneNode ? "till" : "post").notify}]}
        \(nodes)
      expect: \(expect)
      """)
  }

  @Test(arguments: ["effect", "write"], ["", ", key: guest_id", ", key: uuid"])
  func `another key or none does not make another effect`(verb: String, key: String) throws {
    let run = try run("{\(verb): receipt, key: bill_id}", "{\(verb): receipt\(key)}")
    #expect(run.findings == ["DUP receipt guest-1"] && run.violated == ["once receipt"])
    #expect(run.paragraph.hasPrefix("`receipt` happened twice for guest-1, in steps that do not share a key"))
    #expect(run.report.trace.count { $0.detail == .repeated(2, isKeyForgotten: false) } == 1)
    #expect(try run.forecast.contains(.dup))
  }

  @Test(arguments: [
    ("Shipped", "[Placed, Shipped]", false), ("Placed", "[Placed]", true), ("Shipped", "[events]", true),
  ])
  func `different events on one topic are different effects`(event: String, once: String, isDoubled: Bool) throws {
    let run = try JudgedRun(
      """
      nodes:
        guest: {kind: client, do: [{call: shop}, {call: depot}]}
        shop: {do: [{publish: events, event: Placed}]}
        depot: {do: [{publish: events, event: \(event)}]}
      expect: {once: \(once)}
      """)
    #expect(run.outcome == (isDoubled ? [.dup] : []))
  }

  @Test func `the same event on another topic hides no duplicate`() throws {
    let run = try JudgedRun(
      """
      nodes:
        guest: {kind: client, do: [{call: shop}, {call: depot}]}
        shop: {do: [{publish: audit, event: Placed}, {publish: events, event: Placed}]}
        depot: {do: [{publish: events, event: Placed}]}
      expect: {once: [Placed]}
      """)
    #expect(run.outcome == [.dup])
  }

  @Test func `a row and the events of a topic with its name are different effects`() throws {
    let run = try JudgedRun(
      """
      nodes:
        shop: {do: [{write: orders, row: order_id}, {publish: orders, event: Placed}, {publish: orders, event: Paid}]}
        guest: {kind: client, do: [{call: shop}]}
      expect: {once: [Placed, Paid]}
      """)
    #expect(run.outcome == [])
  }

  @Test func `one key in both handlers is one application`() throws {
    #expect(try run("{effect: receipt, key: bill_id}", "{effect: receipt, key: bill_id}").outcome == [])
  }

  @Test func `two nodes share an effect that is expected once, and never a write`() throws {
    let (keyed, other) = ("receipt, key: bill_id}", "receipt, key: guest_id}")
    #expect(try run("{effect: \(keyed)", "{effect: \(other)", inOneNode: false).outcome == [.dup])
    #expect(try run("{effect: \(keyed)", "{effect: \(other)", inOneNode: false, expect: "{once: []}").outcome == [])
    #expect(try run("{write: \(keyed)", "{write: \(other)", inOneNode: false).outcome == [])
  }

  @Test(arguments: [
    ("{effect: receipt, key: bill_id}, {effect: receipt}", "{read: bill}"),
    ("{parallel: [[{effect: receipt, key: bill_id}], [{effect: receipt}]]}", "{read: bill}"),
    ("{effect: receipt, key: bill_id}", "{each: 3, do: [{effect: receipt}]}"),
    ("{effect: receipt}, {send: slips, key: bill_id}", "{send: slips, key: guest_id}"),
  ])
  func `what is two effects without keys is two with them`(first: String, second: String) throws {
    #expect(try run(first, second).outcome == [])
  }

  private func startedTwice(before: String) throws -> JudgedRun {
    try JudgedRun(
      """
      channels: {claims: queue}
      nodes:
        desk: {kind: client, do: [{send: claims}, {wait: 2s}, {signal: approved}]}
        claim:
          trigger: claims
          work: durable
          dedup_window: none
          do: [\(before), {wait: approved, timeout: 9s, else: [{fail: unanswered}]}, {effect: payout, key: claim_id}]
      expect: {once: [payout]}
      """, "{duplicate: claims -> claim}")
  }

  @Test(arguments: ["{read: policy}", "{effect: reserve, key: claim_id}"])
  func `a second run that gives up without an effect of its own is no saga`(step: String) throws {
    let run = try startedTwice(before: step)
    #expect(run.outcome == [] && run.report.trace.contains { $0.verb == .aborted })
  }

  @Test func `a second run that leaves its own effect is one`() throws {
    let run = try startedTwice(before: "{effect: reserve}")
    #expect(run.outcome == [.dup, .saga])
    #expect(run.paragraph.contains("`claim` gave up for desk-1, and left `reserve` in place"))
  }
}
