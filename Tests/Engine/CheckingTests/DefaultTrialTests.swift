import Checking
import DesignRules
import LabEngine
import LabTesting
import ProgressGraph
import Results
import Testing
import Tracing

/// Method: a design that passes is checked with the defaults of its real clients. The cases are model-labelled.
@Suite struct DefaultTrialTests {
  private static let options = CheckOptions(run: RunOptions(logs: .ideal), rules: RuleOptions())
  private static let publisher = "11-publisher-without-confirms"
  private static let slowPoll = "01-poll-outlasts-its-interval"

  private func fixture(_ name: String) throws -> String {
    try #require(TextFile.read(Repository.path("Tests/Fixtures/assumed/\(name).yaml")))
  }

  private func load(_ text: String) -> LoadedGraph { Lab.load(Array(text.utf8), file: "a.yaml") }

  private func check(_ text: String, pace: Pace = .goOn) throws -> GraphReport {
    var report = Lab.check(load(text), Self.options)
    try #require(report.verdict(failOn: .error) == .pass, "\(report.problems.map(\.code))")
    report.tryDefaults(of: load(text), Self.options) { pace }
    #expect(report.verdict(failOn: .error) == .pass)
    return report
  }

  /// One string for each warning.
  private func warnings(_ text: String) throws -> [String] {
    let report = try check(text)
    #expect(report.untriedDefaults == nil)
    return report.problems.compactMap(\.harmfulDefault).map { harm in
      harm.settings.map { "\($0.node).\($0.key)" }.joined(separator: " ")
    }
  }

  @Test(arguments: [
    ("03-worker-has-threads", "worker.concurrency", "ack: after", "ack: after\n    concurrency: 1"),
    ("04-library-skips-a-failed-batch", "billing.on_error", "trigger: rides", "trigger: {rides: {on_error: retry}}"),
    ("05-rejected-message-is-overtaken", "shelf.on_error", "trigger: prices", "trigger: {prices: {on_error: retry}}"),
    (publisher, "shop.await", "send: mails", "send: mails, await: true"),
    ("12-producer-only-buffers", "shop.await", "publish: mails", "publish: mails, await: true"),
    ("13-start-without-an-id", "checkout.dedup_window", "engine: dbos", "engine: dbos, dedup_window: forever"),
    ("14-nothing-resumes-the-thread", "support.on_restart", "    do:", "    on_restart: resume\n    do:"),
    ("15-reader-sees-aborted-output", "books.isolation", "r: fares", "r: {fares: {isolation: read_committed}}"),
  ])
  func `a harmful default has a run that fails, until its key is stated`(
    name: String, setting: String, open: String, stated: String
  ) throws {
    let text = try fixture(name)
    let harms = try check(text).problems.compactMap(\.harmfulDefault)
    try #require(harms.map { $0.settings.map(\.written) } == [["\(setting)=default"]])
    let edited = try #require(load(text).withRealDefaults(harms[0].settings))
    let violation = try #require(harms[0].violation)
    let plan = try #require(Lab.plan(of: violation, in: edited))
    #expect(Lab.run(edited, plan, Self.options.run).verdict(failOn: .error) == .fail)
    #expect(try warnings(text.replacing(open, with: stated)) == [])
  }

  @Test func `the run of a producer that buffers is a crash, and no lost message`() throws {
    let harm = try check(fixture("12-producer-only-buffers")).harmfulDefaults?.first
    #expect(harm?.violation?.faults.map(\.keyword) == [.crash])
  }

  /// 500 records fit into five minutes at up to 600 ms each.
  @Test(arguments: [
    ("2s", "2s", true), ("2s", "700ms", true), ("2s", "500ms", false),
    ("trigger: orders", "trigger: {orders: {batch: 100}}", false), ("dlq:", "max_hold: 30m, dlq:", false),
  ])
  func `a poll warns if it outlasts its hold`(old: String, new: String, warns: Bool) throws {
    #expect(try warnings(fixture(Self.slowPoll).replacing(old, with: new)) == (warns ? ["billing.batch"] : []))
  }

  @Test(arguments: ["earliest", "latest"])
  func `a poll of calls takes their time, not their timeouts`(start: String) throws {
    let quick = try fixture("02-quick-poll-is-sound").replacing("earliest", with: start)
    #expect(try warnings(quick) == [])
    #expect(try warnings(quick.replacing("pay: {", with: "pay: {latency: 800ms, ")) == ["billing.batch"])
  }

