import Checking
import DesignRules
import Diagnostics
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Properties
import Results
import Testing
import Tracing

/// Declared rows, sweeps and isolation, as docs/rows.md#rows-with-states describes them.
///
/// Method: a design has its fix written into it as `«before|after»`. A check must fail the first version with the
/// given code, and pass the second.
@Suite struct DeclaredRowTests {
  private static func check(_ text: String) throws -> GraphReport {
    let loaded = Lab.load(Array(("max_outage: 1h\n" + text).utf8), file: "design.yaml")
    try #require(loaded.graph != nil, "\(loaded.diagnostics.map(\.message))")
    return Lab.check(loaded, CheckOptions(run: RunOptions(logs: .ideal)))
  }

  /// Runs the scenario `it`.
  private static func run(_ text: String) throws -> ScenarioReport {
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let plan = try #require(loaded.graph.flatMap { Lab.plan($0, scenario: "it", faults: []) }, "\(loaded.diagnostics)")
    return try #require(Lab.run(loaded, plan, RunOptions(logs: .ideal)).scenarios.first)
  }

  private static func worker(_ steps: String, nodes: String = "", expect: String = "ends: {job: [done]}") -> String {
    """
    rows: {job: {by: id, states: [open, running, done, void], initial: open}}
    channels: {jobs: {kind: queue, dlq: true}}
    nodes:
      web: {kind: client, do: [{send: jobs}]}
      worker: {trigger: jobs, concurrency: 4, do: [\(steps)]}
      \(nodes)
    expect: {\(expect)}
    """
  }

  private static let claim = "{write: job, from: [open], to: running, else: [{stop: taken}]}"
  private static let finish = "{write: job, from: [open, running], to: done, else: []}"
  private static let mail = "{effect: mail, key: id}"
  private static let release = "{write: job, from: [running], to: open, else: [{stop: gone}]}"

  private static func janitor(_ steps: String) -> String {
    "janitor: {trigger: every 5m, do: [{scan: job, in: [running], older: 10m, do: [\(steps)]}]}"
  }

  private static func twoDoctors(_ level: String) -> String {
    func leave(_ own: String, _ other: String) -> String {
      "\(own): [{tx: [{read: \(other), found: [{stop: alone}]}, {write: \(own), to: found}], isolation: \(level)}]"
    }
    return """
      rows: {ann: {by: id}, bob: {by: id}}
      nodes:
        web: {kind: client, do: [{parallel: [[{call: ward.ann}], [{call: ward.bob}]]}]}
        ward: {concurrency: 4, handlers: {\(leave("ann", "bob")), \(leave("bob", "ann"))}}
      expect: {implies: [{if: {ann: found}, not: {bob: found}}]}
      """
  }

  private static let pairs: [(AnomalyCode, String)] = [
    (.stuck, worker("\(claim), \(mail), \(finish)", nodes: "«|\(janitor("{tx: [\(release), {send: jobs}]}"))»")),
    // The worker was only slow.
    (.dup, worker("\(claim), {effect: mail«|, key: id»}, \(finish)", nodes: janitor("\(mail), \(finish)"))),
    (
      .state,
      worker(
        "\(claim), \(mail), \(finish)", nodes: janitor("«|\(mail), »\(finish)"),
        expect: "implies: [{if: {job: done}, then: mail}]")
    ),
    (
      .state,
      """
      rows: {stock: {by: sku, range: [0, 1], initial: 1}}
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {concurrency: 4, do: [{tx: [{write: stock, add: -1«|, from: [1], else: [{stop: sold out}]»}]}]}
      """
    ),
    (
      .stuck,
      """
      rows: {job: {by: id, states: [running, done]}}
      nodes:
        web: {kind: client, do: [{call: api.run}]}
        api:
          handlers:
            run:
              - {write: job, from: [missing], to: running, else: [{stop: known}]}
              - {reply: ok}
              - {write: job, to: done}
            «|every 1m: [{scan: job, in: [running], do: [{write: job, from: [running], to: done, else: []}]}]»
      expect: {ends: {job: [done]}}
      """
    ),
    (
      .lost,
      """
      channels: {jobs: {kind: queue, dlq: true}}
      nodes:
        web: {kind: client, do: [{send: jobs«, await: false|»}]}
        worker: {trigger: jobs, do: [\(mail)]}
      """
    ),
    // The worker can be faster than the insert.
    (
      .parked,
      """
      rows: {job: {by: id}}
      channels: {jobs: {kind: queue, dlq: true, max_deliveries: 1}}
      nodes:
        web: {kind: client, do: [{call: api, retry: forever}]}
        api: {do: [«{send: jobs}, {write: job, to: found}|{tx: [{write: job, to: found}, {send: jobs}]}»]}
        worker: {trigger: jobs, do: [{read: job, missing: [{fail: not found}]}, \(mail)]}
      expect: {eventually: [mail], tolerate: [{anomaly: STUCK, of: web, because: poison}]}
      """
    ),
    (.state, twoDoctors("«repeatable_read|serializable»")),
    // The next firing repeats the call, unless the row says that it was made.
    (
      .lost,
      """
      nodes:
        backup:
          trigger: every 1h
          do:
            - {read: saved, row: id, found: [{stop: saved}]}
            - {call: disk, on_error: «ignore|[{stop: later}]»}
            - {write: saved, row: id, key: id}
        disk: {do: [{write: file, key: id}]}
      expect: {once: [{file: id}], eventually: [file], tolerate: [{anomaly: STUCK, of: backup, because: poison}]}
      """
    ),
  ]

