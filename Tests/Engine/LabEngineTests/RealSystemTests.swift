import EngineTesting
import Foundation
import GraphNodes
import LabTesting
import Primitives
import ProgressGraph
import Results
import Testing

@testable import Checking
@testable import LabEngine
@testable import Searching
@testable import Tracing

/// Method: designs that show one documented behaviour or one public bug report each, with the outcome that their source
/// gives; then what searches and saved runs make of instances and batches.
@Suite struct RealSystemTests {
  private static let fixtures = URL(fileURLWithPath: Repository.path("Tests/Fixtures"))

  private static let cases = ["observed", "real-systems", "reports", "rows", "settings"].flatMap { folder in
    let files = try? FileManager.default.contentsOfDirectory(atPath: fixtures.appendingPathComponent(folder).path)
    return (files ?? ["missing.yaml"]).filter { $0.hasSuffix(".yaml") }.sorted().map { "\(folder)/\($0)" }
  }

  private func design(_ file: String) throws -> (loaded: LoadedGraph, graph: Graph) {
    try graph(String(contentsOf: Self.fixtures.appendingPathComponent(file), encoding: .utf8))
  }

  @Test(arguments: Sweep.table(cases, small: 42)) func aDesignEndsAsItsSourceSays(file: String) throws {
    let (loaded, graph) = try design(file)
    #expect(!graph.scenarios.isEmpty)
    for scenario in graph.scenarios {
      let plan = try #require(Lab.plan(graph, scenario: scenario.name, faults: []))
      let run = try #require(Lab.run(loaded, plan, RunOptions()).scenarios.first)
      #expect(run.outcome == scenario.outcome, "\(scenario.name)")
      #expect(run.unstruck.isEmpty && run.isComplete, "\(scenario.name)")
    }
  }

  @Test(arguments: [
    "reports/41-old-owner-writes-last.yaml", "real-systems/03-lambda-whole-batch.yaml",
    "real-systems/10-kafka-new-group.yaml", "real-systems/20-flink-transaction-ends.yaml",
  ])
  func aSavedRunReplays(file: String) throws {
    let (loaded, graph) = try design(file)
    let plan = try #require(Lab.plan(graph, scenario: graph.scenarios[0].name, faults: []))
    let replay = Lab.replay(try #require(Lab.record(loaded, plan, RunOptions(), hashEvery: 1)))
    #expect(replay.replay?.difference == nil)
    #expect(replay.scenarios.first?.outcome == graph.scenarios[0].outcome)
  }

  private func found(_ text: String) throws -> [ViolationReport] {
    let report = Lab.check(try graph(text).loaded, CheckOptions(run: RunOptions(logs: .ideal)))
    return try #require(report.search).violations
  }

  @Test func aCheckPausesOneInstanceAndAll() throws {
    let (_, graph) = try design("reports/41-old-owner-writes-last.yaml")
    let faults = try siteTexts(of: graph)
    #expect(faults.contains { $0.hasPrefix("{pause: clerk/1, before: status") })
    #expect(faults.contains { $0.hasPrefix("{pause: clerk, before: status") })
  }

  @Test func aCheckSparesWhatIsManaged() throws {
    let faults = try siteTexts(of: design("real-systems/18-step-functions-no-retry.yaml").graph)
    #expect(faults.contains { $0.hasPrefix("{crash: bank,") })
    #expect(!faults.contains { text in ["crash", "pause", "down"].contains { text.hasPrefix("{\($0): order,") } })
  }

  @Test func theOutagesOfACheckTakeNoPositionAway() throws {
    let violations = try found(
      """
      horizon: 10m
      channels: {orders: {product: kafka, dlq: true}}
      nodes:
        web: {kind: client, do: [{publish: orders}]}
        stock: {trigger: orders, do: [{write: row, key: order_id}]}
      expect: {once: [row]}
      """)
    #expect(violations.map(\.faults).isEmpty)
  }

  /// Only the setting differs between the two designs, and no scenario tells the search what to try.
  @Test(arguments: [
    ("counts: failures, max_deliveries: 1, on_crash: %", "fail", "requeue", "after", AnomalyCode.lost, "crash"),
    ("max_hold: 1m, on_timeout: %", "stop", "continue", "before", .stuck, "slow"),
    ("late_ack: %", "accepted", "ignored", "before", .dup, "slow"),
  ])
  func aSearchTriesWhatASettingMakesDangerous(
    keys: String, risky: String, safe: String, ack: String, code: AnomalyCode, kind: String
  ) throws {
    func isShown(with value: String) throws -> Bool {
      let text = """
        horizon: 10m
        channels: {jobs: {kind: queue, \(keys.replacing("%", with: value))}}
        nodes:
          web: {kind: client, do: [{send: jobs}]}
          worker: {trigger: {jobs: {prefetch: 3}}, ack: \(ack), do: [{effect: mail}]}
        """
      let design = try graph(text).graph
      let load = "{count: \(design.usualLoad.count), every: 1ms}"
      return try siteTexts(of: design).filter { $0.hasPrefix("{\(kind): worker") }.contains { fault in
        let (loaded, graph) = try graph(text + "\nscenarios: {tried: {load: \(load), faults: [\(fault)]}}")
        let plan = try #require(Lab.plan(graph, scenario: "tried", faults: []))
        return Lab.run(loaded, plan, RunOptions()).scenarios[0].outcome.contains(code)
      }
    }
    #expect(try isShown(with: risky) && !isShown(with: safe))
  }

  private func siteTexts(of graph: Graph) throws -> [String] {
    let deployment = Deployment(graph, logs: .ideal)
    var run = Execution(deployment, load: graph.usualLoad, faults: [], seed: 1)
    var walk = FaultWalk(FaultMenu(deployment))
    var sites = walk.read(run)
    while run.advance() != nil { sites += walk.read(run) }
    return sites.map(\.offer.fault.text)
  }

  @Test func thinnedAttemptsHaveTheirRhythmAgainWhenTheOutageEnds() throws {
    let (loaded, graph) = try graph(
      """
      channels: {mails: {product: pubsub}}
      nodes:
        web: {kind: client, do: [{publish: mails}]}
        mailer: {trigger: mails, do: [{call: smtp}]}
        smtp: {do: [{effect: mail}]}
      scenarios: {night: {faults: [{down: smtp, at: 0s, for: 6h}]}}
      """)
    let plan = try #require(Lab.plan(graph, scenario: "night", faults: []))
    let run = try #require(Lab.run(loaded, plan, RunOptions()).scenarios.first)
    let mail = try #require(run.trace.first { $0.verb == .did })
    #expect(run.steps < 5_000 && mail.time < .start + .hours(6) + .milliseconds(100))
  }
}
