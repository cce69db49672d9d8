import LabEngine
import Primitives
import ProgressGraph
import Results
import Testing

@testable import Remedies

/// Edits that are written by hand, and what the comparison of runs without faults says about each.
@Suite struct BehaviorBaselineTests {
  private func changes(of text: String, replacing old: String, with new: String) throws -> [BehaviorChange] {
    let original = try #require(load(text).graph)
    let edited = try #require(Draft(load(text.replacing(old, with: new))))
    try #require(edited.graph != original)
    return BehaviorBaseline(of: original, idealLogs) { .goOn }.changes(in: edited)
  }

  private func ledger(_ steps: String, _ rest: String = "") -> String {
    """
    channels: {transfers: {kind: topic, key: account_id, dlq: true, redrive: bank}}
    nodes:
      app: {kind: client, do: [{publish: transfers}]}
      ledger: {trigger: transfers, do: [\(steps)]}
    \(rest)
    """
  }

  private func keying(_ text: String, by field: String) throws -> [BehaviorChange] {
    try changes(of: text, replacing: "{effect: debit}", with: "{effect: debit, key: \(field)}")
  }

  private let droppedDebit = [BehaviorChange.dropsWork(effect: "debit", shared: ["account_id"])]
  private let account =
    "rows: {account: {by: account_id, states: [open, busy], initial: open}}\nexpect: {once: [debit]}"

  @Test(arguments: [
    "{effect: debit}",
    "{choose: {a: [], b: [{choose: {a: [], b: [], c: [{effect: debit}]}}]}}",
    "{read: balance, row: account_id}, {write: balance, row: account_id}, {effect: debit}",
  ])
  func `a partition key drops the second request, and an id does not`(steps: String) throws {
    #expect(try keying(ledger(steps), by: "account_id") == droppedDebit)
    #expect(try keying(ledger(steps), by: "request_id").isEmpty)
  }

  @Test(arguments: [
    "{write: account, from: [open], else: [{stop: closed}]}, {effect: debit}",
    "{write: account, to: open}, {effect: debit}",
    "{write: account, from: [open, busy], to: busy, else: [{stop: closed}]}, {effect: debit}",
    "{read: account, is: {busy: [{stop: closed}]}}, {write: account, to: open}, {effect: debit}",
    "{write: account, from: [open], to: busy}, {effect: debit}, {write: account, to: open}",
  ])
  func `a row that many requests use does not make them the same work`(steps: String) throws {
    #expect(try keying(ledger(steps, account), by: "account_id") == droppedDebit)
  }

  @Test func `the file can ask for one effect for each value`() throws {
    #expect(try keying(ledger("{effect: debit}", "expect: {once: [{debit: account_id}]}"), by: "account_id").isEmpty)
    let usedUp = "{effect: debit}, {write: account, from: [open], to: busy, else: [{stop: done}]}"
    #expect(try keying(ledger(usedUp, account), by: "account_id").isEmpty)
  }

  @Test func `one key for all items drops work`() throws {
    let found = try keying(ledger("{each: 3, do: [{effect: debit}]}"), by: "request_id")
    #expect(found == [.dropsWork(effect: "debit", shared: [])])
  }

  @Test func `one key for two written calls drops the second`() throws {
    let found = try keying(ledger("{call: bank}, {call: bank}", "  bank: {do: [{effect: debit}]}"), by: "request_id")
    #expect(found == [.dropsWork(effect: "debit", shared: [])])
  }

  @Test func `a deleted error branch is named`() throws {
    let text = ledger("{call: bank, on_error: [{stop: unpaid}]}", "  bank: {do: [{effect: debit}]}")
    let found = try changes(of: text, replacing: ", on_error: [{stop: unpaid}]", with: "")
    #expect(found.flatMap(\.lostSteps).map(\.handler) == ["ledger"])
  }

  @Test func `more deliveries of a refused record repeat its work`() throws {
    let text = ledger("{effect: debit}, {choose: {covered: [], empty: [{fail: Declined}]}}")
    let found = try changes(of: text, replacing: "dlq: true", with: "dlq: true, max_deliveries: 10")
    #expect(found == [.addsWork(effect: "debit")])
  }

  @Test(arguments: [(1, true), (2, false)])
  func `a guard may refuse only what is out of stock`(stock: Int, isAllowed: Bool) throws {
    let rows = "rows: {stock: {by: item_id, range: [0, \(stock)], initial: \(stock)}}"
    let text = ledger("{write: stock, add: -1}, {effect: debit}", rows)
    let found = try changes(of: text, replacing: "add: -1", with: "add: -1, from: [\(stock)], else: [{stop: gone}]")
    #expect(found.isEmpty == isAllowed)
  }