  @Test(arguments: Sweep.table(pairs))
  func `the check fails the mistake, and passes its fix`(_ code: AnomalyCode, _ text: String) throws {
    let before = try Self.check(text.replacing(/«(.*?)\|(.*?)»/) { $0.1 })
    #expect(before.search?.violations.contains { $0.code == code } == true)
    let after = try Self.check(text.replacing(/«(.*?)\|(.*?)»/) { $0.2 })
    #expect(after.search?.violations.map { "\($0.code) \($0.subject) \($0.faults.texts)" } == [])
    #expect(after.search?.isComplete == true && after.expectations.allSatisfy(\.holds))
  }

  @Test func `a stuck row has its history`() throws {
    let report = try Self.check(Self.worker("\(Self.claim), \(Self.mail), \(Self.finish)"))
    let stuck = try #require(report.search?.violations.first { $0.subject == "job=running" })
    #expect(stuck.account?.history == ["open", "running", "(worker crashes)"])
  }

  @Test(arguments: [(Self.finish, []), (Self.mail, ["ends job"])])
  func `an expired record excuses a row only if its work would end it`(_ step: String, _ violated: [String]) throws {
    let run = try Self.run(
      """
      rows: {job: {by: id, states: [open, running, done]}}
      channels: {jobs: {kind: queue, dlq: true, retention: 14d}}
      nodes:
        web: {kind: client, do: [{write: job, from: [missing], to: open, else: []}, {send: jobs}]}
        worker: {trigger: jobs, do: [\(step)]}
      expect: {ends: {job: [done]}}
      scenarios: {it: {load: 1, faults: [{down: worker, at: 0s, for: 20d}]}}
      """)
    #expect(run.outcome == [.lost, .stuck] && run.violated == violated)
  }

  @Test func `a row that its sweeps move forever is stuck`() throws {
    let scans = [("open", "done"), ("done", "open")].map { "{scan: job, in: [\($0)], do: [{write: job, to: \($1)}]}" }
    let janitor = "janitor: {trigger: every 5m, do: [\(scans.joined(separator: ", "))]}"
    let text = Self.worker(
      "{write: job, from: [void], to: open, else: [{stop: usual}]}, \(Self.mail)", nodes: janitor,
      expect: "ends: {job: [open]}, implies: [{if: {job: done}, then: mail}]")
    let run = try Self.run(text + "\nscenarios: {it: {}}")
    #expect(run.anomalies.contains { $0.account?.reason == .consequenceMissing })
    #expect(run.anomalies.contains { $0.account?.reason == .rowCycles } && run.violated.contains("ends job"))
  }

  @Test func `a timer that polls a row and then chooses makes up for a missed firing`() throws {
    let run = try Self.run(
      """
      nodes:
        web: {kind: client, do: [{call: shop.add}]}
        clock: {trigger: cron 5m, do: [{call: shop.poll}]}
        shop:
          handlers:
            add: [{write: wish, row: id, key: id}]
            poll: [{read: wish, row: id, missing: [{stop: none}]}, {choose: {a: [], b: []}}, {effect: van, key: id}]
      expect: {once: [{van: id}], eventually: [van]}
      scenarios: {it: {load: {count: 1, same: [id]}, faults: [{crash: clock, at: 299s, restart: 10s}]}}
      """)
    #expect(run.violated == [] && run.trace.count { $0.verb == .did } == 1)
  }

  private static func sweep(_ keys: String = "", visit: String, rest: String) -> String {
    """
    rows: {job: {by: id, states: [open, done]}}
    nodes:
      web: {kind: client, do: [{write: job, from: [missing], to: open, else: []}]}
      janitor: {trigger: every 1m, \(keys)do: [{scan: job, in: [open], do: [\(visit)]}]}
    \(rest)
    """
  }

  @Test(arguments: [("1d", [AnomalyCode.dup]), ("forever", [])])
  func `a sweep outlasts a dedup window`(_ window: String, _ outcome: [AnomalyCode]) throws {
    let text = Self.sweep("dedup_window: \(window), ", visit: Self.mail, rest: "scenarios: {it: {}}")
    #expect(try Self.run(text).outcome == outcome)
  }

