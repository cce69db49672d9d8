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
  private static let designs = (FileManager.default.subpaths(atPath: Repository.path("Graphs")) ?? [])
    .filter { $0.hasSuffix(".yaml") }.sorted()

  @Test(arguments: Sweep.sample(designs))
  func `spans show what the run did`(_ file: String) throws {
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
  }

  private func mistakes(in bytes: [UInt8], of run: ScenarioReport, _ loaded: LoadedGraph) throws -> [String] {
    let system = try observe(loaded, bytes, isComplete: true)
    let findings = system.report.findings.filter { $0.severity != .note }
    var mistakes = findings.filter { finding in
      if let code = AnomalyCode(rawValue: finding.code) { return !run.outcome.contains(code) }
      // That an attempt outlasted its lease is true of such a run, and the cause of its redelivery.
      return !finding.message.contains("hold a message") || run.faults.isEmpty && run.outcome.isEmpty
    }.map { "\($0.severity) \($0.code): \($0.message)" }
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

  /// True if the report says that a protected step with this effect was repeated.
  private func isAskedAgain(_ effect: String, _ system: ObservedSystem, _ loaded: LoadedGraph) -> Bool {
    guard let graph = loaded.graph else { return false }
    let labels = [effect] + graph.steps.filter { $0.verb.event.map { graph[$0] } == effect }.map(\.label)
    return labels.contains { system.gaps.contains("/\($0)`: asked again") }
  }
}
