import Checking
import Explaining
import GraphNodes
public import LabEngine
import LogBench
import Primitives
public import ProgressGraph
import Properties
import Remedies
public import Results
public import Tracing

/// Questions that take more than a look: they execute the run again, and others like it.
extension LabSession {
  /// Explains a broken expectation, an anomaly or a wait by the events that led to it.
  ///
  /// - Parameters:
  ///   - blame: what a check has found out about this failure.
  ///   - loaded: the session's design, to get advice on a broken expectation too.
  public func explain(
    _ riddle: Riddle, blamed blame: Blame? = nil, advisingOn loaded: LoadedGraph? = nil,
    pace: @escaping () -> Pace = { .goOn }
  ) -> Explanation {
    let branch = branches[point.branch]
    switch riddle {
    case .property, .anomaly:
      let violation = firstViolation(of: riddle)
      let name = violation?.expectation.name(in: deployment.graph) ?? riddle.name
      guard let cause = cause(of: riddle) else {
        let asked = branch.judgement.expectations.first { $0.expectation.name(in: deployment.graph) == name }
        let reason = asked.flatMap { branch.untested[$0.expectation] }
        return Explanation(reason.map { .notJudged(name, reason: $0) } ?? .holds(name))
      }
      // An overload is explained by its faults and any one request. What is missing may depend on any later event.
      if let traced = branch.tracedSteps, cause.code != .overload, cause.code != .dup || cause.step > traced {
        return Explanation(.untraced(after: traced))
      }
      var anomaly = cause.report(in: deployment.graph)
      let broken = branch.judgement.violations.filter { $0.cause == cause }.map(\.expectation)
      anomaly.account?.noteMissingEffects(of: broken, in: deployment.graph)
      let necessary = recipe(of: point.branch)
        .necessaryFaults(for: anomaly.failure, in: deployment, seed: options.seed, pace: pace)
      anomaly.origin?.necessaryFaults = necessary
      anomaly.origin?.condition = blame?.condition
      guard pace() == .goOn else { return Explanation(.violation(name)) }
      var explanation = Explanation(.violation(name), about: .anomaly(anomaly), in: branch.trace, of: graph)
      if anomaly.code == .overload { explanation.load = branch.load }
      explanation.copies = copies(behind: anomaly, of: explanation.evidence?.chain.root)
      if let loaded { advise(on: &explanation, of: loaded, pace: pace) }
      return explanation
    case .place(let place):
      guard present.isTraced else { return Explanation(.untraced(after: present.tracedSteps)) }
      let name = graph.name(of: place)
      let target = moment.progress.lazy.flatMap(\.works).compactMap { $0.target(ofWaitAt: name) }.first
      return Explanation(
        .wait(name), about: .wait(place, step: moment.step, target: target), in: branch.trace, of: graph)
    }
  }

  /// The step at which the current branch first shows this violation; nil if it does not.
  public func step(of riddle: Riddle) -> Int? {
    cause(of: riddle).map(branches[point.branch].anomalyClock.step)
  }

  /// The anomaly that first breaks an expectation on the present branch.
  public var firstFailure: Riddle? { failuresInOrder.first.map { .anomaly($0.code, subject: $0.subject) } }

  /// What the story of a failing branch is about: its first failure, unless the design has that without any fault.
  /// Then it is the first failure or missing work that the faults cause, although that may break no expectation.
  ///
  /// Cost: some runs, if the branch has faults and several anomalies.
  public func leadingFailure(pace: @escaping () -> Pace = { .goOn }) -> Riddle? {
    let (branch, failures) = (branches[point.branch], failuresInOrder)
    let missing = branch.judgement.anomalies.filter { !$0.isExcused && [.lost, .stuck].contains($0.code) }
    let all = (failures + missing.map { FailureID($0, in: deployment.graph) }).withoutRepeats
    guard !failures.isEmpty, all.count > 1, branch.tracedSteps == nil else { return firstFailure }
    let recipe = recipe(of: point.branch)
    let caused = all.prefix(Self.mostFailuresTried).first {
      recipe.necessaryFaults(for: $0, in: deployment, seed: options.seed, pace: pace) != []
    }
    return caused.map { .anomaly($0.code, subject: $0.subject) } ?? firstFailure
  }

  private var failuresInOrder: [FailureID] {
    let branch = branches[point.branch]
    let causes = branch.judgement.violations.map(\.cause).sorted {
      branch.anomalyClock.step(of: $0) < branch.anomalyClock.step(of: $1)
    }
    return causes.map { FailureID($0, in: deployment.graph) }
  }

  private static let mostFailuresTried = 4

  /// An anomaly can be asked about even if it breaks nothing.
  private func cause(of riddle: Riddle) -> ViolationCause? {
    if let violation = firstViolation(of: riddle) { return violation.cause }
    guard case .anomaly(let code, let subject) = riddle else { return nil }
    let all = branches[point.branch].judgement.anomalies
    return all.first { FailureID($0, in: deployment.graph) == FailureID(code, subject) }.map(ViolationCause.anomaly)
  }

  /// The plan of a run that a report names; nil if its faults do not fit this design.
  public func plan(of run: RunSpecification) -> RunPlan? {
    guard let faults = run.faults.bound(in: deployment.graph) else { return nil }
    let name = faults.first?.text.firstWords.joined(separator: "-") ?? "calm"
    let (load, choices) = (run.load(in: graph), run.choices(in: graph))
    return RunPlan(name: name, load: load, faults: faults, choices: choices, outcome: nil)
  }

