import ClusterModel
import GraphNodes
import LabEngine
import ProgressGraph
import Properties
import Results
import Simulation

/// What both judges say about one run.
struct Verdicts {
  let reference: ReferenceJudge
  /// The product's verdicts.
  let expectations: [ExpectationReport]
  let anomalies: [AnomalyReport]
  /// The reference's, by expectation.
  private(set) var violations: [String: [ReferenceJudge.Violation]]

  /// Nil for a run that is too long.
  init?(_ run: RandomRun) {
    guard let report = run.report() else { return nil }
    var execution = Execution(run.deployment, load: run.plan.load, faults: run.plan.faults, seed: run.seed)
    var table = OutcomeTable(run.deployment.graph)
    while execution.advance() != nil {
      for event in execution.simulator.events {
        if case .crashed(let machine, _, _) = event { table.crash(machine) }
        guard case .observed(let machine, let observation) = event else { continue }
        table.read(observation, from: machine, at: execution.simulator.now)
      }
    }
    table.lostByLogs = execution.facts.missing
    let injected = run.plan.faults.filter { !execution.unstruck.contains($0) }
    reference = ReferenceJudge(table: table, faults: injected, sharedFields: run.plan.load.same)
    expectations = report.expectations
    anomalies = report.scenarios[0].anomalies
    guard run.graph.rows.isEmpty else {
      violations = reference.violationsOfRows()
      return
    }
    violations = reference.violationsOfEffects()
    let roots = reference.roots
    let findings = anomalies.map { anomaly in
      ReferenceJudge.Finding(
        anomaly: anomaly, root: roots.first { anomaly.key.hasSuffix("-\($0 & 0xFFFF)") } ?? 0,
        reason: anomaly.account?.reason.rawValue)
    }
    for name in expectations.map(\.name) where violations[name] == nil {
      violations[name] = reference.violations(of: name, among: findings)
    }
  }

  /// One line for each expectation that the judges disagree on, or that only one of them knows.
  var disagreements: [String] {
    Set(expectations.map(\.name) + violations.keys).sorted().compactMap { name in
      guard let found = violations[name] else { return "\(name): unknown to the reference" }
      let isBroken = found.contains { $0.excuse == nil }
      guard isBroken != expectations.contains(where: { $0.name == name && $0.isBroken }) else { return nil }
      let reasons = Set(found.map { $0.reason + ($0.excuse.map { " (\($0))" } ?? "") }).sorted()
      return "\(name): \(isBroken ? "product holds, reference broken" : "product broken, reference holds") \(reasons)"
    }
  }
}