  @Test(arguments: [("", true), (", {effect: ship}", false)])
  func `a guard against overselling excuses only the request that it refuses`(rest: String, drops: Bool) throws {
    let text = """
      rows: {stock: {by: product_id, range: [0, 1], initial: 1}}
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{write: stock, add: -1}, {effect: ship}]}
      """
    let graph = try #require(load(text).graph)
    let guarded = text.replacing("-1}, {effect: ship}", with: "-1, from: [1], else: [{stop: sold_out}]}" + rest)
    var pair = NamedLoad(graph.usualLoad(sharing: [], starts: []), in: graph)
    (pair.count, pair.every, pair.same) = (2, .seconds(1), ["product_id"])
    let runs = try [graph, try #require(load(guarded).graph)].map { design in
      let run = CalmRunner(design, original: graph, seed: 1).run(pair, along: [], mostSteps: 1_000) { .goOn }
      return try #require(run).behavior
    }
    let found = runs[0].changedWork(in: runs[1], shared: []) { _ in false }
    #expect(found == (drops ? [.dropsWork(effect: "ship", shared: [])] : []))
  }

  @Test func `work that is stuck does not excuse dropping other work`() throws {
    let text = """
      channels: {jobs: {kind: queue}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        flow: {trigger: jobs, work: durable, do: [{effect: mail}, {wait: approved}, {signal: approved}]}
      """
    let found = try changes(of: text, replacing: "{effect: mail}, ", with: "")
    #expect(found == [.dropsWork(effect: "mail", shared: [])])
  }

  private let shop = """
    channels: {orders: {kind: queue, dlq: true, redrive: shop}}
    nodes:
      web: {kind: client, do: [{call: shop}]}
      shop: {trigger: [rpc, orders], do: [{effect: mail}, {call: stock}]}
      stock: {do: [{choose: {free: [{write: seat}], full: [{fail: SoldOut}]}}]}
    expect: {all_or_none: [[mail, seat]]}
    """

  @Test func `an effect may move behind the step that can fail`() throws {
    let found = try changes(of: shop, replacing: "{effect: mail}, {call: stock}", with: "{call: stock}, {effect: mail}")
    #expect(found.isEmpty)
  }

  @Test func `an early reply hides a refusal from the caller`() throws {
    let found = try changes(of: shop, replacing: "{effect: mail}", with: "{reply: ok}, {effect: mail}")
    #expect(found.map(\.sentence) == ["`web` gets `ok` in place of the error `SoldOut`"])
  }

  @Test func `a client that writes to a queue loses its answer`() throws {
    let found = try changes(of: shop, replacing: "{call: shop}", with: "{send: orders}")
    #expect(found.map(\.sentence) == ["`web` gets at most a receipt in place of the answer of `shop`"])
  }

  @Test(arguments: [("retry: 1", "retry: 1, exhausted: pause"), ("retry: 1", "retry: forever")])
  func `work that times out by itself is not parked, or retried without end`(old: String, new: String) throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: run}]}
        run:
          work: durable
          attempts: server
          do: [{reply: ok}, {do: [{compute: think, takes: 2m}], timeout: 1m, retry: 1}, {effect: mail}]
      """
    #expect(try changes(of: text, replacing: old, with: new).contains(.parksWork))
  }

  @Test func `a record that its consumer refuses may be parked`() throws {
    let text = ledger("{fail: Malformed}").replacing("dlq: true, redrive: bank", with: "max_deliveries: 2")
    #expect(try changes(of: text, replacing: "max_deliveries: 2", with: "max_deliveries: 2, dlq: true").isEmpty)
  }

  @Test func `a request that went well may not fail`() throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: shop, timeout: 9s}]}
        shop: {do: [{effect: mail}, {compute: render, takes: 2s}, {call: audit, on_error: ignore}]}
        audit: {do: [{fail: Closed}]}
      """
    #expect(try changes(of: text, replacing: ", on_error: ignore", with: "").contains(.failsWork(caller: "web")))
  }

  @Test func `a comparison that was stopped rules the edit out`() throws {
    let original = try #require(load(shop).graph)
    let edited = try #require(Draft(load(shop.replacing("{write: seat}", with: "{write: seat, key: id}"))))
    #expect(BehaviorBaseline(of: original, idealLogs) { .stop }.changes(in: edited) == [.notCompared])
  }

  @Test(arguments: [
    "", "{write: seen, key: account_id}, ", "{write: customer, key: customer_id}, ", "{write: order}, ",
  ])
  func `the remedy for a ledger invents an id`(before: String) throws {
    let fixes = plan(load(ledger(before + "{effect: debit}", "expect: {once: [debit]}"))).fixes
    #expect(try #require(fixes.first).text.contains("{effect: debit, key: request_id}"))
    #expect(!fixes.contains { $0.text.contains("debit, key: account_id") })
  }

  @Test func `an effect beside an account is counted by its request`() throws {
    let text = try #require(plan(load(ledger("{write: account, to: open}, {effect: debit}", account))).fixes.first).text
    #expect(text.contains("{effect: debit, key: request_id}") && text.contains("once: [{debit: request_id}]"))
  }
}
