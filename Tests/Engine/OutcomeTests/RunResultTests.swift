import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Testing
import Tracing

/// Method: one run of a design, and one of a twin that differs in the fact on which its result depends.
@Suite struct RunResultTests {
  private func run(_ design: String, under faults: String..., load: Load? = .single) throws -> ScenarioReport {
    let loaded = Lab.load(Array(design.utf8), file: "design.yaml")
    var found: RunPlan?
    if case .plan(let plan) = Lab.plan(loaded, scenario: nil, faults: faults, as: "fault") { found = plan }
    var plan = try #require(found, "\(faults) do not fit: \(loaded.diagnostics.map(\.message))")
    plan.load = load ?? plan.load
    let run = try #require(Lab.run(loaded, plan, RunOptions(), isTold: true).scenarios.first)
    #expect(run.unstruck.isEmpty)
    return run
  }

  @Test func `repeats by runs that finished are no saga of one that gave up`() throws {
    let design = """
      channels: {orders: {product: sqs, lease: 15m, max_deliveries: 3, dlq: true, redrive: support}}
      nodes:
        shop: {kind: client, do: [{send: orders}]}
        issue: {engine: lambda_durable, trigger: orders, do: [{call: cards}, {call: mailer}]}
        cards: {do: [{write: card}]}
        mailer: {do: [{effect: email}]}
      """
    let two = Load(count: 2, every: .milliseconds(1))
    let run = try run(design, under: "{crash: cards, before: work, restart: 100m, nth: 2}", load: two)
    #expect(run.outcome == [.dup, .parked])
  }

  private static func consumer(_ steps: String, expect: String = "") -> String {
    """
    channels: {jobs: {kind: queue, max_deliveries: 1, dlq: true, redrive: ops}}
    nodes:
      web: {kind: client, do: [{send: jobs}]}
      worker: {trigger: jobs, do: [\(steps)]}
      books: {do: [{write: entry, key: id}]}
    expect: {\(expect)}
    """
  }

  @Test(arguments: [("", false), (", key: id", true)])
  func `a dead letter is redriven although no expectation misses its work`(key: String, works: Bool) throws {
    let design = Self.consumer("{effect: transfer\(key)}, {call: books}", expect: "once: [transfer]")
    let run = try run(design, under: "{crash: worker, after: transfer}")
    #expect(run.violated == (works ? [] : ["once transfer"]))
    #expect(run.requests.map(\.recovery?.hasWorked) == [works])
  }

  @Test(arguments: [(", timeout: 10m, else: [{fail: late}]", RequestResult.partial), ("", .done)])
  func `a redrive does not finish a request whose run has given up`(limit: String, result: RequestResult) throws {
    let design = """
      channels: {drafts: {kind: queue, max_deliveries: 2, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{call: flow, key: id}]}
        flow:
          work: durable
          do: [{reply: ok}, {send: drafts, reply_to: draft}, {wait: draft\(limit)}, {effect: article, key: id}]
        writer: {trigger: drafts, do: [{effect: text, key: id}]}
      expect: {once: [text, article], all_or_none: []}
      """
    let recovery = try #require(run(design, under: "{poison: writer/text}").requests.first?.recovery)
    #expect(recovery.result == result && recovery.hasWorked == (result == .done))
  }

  @Test(arguments: [false, true])
  func `a row waits as long as its timer selects it`(marksFirst: Bool) throws {
    let steps = ["{effect: mail, key: id}", "{write: letter, to: sent}"]
    let visit = (marksFirst ? steps.reversed() : steps).joined(separator: ", ")
    let design = """
      rows: {letter: {by: id, states: [new, sent]}}
      nodes:
        clerk: {kind: client, do: [{write: letter, from: [missing], to: new, else: []}]}
        post: {trigger: every 1m, do: [{scan: letter, in: [new], do: [\(visit)]}]}
      expect: {eventually: [mail]}
      """
    #expect(try run(design, under: "{poison: post/mail}").requests.map(\.result) == [marksFirst ? .lost : .waiting])
  }

  @Test(arguments: [("", RequestResult.done), (", {compute: index}", .parked), (", {effect: mail}", .parked)])
  func `a request is done if its dead letter has nothing to add`(rest: String, result: RequestResult) throws {
    let run = try run(Self.consumer("{call: books}" + rest), under: "{partition: books -> worker, at: 0s, for: 1h}")
    #expect(run.requests.map(\.result) == [result] && run.outcome.contains(.parked))
    #expect((run.requests[0].circumstance == .strayDeadLetter) == (result == .done))
  }

  @Test(
    arguments: [("placed", RequestResult.done), ("placed, shipped", .partial)],
    ["{down: shop, at: 5s, for: 1h}", "{crash: shop, before: work, restart: 1h}"])
  func `a failed call that came too late leaves nothing open`(from: (String, RequestResult), fault: String) throws {
    let design = """
      rows: {order: {by: id, states: [placed, cancelled, shipped], initial: placed}}
      channels: {orders: queue}
      nodes:
        web: {kind: client, do: [{send: orders}, {wait: 10s}, {call: shop}]}
        shop:
          do:
            - {compute: validate}
            - {write: order, from: [\(from.0)], to: cancelled, else: [{stop: late}]}
            - {effect: refund, key: id}
        depot: {trigger: orders, do: [{write: order, to: shipped}, {effect: parcel, key: id}]}
      expect: {ends: {order: [cancelled, shipped]}}
      """
    #expect(try run(design, under: fault).requests.map(\.result) == [from.1])
  }