  @Test(arguments: 0..<3)
  func `each branch of a sweep is tried, although only a fault leads there`(_ wrong: Int) throws {
    let branches = (0..<3).map {
      "b\($0): [{write: job, from: [running], to: \($0 == wrong ? "void" : "done"), else: []}]"
    }
    let janitor = Self.janitor("{choose: {\(branches.joined(separator: ", "))}}")
    let report = try Self.check(Self.worker("\(Self.claim), \(Self.finish)", nodes: janitor))
    #expect(report.search?.violations.map(\.subject) == ["job=void"])
  }

  @Test func `a sweep outlasts a breaker`() throws {
    let rest = """
        bank: {do: [{effect: charge, key: id}]}
      expect: {ends: {job: [done]}}
      scenarios: {it: {faults: [{down: bank, at: 0s, for: 90s}]}}
      """
    let visit = "{call: bank, breaker: {of: 1, for: 1h}}, {write: job, to: done}"
    #expect(try Self.run(Self.sweep(visit: visit, rest: rest)).violated == [])
  }

  @Test func `a durable scan does not repeat the visit that it resumes`() throws {
    let visit = "{compute: pack, takes: 2s}, {effect: mail}, {write: job, to: done}"
    let rest = "scenarios: {it: {load: 1, faults: [{crash: janitor, during: pack, restart: 1s}]}}"
    let run = try Self.run(Self.sweep("work: durable, ", visit: visit, rest: rest))
    #expect(run.unstruck == [] && run.outcome == [] && run.trace.count { $0.verb == .did } == 1)
  }

  @Test func `a race of a sweep and a redelivery are two problems`() throws {
    let rest = """
        sender: {trigger: mails, do: [{effect: mail}, {write: job, to: done}]}
      channels: {mails: {kind: queue, dlq: true}}
      expect: {once: [{mail: id}]}
      """
    let loaded = Lab.load(Array(Self.sweep(visit: "{send: mails}", rest: rest).utf8), file: "design.yaml")
    let problems = Lab.check(loaded, CheckOptions(run: RunOptions(logs: .ideal), rules: .init())).problems
    #expect(problems.first { $0.code == "DUP" }?.cause == .race)
    #expect(problems.first { $0.code == "HW202" }?.cause == .shortFault)
  }

