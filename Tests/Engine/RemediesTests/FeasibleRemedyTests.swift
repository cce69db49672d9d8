import Checking
import DesignRules
import Documents
import LabEngine
import LabTesting
import ProgressGraph
import Results
import Testing

@testable import Remedies

/// Method: designs in which an edit would pass the check, but a team could not carry it out, or should not.
@Suite struct FeasibleRemedyTests {
  /// The text after each proposal of these kinds, with every node and channel a suspect.
  private func edits(_ text: String, _ kinds: RemedyKind...) throws -> [String] {
    let draft = try #require(Draft(load(text)))
    let proposer = Proposer(draft, about: draft.graph.nodes.map(\.name) + draft.graph.channels.map(\.name))
    return kinds.flatMap(proposer.proposals).map { String(decoding: draft.making($0).bytes, as: UTF8.self) }
      .filter { $0 != text }
  }

  @Test func `the timeout and the calls of a third party stay as they are`() throws {
    func design(_ kind: String) -> String {
      """
      nodes:
        web: {kind: client, do: [{call: bank, timeout: 1h}]}
        bank: {kind: \(kind), do: [{call: hook, timeout: 1s}]}
        hook: {latency: 5s, do: [{write: paid}]}

      """
    }
    let own = try edits(design("service"), .timeouts, .queue)
    #expect(own.contains { $0.contains("hook, timeout: 10s") } && own.contains { $0.contains("send: hook-requests") })
    let foreign = try edits(design("external"), .timeouts, .queue, .event, .retry, .key, .optional, .instances)
    #expect(!foreign.isEmpty && foreign.allSatisfy { $0.contains("{kind: external, do: [{call: hook, timeout: 1s}]}") })
  }

  @Test(arguments: [
    "{read: order, row: order_id}, {write: status}, {write: status}",
    "{write: status}, {write: status}, {publish: events, key: order_id}",
  ])
  func `a field that requests can share is no key`(steps: String) throws {
    let design = "nodes:\n  web: {kind: client, do: [{call: shop, retry: 1}]}\n  shop: {do: [\(steps)]}\n"
    let keyed = try edits(design, .key)
    #expect(keyed.first?.contains("{write: status, key: request_id}") == true, "\(keyed)")
    #expect(!keyed.contains { $0.contains("status_") })
  }

