import Checking
public import LabEngine
public import Primitives
import ProgressGraph
public import Results
public import Tracing

/// Adds advice (edits that would remove the anomalies) to finished reports. It costs extra runs, so only callers that
/// print it ask for it. If the `pace` callback cancels the search, the report gets no advice.
extension Lab {
  /// Searches for edits that would remove a single run's anomalies, and stores them in the report as advice.
  public static func advise(
    onRun report: inout GraphReport, of loaded: LoadedGraph, _ plan: RunPlan, _ options: RunOptions,
    pace: @escaping () -> Pace = { .goOn }
  ) {
    guard let run = report.scenarios.first, !run.symptoms.isEmpty, let draft = Draft(loaded) else { return }
    let failure = FailingRun(
      load: NamedLoad(plan.load, in: draft.graph), faults: run.faults, choices: plan.choices, options: options)
    var left = AdviceBudget.overload
    let found =
      run.isOverloaded
      ? advice(onOverloadOf: run, failure, draft, within: &left, pace: pace)
      : RunGoal(failure, pace: pace).advice(
        on: draft, against: run.symptoms, steps: run.steps)
    if pace() == .goOn { report.scenarios[0].advice = found }
    guard pace() == .goOn, !run.isOverloaded else { return }
    guard !plan.faults.isEmpty, run.steps <= AdviceBudget.trialsOfRun else { return }
    var calm = plan
    calm.faults = plan.faults.filter(\.kind.isHold)
    let symptoms = Lab.run(loaded, calm, options, isTold: false) { _ in pace() }.scenarios.first?.symptoms ?? []
    report.scenarios[0].needsNoFault = run.symptoms.allSatisfy(symptoms.contains)
  }

  /// Searches for edits that would remove a replayed run's anomalies, and stores them in the report as advice.
  public static func advise(
    onReplay report: inout GraphReport, of file: RunFile, pace: @escaping () -> Pace = { .goOn }
  ) {
    let loaded = load(savedIn: file)
    guard report.replay?.holds == true, case .plan(let plan) = plan(of: file, in: loaded) else { return }
    advise(onRun: &report, of: loaded, plan, RunOptions(seed: file.seed, logs: file.logs), pace: pace)
  }

  /// Stores suggested edits (advice) with each failure of a check, except the known ones.
  ///
  /// - Parameters:
  ///   - only: the positions of the failures that will be printed; nil for all.
  ///   - notesOtherEndings: whether the advice has `alsoEnds`, which takes a run for each pair of failures.
  /// - Returns: what is left for `lookForFix`.
  @discardableResult
  public static func advise(
    onCheck report: inout GraphReport, of loaded: LoadedGraph, _ options: RunOptions,
    only: (violations: [Int], scenarios: [Int])? = nil, notesOtherEndings: Bool = false,
    crew: any Crew = OneByOne(), pace: @escaping @Sendable () -> Pace = { .goOn }
  ) -> AdviceBudget {
    var budget = AdviceBudget(after: report)
    let advised = addAdvice(to: &report, of: loaded, options, only: only, within: &budget, crew: crew, pace: pace)
    if notesOtherEndings, !advised.isEmpty, let draft = Draft(loaded) {
      noteOtherEndings(by: advised, of: draft, options, in: &report, pace: pace)
    }
    return budget
  }

  /// Returns the design with the advised edits for each violation that they remove, by the violation's position.
  static func addAdvice(
    to report: inout GraphReport, of loaded: LoadedGraph, _ options: RunOptions,
    only: (violations: [Int], scenarios: [Int])? = nil, within budget: inout AdviceBudget,
    crew: any Crew = OneByOne(), pace: @escaping @Sendable () -> Pace = { .goOn }
  ) -> [(violation: Int, draft: Draft)] {
    let scenarios = report.scenarios.enumerated().filter {
      !$1.passed && !$1.isKnown && only?.scenarios.contains($0) != false && !$1.undeclaredSymptoms.isEmpty
    }
    let entries = report.problems.entries.flatMap(\.problems).filter { problem in
      guard let (position, found) = problem.witness, problem.violation != nil else { return false }
      // For a template, a rule's hint names the property to change, and only the key against a repeat needs a run.
      let hasHint = report.isOnPlatform == true && problem.diagnostic?.hint != nil && found.code != .dup
      return !found.isDeclared && !found.isKnown && !hasHint && only?.violations.contains(position) != false
    }
    guard !scenarios.isEmpty || !entries.isEmpty, let draft = Draft(loaded) else { return [] }
    let subjects = scenarios.map { CheckAdvice.Subject.scenario($0.offset) } + entries.map(CheckAdvice.Subject.entry)
    let advice = CheckAdvice(on: subjects, in: report, of: draft, options, within: budget, crew: crew, pace: pace)
    budget = advice.budget
    return zip(subjects, advice.results).compactMap { subject, result in
      switch subject {
      case .scenario(let position):
        report.scenarios[position].advice = result.advice
        return nil
      case .entry(let entry):
        guard let (position, _) = entry.witness else { return nil }
        report.search?.violations[position].advice = result.advice
        return result.advice?.remedies.isEmpty == false ? result.advised.map { (position, $0) } : nil
      }
    }
  }

  /// Repeats the run of every other open violation on each advised design, for `Advice.alsoEnds`.
  private static func noteOtherEndings(
    by advised: [(violation: Int, draft: Draft)], of original: Draft, _ options: RunOptions,
    in report: inout GraphReport,
    pace: @escaping () -> Pace
  ) {
    let open = (report.search?.violations ?? []).enumerated().filter { !$1.isDeclared && !$1.isKnown }
    var left = AdviceBudget.otherEndings
    func isEnded(_ found: ViolationReport, by draft: Draft) -> Bool {
      var failure = FailingRun(RunSpecification(found), in: original.graph, options)
      failure.scope = .everyFault
      let goal = RunGoal(failure, allowance: min(left, AdviceBudget.trialsOfRun / 4), pace: pace)
      defer { left -= goal.spent }
      return goal.isEnded(found.failure, by: draft, steps: found.steps, since: original)
    }
    for (position, draft) in advised {
      let ended = open.filter { $0.offset != position && isEnded($0.element, by: draft) }
      report.search?.violations[position].advice?.alsoEnds = ended.map(\.offset)
    }
  }

  static func advice(
    onOverloadOf run: ScenarioReport, _ failure: FailingRun, _ draft: Draft, within left: inout Int,
    pace: @escaping () -> Pace
  ) -> Advice? {
    let goal = LoadGoal(failure, steps: run.steps, budget: left, pace: pace)
    let advice = run.load.map { goal.advice(on: draft, measured: $0, subject: run.name) }
    left = goal.budget
    return pace() == .goOn ? advice : nil
  }
}

extension ScenarioReport {
  /// True if the run missed a load target, with an OVERLOAD anomaly or with callers giving up on a backlogged node.
  var isOverloaded: Bool {
    guard let load, load.isOverloaded else { return false }
    return outcome.contains(.overload) || load.nodes.contains { $0.inVain > 0 && $0.lineTime > load.length }
  }

  var undeclaredSymptoms: [FailureID] { symptoms.filter { expected?.contains($0.code) != true } }

  fileprivate var symptoms: [FailureID] { (anomalies.map(\.failure) + failures).withoutRepeats }
}
