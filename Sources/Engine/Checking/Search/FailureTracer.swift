import GraphNodes
package import LabEngine
import Primitives
import ProgressGraph
import Properties
package import Results
import Searching
import Tracing

/// Repeats the failing runs of a check to record their traces. The check itself records none, as few are printed.
package struct FailureTracer {
  /// Whether only a `Story` is wanted: that of the shrunk run, with a few rounds of an endless redelivery.
  package var isBrief = false
  private let loaded: LoadedGraph
  private let runs: RepeatedRuns
  private let options: RunOptions
  private var places: TracePlaces

  private var deployment: Deployment { runs.deployment }

  /// Nil for a design that could not be read.
  package init?(_ loaded: LoadedGraph, _ options: RunOptions) {
    guard let graph = loaded.graph else { return nil }
    self.loaded = loaded
    self.options = options
    runs = RepeatedRuns(on: Deployment(graph, logs: options.logs.deployed))
    places = TracePlaces(loaded)
  }

  /// Adds the traces that the report lacks, until `pace` says stop.
  ///
  /// - Parameters:
  ///   - violations: positions among those of the search; nil for all.
  ///   - scenarios: positions too. Those that passed are never traced.
  package mutating func trace(
    violations: [Int]? = nil, scenarios: [Int]? = nil, in report: inout GraphReport, pace: () -> Pace
  ) {
    let found = report.search?.violations ?? []
    for position in violations ?? Array(found.indices) where found[position].trace.isEmpty {
      guard pace() == .goOn else { return }
      report.search?.violations[position] = traced(found[position], pace: pace)
    }
    for position in scenarios ?? Array(report.scenarios.indices) {
      trace(&report.scenarios[position], pace: pace)
    }
  }

  private mutating func trace(_ scenario: inout ScenarioReport, pace: () -> Pace) {
    guard !scenario.passed, scenario.trace.isEmpty, scenario.overloadSpan == nil,
      let plan = Lab.plan(deployment.graph, scenario: scenario.name, faults: []), plan.isReadable,
      let run = runs.record(plan, options, fewRounds: isBrief, pace: pace)
    else { return }
    scenario.trace = places.located(run.trace)
    guard let position = scenario.decisiveAnomaly else { return }
    let necessary = RunRecipe(plan: plan)
      .necessaryFaults(for: scenario.anomalies[position].failure, in: deployment, seed: options.seed, pace: pace)
    scenario.anomalies[position].origin?.necessaryFaults = necessary
  }

  mutating func traced(_ found: ViolationReport, pace: () -> Pace) -> ViolationReport {
    let graph = deployment.graph
    var violation = found
    if let path = found.path {
      let load = graph.usualLoad(sharingNamed: found.same, starts: found.starts)
      violation.trace = places.located(Lab.trace(of: path, in: deployment, load: load))
      return violation
    }
    guard let plan = Lab.plan(of: isBrief ? found.shrunk : found, in: loaded) else { return found }
    // The report of a duplicate says how often the effect was applied.
    let fewRounds = isBrief && found.code != .dup
    let options = RunOptions(seed: found.seed ?? options.seed, logs: options.logs)
    guard let run = runs.record(plan, options, fewRounds: fewRounds, pace: pace) else { return found }
    violation.trace = places.located(run.trace)
    // The violation may describe the run before it was shrunk, and has the expectations of all runs that show it.
    let shown = SearchTally.findings(in: run.judgement).first { $0.isReported(as: found, in: graph) }
    guard let shown, found.isEvidence != true else { return violation }
    violation.describe(shown, in: graph)
    let broken = shown.expectations.map { $0.name(in: graph) }
    if broken.count != found.expectations.count { violation.brokenHere = broken }
    return violation
  }
}