  @Test(arguments: [
    ("{call: rates}", "{read: prices}", false), ("{call: rates}, {write: order}", "{effect: quote}", false),
    ("{call: rates}", "{effect: quote}, {choose: {ok: [], no: [{fail: SoldOut}]}}", false),
    ("{call: rates, await: false}, {write: order}", "{effect: quote}", true),
    ("{call: rates}", "{effect: quote}", true),
  ])
  func `a call stays a call if its result is needed`(caller: String, callee: String, isReplaced: Bool) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [\(caller)]}
        rates: {do: [\(callee)]}

      """
    #expect(try edits(design, .event, .queue).contains { !$0.contains("call: rates") } == isReplaced)
  }

  @Test func `a queue and a topic in place of one call are one remedy`() {
    let design = """
      nodes:
        web: {kind: client, do: [{call: mailer}]}
        mailer: {do: [{effect: email, key: mail_id}]}
      workflow: {must_complete: true}
      budgets: {sync_depth: 0}

      """
    let found = plan(load(design))
    #expect(found.fixes.count { $0.changes.contains { [.queue, .event].contains($0.kind) } } == 1, "\(found.defects)")
  }

  @Test func `an Express workflow does not become durable`() {
    let design = """
      nodes:
        web: {kind: client, do: [{call: flow, await: false}]}
        flow: {engine: step_functions_express, do: [{effect: charge, key: id}, {effect: mail, key: id}]}
      expect: {once: [charge, mail]}

      """
    let found = plan(load(design))
    #expect(!found.fixes.isEmpty && !found.fixes.contains { $0.text.contains("work:") })
  }

  @Test(arguments: [("product: sqs", "13h", false), ("product: sqs", "1h", true), ("kind: queue", "13h", true)])
  func `a lease stays within the limit of its product`(channel: String, work: String, isOffered: Bool) throws {
    let design = """
      channels: {jobs: {\(channel)}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{compute: plan, takes: \(work)}]}

      """
    #expect(try edits(design, .lease).isEmpty != isOffered)
  }

  @Test(arguments: [("product: servicebus", 1), ("product: sqs", 0), ("kind: queue", 2)])
  func `a deduplication window is one that the product offers`(channel: String, count: Int) throws {
    let design = """
      channels: {jobs: {\(channel)}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{effect: mail}]}

      """
    // The candidates are a day and `forever`. Service Bus detects duplicates for up to seven days.
    let windows = try edits(design, .dedupWindow).compactMap { $0.firstMatch(of: /dedup: (\w+)/).map { String($0.1) } }
    #expect(Set(windows).count == count && windows.contains("forever") == (count == 2), "\(windows)")
  }

  @Test func `every handler with the same effect gets the key`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: pay.card, retry: 1}]}
        pay: {handlers: {card: [{effect: charge}], wallet: [{effect: charge}]}}
      expect: {once: [charge]}

      """
    let fix = try #require(plan(load(design)).fixes.first { $0.changes.contains { $0.kind == .key } })
    #expect(!fix.text.contains("{effect: charge}"))
  }

  @Test func `a stream job gets a guarantee, not a transaction`() throws {
    let design = """
      channels: {clicks: {kind: topic, dlq: true, redrive: data}, sums: {kind: topic}}
      nodes:
        web: {kind: client, do: [{publish: clicks}]}
        job: {engine: kafka_streams, trigger: clicks, skip_poison: park, do: [{write: count}, {publish: sums}]}
      expect: {once: [count]}

      """
    #expect(try edits(design, .transaction).isEmpty)
    let found = plan(load(design))
    #expect(found.offers.first?.text.contains("guarantee: exactly_once") == true, "\(found.remaining)")
  }

  @Test func `a finding without a remedy does not block the others`() throws {
    let design = """
      channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        one: {trigger: jobs, do: [{effect: mail}]}
        two: {trigger: jobs, do: [{read: b}]}

      """
    let found = plan(load(design))
    let partial = try #require(found.partial)
    #expect(found.fixes.isEmpty && found.outcome == .fail && partial.isChecked)
    #expect(partial.fix.text == design.replacing("mail}", with: "mail, key: request_id}"))
    #expect(found.remaining.map(\.code) == ["HW308"])
  }

  @Test func `a setting of --with leaves the other users of an anchor alone`() throws {
    let design = load(
      "nodes:\n  web: {kind: client, do: [{call: a}, {call: b}]}\n  a: &s {concurrency: 2, do: [{read: x}]}\n  b: *s\n")
    let remedy = try #require(LoadRemedy("b.concurrency=8"))
    #expect(design.with([remedy])?.graph?.nodes.dropFirst().map(\.concurrency) == [2, 8])
  }

  @Test(arguments: [("a", true), ("b", true), ("c", false)])
  func `an edit through an anchor says that it changes the other users`(node: String, isShared: Bool) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: a}, {call: b}, {call: c}]}
        a: &s {do: &steps [{read: x}]}
        b: *s
        c: &unused {do: *steps}
      """
    let change = Change(.durable, node, [.set(.node(node), "work", "durable")])
    let draft = try #require(Draft(load(design))).making([change])
    try #require(draft.changes == [change])
    let end = "`\(node)`" + (isShared ? " and everything that shares `&s`" : "")
    #expect(draft.changes.title.hasSuffix(end) && draft.changes[0].remedy(in: draft.graph).edit.hasSuffix(end))
  }

  @Test func `a partial remedy does not declare the failures that it leaves`() throws {
    let design = """
      channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {engine: step_functions_express, trigger: jobs, do: [{effect: mail}]}
      scenarios: {bad: {faults: [{poison: worker/mail}], outcome: []}}

      """
    let found = plan(load(design))
    let partial = try #require(found.partial)
    #expect(partial.fix.text.contains("outcome: []") && found.remaining.map(\.code) == ["PARKED"])
  }

  @Test func `a search that was stopped is repeated by a budget of its runs`() {
    let design = load(
      """
      nodes:
        web: {kind: client, do: [{call: shop, retry: 2}]}
        shop: {do: [{call: pay}, {write: order}, {effect: mail}]}
        pay: {do: [{effect: charge}]}

      """)
    let first = plan(design).checkedRuns
    let stopped = stride(from: first, to: first + 120, by: 20).map { plan(design, mostRuns: $0) }
    #expect(stopped.contains { $0.partial?.isChecked == false })
    for found in Sweep.table(stopped, small: 2) {
      #expect(plan(design, mostRuns: found.runs).offers.map(\.text) == found.offers.map(\.text))
    }
  }

  @Test(arguments: [
    "max_waiting=2", "max_wait=1s", "concurrency=2", "retry_budget=10%", "breaker=5s", "jitter=full", "retry=0",
  ])
  func `a setting of --with is an edit of the text, also where a call overrides it`(setting: String) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop, retry: 1, jitter: none, breaker: 1m, retry_budget: 50%}]}
        shop: {do: [{call: bank, retry: 2}]}

      """
    for node in ["web", "shop"] {
      let remedy = try #require(LoadRemedy("\(node).\(setting)"))
      let changed = try #require(load(design).with([remedy]))
      #expect(changed.graph != nil && changed.graph != load(design).graph, "\(changed.diagnostics.map(\.message))")
      #expect(changed.text.contains(setting.replacing("=", with: ": ")))
    }
  }
}
