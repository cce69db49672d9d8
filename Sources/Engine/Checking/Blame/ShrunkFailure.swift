import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Searching
import Simulation
import Tracing

/// The run of one violation without the faults and holds that it does not need, and what replays of it show.
final class ShrunkFailure {
  let violation: ViolationReport
  private(set) var plan: RunPlan
  private(set) var finding: SearchTally.Finding
  private(set) var anomalies: [Anomaly] = []
  private(set) var requests: [RequestGroup] = []
  private(set) var trace: [TraceEvent] = []
  /// The design as its file has it, which is what an edit starts from.
  private let design: Graph
  private let deployment: Deployment
  private let options: RunOptions
  private let pace: () -> Pace

  /// With more forced choices than this, they are only dropped all together.
  private static let mostChoicesTried = 12

  /// Nil if its faults and seed do not lead to it again, or `pace` has stopped it.
  init?(
    _ violation: ViolationReport, of design: Graph, _ deployment: Deployment, _ options: RunOptions,
    pace: @escaping () -> Pace
  ) {
    let options = RunOptions(seed: violation.seed ?? options.seed, logs: options.logs)
    guard violation.path == nil, let plan = Lab.plan(repeating: violation, in: design),
      let finding = Self.replay(plan, on: deployment, options, pace)?.finding(violation, in: deployment.graph)
    else { return nil }
    (self.violation, self.plan, self.finding) = (violation, plan, finding)
    (self.design, self.deployment, self.options, self.pace) = (design, deployment, options, pace)
    dropNeedlessFaults()
    let run = Lab.execute(deployment, self.plan, options, recording: true, fewRounds: true, pace: pace)
    guard let judgement = run.judgement else { return nil }
    (anomalies, requests, trace) = (judgement.anomalies, judgement.requests, run.trace)
  }

  var faults: [Fault] { plan.faults.filter { !$0.kind.isHold } }
  var holds: [Fault] { plan.faults.filter(\.kind.isHold) }
  var root: UInt64? { finding.anomaly?.root ?? finding.failure?.root }

  /// True if the same faults strike in the edited design, and no longer do this kind of damage.
  func passes(with edit: (inout Graph) -> Void) -> Bool {
    var edited = design
    edit(&edited)
    let changed = Deployment(edited, logs: options.logs.deployed)
    guard let replay = Self.replay(plan, on: changed, options, pace), replay.hasAllFaults else { return false }
    // The same missing effect can be reported under another code.
    return !replay.findings.contains { other in
      (other.code == .dup) == (finding.code == .dup)
        && other.expectations.contains(where: finding.expectations.contains)
    }
  }

  /// True if the failure is gone with these choices.
  func passes(choosing choices: ForcedChoices) -> Bool {
    var other = plan
    other.choices = choices
    return Self.replay(other, on: deployment, options, pace).map { shown(by: $0) == nil } ?? false
  }

  /// The shortest options that repeat this very run.
  var specification: RunSpecification {
    var run = RunSpecification(violation)
    run.faults = plan.faults.map(FaultText(graph: deployment.graph).named)
    let ordinals = plan.choices.entries.map(\.ordinal)
    guard !ordinals.isEmpty, let steps = Self.replay(plan, on: deployment, options, pace)?.steps else { return run }
    var least = plan
    let singles = (2...Self.mostChoicesTried).contains(ordinals.count) ? ordinals.reversed().map { [$0] } : []
    for dropped in [ordinals] + singles where !least.choices.entries.isEmpty {
      var fewer = least
      for ordinal in dropped { fewer.choices[ordinal] = nil }
      // Another branch could fail for another reason, and would seldom take as many steps.
      guard let replay = Self.replay(fewer, on: deployment, options, pace), replay.steps == steps else { continue }
      if shown(by: replay) != nil { least = fewer }
    }
    run.choices = least.choices
    return run
  }

  private func dropNeedlessFaults() {
    for fault in faults + holds {
      guard let position = plan.faults.firstIndex(of: fault) else { continue }
      var fewer = plan
      fewer.faults.remove(at: position)
      guard let replay = Self.replay(fewer, on: deployment, options, pace), replay.hasAllFaults,
        let same = shown(by: replay)
      else { continue }
      (plan, finding) = (fewer, same)
    }
  }

  /// The same failure, if it still breaks one of the same expectations.
  private func shown(by replay: Replay) -> SearchTally.Finding? {
    let same = replay.finding(violation, in: deployment.graph)
    return same?.expectations.contains(where: finding.expectations.contains) == true ? same : nil
  }

  private static func replay(_ plan: RunPlan, on deployment: Deployment, _ options: RunOptions, _ pace: () -> Pace)
    -> Replay?
  {
    var run = Execution(deployment, load: plan.load, faults: plan.faults, choices: plan.choices, seed: options.seed)
    run.finishSkippingLoops(pace: pace)
    guard !run.isStopped else { return nil }
    return Replay(
      findings: SearchTally.findings(in: run.judgement), steps: run.simulator.steps,
      hasAllFaults: run.unstruck.allSatisfy(\.kind.isHold))
  }
}

private struct Replay {
  let findings: [SearchTally.Finding]
  let steps: Int
  let hasAllFaults: Bool

  func finding(_ violation: ViolationReport, in graph: Graph) -> SearchTally.Finding? {
    findings.first { $0.isReported(as: violation, in: graph) }
  }
}

extension SearchTally.Finding {
  func isReported(as violation: ViolationReport, in graph: Graph) -> Bool {
    code == violation.code && (anomaly == nil) == violation.isCleanFailure && breaksRidesOut == violation.breaksRidesOut
      && subject(in: graph) == violation.subject
  }
}