  @Test func `a slow poll has a run, and warns without one where no load reaches it`() throws {
    let text = try fixture(Self.slowPoll)
    #expect(try check(text).harmfulDefaults?.first?.run?.load == "{count: 178, every: 50ms}")
    #expect(try warnings(text.replacing(/\h+web: .*\n/, with: "")) == ["billing.batch"])
  }

  @Test func `the key of a call states the id of the run`() throws {
    let text = try fixture("13-start-without-an-id")
    #expect(try warnings(text.replacing("retry: 2", with: "retry: 2, key: order_id")) == [])
  }

  @Test(arguments: [("dbos", []), ("step_functions", ["child"])])
  func `some engines name the run of a child`(engine: String, open: [String]) {
    let text = """
      nodes:
        web: {kind: client, do: [{call: parent, key: id}]}
        parent: {engine: \(engine), do: [{call: child}]}
        child: {engine: \(engine), do: [{effect: charge}]}
      """
    #expect(load(text).openDefaultNames.map(\.node) == open)
  }

  @Test(arguments: [(0, []), (2, ["child"])])
  func `a retry of a child gets another id`(retries: Int, open: [String]) {
    let text = """
      nodes:
        web: {kind: client, do: [{call: parent, key: id}]}
        parent: {engine: durable_functions, do: [{call: child, retry: \(retries)}]}
        child: {engine: durable_functions, do: [{effect: charge}]}
      """
    #expect(load(text).openDefaultNames.map(\.node) == open)
  }

  @Test(arguments: [("", ["`web` waits for the broker to confirm a send"]), (", await: true", [])])
  func `the send of a client stays an assumption`(setting: String, expected: [String]) throws {
    let text = try fixture("02-quick-poll-is-sound").replacing("publish: orders", with: "publish: orders" + setting)
    #expect(try check(text).allAssumptions == expected)
  }

  @Test(arguments: [("", ["a repeat comes within the `expires` of `seen`"]), (", key: id", [])])
  func `a marker that expires is assumed to outlast a repeat`(key: String, expected: [String]) {
    let text = """
      rows: {seen: {by: id, states: [sent], expires: 1d}}
      nodes:
        web: {kind: client, do: [{call: mailer}]}
        mailer: {do: [{write: seen, from: [missing], to: sent, else: [{stop: known}]}, {effect: mail\(key)}]}
      """
    #expect(Lab.check(load(text), CheckOptions(run: Self.options.run, faults: 0)).assumptions == expected)
  }

  @Test(arguments: [("eventually: []", [true]), ("at_most_once: [receipt]", [])])
  func `a default that loses work warns without an expectation`(expectations: String, losses: [Bool]) throws {
    let text = """
      channels: {mails: {product: rabbitmq, counts: all, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{send: mails}]}
        mailer: {trigger: mails, do: [{effect: receipt, key: id}]}
      expect: {once: [], \(expectations)}
      """
    #expect(try check(text).harmfulDefaults?.map { $0.isQuietLoss && $0.run != nil } == losses)
  }

  @Test func `a slow poll says that its run passes`() throws {
    let warning = try check(fixture(Self.slowPoll)).findings.first { $0.code == "HW115" }
    #expect(warning?.message.hasSuffix("although that run breaks no expectation") == true)
  }

  @Test(arguments: ["", "concurrency: 1, ", "serial: id, "])
  func `a race that only the default of concurrency prevents is a warning with its run`(_ keys: String) throws {
    let report = try check(
      """
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {\(keys)do: [{read: gift, row: id, found: [{stop: given}]}, {write: gift, row: id}]}
      """)
    #expect(report.search?.violations.isEmpty == true)
    #expect(report.harmfulDefaults?.map { $0.run != nil } == (keys.isEmpty ? [true] : []))
  }

  @Test func `the relay of an outbox stays an assumption`() throws {
    let text = try fixture(Self.publisher).replacing("{send: mails}", with: "{tx: [{send: mails}], dedup: true}")
    #expect(try check(text).allAssumptions == ["the outbox relay of `shop` waits for the broker to confirm a send"])
  }

  @Test(arguments: [("order_id", []), ("user_id", ["`job` repartitions `orders` by `order_id`"])])
  func `a job is assumed to repartition by the field of its rows`(key: String, expected: [String]) {
    let text = """
      channels: {orders: {kind: topic, key: \(key)}}
      rows: {seen: {by: order_id, states: [known], in: job}}
      nodes:
        web: {kind: client, do: [{publish: orders}]}
        job: {kind: stream, trigger: orders, do: [{write: seen, to: known}]}
      """
    #expect(Lab.check(load(text), CheckOptions(run: Self.options.run, faults: 0)).assumptions == expected)
  }

