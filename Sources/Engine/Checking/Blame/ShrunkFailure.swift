import Explaining
import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results
import Searching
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
  private let runs: RepeatedRuns
  private let options: RunOptions
  private let pace: () -> Pace

  /// With more forced choices than this, they are only dropped all together.
  private static let mostChoicesTried = 12

  /// Nil if its faults and seed do not lead to it again, or `pace` has stopped it.
  init?(
    _ violation: ViolationReport, of design: Graph, _ runs: RepeatedRuns, _ options: RunOptions,
    pace: @escaping () -> Pace
  ) {
    let options = RunOptions(seed: violation.seed ?? options.seed, logs: options.logs)
    guard violation.path == nil, let plan = Lab.plan(repeating: violation, in: design),
      let finding = runs.replay(plan, seed: options.seed, pace: pace)?.finding(reportedAs: violation)
    else { return nil }
    (self.violation, self.plan, self.finding) = (violation, plan, finding)
    (self.design, self.runs, self.options, self.pace) = (design, runs, options, pace)
    dropNeedlessFaults()
    guard let run = runs.record(self.plan, options, fewRounds: true, pace: pace) else { return nil }
    (anomalies, requests, trace) = (run.judgement.anomalies, run.judgement.requests, run.trace)
  }

  var faults: [Fault] { plan.faults.filter { !$0.kind.isHold } }
  var holds: [Fault] { plan.faults.filter(\.kind.isHold) }
  var root: UInt64? { finding.anomaly?.root ?? finding.failure?.root }

  /// True if the same faults strike in the edited design, and no longer do this kind of damage.
  func passes(with edit: (inout Graph) -> Void) -> Bool {
    var edited = design
    edit(&edited)
    let changed = Deployment(edited, logs: options.logs.deployed)
    guard let replay = Replay(plan, on: changed, seed: options.seed, pace: pace), replay.hasAllFaults else {
      return false
    }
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
    return replay(other).map { shown(by: $0) == nil } ?? false
  }

  /// With all the choices of the violation.
  var specification: RunSpecification {
    var run = RunSpecification(violation)
    run.faults = plan.faults.map(FaultText(graph: runs.deployment.graph).named)
    return run
  }

  /// The fewest forced choices that repeat this very run, by name if that is possible. They take a replay each.
  func fewestChoices() -> ForcedChoices {
    let ordinals = plan.choices.entries.map(\.ordinal)
    guard !ordinals.isEmpty, let steps = replay(plan)?.steps else { return violation.choices }
    // Another branch could fail for another reason, and would seldom take as many steps.
    func repeatsRun(_ choices: ForcedChoices) -> Bool {
      var other = plan
      other.choices = choices
      return replay(other).map { $0.steps == steps && shown(by: $0) != nil } ?? false
    }
    var least = plan.choices
    let singles = (2...Self.mostChoicesTried).contains(ordinals.count) ? ordinals.reversed().map { [$0] } : []
    for dropped in [ordinals] + singles where !least.entries.isEmpty {
      var fewer = least
      for ordinal in dropped { fewer[ordinal] = nil }
      if repeatsRun(fewer) { least = fewer }
    }
    guard !least.entries.isEmpty else { return least }
    let taken = trace.filter(\.isDecision).map(\.object)
    let name = { (entry: ForcedChoices.Entry) in taken.dropFirst(entry.ordinal - 1).first }
    let forced = least.entries.compactMap(name).withoutRepeats
    // The last keeps the numbers of the choices that differ from the first.
    let named = [forced, taken.withoutRepeats, Array(forced.prefix(1))].withoutRepeats.map { branches in
      var choices = least
      choices.branches = branches
      for entry in least.entries where name(entry).map(branches.contains) == true { choices[entry.ordinal] = nil }
      return choices
    }
    // A name with a space or a sign cannot be typed.
    return named.first { ForcedChoices($0.text)?.branches == $0.branches && repeatsRun($0) } ?? least
  }

  private func dropNeedlessFaults() {
    for fault in faults + holds {
      guard let position = plan.faults.firstIndex(of: fault) else { continue }
      var fewer = plan
      fewer.faults.remove(at: position)
      guard let replay = replay(fewer), replay.hasAllFaults,
        let same = shown(by: replay)
      else { continue }
      (plan, finding) = (fewer, same)
    }
  }

  /// The same failure, if it still breaks one of the same expectations.
  private func shown(by replay: Replay) -> SearchTally.Finding? {
    let same = replay.finding(reportedAs: violation)
    return same?.expectations.contains(where: finding.expectations.contains) == true ? same : nil
  }

  private func replay(_ plan: RunPlan) -> Replay? { runs.replay(plan, seed: options.seed, pace: pace) }
}
