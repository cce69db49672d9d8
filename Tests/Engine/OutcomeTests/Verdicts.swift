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

  /// Until the first rest.
  let trace: RunTrace
  /// The reference at the first rest.
  let reference: ReferenceJudge
  /// The product's verdicts.
  let expectations: [ExpectationReport]
  let anomalies: [AnomalyReport]
  let requests: [RequestReport]
  /// The reference's, by expectation: those of the first rest, then those that are left after the recovery.
  private(set) var violations: Violations
  /// The reference after the recovery, if there was one.
  private var recovered: ReferenceJudge?
  var hasRecovery: Bool { recovered != nil }

  /// Nil for a run that is too long.
  init?(_ run: RandomRun) {
    guard let report = run.report() else { return nil }
    var execution = Execution(run.deployment, load: run.plan.load, faults: run.plan.faults, seed: run.seed)
    var trace = RunTrace(design: GraphIndex(run.deployment.graph))
    func finish() {
      while trace.advance(&execution) {}
      trace.lostByLogs = execution.facts.missing
    }
    execution.recoveryMode = .never
    finish()
    self.trace = trace
    let injected = run.plan.faults.filter { !execution.unstruck.contains($0) }
    let judgement = execution.judgement
    var first = ReferenceJudge(tables: trace.tables, faults: injected, sharedFields: run.plan.load.same)
    first.codes = Self.codes(in: execution)
    requests = report.scenarios[0].requests
    (reference, expectations, anomalies) = (first, report.expectations, report.scenarios[0].anomalies)
    let names = report.expectations.map(\.name)
    violations = Self.violations(of: names, by: first, in: execution)
    // Either judge may ask for the recovery, so that each is also tested where only the other sees pending work.
    let needsRecovery =
      judgement.needsRecovery || violations.values.joined().contains { $0.excuse == .parked || $0.excuse == .waiting }
    guard
      needsRecovery || first.requests.contains(where: { first.graph.rows.isEmpty && first.result(of: $0) == .parked })
    else { return }
    execution.recovery = Boxed(
      wrappedValue: RecoveryState(
        stage: .notBegun(isConfirmed: false), step: execution.simulator.steps, rest: execution.rest,
        judgement: judgement))
    execution.recoveryMode = .always
    execution.beginRecovery()
    finish()
    var last = ReferenceJudge(
      tables: trace.tables, faults: injected, sharedFields: run.plan.load.same, first: first.table)
    last.codes = Self.codes(in: execution)
    recovered = last
    violations.merge(Self.violations(of: names, by: last, in: execution), uniquingKeysWith: +)
  }

  private static func codes(in run: Execution) -> [UInt64: [AnomalyCode]] {
    let anomalies = run.judge.presentVerdict(settled: true, facts: run.facts, waits: nil).anomalies
    return Dictionary(grouping: anomalies, by: \.root).mapValues { $0.map(\.code) }
  }

  private static func violations(of names: [String], by judge: ReferenceJudge, in run: Execution) -> Violations {
    let hasRows = !judge.graph.rows.isEmpty
    var violations: Violations = [:]
    for part in judge.parts {
      violations.merge(hasRows ? part.violationsOfRows() : part.violationsOfEffects(), uniquingKeysWith: +)
    }
    if hasRows { return violations }
    violations.merge(judge.violationsOfMoments(), uniquingKeysWith: +)
    let anomalies = run.judge.presentVerdict(settled: true, facts: run.facts, waits: nil).anomalies
    let findings = anomalies.map { anomaly in
      let report = anomaly.report(in: judge.graph)
      return ReferenceJudge.Finding(anomaly: report, root: anomaly.root, reason: report.account?.reason.rawValue)
    }
    for name in names where violations[name] == nil { violations[name] = judge.violations(of: name, among: findings) }
    return violations
  }

  /// A line if the judges disagree on a request: its result, its acceptance, or whether the recovery gets it done.
  var resultDisagreements: [String] {
    func words(_ result: RequestResult, isAccepted: Bool, second: RequestResult?) -> String {
      result.rawValue + (isAccepted ? "" : " unaccepted") + (result == .parked && second == .done ? " then done" : "")
    }
    let product = requests.flatMap {
      repeatElement(words($0.result, isAccepted: $0.isAccepted, second: $0.recovery?.result), count: $0.count)
    }.sorted()
    let expected = reference.requests.map {
      words(reference.result(of: $0), isAccepted: reference.isAccepted($0), second: recovered?.result(of: $0))
    }.sorted()
    guard product != expected else { return [] }
    let open = Set(
      reference.requests.flatMap(reference.openWork).map { "\($0.state) in \(reference.node($0.holder).name)" })
    return ["results: product \(product) lacks \(requests.map(\.missing)), reference \(expected) \(open.sorted())"]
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
