import CouplingRuns
import LabEngine
import LabTesting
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
      .dup, WorkerDesign(topic: "dlq: true", worker: "kind: stream, state: %", steps: "{write: count, key: id}"),
      "kept", "rewound"
    ),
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
    withKnownIssue("the search has no outage before a subscriber's first position") {
      #expect(exposed.contains(code))
    } when: {
      bad == "latest"
    }
    // A record that is stored twice repeats the write of any stream job. `RepeatGridTests` tells the two states apart.
    #expect(safe.contains(code) == (good == "rewound"))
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
