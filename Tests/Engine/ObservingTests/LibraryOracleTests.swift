import Checking
import Foundation
import Interchange
import LabEngine
import LabTesting
import ProgressGraph
import Results
import SpanChecking
import Testing
import Tracing

/// Method: the simulator is the oracle. Each scenario of the library is exported as spans in each style, and observed.
@Suite struct LibraryOracleTests {
  @Test func `spans show what the run did`() {
    Law.check(Sweep.sample(Repository.designs), minimumPercent: 50) { file in
      let text = try #require(TextFile.read(Repository.path("Graphs/" + file)))
      let loaded = Lab.load(Array(text.utf8), file: file)
      let graph = try #require(loaded.graph)
      for scenario in graph.scenarios {
        let plan = try #require(Lab.plan(graph, scenario: scenario.name, faults: []))
        let run = Lab.run(loaded, plan, RunOptions(), isTold: false).scenarios[0]
        // The styles differ in how they join messages, which a large load does not test any better.
        for style in plan.load.count > 100 ? [.parent] : SpanStyle.allCases {
          let bytes = OTLPExport.bytes(of: loaded, plan, RunOptions(), style: style)
          let mistakes = try mistakes(in: bytes, of: run, loaded)
          #expect(mistakes.isEmpty, "\(file) \(scenario.name) \(style): \(mistakes)")
        }
      }
      return graph.scenarios.isEmpty ? .skipped("no scenario") : .checked
    }
  }

  @Test(arguments: [("", []), ("{drop: api/mail}", ["DUP mail"]), ("{crash: api, before: mail}", [])])
  func `the spans of a task fit the design, and observe says that it cannot judge its loss`(
    fault: String, errors: [String]
  ) throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: api}]}
        api: {do: [{do: [{compute: 2s}, {effect: mail}], await: false, retry: 1}, {write: order}]}
      expect: {once: [mail]}
      scenarios: {run: {faults: [\(fault)]}}
      """
    let loaded = Lab.load(Array(text.utf8), file: "task.yaml")
    let graph = try #require(loaded.graph)
    let plan = try #require(Lab.plan(graph, scenario: "run", faults: []))
    let observed = try observe(
      loaded, OTLPExport.bytes(of: loaded, plan, RunOptions(), style: .parent), isComplete: true)
    #expect(observed.errors.isSubset(of: errors), "\(observed.findings)")
    #expect(observed.gaps.contains("background task") && observed.verdict != .pass)
  }

  @Test(arguments: [("{delay: changes -> indexer, by: 5s}", false), ("{crash: indexer, before: indexed}", true)])
  func `a group without its versioned write is an error only if no attempt succeeded`(fault: String, isError: Bool)
    throws
  {
    let text = """
      channels: {changes: queue}
      nodes:
        editor: {kind: client, do: [{call: app}]}
        app: {do: [{write: document, key: doc_id, version: edit_id}, {send: changes}]}
        indexer: {trigger: changes, ack: before, concurrency: 2, do: [{write: indexed, key: doc_id, version: edit_id}]}
      expect: {all_or_none: [[document, indexed]]}
      scenarios:
        edits: {load: {count: 2, every: 2s, same: [doc_id]}, faults: [\(fault)]}
      """
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let graph = try #require(loaded.graph)
    let plan = try #require(Lab.plan(graph, scenario: "edits", faults: []))
    let system = try observe(loaded, OTLPExport.bytes(of: loaded, plan, RunOptions(), style: .parent), isComplete: true)
    let finding = try #require(system.report.findings.first { $0.code == "SAGA" })
    #expect(finding.severity == (isError ? .error : .warning))
    #expect(system.verdict == (isError ? .fail : .inconclusive))
  }

  @Test(arguments: ["{effect: charge, key: part_id}", "{call: pay, key: part_id}"])
  func `each item has its own value in the spans`(step: String) throws {
    let text = """
      nodes:
        web: {kind: client, do: [{call: order}]}
        order: {do: [{each: 2, by: part_id, do: [\(step)]}]}
        \(step.contains("pay") ? "pay: {do: [{effect: charge}]}" : "")
      expect: {once: [charge]}
      scenarios: {plain: {}}
      """
    let loaded = Lab.load(Array(text.utf8), file: "design.yaml")
    let graph = try #require(loaded.graph)
    let plan = try #require(Lab.plan(graph, scenario: "plain", faults: []))
    let bytes = OTLPExport.bytes(of: loaded, plan, RunOptions(), style: .parent)
    #expect(["part-1.1", "part-1.2"].allSatisfy { String(decoding: bytes, as: UTF8.self).contains($0) })
    #expect(try observe(loaded, bytes, isComplete: true).errors.isEmpty)
  }

  private func mistakes(in bytes: [UInt8], of run: ScenarioReport, _ loaded: LoadedGraph) throws -> [String] {
    let system = try observe(loaded, bytes, isComplete: true)
    let findings = system.report.findings.filter { $0.severity != .note }
    var mistakes = findings.filter { !isJustified($0, by: run, loaded) }.map {
      "\($0.severity) \($0.code): \($0.message)"
    }
    let doubled = findings.filter { $0.code == "DUP" }.flatMap { [$0.subject] + $0.names }
    for subject in Set(run.anomalies.filter { $0.code == .dup }.map(\.subject)).sorted()
    where !doubled.contains(subject) && !isAskedAgain(subject, system, loaded) {
      mistakes.append("missed DUP of \(subject)")
    }
    let errors = try observe(loaded, bytes).errors
    for seed in 0..<(bytes.count > 200_000 ? 1 : 4) as Range<UInt64> {
      let damaged = try observe(loaded, bytes, damage: Damage(seed: seed, droppedPercent: 5 + 10 * seed))
      mistakes += damaged.errors.subtracting(errors).sorted().map { "new error \($0) with seed \(seed)" }
    }
    return mistakes
  }

  private func isJustified(_ finding: Diagnostic, by run: ScenarioReport, _ loaded: LoadedGraph) -> Bool {
    if let code = AnomalyCode(rawValue: finding.code) {
      // Unlike `outcome`, the spans and the anomalies include the recovery.
      if run.outcome.contains(code) || run.anomalies.contains(where: { $0.code == code }) { return true }
      guard code == .saga, finding.severity == .warning, let graph = loaded.graph else { return false }
      let versioned = graph.steps.filter { $0.verb.version != nil }.compactMap(\.effect)
      return graph.expectations.allOrNone.joined().contains(where: versioned.contains)
    }
    // A redrive adds deliveries.
    if finding.message.contains("delivered a message") {
      return run.outcome.contains(.parked) && run.recoveryStep != nil
    }
    // That an attempt outlasted its lease is true of such a run, and the cause of its redelivery.
    return finding.message.contains("hold a message") && !(run.faults.isEmpty && run.outcome.isEmpty)
  }

  /// True if the report says that a protected step with this effect was repeated.
  private func isAskedAgain(_ effect: String, _ system: ObservedSystem, _ loaded: LoadedGraph) -> Bool {
    guard let graph = loaded.graph else { return false }
    let labels = [effect] + graph.steps.filter { $0.verb.event.map { graph[$0] } == effect }.map(\.label)
    return labels.contains { system.gaps.contains("/\($0)`: asked again") }
  }
}
