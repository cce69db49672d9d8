import EngineTesting
import LabTesting
import ProgressGraph
import Results
import Testing

@testable import Checking
@testable import LabEngine
@testable import Tracing

/// Method: runs of small designs that name only the product. The expected results follow from the provider's manual.
@Suite struct CloudProductTests {
  private static let burst = "load: {count: 3, every: 1ms}"

  @Test(arguments: [("function", [AnomalyCode.dup, .parked]), ("service", [.parked])])
  func `a function behind SNS fails a whole batch`(kind: String, expected: [AnomalyCode]) throws {
    let scenario = "\(Self.burst), faults: [{poison: sorter/label, nth: 2}]"
    #expect(try run(sorter("sns_sqs, dlq: true", kind: kind), scenario).outcome == expected)
  }

  @Test(arguments: [("", true), (", keeps_age: false", false)])
  func `a dead letter behind SNS keeps its age`(keys: String, isLost: Bool) throws {
    let design = """
      horizon: 30m
      channels:
        scans: {product: sns_sqs, dlq: rejects\(keys)}
        rejects: {product: sqs, retention: 1h}
      nodes:
        gate: {kind: client, do: [{publish: scans}]}
        sorter: {trigger: scans, do: [{effect: label}]}
      """
    let scenario = "faults: [{down: sorter, at: 0s, for: 2h}, {poison: sorter/label}]"
    #expect(try run(design, scenario).outcome.contains(.lost) == isLost)
  }

  @Test(arguments: [("sns_http", "14s", "16s"), ("eventbridge", "4s", "6s")])
  func `a slow endpoint is called again`(product: String, quick: String, slow: String) throws {
    #expect(try run(sorter(product, kind: "service", takes: quick)).outcome.isEmpty)
    #expect(try run(sorter(product, kind: "service", takes: slow)).outcome == [.dup])
  }

  @Test(arguments: ["eventbridge", "kinesis, start: earliest", "dynamodb_streams, start: earliest"])
  func `only its own timeout limits a function`(product: String) throws {
    #expect(try run(sorter(product, kind: "function", takes: "6m")).outcome.isEmpty)
  }

  @Test(arguments: [
    ("function", "{down: printer, at: 0s, for: 10s}", [AnomalyCode.lost]),
    ("service", "{down: printer, at: 0s, for: 10s}", []),
    ("function", "{crash: sorter, before: printer, nth: 2}", [.dup]),
  ])
  func `an Azure function skips a batch after an error, and repeats it after a crash`(
    kind: String, fault: String, expected: [AnomalyCode]
  ) throws {
    let design = """
      channels: {scans: {product: eventhubs, partitions: 1}}
      nodes:
        gate: {kind: client, do: [{publish: scans}]}
        sorter: {kind: \(kind), trigger: {scans: {commit: batch}}, do: [{call: printer}]}
        printer: {do: [{effect: label}]}
      """
    #expect(try run(design, "\(Self.burst), faults: [\(fault)]").outcome == expected)
  }

  @Test(
    arguments: [
      ("none", "{tx: [{write: item}, {publish: changes}]}"),
      ("transactional", "{write: item}, {publish: changes}"),
      ("idempotent", "{write: item}, {publish: changes}"),
      ("durable", "{tx: [{write: item}, {publish: changes}]}"),
      ("durable", "{tx: [{write: item, key: id}, {publish: changes}], dedup: false}"),
    ], ["{drop: changes -> store}", "{drop: store -> app}"])
  func `one commit is one record of a table's stream`(store: (work: String, steps: String), fault: String) throws {
    let scenario = "faults: [\(fault)], effects: {item: 1, entry: 1}"
    #expect(try run(table(work: store.work, store.steps), scenario).mismatches.isEmpty)
  }

  @Test(arguments: [
    ("none", "{tx: [{write: item}, {publish: changes}], dedup: false}", "{drop: store -> app}"),
    ("idempotent", "{tx: [{write: item}, {publish: changes}], dedup: false}", "{drop: store -> app}"),
    ("idempotent", "{write: item, key: uuid}, {publish: changes}", "{drop: store -> app}"),
    ("transactional, dedup_window: 100ms", "{write: item}, {publish: changes}", "{drop: store -> app}"),
    ("durable", "{tx: [{write: item}, {publish: changes}], dedup: false}", "{crash: store, during: tx}"),
  ])
  func `two commits are never one record`(work: String, steps: String, fault: String) throws {
    let design = table(work: work, steps) + "\nexpect: {once: [entry]}"
    let run = try run(design, "faults: [\(fault)], effects: {item: 2}")
    #expect(run.mismatches.isEmpty && run.outcome == [.dup] && !run.passed)
  }

  private func table(work: String, _ steps: String) -> String {
    """
    channels: {changes: {product: dynamodb_streams, start: earliest}}
    nodes:
      app: {kind: client, do: [{call: store, key: id, retry: 3}]}
      store: {work: \(work), do: [\(steps)]}
      audit: {work: transactional, trigger: changes, do: [{write: entry}]}
    """
  }

  private func sorter(_ product: String, kind: String, takes: String = "1s") -> String {
    """
    channels: {scans: {product: \(product)}}
    nodes:
      gate: {kind: client, do: [{publish: scans}]}
      sorter: {kind: \(kind), trigger: scans, do: [{compute: route, takes: \(takes)}, {effect: label}]}
    """
  }

  private func run(_ design: String, _ scenario: String = "faults: []") throws -> ScenarioReport {
    let (loaded, graph) = try graph(design + "\nscenarios: {tried: {\(scenario)}}")
    let plan = try #require(Lab.plan(graph, scenario: "tried", faults: []))
    let run = try #require(Lab.run(loaded, plan, RunOptions()).scenarios.first)
    #expect(run.unstruck.isEmpty)
    return run
  }
}