  @Test func `a restart is not mistaken for a firing of the same handler`() throws {
    let text = """
      nodes: {cleaner: {trigger: [every 5m, on boot], do: [{effect: cleanup}]}}
      scenarios: {it: {faults: [{crash: cleaner, at: 1s, restart: 1s}]}}
      """
    let run = try Self.run(text)
    #expect(
      run.outcome == [] && run.trace.count { $0.verb == .did } == 2 && run.trace.count { $0.verb == .booted } == 1)
  }

  @Test(arguments: ["", ", eventually: [mail]"])
  func `an effect under a scan that nothing requires is noted`(_ demand: String) {
    let janitor = Self.janitor("\(Self.mail), \(Self.finish)").replacing("older: 10m", with: "older: 1m")
    let text = Self.worker(Self.claim, nodes: janitor, expect: "ends: {job: [done]}" + demand)
    let report = Lab.check(Lab.load(Array(text.utf8), file: "design.yaml"), CheckOptions(rules: .init()))
    #expect(report.diagnostics.filter { $0.severity == .note }.map(\.code) == (demand.isEmpty ? ["HW902"] : []))
  }

  @Test func `the effect of another trigger does not excuse a row that is left behind`() throws {
    let text = """
      rows: {slots: {by: pool, range: [0, 1]}, parked: {by: id}}
      channels: {jobs: {kind: queue, dlq: true}}
      nodes:
        app: {kind: client, do: [{call: adapter}]}
        adapter:
          concurrency: 10
          do: [{write: slots, from: [0], add: 1, else: [{write: parked, to: found}, {stop: parked}]}, {send: jobs}]
        worker:
          trigger: jobs
          do:
            - {effect: perform, key: id}
            - {write: slots, from: [1], add: -1, else: []}
            - {scan: parked, do: [{write: parked, to: missing}, {send: jobs}]}
      expect: {eventually: [perform]}
      scenarios:
        it: {load: {count: 2, every: 0s, same: [pool]}, faults: [{hold: adapter, before: parked, until: worker/parked}]}
      """
    let run = try Self.run(text)
    #expect(run.unstruck == [] && run.violated == ["eventually perform"])
  }

  @Test(arguments: [
    ("is: {idle: [{write: job, to: taken}]}}", false),
    ("missing: [{write: job, to: taken}]}", true), ("missing: [{write: job, to: taken}, {stop: created}]}", true),
  ])
  func `a lock isolates a write if the read has found the row`(_ branch: String, isRace: Bool) {
    let text = """
      rows: {job: {by: id, states: [idle, taken]}}
      nodes:
        web: {kind: client, do: [{call: api}]}
        api: {instances: 2, do: [{isolation: read_committed, dedup: false, tx: [{read: job, lock: true, \(branch)]}]}
      """
    let report = Lab.lint(Lab.load(Array(text.utf8), file: "design.yaml"), .init())
    #expect(report.problems.contains { $0.code == "HW212" } == isRace)
  }

  @Test func `the trigger that claims a shared row does the whole fan-out`() throws {
    let text = """
      rows: {job: {by: id, states: [open, done], initial: open}}
      channels: {mails: {kind: queue, dlq: true}}
      nodes:
        web: {kind: client, do: [{call: api}]}
        api: {do: [{tx: [{write: job, from: [open], to: done, else: [{stop: taken}]}, {send: mails}]}]}
        mailer: {trigger: mails, work: idempotent, do: [{each: 2, do: [{effect: mail}]}]}
      expect: {eventually: [mail]}
      scenarios: {it: {load: {count: 2, every: 1s, same: [id]}}}
      """
    #expect(try Self.run(text).violated == [])
  }

  @Test func `a sweep waits for a breaker without outliving its keys`() throws {
    let visit = "{effect: mail, key: id}, {call: bank, breaker: {of: 1, for: 1h}}, {write: job, to: done}"
    let rest = """
        bank: {do: [{effect: charge, key: id}]}
      expect: {ends: {job: [done]}, once: [{mail: id}]}
      scenarios: {it: {load: 1, faults: [{down: bank, at: 0s, for: 90s}]}}
      """
    #expect(try Self.run(Self.sweep("dedup_window: 1d, ", visit: visit, rest: rest)).violated == [])
  }

  @Test(
    arguments: [
      ("a: [{effect: ship, key: id}], b: []", "c: [{effect: refund, key: id}], d: []"),
      ("a: [{effect: ship, key: id}], b: []", "c: [], d: [{effect: refund, key: id}]"),
      ("a: [], b: [{effect: ship, key: id}]", "c: [{effect: refund, key: id}], d: []"),
      ("a: [], b: [{effect: ship, key: id}]", "c: [], d: [{effect: refund, key: id}]"),
    ])
  func `every combination of branches in a sweep is run`(first: String, second: String) throws {
    let visit = "{choose: {\(first)}}, {choose: {\(second)}}, \(Self.finish)"
    let text = Self.worker(
      "\(Self.claim), {compute: pack}, \(Self.finish)", nodes: Self.janitor(visit),
      expect: "exclusive: [[ship, refund]]")
    #expect(try Self.check(text).search?.violations.contains { $0.code == .diverge } == true)
  }

  @Test(arguments: ["a: BOTH, b: [], c: []", "a: [], b: BOTH, c: []", "a: [], b: [], c: BOTH"])
  func `every branch at boot is run, also without rows`(_ branches: String) throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: api.pay}]}
        api: {handlers: {pay: [{effect: charge, key: id}], on boot: [{choose: {\(branches)}}]}}
      expect: {exclusive: [[wipe, keep]]}
      """.replacing("BOTH", with: "[{effect: wipe}, {effect: keep}]")
    #expect(try Self.check(text).search?.violations.contains { $0.code == .diverge } == true)
  }

  @Test func `a consumer of dead letters does not hide a race`() throws {
    let text = """
      rows: {job: {by: id}}
      channels: {jobs: {kind: queue, dlq: dead, max_deliveries: 1}, dead: {kind: queue, dlq: true}}
      nodes:
        web: {kind: client, do: [{call: api}]}
        api: {do: [{send: jobs}, {write: job, to: found}]}
        ops: {trigger: dead, do: [{effect: alert, key: id}]}
        worker: {trigger: jobs, do: [{read: job, missing: [{fail: not found}]}, {effect: mail, key: id}]}
      expect: {once: [mail]}
      """
    #expect(try Self.check(text).expectations.first { $0.name == "once mail by id" }?.holds == false)
  }

  @Test func `a counter that runs away is one problem`() throws {
    let text = """
      rows: {stock: {by: sku, range: [0, 1], initial: 1}}
      nodes:
        web: {kind: client, do: [{call: shop, retry: 5}]}
        shop: {do: [{write: stock, add: -1}]}
      expect: {ends: {stock: [0, 1]}}
      """
    let report = try Self.check(text)
    #expect(report.search?.violations.map(\.subject) == ["stock=-1"])
    #expect(report.expectations.first { $0.name == "ends stock" }?.holds == false)
  }
}