  @Test(arguments: [(", key: doc, version: edit", []), ("", ["ordered indexer by doc"])])
  func `a newer version may follow an older one that was stored later`(version: String, broken: [String]) throws {
    let design = """
      channels: {changes: topic}
      nodes:
        editor: {kind: client, do: [{call: app}]}
        app: {do: [{publish: changes}]}
        indexer: {concurrency: 2, trigger: changes, do: [{write: indexed\(version)}]}
      expect: {ordered: [{indexer: doc}]}
      """
    let run = try run(design, under: "{reorder: editor -> app}", "{reorder: changes -> indexer}", load: nil)
    #expect(run.violated == broken)
  }

  @Test func `a run waits for the backoff of an attempt that a later fault hits`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: issue, key: id, await: false, reliable: true}]}
        issue: {work: durable, do: [{write: card, key: id}]}
      expect: {eventually: [card]}
      """
    let run = try run(design, under: "{down: issue, at: 0s, for: 21h}", "{crash: issue, before: work}")
    #expect(run.outcome == [] && run.requests.map(\.result) == [.done])
  }

  @Test(arguments: [("47h", RequestResult.done), ("49h", .lost)])
  func `a record ages while it waits for a checkpoint`(outage: String, result: RequestResult) throws {
    let design = """
      channels: {payments: {kind: topic, retention: 2d}}
      nodes:
        shop: {kind: client, do: [{publish: payments}]}
        job: {kind: stream, trigger: payments, checkpoint: 10s, do: [{write: window, key: id}]}
      """
    #expect(try run(design, under: "{crash: job, at: 5s, restart: \(outage)}").requests.map(\.result) == [result])
  }

  @Test func `a request is not done if its callee ends at a fail`() throws {
    let design = "nodes: {web: {kind: client, do: [{call: shop}]}, shop: {do: [{effect: hold}, {fail: declined}]}}"
    let request = try #require(run(design).requests.first)
    #expect(request.result == .partial && request.isDeclined)
  }

  @Test func `a client that ignores a failed send was not told ok`() throws {
    let design = """
      channels: {jobs: queue}
      nodes:
        web: {kind: client, do: [{do: [{send: jobs}], on_error: ignore}]}
        worker: {trigger: jobs, do: [{effect: mail, key: id}]}
      """
    let request = try #require(run(design, under: "{poison: web/jobs}").requests.first)
    withKnownIssue("only a failed call counts as an error for the result, although the excuse counts any step") {
      #expect(request.result == .refused && request.told == .error)
    }
  }

  @Test func `a client that handles a terminal error was not told ok`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: flow, timeout: 20s, on_error: {failed: [{stop: skipped}]}}]}
        flow: {engine: step_functions, retry: 1, do: [{effect: mail}]}
      """
    let request = try #require(run(design, under: "{poison: flow/mail}").requests.first)
    #expect(request.result == .refused && request.told == .error)
  }

  @Test(arguments: [
    "all: {trigger: news, do: [{call: a}, {call: b}]}",
    "eu: {trigger: news, do: [{call: a}]}\n  us: {trigger: news, do: [{call: b}]}",
    "all: {trigger: news, do: [{call: a}, {call: b}]}\n  desk: {trigger: news.dlq, do: [{call: a}, {effect: page}]}",
  ])
  func `a write to one store does not stand for that to another`(consumers: String) throws {
    let design = """
      channels: {news: {kind: topic, max_deliveries: 2, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{publish: news}]}
        a: {do: [{write: price, key: id}]}
        b: {do: [{write: price, key: id}]}
        \(consumers)
      """
    #expect(try run(design, under: "{down: b, at: 0s, for: 1h}").requests.map(\.result) == [.parked])
  }

  @Test(arguments: [("{call: inviter}", true), ("{send: invites}", false)])
  func `only a compensation of related work takes a dead letter over`(step: String, isTakeover: Bool) throws {
    let design = """
      channels: {jobs: {kind: queue, max_deliveries: 2, dlq: true, redrive: ops}, invites: queue}
      nodes:
        web: {kind: client, do: [\(step), {send: jobs}]}
        relay: {trigger: invites, do: [{call: inviter}]}
        inviter: {do: [{effect: invite, key: id}]}
        worker: {trigger: jobs, do: [{effect: report, key: id}]}
        alarm: {trigger: jobs.dlq, do: [{effect: notice, key: id}]}
      workflow: {start: web}
      expect: {eventually: [report], compensated_by: {invite: notice}}
      """
    let run = try run(design, under: "{poison: worker/report}")
    #expect(run.requests.contains { $0.result == .parked } == !isTakeover)
  }

  @Test func `a redrive that is rejected again has not worked`() throws {
    let run = try run(Self.consumer("{choose: {late: [{fail: late}], bad: [{fail: bad}]}}"))
    #expect(run.requests.map(\.recovery?.failure) == [.parked])
  }
}