  @Test func `a row in a node assumes nothing of a database`() throws {
    let text = """
      rows: {cached: {by: id, states: [full], in: shop, memory: true}}
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{read: cached}, {write: cached, to: full}]}
      """
    #expect(Lab.check(load(text), Self.options).assumptions == [])
  }

  @Test func `an everyday fault is shown before poison`() throws {
    #expect(try check(fixture("13-start-without-an-id")).harmfulDefaults?.first?.violation?.cause == .shortFault)
  }

  @Test func `defaults that harm only together share a warning`() throws {
    let text = """
      max_outage: 1m
      channels: {jobs: {product: sidekiq, max_deliveries: 2, redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        worker: {trigger: jobs, ack: after, do: [{call: flow, timeout: none}]}
        flow:
          engine: step_functions_express
          do: [{read: balance, row: account_id}, {write: balance, row: account_id, key: payment_id}]
      allow: [{rule: HW212, because: only runs count here}]
      """
    #expect(try warnings(text) == ["worker.concurrency flow.concurrency"])
  }

  @Test(arguments: [("effects: {mail: 1}", []), ("result: done", ["shop.await"])])
  func `a scenario shows harm by its result, not by its counts`(claim: String, expected: [String]) throws {
    let text = """
      channels: {mails: {product: rabbitmq, counts: all, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{call: shop, timeout: 1m}]}
        shop: {do: [{send: mails}]}
        mailer: {trigger: mails, do: [{effect: mail, key: id}]}
      expect: {once: [mail], tolerate: [{anomaly: LOST, because: only the scenario counts here}]}
      scenarios: {dropped: {faults: [{drop: shop -> mails}], \(claim)}}
      """
    #expect(try warnings(text) == expected)
  }

  @Test func `each node has its own warning, whatever aliases it shares`() throws {
    let text = """
      channels: {mails: {product: rabbitmq, counts: all, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [{call: shop}]}
        app: {kind: client, do: [{call: store}]}
        shop: {do: &steps [{send: mails}]}
        store: {do: *steps}
        mailer: {trigger: mails, do: [{effect: receipt, key: order_id}]}
      expect: {once: [receipt]}
      """
    #expect(try warnings(text) == ["shop.await", "store.await"])
    let edited = load(text).withRealDefaults([DefaultName(node: "shop", key: "await")])
    #expect(edited?.openDefaultNames.map(\.node) == ["store"])
  }

  @Test(arguments: [
    "trigger: a, do: [{effect: e}]", "trigger: [b, a], do: [{effect: e}]", "trigger: a, ack: before, do: [{effect: e}]",
    "trigger: [{a: {commit: batch}}, b], do: [{effect: e}]", "trigger: {a: {partial: all}}, do: [{effect: e}]",
    "handlers: {a: [{effect: e}], b: [{effect: f}]}", "trigger: a, do: [{effect: e, undo: {publish: b}}]",
  ])
  func `every form of a node takes its defaults`(node: String) throws {
    let loaded = load("channels: {a: {product: kafka}, b: {product: kafka}}\nnodes: {n: {\(node)}}")
    #expect(loaded.openDefaultNames.contains(DefaultName(node: "n", key: "batch")))
    let edited = try #require(loaded.withRealDefaults(loaded.openDefaultNames))
    #expect(edited.graph != nil && edited.openDefaultNames.isEmpty, "\(edited.diagnostics)")
  }

  @Test(arguments: ["sidekiq", "solid_queue"])
  func `an orderly stop requeues a job that outlasts its grace`(product: String) {
    let text = """
      channels: {exports: {product: \(product), redrive: ops}}
      nodes:
        web: {kind: client, do: [{send: exports}]}
        worker: {trigger: exports, do: [{effect: mail}, {compute: archive, takes: 2m}, {effect: upload}]}
      expect: {once: [], eventually: [], all_or_none: []}
      scenarios:
        release: {faults: [{deploy: worker, at: 10s, grace: 25s}], result: done, effects: {mail: 2, upload: 1}}
      """
    #expect(Lab.check(load(text), CheckOptions(run: Self.options.run, faults: 0)).scenarios.map(\.passed) == [true])
  }

  @Test func `a trial that is stopped leaves its assumption and a note`() throws {
    let report = try check(fixture(Self.publisher), pace: .stop)
    #expect(report.assumptions(failOn: .error) == ["`shop` waits for the broker to confirm a send"])
    #expect(report.problems.filter { $0.code == "HW115" }.map(\.severity) == [.note])
  }
}
