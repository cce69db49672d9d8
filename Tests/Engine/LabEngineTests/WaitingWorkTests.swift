import Checking
import ClusterModel
import CouplingAnalysis
import EngineTesting
import GraphNodes
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation
import Testing

@testable import LabEngine
@testable import Reporting
@testable import Tracing

/// Method: designs in which work outside any log waits with no limit, each beside one in which it does not.
@Suite struct WaitingWorkTests {
  private static func pool(places: Int = 2, call: String = "timeout: none", node: String = "") -> String {
    """
    horizon: 10s
    nodes:
      desk: {kind: client, do: [{call: pool.batch, timeout: none}]}
      pool:
        concurrency: \(places)
        \(node)
        handlers:
          batch: [{compute: split, takes: 100ms}, {call: pool.item, \(call)}, {effect: summary}]
          item: [{effect: page, key: job_id}]
    expect: {once: [], eventually: [summary]}
    """
  }

  private static func chain(editor: String = "", printer: String = "") -> String {
    """
    nodes:
      desk: {kind: client, do: [{call: editor, timeout: none}]}
      editor: {\(editor) do: [{call: printer, timeout: none}, {effect: invoice}]}
      printer: {\(printer) do: [{effect: proof}]}
    expect: {once: [invoice]}
    """
  }

