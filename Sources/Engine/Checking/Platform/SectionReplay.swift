import ClusterModel
import GraphNodes
import Infrastructure
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Searching
import Simulation
import Tracing

/// Repeats on the whole design the runs that a `SectionSearch` found, so that `run` and `lab` can repeat them too.
struct SectionReplay {
  private let search: SectionSearch
  private let found: [FoundViolation]
  /// The simulator actions left for runs of the whole design: about a second's worth, with their traces.
  private var budget = 200_000

  init(_ search: SectionSearch, _ slices: [SearchSlice]) { (self.search, found) = (search, slices.flatMap(\.found)) }

  /// Gives the report's violations their traces. Evidence counts only once the whole design has shown it. A violated
  /// expectation always counts, if need be with the trace of its section.
  ///
  /// - Parameter counts: whether a violation is reported for its own sake, and not only as evidence.
  mutating func confirm(in report: inout GraphReport, pace: () -> Pace, counts: (ViolationReport) -> Bool) {
    report.search?.sections = search.sections.count
    // A search for fixes reads neither traces nor evidence.
    guard search.options.isTraced, let violations = report.search?.violations else { return }
    let own = violations.indices.filter { counts(violations[$0]) }
    var unconfirmed: Set<Int> = []
    for position in (own + report.findings.compactMap(\.shownBy)).withoutRepeats {
      if let repeated = onWhole(violations[position]) {
        report.search?.violations[position] = repeated
      } else if own.contains(position) {
        guard pace() == .goOn else { continue }
        report.search?.violations[position].trace = traceInSection(of: violations[position], pace: pace)
      } else {
        unconfirmed.insert(position)
      }
    }
    for index in report.findings.indices where report.findings[index].shownBy.map(unconfirmed.contains) == true {
      report.findings[index].shownBy = nil
    }
  }

  private func run(ofSection violation: ViolationReport) -> (LoadedGraph, Deployment, RunPlan)? {
    guard let origin = found.first(where: { $0.violation.isSameRun(as: violation) }) else { return nil }
    let (section, deployment, load) = search.design(ofSection: origin.first.way)
    guard var plan = Lab.plan(of: violation, in: section) else { return nil }
    plan.load = load
    return (section, deployment, plan)
  }

  private func traceInSection(of violation: ViolationReport, pace: () -> Pace) -> [TraceEvent] {
    guard let (section, deployment, plan) = run(ofSection: violation) else { return [] }
    var places = TracePlaces(section)
    let run = Lab.execute(deployment, plan, search.options.run, recording: true, pace: pace)
    return run.isStopped ? [] : places.located(run.trace)
  }

  private mutating func onWhole(_ found: ViolationReport) -> ViolationReport? {
    // One run that never rests must not use up the budget of all others.
    guard found.steps < budget / 4, var plan = Lab.plan(of: found, in: search.loaded) else { return nil }
    plan.choices = choices(repeating: found, under: plan)
    let run = Lab.execute(search.deployment, plan, search.options.run, recording: true) {
      budget -= Execution.stepsPerQuestion
      return budget > 0 ? .goOn : .stop
    }
    guard !run.isStopped, run.execution.unstruck.isEmpty, let judgement = run.judgement else { return nil }
    let graph = search.deployment.graph
    func isFound(_ cause: ViolationCause) -> Bool {
      guard let anomaly = cause.anomaly else { return found.isCleanFailure }
      return anomaly.code == found.code && anomaly.subject.name(in: graph) == found.subject
        && anomaly.account(in: graph).worker == found.account?.worker
    }
    let anomaly = judgement.anomalies.first { isFound(.anomaly($0)) }
    let broken = judgement.violations.filter { isFound($0.cause) }.map { $0.expectation.name(in: graph) }
    guard anomaly != nil || !broken.isEmpty else { return nil }
    var (violation, places) = (found, TracePlaces(search.loaded))
    if let anomaly {
      (violation.key, violation.count) = (graph.label(ofKey: anomaly.key), anomaly.count)
      violation.origin = AnomalyOrigin(anomaly)
      violation.account = anomaly.account(in: graph)
    }
    let here = found.expectations.filter(broken.contains)
    violation.brokenHere = here.isEmpty || here.count == found.expectations.count ? nil : here
    (violation.steps, violation.choices) = (run.execution.simulator.steps, plan.choices)
    violation.trace = places.located(run.trace)
    return violation
  }

  // MARK: Choices

  /// One turn of one `choose`, by names that a section and the whole design share.
  private struct Turn: Hashable {
    let step: String
    let root: UInt64
    var number = 0
  }

  /// The choices under which the whole design takes the branches that the section took. A run numbers its choices in
  /// order, so those of other sections shift them.
  private mutating func choices(repeating violation: ViolationReport, under plan: RunPlan) -> ForcedChoices {
    guard search.deployment.graph.steps.contains(where: \.verb.isDecision),
      let (_, deployment, own) = run(ofSection: violation),
      deployment.graph.steps.count < search.deployment.graph.steps.count
    else { return plan.choices }
    var taken: [Turn: Int] = [:]
    watchTurns(of: own, in: deployment) { turn, option, _ in
      taken[turn] = option
      return .goOn
    }
    var (plan, isChanged) = (plan, !taken.isEmpty)
    plan.choices = .none
    while isChanged, budget > 0 {
      isChanged = false
      var left = taken.count
      watchTurns(of: plan, in: search.deployment) { turn, option, ordinal in
        guard let wanted = taken[turn] else { return .goOn }
        left -= 1
        if wanted != option, plan.choices[ordinal] == nil { (plan.choices[ordinal], isChanged) = (wanted, true) }
        return isChanged || left == 0 ? .stop : .goOn
      }
    }
    return plan.choices
  }

  /// Runs a plan, and tells of each turn the option that was taken and the ordinal of its choice.
  private mutating func watchTurns(of plan: RunPlan, in deployment: Deployment, _ tell: (Turn, Int, Int) -> Pace) {
    var run = Execution(
      deployment, load: plan.load, faults: plan.faults, choices: plan.choices, seed: search.options.run.seed)
    let texts = FaultText(graph: deployment.graph)
    var (ordinals, counts) = (ChoiceOrdinals(), [Turn: Int]())
    while budget > 0, run.advance(pace: { .goOn }) != nil {
      budget -= 1
      for decision in ordinals.decisions(in: run.simulator.events) {
        let place = decision.branch.map { texts.path(of: $0.step) } ?? deployment.name(of: decision.machine)
        let first = Turn(step: place, root: decision.branch?.root ?? 0)
        counts[first, default: 0] += 1
        let turn = Turn(step: first.step, root: first.root, number: counts[first] ?? 0)
        if tell(turn, decision.taken, decision.ordinal) == .stop { return }
      }
    }
  }
}

extension ViolationReport {
  fileprivate func isSameRun(as other: ViolationReport) -> Bool {
    (code, subject, faults, choices, steps) == (other.code, other.subject, other.faults, other.choices, other.steps)
  }
}
