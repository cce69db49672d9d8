import ClusterModel
import GraphNodes
import MachineContract
import Primitives
import ProgressGraph
import Results
import Simulation

@testable import LabEngine
@testable import Properties

/// What both judges say about one run.
struct Verdicts {
  typealias Violations = [String: [ReferenceJudge.Violation]]

  /// The reference at the first rest.
  let reference: ReferenceJudge
  /// The product's verdicts.
  let expectations: [ExpectationReport]
  let anomalies: [AnomalyReport]
  /// The reference's, by expectation: those of the first rest, then those that are left after the recovery.
  private(set) var violations: Violations
  private(set) var hasRecovery = false

  /// Nil for a run that is too long.
  init?(_ run: RandomRun) {
    guard let report = run.report() else { return nil }
    var execution = Execution(run.deployment, load: run.plan.load, faults: run.plan.faults, seed: run.seed)
    var table = OutcomeTable(run.deployment.graph)
    func finish() {
      while execution.advance(pace: { .goOn }) != nil {
        for event in execution.simulator.events {
          if case .crashed(let machine, _, _) = event { table.crash(machine) }
          guard case .observed(let machine, let observation) = event else { continue }
          table.read(observation, from: machine, at: execution.simulator.now)
        }
      }
      table.lostByLogs = execution.facts.missing
    }
    execution.recoveryMode = .never
    finish()
    let injected = run.plan.faults.filter { !execution.unstruck.contains($0) }
    let first = ReferenceJudge(table: table, faults: injected, sharedFields: run.plan.load.same)
    (reference, expectations, anomalies) = (first, report.expectations, report.scenarios[0].anomalies)
    let names = report.expectations.map(\.name)
    violations = Self.violations(of: names, by: first, in: execution)
    // Either judge may ask for the recovery, so that each is also tested where only the other sees pending work.
    let judgement = execution.judgement
    hasRecovery =
      judgement.needsRecovery || violations.values.joined().contains { $0.excuse == .parked || $0.excuse == .waiting }
    guard hasRecovery else { return }
    execution.recovery = Boxed(
      wrappedValue: RecoveryState(
        stage: .notBegun(isConfirmed: false), step: execution.simulator.steps, rest: execution.rest,
        judgement: judgement))
    execution.recoveryMode = .always
    execution.beginRecovery()
    finish()
    let last = ReferenceJudge(table: table, faults: injected, sharedFields: run.plan.load.same, first: first.table)
    violations.merge(Self.violations(of: names, by: last, in: execution), uniquingKeysWith: +)
  }

  private static func violations(of names: [String], by judge: ReferenceJudge, in run: Execution) -> Violations {
    guard judge.graph.rows.isEmpty else { return judge.violationsOfRows() }
    var violations = judge.violationsOfEffects()
    let anomalies = run.judge.presentVerdict(settled: true, facts: run.facts, waits: nil).anomalies
    let findings = anomalies.map { $0.report(in: judge.graph) }.map { anomaly in
      ReferenceJudge.Finding(
        anomaly: anomaly, root: judge.roots.first { anomaly.key.hasSuffix("-\($0 & 0xFFFF)") } ?? 0,
        reason: anomaly.account?.reason.rawValue)
    }
    for name in names where violations[name] == nil { violations[name] = judge.violations(of: name, among: findings) }
    return violations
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