  @Test func `callers that hold every place of their callee are a deadlock`() throws {
    let run = try JudgedRun(Self.pool(), load: "2")
    #expect(run.findings == ["STUCK pool desk-1", "STUCK pool desk-2"])
    #expect(run.violated == ["eventually summary"])
    #expect(try run.forecast.contains(.stuck))
    #expect(
      run.paragraph.hasPrefix(
        "`pool` is stuck for desk-1 and desk-2: `desk` waits for `pool.batch`; `pool.batch` waits for `pool.item`, "
          + "which has no free slot (a deadlock: `pool.batch` -> `pool.item` -> `pool.batch`)"))
    #expect(try JudgedRun(Self.pool(places: 3), load: "2").outcome == [])
  }

  @Test func `retries without end hold a place as a call without a timeout does`() throws {
    let run = try JudgedRun(Self.pool(places: 1, call: "timeout: 1s, retry: forever"))
    #expect(run.findings == ["STUCK pool desk-1"] && run.violated == ["eventually summary"])
    #expect(run.paragraph.contains("`pool.batch` retries `pool.item` forever, which has no free slot (a deadlock"))
  }

  @Test func `a serial node that calls itself is a deadlock`() throws {
    let run = try JudgedRun(Self.pool(places: 9, node: "serial: job_id"))
    #expect(run.findings == ["STUCK pool desk-1"])
    #expect(run.paragraph.contains("which is busy with the same `serial` key (a deadlock"))
  }

  @Test func `two nodes that wait for each other are named as a cycle`() throws {
    let run = try JudgedRun(
      """
      nodes:
        desk: {kind: client, do: [{call: left.ask, timeout: none}]}
        left: {concurrency: 1, handlers: {ask: [{call: right, timeout: none}], tell: [{write: row}]}}
        right: {do: [{call: left.tell, timeout: none}]}
      """)
    #expect(run.findings == ["STUCK right desk-1"])
    #expect(run.paragraph.contains("(a deadlock: `left.ask` -> `right` -> `left.tell` -> `left.ask`)"))
  }

  @Test(arguments: ["{crash: printer, before: work}", "{drop: editor -> printer}", "{drop: printer -> editor}"])
  func `a reply that never comes is one finding for all callers above it`(fault: String) throws {
    let run = try JudgedRun(Self.chain(), fault)
    #expect(run.findings == ["STUCK editor desk-1"] && run.violated == ["once invoice"])
    #expect(run.paragraph.contains("`desk` waits for `editor`; `editor` waits forever for the reply of `printer`"))
  }

  @Test func `work that died does not wait, but its caller does`() throws {
    let run = try JudgedRun(Self.chain(printer: "latency: 1s,"), "{crash: editor, at: 500ms}")
    #expect(run.report.anomalies.filter { $0.code == .stuck }.map(\.subject) == ["desk"])
  }

  @Test func `the crash of another instance ends no wait`() throws {
    let subjects = try [1, 2].map { instance in
      try JudgedRun(
        Self.chain(editor: "instances: 2,"), "{drop: editor -> printer}", "{crash: editor/\(instance), at: 1s}"
      ).findings
    }
    #expect(subjects.sorted { $0.joined() < $1.joined() } == [["STUCK desk desk-1"], ["STUCK editor desk-1"]])
  }

  @Test func `max_runtime ends the wait of a function`() throws {
    let run = try JudgedRun(Self.chain(editor: "kind: function, max_runtime: 5s,"), "{drop: editor -> printer}")
    #expect(run.outcome == [] && run.report.failed == 1)
  }

  private static func approval(_ steps: String, node: String = "") -> String {
    """
    nodes:
      desk: {kind: client, do: [{call: flow}, {signal: approved}]}
      flow: {\(node) do: [{reply: ok}, \(steps), {effect: payout}]}
    expect: {once: [], eventually: [payout]}
    """
  }

  @Test(arguments: ["", "work: durable,"])
  func `a wait without a timeout is stuck and not lost`(node: String) throws {
    let design = Self.approval("{wait: approved}", node: node)
    #expect(try JudgedRun(design).outcome == [])
    let run = try JudgedRun(design, "{drop: flow -> desk}")
    #expect(run.findings == ["STUCK flow desk-1"] && run.violated.contains("eventually payout"))
    #expect(run.paragraph.contains("`flow` waits forever for the signal `approved`"))
    #expect(try run.forecast.contains(.stuck))
  }

  @Test(arguments: [("all", true), ("any", false)])
  func `a branch is stuck only if its join needs it`(join: String, isStuck: Bool) throws {
    let design = Self.approval("{parallel: [[{wait: approved}], [{wait: 1s}]], join: \(join)}")
    #expect(try JudgedRun(design, "{drop: flow -> desk}").outcome.contains(.stuck) == isStuck)
  }

  @Test func `a trigger in the line of a full node is stuck with its own effects`() throws {
    let run = try JudgedRun(
      """
      workflow: {start: gate}
      nodes:
        gate: {concurrency: 1, do: [{effect: ticket}, {call: till, timeout: none}]}
        till: {do: [{read: price}]}
      expect: {once: [], eventually: [ticket]}
      """, "{drop: gate -> till}", load: "2")
    #expect(run.findings == ["STUCK gate gate-1", "STUCK gate gate-2"] && run.violated == ["eventually ticket"])
    #expect(run.paragraph.contains("the trigger waits for `gate`, which has no free slot; `gate` waits forever"))
  }

  @Test func `a stored message stands for the work that waits below it`() throws {
    let run = try JudgedRun(
      """
      horizon: 2m
      nodes:
        desk: {kind: client, do: [{send: jobs}]}
        editor: {trigger: jobs, do: [{call: printer, timeout: none}, {effect: invoice}]}
        printer: {do: [{call: press, timeout: none}]}
        press: {do: [{read: plate}]}
      """, "{drop: press -> printer}")
    #expect(run.findings == ["STUCK jobs desk-1"])
    #expect(run.paragraph.contains("`editor` waits for `printer`; `printer` waits forever for the reply of `press`"))
  }

  @Test func `a sender whose receiver never comes back is stuck`() throws {
    let design = """
      horizon: 10s
      nodes:
        desk: {kind: client, do: [{call: flow}, {wait: 1s}, {signal: approved}]}
        flow: {do: [{reply: ok}, {wait: approved, timeout: 5s}]}
      """
    let run = try JudgedRun(design, "{crash: flow, at: 500ms, restart: never}")
    #expect(run.findings == ["STUCK desk desk-1"])
  }

  @Test func `every interleaving comes to the deadlock, and none without it`() throws {
    for (places, codes) in [(1, [AnomalyCode.stuck]), (2, [])] {
      let (loaded, _) = try graph(Self.pool(places: places))
      var options = CheckOptions(run: RunOptions(logs: .ideal), faults: 0)
      options.isExhaustive = true
      let search = try #require(Lab.check(loaded, options).search)
      #expect(search.interleavings != nil && search.violations.map(\.code) == codes)
    }
  }

  @Test func `cohorts see the work of other cohorts that is in the way`() throws {
    let (_, plan) = try LoadRun.plan(Self.pool(), "{count: 40, every: 10ms}")
    let deployment = Deployment(try graph(Self.pool()).graph, logs: .ideal)
    var run = Execution(deployment, load: plan.load, faults: [], seed: 1)
    var cohorts = try #require(CohortJudge(graph: deployment.graph, same: [], size: 1, progressLimit: 1))
    while run.advance() != nil {
      let (record, step) = (run.simulator.record, run.simulator.steps)
      cohorts.observe(record.outbox.work, in: record.outbox.work.indices, step: step, at: run.simulator.now)
    }
    #expect(run.judgement.anomalies.count { $0.waits.cycleStart != nil } == 40)
    #expect(!cohorts.isMistaken && cohorts.verdict(settled: true, facts: run.facts) == run.judgement)
  }
}

extension JudgedRun {
  var paragraph: String { Epilogue(report).sentences.joined(separator: " ") }
}