  private func firstViolation(of riddle: Riddle) -> ExpectationViolation? {
    let all = branches[point.branch].judgement.violations
    var matches: [ExpectationViolation] = []
    switch riddle {
    case .property(let name): matches = all.filter { $0.expectation.name(in: deployment.graph) == name }
    case .anomaly(let code, let subject):
      matches = all.filter { FailureID($0.cause, in: deployment.graph) == FailureID(code, subject) }
      // Reports name a clean failure after the node that gave up.
      if matches.isEmpty, code == .lost { matches = all.filter { $0.cause.anomaly == nil } }
    case .place: break
    }
    return matches.min { $0.cause.step < $1.cause.step }
  }

  /// Adds the edit that removes an explained failure of the present branch. It repeats the run on edited designs, so it
  /// takes longer than `explain`.
  public func advise(on explanation: inout Explanation, of loaded: LoadedGraph, pace: @escaping () -> Pace = { .goOn })
  {
    guard case .anomaly(let anomaly)? = explanation.evidence?.topic, anomaly.code != .overload else { return }
    let (branch, plan) = (branches[point.branch], recipe(of: point.branch).plan)
    var run = FailingRun(
      load: NamedLoad(plan.load, in: graph), faults: plan.faults.map(FaultText(graph: deployment.graph).named),
      choices: plan.choices, options: options,
      interventions: branch.interventions.map(\.saved))
    // A run that a check could have found gets the advice of a check.
    if branch.interventions.isEmpty, plan.load.count <= graph.usualLoad.count { run.scope = .everyFault }
    let found = Lab.edit(against: anomaly.failure, run, of: loaded, steps: branch.tip, pace: pace)
    (explanation.advice, explanation.edit) = (found?.advice, found?.edit)
  }

  /// What makes the run of a branch, from its beginning.
  package func recipe(of position: Int) -> RunRecipe {
    switch branches[position].beginning {
    case .run(let plan): return RunRecipe(plan: plan)
    case .fork(let point, let intervention):
      var recipe = recipe(of: point.branch)
      // What was done on the other branch later than here is no part of this one.
      recipe.deeds.removeAll { $0.step > point.step }
      let instant = branches[point.branch].chronology.instant(of: point.step)
      recipe.deeds.append(RunRecipe.Deed(step: point.step, instant: instant, intervention: intervention))
      return recipe
    }
  }

  /// The faults of the present branch: those it began with, then those that a person added.
  public var faults: [Fault] {
    let recipe = recipe(of: point.branch)
    return recipe.plan.faults
      + recipe.deeds.compactMap { if case .fault(let fault) = $0.intervention { fault } else { nil } }
  }

  /// The load of the present branch.
  public var load: Load { recipe(of: point.branch).plan.load }

  // MARK: Shrinking

  /// What shrinking came to.
  public struct Shrinking: Equatable, Sendable {
    public var code: AnomalyCode
    public var subject: String
    /// Faults and interventions before and after.
    public var before: Int
    public var after: Int
  }

  /// Reduces the run of the present branch to the fewest faults and interventions that show its first violation, and
  /// shows that run, at the violation.
  ///
  /// - Returns: nil, with nothing changed, where nothing is violated or `pace` stopped it.
  public mutating func shrink(pace: @escaping () -> Pace = { .goOn }) -> Shrinking? {
    let whole = recipe(of: point.branch)
    guard let failure = FailureID(branches[point.branch].judgement, in: deployment.graph),
      let shrunk = whole.shrunk(to: failure, in: deployment, seed: options.seed, pace: pace)
    else { return nil }
    show(shrunk)
    if let step = firstViolation { go(to: step) }
    return Shrinking(code: failure.code, subject: failure.subject, before: whole.parts, after: shrunk.parts)
  }

  /// The run of the present branch in the fewest actions that show its first violation, as a file to be replayed.
  ///
  /// - Returns: nil where nothing is violated, or `pace` stopped it.
  public func regression(
    of loaded: LoadedGraph, pace: @escaping () -> Pace = { .goOn }
  ) -> (run: RunFile, violation: ViolationReport)? {
    guard let failure = FailureID(branches[point.branch].judgement, in: deployment.graph),
      let file = recorded(of: loaded, pace: pace),
      let shrunk = Lab.shrunk(file, to: failure, in: deployment, pace: pace)
    else { return nil }
    let violation = ViolationReport(
      code: failure.code, subject: failure.subject, faults: file.faults(in: deployment.graph),
      steps: shrunk.outcome.steps, isDeclared: false)
    return (shrunk, violation)
  }

  /// The run of the present branch, to be saved; nil where this version would not come to it again.
  public func recorded(of loaded: LoadedGraph, pace: @escaping () -> Pace = { .goOn }) -> RunFile? {
    let recipe = recipe(of: point.branch)
    var file =
      branches[point.branch].tracedSteps != nil
      ? Lab.recordFaults(loaded, recipe, options, pace: pace)
      : Lab.record(loaded, recipe, options, limit: LabBranch.stepLimit(with: recipe.plan.load), pace: pace)
    guard !recipe.deeds.isEmpty else { return file }
    file?.byHand = RunFile.ByHand(
      faults: recipe.plan.faults.map(\.text), interventions: branches[point.branch].interventions.map(\.saved))
    return file
  }

  /// The step that violates an expectation first; nil where all hold.
  public var firstViolation: Int? {
    let branch = branches[point.branch]
    return branch.violation?.step
      ?? branch.judgement.violations.map { branch.anomalyClock.step(of: $0.cause) }.min()
  }
}

extension Riddle {
  fileprivate var name: String {
    switch self {
    case .property(let name), .anomaly(_, subject: let name): name
    case .place: ""
    }
  }
}

extension WorkReport {
  /// What this work, or work below it, waits for at a node.
  fileprivate func target(ofWaitAt name: String) -> String? {
    (node == name ? steps.compactMap(\.waitsFor).first : nil)
      ?? steps.flatMap(\.below).compactMap { $0.target(ofWaitAt: name) }.first
  }
}
