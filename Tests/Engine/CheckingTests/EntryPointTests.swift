import Checking
import DesignRules
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing
import Tracing

@testable import Searching

/// Method: designs are checked, and each reported run is repeated from its plan, then saved and replayed.
@Suite struct EntryPointTests {
  private func load(_ text: String) throws -> LoadedGraph {
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    try #require(loaded.graph != nil, "\(loaded.diagnostics.map(\.message))\n\(text)")
    return loaded
  }

  private func check(_ text: String, faults: Int = 1, seeds: Int = 0, logs: LogChoice = .ideal) throws -> GraphReport {
    let loaded = try load(text)
    let options = RunOptions(logs: logs)
    let report = Lab.check(
      loaded, CheckOptions(run: options, rules: RuleOptions(), faults: faults, seeds: seeds))
    for violation in try #require(report.search).violations where violation.steps < 2_000 {
      let plan = try #require(Lab.plan(of: violation, in: loaded))
      let run = Lab.run(loaded, plan, options).scenarios[0]
      #expect(run.steps == violation.steps && !run.violated.isEmpty, "\(text)")
      let file = try #require(Lab.record(loaded, plan, options))
      #expect(try #require(Lab.replay(file).replay).difference == nil, "\(text)")
    }
    return report
  }

  private func violation(_ code: AnomalyCode, in report: GraphReport) -> ViolationReport? {
    report.search?.violations.first { $0.code == code }
  }

  private func groups(_ text: String) throws -> [String] {
    let graph = try #require(try load(text).graph)
    return StartGroups(graph).all.map { graph.names(ofStarts: $0).joined(separator: "+") }
  }

  private static let twoClients = """
    nodes:
      web: {kind: client, do: [{call: pay.look}]}
      kiosk: {kind: client, do: [{call: pay.take, retry: 1}]}
      pay: {handlers: {look: [{read: price}], take: [{effect: charge}]}}
    """

  @Test func `a second client is searched, unless the file names its start`() throws {
    #expect(try violation(.dup, in: check(Self.twoClients))?.starts == ["kiosk"])
    #expect(try violation(.dup, in: check(Self.twoClients + "\nworkflow: {start: web}")) == nil)
  }

  @Test(arguments: ["", "allow: [{rule: HW101, on: worker, because: the queue is reliable}]"])
  func `a consumer is not started from outside because it is the first node`(waiver: String) throws {
    let report = try check(
      """
      channels: {jobs: {kind: queue, dlq: true, redrive: ops}}
      nodes: {worker: {trigger: jobs, do: [{effect: mail, key: id}]}}
      workflow: {must_complete: true}
      \(waiver)
      """)
    #expect(report.findings.map(\.code) == [])
  }

  @Test func `a saved run names the entry point that was removed`() throws {
    let loaded = try load(Self.twoClients)
    let found = try #require(violation(.dup, in: try check(Self.twoClients)))
    let file = try #require(Lab.record(found, of: loaded, RunOptions(logs: .ideal)))
    let edited = try load(Self.twoClients.replacing("kiosk: {kind: client,", with: "kiosk: {"))
    #expect(Lab.rerun(file, on: edited) { .goOn }?.obstacles.first == "`kiosk` is no longer an entry point")
  }

  @Test func `each entry point whose caller gives up is a problem of its own`() throws {
    let text = Self.twoClients.replacing("read: price", with: "effect: charge").replacing(", retry: 1", with: "")
    let report = try check(text + "\nexpect: {eventually: [charge]}")
    #expect(report.search?.violations.filter(\.isCleanFailure).map(\.subject).sorted() == ["kiosk", "web"])
  }

  @Test func `entry points run together only if they share something`() throws {
    #expect(try groups(Self.twoClients) == ["", "kiosk"])
    let shared = Self.twoClients.replacing("read: price", with: "effect: charge")
    #expect(try groups(shared) == ["", "kiosk", "kiosk+web", "web+kiosk"])
    #expect(try groups("nodes: {web: {kind: client, do: [{write: order}]}}") == [""])
  }

  @Test(arguments: ["", "sweeper: {trigger: every 1h, do: [{compute: 1ms}]}"])
  func `a service that also takes a callback is an entry point`(timer: String) throws {
    let nodes = [
      "worker: {trigger: jobs, do: [{call: api.finished}]}", timer,
      "api: {handlers: {finished: [{write: status, key: id}], submit: [{send: jobs}]}}",
    ]
    for order in [nodes, nodes.reversed()] {
      let text = "channels: {jobs: queue}\nnodes:\n  " + order.joined(separator: "\n  ")
      #expect(try groups(text) == ["api.submit"])
    }
  }

  @Test(arguments: [
    "worker: {trigger: jobs, do: [{call: pay.look, on_error: [{send: jobs, delay: 1m}]}]}",
    "worker: {trigger: jobs, do: [{call: pay.look}]}\n  redrive: {trigger: jobs.dlq, do: [{send: jobs, delay: 1h}]}",
  ])
  func `a channel that only its own retries send to is an entry point`(nodes: String) throws {
    let text = Self.twoClients + "\n  \(nodes)\nchannels: {jobs: {kind: queue, dlq: true}}"
    #expect(try groups(text) == ["", "jobs", "kiosk"])
    #expect(try groups(text.replacing("call: pay.take, retry: 1", with: "send: jobs")) == ["", "kiosk"])
  }

  @Test func `pairs that share only an effect are bounded, and the rest are counted`() throws {
    func groups(step: String) throws -> StartGroups {
      let clients = (1...10).map { "  c\($0): {kind: client, do: [{call: shop}]}\n" }.joined()
      return StartGroups(try #require(try load("nodes:\n\(clients)  shop: {do: [{\(step)}]}").graph))
    }
    let sharingEffect = try groups(step: "effect: mail")
    #expect(sharingEffect.all.count == 10 + 2 * StartGroups.mostLoosePairs)
    #expect(sharingEffect.omitted == 45 - StartGroups.mostLoosePairs)
    #expect(try groups(step: "write: stock, row: id").all.count { $0.count == 2 } == 90)
  }

  @Test func `a design of stream jobs alone starts at its topic`() throws {
    let text = "channels: {clicks: {kind: topic}}\nnodes: {job: {kind: stream, trigger: clicks, do: [{effect: bill}]}}"
    #expect(try violation(.dup, in: check(text + "\nmax_outage: 10s\nhorizon: 5m"))?.starts == ["clicks"])
  }

  @Test func `two entry points race for a row that a third creates`() throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: shop.place}]}
        admin: {kind: client, do: [{call: shop.cancel}]}
        stripe: {kind: external, do: [{call: shop.pay}]}
        shop:
          concurrency: 4
          handlers:
            place: [{write: order, row: id, key: id}]
            pay: [{read: order, row: id, found: [{write: paid, row: id, key: id}]}]
            cancel: [{read: order, row: id, found: [{write: cancelled, row: id, key: id}]}]
      expect: {exclusive: [[paid, cancelled]]}
      """
    #expect(try violation(.diverge, in: check(text, faults: 0, seeds: 1))?.starts == ["admin", "stripe", "web"])
  }

  @Test(arguments: ["before", "after"])
  func `a record from outside owes the effects of its event`(ack: String) throws {
    let text = """
      max_outage: 1m
      channels: {orders: {kind: topic, dlq: true, max_deliveries: 3}}
      nodes:
        mailer: {trigger: orders, ack: \(ack), do: [{effect: mail, key: id, when: paid}, {read: stock, when: placed}]}
      expect: {eventually: [mail]}
      """
    #expect(try groups(text).prefix(2) == ["orders.paid", "orders.placed"])
    #expect(try violation(.lost, in: check(text))?.starts == (ack == "before" ? ["orders.paid"] : nil))
  }

  @Test func `triggers of different entry points have no order`() throws {
    let loaded = try load(
      """
      nodes:
        slow: {kind: client, do: [{wait: 1s}, {call: shop}]}
        fast: {kind: client, do: [{call: shop}]}
        shop: {do: [{write: status}]}
      expect: {ordered: [{shop: id}]}
      """)
    let load = try #require(loaded.graph).usualLoad(sharingNamed: nil, starts: ["slow", "fast"])
    let run = Lab.run(loaded, RunPlan(name: "both", load: load, faults: [], outcome: nil), RunOptions())
    #expect(run.scenarios[0].outcome == [])
  }

  @Test(arguments: [
    ("every 5m", Trigger.every(.seconds(300))), ("cron 5 minutes", .cron(.seconds(300))), ("sweep", .rpc),
  ])
  func `a handler is a timer by its name, or is reported if nothing calls it`(name: String, trigger: Trigger) throws {
    let loaded = try load(Self.twoClients.replacing("look: [", with: "\(name): [{write: swept}], look: ["))
    #expect(loaded.graph?.handlers.first { $0.name == name }?.triggers == [trigger])
    let warnings = loaded.diagnostics.filter { $0.code == "HW050" }.map(\.message)
    #expect(warnings == (trigger == .rpc ? ["nothing triggers `pay.sweep`"] : []))
  }

  @Test(arguments: [
    ("bullmq", true), ("bullmq, log: {protocol: raft, replicas: 1, sync: 1s}", true), ("pgboss", false),
  ])
  func `one crash of a single server loses the jobs that it has not synced`(product: String, loses: Bool) throws {
    let text = """
      max_outage: 1m
      channels: {jobs: {product: \(product)}}
      nodes:
        web: {kind: client, do: [{send: jobs, delay: 10s}]}
        worker: {trigger: jobs, do: [{effect: reminder, key: id}]}
      expect: {eventually: [reminder]}
      """
    let lost = try violation(.lost, in: check(text, logs: .replicated))
    #expect(lost?.mechanism == (loses ? .lostWrites : nil))
    #expect(lost?.faults.texts.map { $0.hasPrefix("{crash: jobs/log/1,") } == (loses ? [true] : nil))
  }

  @Test(arguments: [("after", false), ("before", true)])
  func `a lost offset is blamed only for a record that was skipped`(ack: String, hasOtherLoss: Bool) throws {
    let text = """
      max_outage: 1m
      channels: {events: {kind: topic, start: latest, dlq: true}}
      nodes:
        web: {kind: client, do: [{publish: events}]}
        mailer: {trigger: {events: {resume: start}}, ack: \(ack), do: [{effect: mail, key: id}]}
      expect: {eventually: [mail]}
      """
    let losses = try #require(check(text).search).violations.filter { $0.code == .lost }
    #expect(losses.contains { $0.mechanism == .lostOffset })
    let isLostInCrash = losses.contains { $0.mechanism == .usual && $0.faults.texts.joined().contains("crash: mailer") }
    #expect(isLostInCrash == hasOtherLoss)
  }

  @Test func `the order of the nodes changes no verdict`() {
    Law.check(Sweep.seeds(100), minimumPercent: 100) { seed throws in
      var generator = SeededGenerator(seed: seed)
      func pick(_ options: String...) -> String { options[Int(generator.next(below: UInt64(options.count)))] }
      var nodes: [String] = []
      var channels: [String] = []
      for name in ["a", "b"] {
        let kind = pick("kind: client", "kind: external", "kind: service", "trigger: in_\(name)", "trigger: cron 1m")
        if kind.contains("in_") { channels.append("in_\(name): {kind: queue, dlq: true, max_deliveries: 2}") }
        nodes.append("\(name): {\(kind), do: [{call: shop.\(name), retry: \(pick("0", "1"))}]}")
      }
      let handlers = ["a", "b"].map { name in
        let step = pick(
          "effect: \(name)_done", "effect: \(name)_done, key: id", "write: \(name)_done, row: id, key: id")
        return "\(name): [{\(step)}]"
      }
      nodes.append("shop: {concurrency: 4, handlers: {\(handlers.joined(separator: ", "))}}")
      let goal = pick(
        "workflow: {must_complete: true}", "expect: {once: [a_done]}", "expect: {eventually: [b_done]}",
        "expect: {exclusive: [[a_done, b_done]]}")
      let head = "max_outage: 10s\n\(goal)\nchannels: {\(channels.joined(separator: ", "))}\nnodes:\n  "
      let texts = [nodes, nodes.reversed()].map { head + $0.joined(separator: "\n  ") }
      #expect(try verdicts(check(texts[0])) == verdicts(check(texts[1])), "\(texts[0])")
      return .checked
    }
  }

  @Test func `the order of the nodes changes no verdict of a branching workflow`() {
    Law.check(Sweep.seeds(100, small: [10, 11, 15, 19]), minimumPercent: Sweep.isComplete ? 100 : 70, enough: 6) {
      seed in
      let lines = (RandomWorkflow.branchingText(seed: seed) + "max_outage: 1m").split(separator: "\n")
      let first = try #require(lines.firstIndex(of: "nodes:")) + 1
      let end = try #require(lines[first...].firstIndex { !$0.hasPrefix("  ") })
      var reversed = lines
      reversed[first..<end].reverse()
      let texts = [lines, reversed].map { $0.joined(separator: "\n") }
      let options = CheckOptions(run: RunOptions(logs: .ideal), rules: RuleOptions())
      // A few designs take minutes, which only a full sweep spends.
      let mostRuns = Sweep.isComplete ? Int.max : 5_000
      let reports = try texts.map { Lab.check(try load($0), options) { $0.tried < mostRuns ? .goOn : .stop } }
      guard reports.allSatisfy({ $0.search?.runs ?? 0 < mostRuns }) else { return .skipped("the search is too long") }
      let results = reports.map { verdicts($0) }
      #expect(results[0] == results[1], "\(texts[0])")
      return .checked
    }
  }

  private func verdicts(_ report: GraphReport) -> [String] {
    report.expectations.map { "\($0.name) \($0.holds)" }.sorted()
      + (report.findings + report.diagnostics).map { "\($0.code) \($0.severity)" }.sorted()
  }
}
