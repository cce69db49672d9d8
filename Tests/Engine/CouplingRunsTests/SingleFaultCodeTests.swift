import CouplingAnalysis
import CouplingRuns
import LabEngine
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing

/// Method: the codes of `M24.forecast` for two values of one setting.
@Suite struct SingleFaultCodeTests {
  private static let causes: [(AnomalyCode, WorkerDesign, String, String)] = [
    (
      .dup, WorkerDesign(jobs: "kind: queue, dedup: %", worker: "work: idempotent", steps: "{effect: mail}"), "none",
      "forever"
    ),
    (
      .dup,
      WorkerDesign(
        jobs: "kind: queue, dlq: true, max_deliveries: 2", worker: "dedup_window: %", steps: "{effect: mail, key: id}"),
      "30d", "forever"
    ),
    (.lost, WorkerDesign(jobs: "kind: queue, dlq: true, retention: %"), "23h", "14d"),
    (.lost, WorkerDesign(topic: "start: %"), "latest", "earliest"),
    (.lost, WorkerDesign(jobs: "kind: queue, max_deliveries: 3, dlq: %"), "false", "true"),
    (.lost, WorkerDesign(worker: "ack: %"), "fetch", "after"),
    (.lost, WorkerDesign(jobs: "kind: queue, dlq: bad", channel: "bad: {product: %}"), "sns_sqs", "kafka"),
    (.lost, WorkerDesign(jobs: "kind: queue, dlq: bad", channel: "bad: {kind: queue, retention: %}"), "1h", "14d"),
    (
      .lost, WorkerDesign(topic: "dlq: true", worker: "kind: stream, guarantee: %", steps: "{publish: out}"), "none",
      "at_least_once"
    ),
    (.dup, WorkerDesign(rest: "clock: {trigger: cron 1h, instances: %, do: [{effect: reminder}]}"), "2", "1"),
    (
      .orphan,
      WorkerDesign(worker: "work: durable", steps: "{signal: go}, {compute: x, takes: 1s}, {wait: go, early: %}"),
      "dropped", "kept"
    ),
    (.parked, WorkerDesign(jobs: "kind: queue", reader: "dlq: %"), "true", "false"),
    (.parked, WorkerDesign(jobs: "kind: queue", worker: "engine: %"), "restate", "temporal"),
    (
      .saga, WorkerDesign(worker: "engine: %", steps: "{effect: mail, key: id}, {effect: bill, key: id}"), "dbos",
      "temporal"
    ),
    (.stuck, WorkerDesign(jobs: "kind: queue, dlq: true, lease: %"), "forever", "1m"),
    (.stuck, WorkerDesign(jobs: "kind: queue, dlq: true, counts: %"), "crashes", "all"),
    (.stuck, WorkerDesign(steps: "{call: bank, timeout: %}"), "none", "1s"),
  ]

  private func codes(_ text: String) throws -> [AnomalyCode] {
    let codes = CouplingStudy.singleFaultCodes(of: try load(text).graph, RunOptions(logs: .ideal))
    return try #require(codes)
  }

  @Test(arguments: Sweep.table(causes))
  func `a setting causes its anomaly`(code: AnomalyCode, design: WorkerDesign, bad: String, good: String) throws {
    let versions = design.versions(bad, good)
    let (exposed, safe) = (try codes(versions.0), try codes(versions.1))
    #expect(exposed.contains(code))
    #expect(!safe.contains(code))
  }

  /// A record that is stored twice repeats the write of any stream job, so the codes are alike.
  @Test(arguments: [("kept", RetryVerdict.repeats), ("rewound", .unsafe)])
  func `a restart repeats a write only to state that is kept`(state: String, verdict: RetryVerdict) throws {
    let design = WorkerDesign(
      topic: "dlq: true", worker: "kind: stream, state: \(state)", steps: "{write: count, key: id}")
    let graph = try load(design.text).graph
    let worker = try #require(graph.nodeIDs.first { graph[$0].name == "worker" })
    #expect(CouplingStudy(measuring: graph, RunOptions(logs: .ideal)).retry(of: worker).verdict == verdict)
    #expect(try codes(design.text).contains(.dup))
  }

  @Test(arguments: [
    "{publish: jobs}", "{wait: 10m}, {publish: jobs}", "{choose: {skip: [{compute: x}], tell: [{publish: jobs}]}}",
  ])
  func `a subscriber that starts late at the latest record loses work`(steps: String) throws {
    let design = """
      channels: {jobs: {kind: topic, start: latest, dlq: true, redrive: ops}}
      nodes:
        web: {kind: client, do: [\(steps)]}
        worker: {trigger: jobs, do: [{effect: mail, key: id}]}
      """
    #expect(try codes(design).contains(.lost))
    #expect(try !codes(design.replacing("latest", with: "earliest")).contains(.lost))
  }

  @Test func `the list has exactly the codes that runs show`() throws {
    let chain = """
      nodes:
        web: {kind: client, do: [{call: shop, retry: 2}]}
        shop: {do: [{effect: charge}, {publish: orders}]}
        mailer: {trigger: orders, do: [{effect: email}]}
      """
    #expect(try codes(chain) == [.dup, .orphan, .partial, .stuck])
    let oneCommit = """
      nodes:
        app: {kind: client, do: [{call: ledger, retry: 3}]}
        ledger: {do: [{tx: [{write: debited}, {write: credited}]}]}
      workflow: {core: [ledger], must_complete: true}
      """
    #expect(try codes(oneCommit) == [.orphan])
  }

  @Test(arguments: [("", true), (", if: unchanged", false)])
  func `only a write without a condition can be stale`(condition: String, isStale: Bool) throws {
    let steps = "{read: paid, row: id, found: [{stop: done}]}, {write: paid, row: id\(condition)}"
    let design = WorkerDesign(topic: "dlq: true", worker: "concurrency: 2", steps: steps)
    #expect(try codes(design.text).contains(.stale) == isStale)
  }
}
