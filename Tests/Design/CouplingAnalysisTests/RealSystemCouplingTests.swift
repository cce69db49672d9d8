import CouplingAnalysis
import LabTesting
import Primitives
import ProgressGraph
import Testing

/// Method: times that are added up by hand.
@Suite struct RealSystemCouplingTests {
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

  @Test(arguments: Sweep.table(1...200 as ClosedRange<UInt64>, small: 66)) func workReachesEveryRandomSystem(
    seed: UInt64
  ) throws {
    #expect(try !coupling(RandomSystem.text(seed: seed)).exposure.effects.isEmpty)
  }
}
