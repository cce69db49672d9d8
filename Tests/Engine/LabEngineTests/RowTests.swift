import Checking
import LabEngine
import Primitives
import ProgressGraph
import Results
import Testing
import Tracing

/// Rows, stored locks and deploys, as docs/graph-file.md and docs/rows.md#rows describe them.
///
/// Method: one small design for each rule, run once under one load and plan of faults.
@Suite struct RowTests {
  private struct Run {
    let outcome: [AnomalyCode]
    let trace: [TraceEvent]

    func count(_ verb: TraceEvent.Verb, _ name: String? = nil) -> Int {
      trace.count { event in event.verb == verb && (name.map { event.subject == .name($0) } ?? true) }
    }
  }

  /// A worker behind a queue, with the triggers 5 ms apart.
  private static func run(
    _ keys: String = "concurrency: 9", _ steps: String, triggers: Int = 2, same: String = "id", faults: String = "",
    expect: String = ""
  ) throws -> Run {
    let text = """
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        api: {trigger: jobs, \(keys), do: [\(steps)]}
      expect: {\(expect)}
      scenarios: {it: {load: {count: \(triggers), every: 5ms, same: [\(same)]}, faults: [\(faults)]}}
      """
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let graph = try #require(loaded.graph, "\(loaded.diagnostics.map(\.message))")
    let plan = try #require(Lab.plan(graph, scenario: "it", faults: []))
    let report = try #require(Lab.run(loaded, plan, RunOptions(logs: .ideal)).scenarios.first)
    #expect(report.unstruck.isEmpty)
    return Run(outcome: report.outcome, trace: report.trace)
  }

  private static let read = "{read: a, row: id}, {compute: think, takes: 50ms}"
  private static let guarded = "{read: a, row: id, found: [{stop: done}]}, {compute: think, takes: 50ms}"
  private static let claim = "{write: a, row: id, if: unchanged, else: [{stop: late}]}"

  // MARK: Rows

  @Test(arguments: ["concurrency: 9", "instances: 2", "concurrency: 9, work: transactional", "work: durable"])
  func `a lost update is stale in every kind of node`(keys: String) throws {
    #expect(try Self.run(keys, "\(Self.read), {write: a, row: id}").outcome == [.stale])
    #expect(try Self.run(keys, "\(Self.read), {write: a, row: id}", same: "").outcome == [])
  }

  @Test func `a blind write, and an attempt's own earlier write, are not stale`() throws {
    #expect(try Self.run("concurrency: 9", "{compute: think, takes: 50ms}, {write: a, row: id}").outcome == [])
    #expect(try Self.run("concurrency: 1", "\(Self.read), {write: a, row: id}, {write: a, row: id}").outcome == [])
  }

  @Test func `the branches of a fan-out race, and their parent knows what they wrote`() throws {
    let write = "{write: a, row: id}"
    #expect(try Self.run("concurrency: 1", "{each: 2, do: [\(Self.read), \(write)]}", triggers: 1).outcome == [.stale])
    #expect(try Self.run("concurrency: 1", "\(Self.read), {each: 1, do: [\(write)]}, \(write)").outcome == [])
  }

  @Test func `a refused write without else fails the attempt, which is retried`() throws {
    let run = try Self.run("concurrency: 9", "\(Self.read), {write: a, row: id, if: unchanged}")
    #expect(run.outcome == [] && run.count(.writeRefused) == 1 && run.count(.wrote) == 2)
  }

  @Test(arguments: ["concurrency: 9", "instances: 2"])
  func `a conditional write locks its row until the commit`(keys: String) throws {
    let steps = "\(Self.guarded), {tx: [\(Self.claim), {effect: mail}, {compute: more, takes: 1s}]}"
    let run = try Self.run(keys, steps)
    #expect(run.outcome == [] && run.count(.blockedOnRow) > 0 && run.count(.did, "mail") == 1)
  }

  @Test func `the row lock of a crashed instance is released`() throws {
    let steps = "\(Self.guarded), {tx: [\(Self.claim), {compute: more, takes: 1s}]}"
    let run = try Self.run("instances: 2", steps, faults: "{crash: api/1, after: more, restart: never}")
    #expect(run.outcome == [] && run.count(.wrote, "a") == 1)
  }

  @Test func `a stop commits its transaction, and a duplicate stops as well`() throws {
    let steps =
      "{tx: [{write: audit}, {read: a, row: id, missing: [{stop: unknown}]}, {write: a, row: id}]}, {effect: mail}"
    let run = try Self.run("concurrency: 1", steps, triggers: 1, faults: "{crash: api, after: work}")
    #expect(run.outcome == [] && run.count(.wrote, "audit") == 1 && run.count(.did, "mail") == 0)
  }

  @Test func `a stop in a fan-out ends its branch`() throws {
    let steps = "{parallel: [[{stop: enough}, {effect: never}], [{effect: other}]]}, {effect: after}"
    let run = try Self.run("concurrency: 1", steps, triggers: 1, same: "")
    #expect(run.outcome == [] && run.count(.did) == 2 && run.count(.did, "never") == 0)
  }

