import CouplingAnalysis
import LabTesting
import Primitives
import ProgressGraph
import Testing

/// Method: the forecast for two values of one setting, and times that are added up by hand.
@Suite struct RealSystemCouplingTests {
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
    (.orphan, WorkerDesign(steps: "{signal: go}, {wait: go, timeout: 1s, early: %}"), "dropped", "kept"),
    (.parked, WorkerDesign(jobs: "kind: queue", reader: "dlq: %"), "true", "false"),
    (.parked, WorkerDesign(jobs: "kind: queue", worker: "engine: %"), "restate", "temporal"),
    (.saga, WorkerDesign(worker: "engine: %"), "dbos", "temporal"),
    (.stuck, WorkerDesign(jobs: "kind: queue, dlq: true, lease: %"), "forever", "1m"),
    (.stuck, WorkerDesign(jobs: "kind: queue, dlq: true, counts: %"), "crashes", "all"),
    (.stuck, WorkerDesign(steps: "{call: bank, timeout: %}"), "none", "1s"),
  ]

  @Test(arguments: causes) func aCauseIsForetold(code: AnomalyCode, design: WorkerDesign, bad: String, good: String)
    throws
  {
    let (exposed, safe) = design.versions(bad, good)
    #expect(try coupling(exposed).exposure.forecast.contains(code))
    #expect(try !coupling(safe).exposure.forecast.contains(code))
  }

  private func work(_ call: String, by worker: String = "team: shop") throws -> SimDuration? {
    let design = WorkerDesign(
      worker: "latency: 0s, \(worker)", steps: "{call: bank, \(call)}", rest: "bank: {do: [{wait: go}]}")
    let report = try coupling(design.text)
    return report.slowest.work(of: try report.node("worker"), in: report.graph)
  }

  @Test func waitsAreCappedAndOneFallbackRuns() throws {
    #expect(try work("retry: 3, backoff: 1s, factor: 3, max_backoff: 5s") == .seconds(4 + 1 + 3 + 5))
    #expect(try work("retry: 9, backoff: 1s", by: "work: durable") == .seconds(10 + 127 + 200))
    #expect(try work("timeout: 2s", by: "engine: restate") == .seconds(2))
    #expect(try work("on_error: {timeout: [{wait: 5s}], refused: [{wait: 7s}]}") == .seconds(8))
    #expect(try work("timeout: none, retry: 2") == nil)
    #expect(try work("retry: 80") == nil)
  }

  @Test func workComesBackAfterHoldsAndBackoffs() throws {
    func horizon(_ settings: String) throws -> SimDuration? {
      let report = try coupling(
        WorkerDesign(jobs: "kind: queue, retention: 1h, \(settings)", reader: "max_deliveries: 3").text)
      return try report.redrive[report.graph[report.node("worker")].handlers[0]]
    }
    #expect(try horizon("max_hold: 1m, backoff: [5s, 7s]") == .seconds(180 + 12))
    #expect(try horizon("lease: forever") == .hours(1))
  }

  @Test func workFlowsThroughSubscriptionsAndDeadLetters() throws {
    let design = WorkerDesign(
      jobs: "kind: queue, from: events", reader: "dlq: bad", sender: "publish: events",
      channel: "events: topic\n  bad: queue", rest: "ops: {trigger: bad, do: [{write: ticket}]}")
    let report = try coupling(design.text)
    let graph = report.graph
    let edges = graph.edges().map { "\(graph.name(of: $0.from))>\(graph.name(of: $0.to))" }
    #expect(edges.sorted() == ["bad>ops", "events>jobs", "jobs>bad", "jobs>worker", "web>events"])
    #expect(graph.handlerIDs.allSatisfy(report.wiring.index.isTriggered))
    #expect(report.exposure.effects.map(\.name) == ["mail", "ticket"])
    #expect(try report.names(report.delayed.lagging(behind: report.node("web"))) == ["worker"])
  }

  @Test func aBatchThatReturnsIsTriedWithTwoRecords() throws {
    let (whole, single) = WorkerDesign(reader: "batch: 9, partial: %").versions("all", "record")
    #expect(try [whole, single].map { try coupling($0).graph.usualLoad.count } == [2, 1])
  }

  @Test(arguments: 1...200 as ClosedRange<UInt64>) func workReachesEveryRandomSystem(seed: UInt64) throws {
    #expect(try !coupling(RandomSystem.text(seed: seed)).exposure.effects.isEmpty)
  }
}
