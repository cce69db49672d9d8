import GraphFile
import LabEngine
import Primitives
import ProgressGraph
import Results
import Testing

@testable import Checking
@testable import Searching

/// What an outage excuses, and what the search finds only with a long one.
///
/// Method: small designs under outages of every kind, shorter and longer than their retries.
@Suite struct LongOutageTests {
  private static func load(_ text: String) throws -> LoadedGraph {
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    try #require(loaded.graph != nil, "\(loaded.diagnostics.map(\.message))")
    return loaded
  }

  private static func run(_ text: String, under fault: String) throws -> ScenarioReport {
    let loaded = try load("\(text)\nscenarios: {it: {faults: [\(fault)]}}")
    let scenario = try #require(Lab.check(loaded, CheckOptions(faults: 0)).scenarios.first)
    #expect(scenario.unstruck.isEmpty)
    return scenario
  }

  private static func violations(_ text: String) throws -> [ViolationReport] {
    let search = try #require(Lab.check(try load(text), CheckOptions()).search)
    #expect(search.isComplete)
    for violation in search.violations where violation.faults.count == 1 {
      #expect(
        try !run(text, under: violation.faults.texts[0]).violated.isEmpty, "\(violation.faults.texts) shows it again")
    }
    return search.violations
  }

  // MARK: One rule for every kind of outage

  private static func order(retry: Int) -> String {
    """
    nodes:
      web: {kind: client, do: [{call: shop, key: id, retry: \(retry)}]}
      shop: {work: durable, do: [{write: order, key: id}]}
    workflow: {must_complete: true}
    """
  }

  @Test(arguments: [
    "{down: shop, for: 1m}", "{crash: shop, before: work, restart: 1m}", "{crash: shop, before: work, restart: never}",
    "{partition: [web, shop], for: 1m}", "{partition: web -> shop, for: 1m}",
  ])
  func `a caller may fail when any kind of outage outlasts its retries`(fault: String) throws {
    let run = try Self.run(Self.order(retry: 5), under: fault)
    #expect(run.failed == 1 && run.outcome.isEmpty && run.passed)
  }

  @Test(arguments: ["queue", "{kind: queue, dlq: true}", "{kind: queue, max_hold: 5m}", "topic"])
  func `a pause of a day piles up no more deliveries than the search tries`(channel: String) throws {
    let design = """
      channels: {jobs: \(channel)}
      nodes:
        web: {kind: client, do: [{\(channel == "topic" ? "publish" : "send"): jobs}]}
        worker: {trigger: jobs, do: [{effect: mail}]}
      """
    let graph = try #require(try Self.load(design).graph)
    for length in ["1d", "\(RetryBudgets(graph: graph).beyondAllDeadlines.microseconds)us"] {
      let run = try Self.run(design, under: "{pause: worker, before: mail, for: \(length)}")
      #expect(run.anomalies.map(\.count) == [3], "paused for \(length)")
    }
  }

  @Test func `a caller that does not retry loses work in an ordinary crash`() throws {
    #expect(try Self.run(Self.order(retry: 0), under: "{crash: shop, before: work}").outcome == [.lost])
    #expect(try Self.violations(Self.order(retry: 0)).map(\.code) == [.lost])
    #expect(try Self.violations(Self.order(retry: 5)).isEmpty)
  }

  @Test func `two short faults that use up the retries excuse nothing`() throws {
    let faults = "{drop: web -> shop}, {drop: web -> shop, nth: 2}"
    #expect(try Self.run(Self.order(retry: 1), under: faults).outcome == [.lost])
  }

  @Test func `an outage outlasts the engine's retries for one kind of error`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: shop, key: id, reliable: true, timeout: 3s, retry: {refused: 4, timeout: 4}}]}
        shop: {work: durable, do: [{effect: mail, key: id}]}
      """
    let run = try Self.run(design, under: "{down: shop, for: 5s}")
    #expect(run.outcome == [.stuck] && run.passed && run.isRecoveryConfirmed)
  }

  @Test func `the search poisons the second record of a stream job too`() throws {
    let design = """
      horizon: 10m
      channels: {jobs: {kind: topic, key: customer_id, fifo: key}, results: topic}
      nodes:
        web: {kind: client, do: [{publish: jobs}]}
        totals: {kind: stream, guarantee: at_least_once, trigger: jobs, do: [{write: total}, {publish: results}]}
      """
    var options = CheckOptions()
    options.onlySites = try sites(of: "{poison: totals/total, nth: 2}", in: Self.load(design))
    // The run without faults, and one for each of the first two records.
    #expect(Lab.check(try Self.load(design), options).search?.runs == 3)
  }

  private static func mailer(_ channel: String, _ node: String = "") -> String {
    """
    channels: {jobs: {dlq: true, \(channel)}}
    nodes:
      web: {kind: client, do: [{publish: jobs}]}
      worker: {trigger: jobs, \(node) do: [{effect: charge, key: id}, {effect: mail, key: id}]}
    """
  }

  @Test func `half-done work may be parked after a long crash, but not after a short one`() throws {
    let long = try Self.run(Self.mailer("product: sns_http"), under: "{crash: worker, after: charge, restart: 1h}")
    #expect(long.outcome == [.parked, .partial] && long.passed)
    let short = try Self.run(Self.mailer("kind: topic, max_deliveries: 1"), under: "{crash: worker, after: charge}")
    #expect(short.outcome == [.parked, .partial] && !short.passed)
    #expect(try Self.violations(Self.mailer("product: sns_http")).isEmpty)
  }

  @Test func `a record may wait for a consumer that never restarts`() throws {
    let run = try Self.run(Self.mailer("kind: topic"), under: "{crash: worker, after: charge, restart: never}")
    #expect(run.outcome == [.partial, .stuck] && run.passed)
  }

  @Test func `a record may outlive a retention of days, but not one of an hour`() throws {
    let long = try Self.run(Self.mailer("kind: topic"), under: "{down: worker, for: 30d}")
    #expect(long.outcome == [.lost] && long.passed)
    let short = Self.mailer("kind: topic, retention: 1h")
    #expect(try !Self.run(short, under: "{down: worker, for: 2h}").passed)
    #expect(try Self.violations(short).contains { $0.code == .lost })
  }

  @Test(arguments: ["5m", "24h", "3d"])
  func `no outage is long enough to excuse a duplicate`(window: String) throws {
    let design = Self.mailer("kind: topic, dedup: forever", "dedup_window: \(window),")
    #expect(try !Self.run(design, under: "{crash: worker, after: work, restart: 4d}").passed)
    #expect(try Self.violations(design).map(\.code) == [.dup, .dup])
  }

  @Test func `the search tries no outage beyond max_outage`() throws {
    let design = Self.mailer("kind: topic, dedup: forever", "dedup_window: 24h,")
    #expect(try Self.violations(design + "\nmax_outage: 12h").isEmpty)
    #expect(try !Self.violations(design + "\nmax_outage: 25h").isEmpty)
  }

  @Test(arguments: ["{slow: worker, by: 3d}", "{down: worker, for: 3d}", "{pause: worker, before: work, for: 3d}"])
  func `work that is days late is not stuck, and takes few steps`(fault: String) throws {
    let design = """
      channels: {jobs: {kind: queue, lease: 2s}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, work: durable, do: [{effect: mail, key: id}]}
      """
    let run = try Self.run(design, under: fault)
    #expect(run.outcome.isEmpty && run.steps < 10_000, "\(run.steps) steps")
  }

  /// The backoff of these job queues makes the long outage last weeks, against heartbeats and leases of seconds.
  @Test(arguments: ["sidekiq", "river"])
  func `a long backoff beside a short lease does not make runs long`(product: String) throws {
    let design = """
      channels:
        orders: {product: \(product), dlq: true}
        jobs: {product: sqs, lease: 2s, dlq: true}
      nodes:
        web: {kind: client, do: [{send: orders}]}
        shop: {trigger: orders, do: [{send: jobs}]}
        pay: {trigger: jobs, do: [{effect: mail, key: id}]}
      """
    for fault in ["{slow: shop, by: 30d, for: 30d}", "{down: pay, for: 30d}", "{partition: jobs -> shop, for: 30d}"] {
      #expect(try Self.run(design, under: fault).steps < 30_000, "\(fault)")
    }
  }

  @Test func `a checkpoint that a clock puts off beyond the horizon is not stuck`() throws {
    let design = """
      horizon: 10m
      channels: {jobs: {product: sns_http}}
      nodes:
        web: {kind: client, do: [{publish: jobs}]}
        totals: {kind: stream, trigger: jobs, do: [{write: total}]}
      """
    #expect(try Self.run(design, under: "{skew: totals, after: work, by: 1h, for: 36ms}").outcome.isEmpty)
  }

  @Test func `a lease that a restart renews beyond the horizon is not stuck`() throws {
    let design = """
      horizon: 10m
      channels: {jobs: {product: pgboss, max_hold: forever}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{write: first}]}
      """
    #expect(try Self.run(design, under: "{crash: worker, before: first, restart: 11m}").outcome.isEmpty)
  }

  @Test func `a backlog of redeliveries that drains is not an endless run`() throws {
    let design = """
      channels: {jobs: {product: rabbitmq, lease: 5s, max_hold: 20s}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: {jobs: {batch: 3, window: 1s, commit: batch}}, do: [{write: a, key: id}, {compute: rest}]}
      """
    #expect(try Self.run(design, under: "{slow: worker, at: 187ms, by: 13d, for: 1s}").outcome.isEmpty)
  }

  @Test func `half-done work may expire in a dead-letter queue after days`() throws {
    let design = """
      channels: {jobs: {product: sqs, dlq: true}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, do: [{effect: mail, key: id}, {call: bank, key: id}, {write: paid, key: id}]}
        bank: {do: [{effect: charge, key: id}]}
      """
    let run = try Self.run(design, under: "{down: bank, for: 30d}")
    #expect(run.outcome == [.lost, .partial] && run.passed)
  }

  @Test func `the search finds a clock that kills a function and expires its keys`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: pay, key: id, retry: 2}]}
        pay: {kind: function, dedup_window: 24h, do: [{effect: charge, key: id}]}
      """
    var options = CheckOptions()
    options.onlySites = try sites(of: "{skew: pay, after: charge, by: 1s}", in: Self.load(design))
    #expect(Lab.check(try Self.load(design), options).search?.violations.map(\.code) == [.dup])
  }

  // MARK: Sagas

  private static let trip = """
    nodes:
      web: {kind: client, do: [{call: trip, key: id, retry: 3}]}
      trip:
        work: durable
        do:
          - {call: hotel.book, key: id, retry: 3, undo: {call: hotel.cancel, key: id}}
          - {call: flight, key: id, retry: 3}
      hotel: {handlers: {book: [{effect: room, key: id}], cancel: [{effect: room_freed, key: id}]}}
      flight: {do: [{effect: seat, key: id}]}
    expect: {all_or_none: [[room, seat]], compensated_by: {room: room_freed}}
    """

  @Test(arguments: [
    "{slow: flight, by: 6s}", "{crash: flight, after: work, restart: 1d}", "{partition: flight -> trip}",
    "{crash: flight, after: work, restart: never}",
  ])
  func `no outage is long enough to excuse a saga that ended half done`(fault: String) throws {
    #expect(try Self.run(Self.trip, under: fault).violated.contains("all_or_none room, seat"))
  }

  @Test func `the search finds a step that succeeds after its saga gave up`() throws {
    #expect(try Self.violations(Self.trip).map(\.code) == [.saga])
    let withoutGroup = """
      nodes:
        web: {kind: client, do: [{call: shop, key: id, retry: 3}]}
        shop:
          work: durable
          do: [{effect: order, key: id, undo: {effect: cancel, key: id}}, {call: pay, key: id, retry: 1}]
        pay: {do: [{effect: charge, key: id}]}
      """
    #expect(try Self.violations(withoutGroup).map(\.code) == [.saga])
  }

  @Test(arguments: ["concurrency: 8", "kind: function", "instances: 8"])
  func `the search lets an undo overtake every attempt`(room: String) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: trip, key: id, retry: 3}]}
        trip: {work: durable, do: [{call: hotel.book, key: id, retry: 3, undo: {call: hotel.cancel, key: id}}]}
        hotel: {\(room), handlers: {book: [{effect: room, key: id}], cancel: [{effect: freed, key: id}]}}
      expect: {compensated_by: {room: freed}}
      """
    #expect(try Self.violations(design).map(\.code) == [.saga])
    #expect(try Self.violations(design.replacing("freed, key: id", with: "freed, key: id, cancels: room")).isEmpty)
  }

  @Test func `a parked record excuses only the group that it can complete`() throws {
    let design = """
      channels: {jobs: {kind: queue, lease: 1s, max_deliveries: 2, dlq: true}}
      nodes:
        web: {kind: client, do: [{send: jobs}, {call: bank.pay, key: id, on_error: ignore}]}
        worker: {trigger: jobs, do: [{effect: debit, key: id}, {call: bank.note}]}
        bank: {handlers: {pay: [{effect: credit, key: id}], note: [{read: rates}]}}
      expect: {once: [], all_or_none: [[debit, credit]]}
      """
    let run = try Self.run(design, under: "{down: bank, for: 1m}")
    #expect(run.outcome == [.parked, .saga] && !run.passed)
  }

  // MARK: Lengths in between

  @Test func `a managed node does not shorten the delays to a function`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: mailer, key: id, retry: 2}]}
        mailer: {kind: function, dedup_window: 1h, do: [{effect: mail, key: id}, {call: store, key: id}]}
        store: {managed: true, do: [{read: row}]}
      """
    #expect(try Self.violations(design).map(\.code) == [.dup])
  }

  @Test func `a retention of days is a deadline where expiry starts work`() throws {
    let design = """
      channels: {orders: {kind: queue, dlq_expired: true, max_deliveries: 3, counts: failures, retention: 2d}}
      nodes:
        web: {kind: client, do: [{send: orders, key: id}]}
        shipping: {trigger: orders, do: [{effect: parcel, key: id}]}
        support: {trigger: orders.dlq, do: [{effect: refund, key: id}]}
      expect: {once: [], exclusive: [[parcel, refund]]}
      """
    #expect(try Self.violations(design).contains { $0.code == .diverge })
  }

  /// A short outage ends within the window, and after a very long one the caller has given up.
  @Test func `the search ends an outage just before the last attempt`() throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: pay, key: id, retry: 8, timeout: 100ms}]}
        pay: {dedup_window: 20s, do: [{effect: charge, key: id}]}
      """
    #expect(try Self.run(design, under: "{crash: pay, after: work}").passed)
    #expect(try Self.run(design, under: "{crash: pay, after: work, restart: 1h}").passed)
    #expect(try !Self.run(design, under: "{crash: pay, after: work, restart: 20s}").passed)
    let loaded = try Self.load(design)
    var options = CheckOptions()
    options.onlySites = try sites(of: "{crash: pay, after: charge, restart: 1s}", in: loaded)
    #expect(
      Lab.check(loaded, options).search?.violations.map(\.faults.texts) == [
        ["{crash: pay, after: charge, restart: 20s}"]
      ]
    )
  }

  // MARK: Work that gives up without telling a caller

  @Test(arguments: [
    "flow: {work: durable, do: [{reply: ok}, {wait: ready, timeout: 1m, else: [{fail: late}]}, {effect: mail, key: id}]}",
    "flow: {do: [{call: mailer, on_error: ignore}]}\n  mailer: {do: [{effect: mail, key: id}]}",
  ])
  func `eventually is broken by work that gives up before the effect`(nodes: String) throws {
    let design = """
      nodes:
        web: {kind: client, do: [{call: flow, key: id, retry: 5, timeout: 5s}]}
        \(nodes)
      expect: {once: [], eventually: [mail]}
      """
    #expect(try Self.violations(design).contains { $0.expectations.contains("eventually mail") })
  }
}

private func sites(of fault: String, in loaded: LoadedGraph) throws -> Set<NamedFault.Site> {
  let graph = try #require(loaded.graph)
  return [FaultText(graph: graph).site(of: try GraphReader.decodeFault(fault, in: graph).get())]
}