  @Test(arguments: [
    "{read: a, row: id, missing: [{write: a, row: id}, {effect: mail}]}",
    "\(guarded), {write: a, row: id}, {call: provider}",
  ])
  func `what an earlier attempt began is still owed`(steps: String) throws {
    #expect(try Self.run("concurrency: 1", steps, faults: "{crash: api, after: a-2}").outcome == [.partial])
  }

  @Test func `another trigger finishes guarded work, but not work of its own`() throws {
    let mark = "\(Self.guarded), {effect: mail, key: id}, {write: a, row: id}"
    let crash = "{crash: api, after: mail}"
    #expect(try Self.run("concurrency: 1", mark, faults: crash).outcome == [])
    let deposit = "\(Self.read), \(Self.claim), {effect: receipt}"
    #expect(try Self.run("ack: before", deposit, faults: "{crash: api, after: a-2}").outcome == [.partial])
  }

  @Test func `a key by the row's field loses work unless a guard says that it is one`() throws {
    let write = "{write: a, row: id}, {effect: mail, key: id}"
    #expect(try Self.run("concurrency: 1", "\(Self.read), \(write)").outcome == [.lost])
    #expect(try Self.run("concurrency: 1", "\(Self.read), \(write)", expect: "once: [{mail: id}]").outcome == [])
  }

  @Test func `once by a field counts over triggers and branches`() throws {
    let once = "once: [{mail: id}]"
    #expect(try Self.run("concurrency: 1", "{effect: mail}", expect: once).outcome == [.dup])
    #expect(try Self.run("concurrency: 1", "{effect: mail}", same: "", expect: once).outcome == [])
    #expect(try Self.run("concurrency: 1", "{each: 2, do: [{effect: mail}]}", same: "", expect: once).outcome == [.dup])
  }

  @Test(arguments: [("work: durable", ""), ("concurrency: 9", "{checkpoint: decided}, ")])
  func `a read is remembered through a crash`(keys: String, checkpoint: String) throws {
    let steps = "{read: a, row: id}, \(checkpoint){compute: think, takes: 1s}, {write: a, row: id}"
    #expect(try Self.run(keys, steps, faults: "{crash: api, at: 500ms}").outcome == [.stale])
  }

  @Test func `a durable run retries a refused write only together with its read`() throws {
    let steps = "\(Self.read), {write: a, row: id, if: unchanged}"
    #expect(try Self.run("work: durable", steps).outcome == [.stuck])
    #expect(try Self.run("work: durable", "{tx: [\(steps)]}").outcome == [])
  }

  // MARK: Locks

  private static let slow = "{read: a, row: id}, {compute: think, takes: 10s}, {write: a, row: id}"

  @Test(arguments: ["concurrency: 9", "instances: 2", "work: durable"])
  func `a lease that is shorter than the work lets two in`(keys: String) throws {
    #expect(try Self.run("\(keys), serial: {by: id, lease: 5s}", Self.slow).outcome == [.stale])
    #expect(try Self.run("\(keys), serial: {by: id, lease: 15s}", Self.slow).outcome == [])
  }

  @Test func `a lease ends although its holder never comes back`() throws {
    let crash = "{crash: api/1, before: think, restart: never}"
    let run = try Self.run("instances: 2, serial: {by: id, lease: 12s}", Self.slow, faults: crash)
    #expect(run.outcome == [] && run.count(.lockExpired) == 1)
  }

  @Test func `a holder that is killed leaves its lock, although no other work waits`() throws {
    let keys = "ack: before, max_runtime: 1s, serial: {by: id, lease: forever}"
    #expect(try Self.run(keys, Self.slow, triggers: 1).outcome == [.lost, .stuck])
  }

  // MARK: Deploys

  @Test(arguments: [("10s", [AnomalyCode.lost]), ("30s", [])])
  func `work that outlasts the grace period is killed`(grace: String, outcome: [AnomalyCode]) throws {
    let run = try Self.run(
      "ack: before, instances: 2", "{compute: think, takes: 20s}, {effect: mail}", triggers: 1, same: "",
      faults: "{deploy: api, at: 1s, grace: \(grace)}")
    #expect(run.outcome == outcome)
    let restart: [TraceEvent.Verb] = [.crashed, .restarted]
    #expect(run.trace.map(\.verb).filter(restart.contains) == restart + restart)
    // An instance exits as soon as its work is done.
    let last = try #require(run.trace.last { $0.verb == .restarted })
    #expect(last.time - SimInstant.start < SimDuration.seconds(23))
  }

  @Test(arguments: [("first", [AnomalyCode.partial, .stuck]), ("wait", [.partial, .stuck]), ("second", [])])
  func `only a run that has the changed step in its journal is stuck`(step: String, outcome: [AnomalyCode]) throws {
    let steps = "{effect: first, key: id}, {wait: 1h}, {effect: second, key: id}, {wait: 1h}"
    let faults = "{deploy: api, at: 1m, changes: \(step)}, {crash: api, at: 90m}"
    #expect(try Self.run("work: durable", steps, triggers: 1, faults: faults).outcome == outcome)
    #expect(try Self.run("work: durable, pinned: true", steps, triggers: 1, faults: faults).outcome == [])
  }
}
