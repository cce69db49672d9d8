import Checking
public import LabEngine
import Primitives
import ProgressGraph
public import Results

/// Adds advice (edits that would remove the anomalies) to finished reports. It costs extra runs, so only callers that
/// print it ask for it. If the `pace` callback cancels the search, the report gets no advice.
extension Lab {
  /// The budgets, in simulator actions, for advice on one finding and on a whole design. A million take about a second.
  static let adviceBudget = (finding: 600_000, design: 2_000_000)
  /// After a fault search of at most this many actions, advice has to pass a whole search too. A key against a
  /// duplicate rarely fails there, so it is not worth a long search.
  private static func mostActionsSearchedAgain(for code: AnomalyCode) -> Int { code == .dup ? 150_000 : 1_000_000 }

  /// Searches for edits that would remove a single run's anomalies, and stores them in the report as advice.
  public static func advise(
    onRun report: inout GraphReport, of loaded: LoadedGraph, _ plan: RunPlan, _ options: RunOptions,
    pace: @escaping () -> Pace = { .goOn }
  ) {
    guard let run = report.scenarios.first, !run.anomalies.isEmpty, let draft = Draft(loaded) else { return }
    let failure = FailingRun(
      load: NamedLoad(plan.load, in: draft.graph), faults: run.faults, choices: plan.choices, options: options)
    var left = run.isOverloaded ? 2 * adviceBudget.design : adviceBudget.finding
    report.scenarios[0].advice =
      run.isOverloaded
      ? advice(onOverloadOf: run, failure, draft, within: &left, pace: pace)
      : advice(against: run.symptoms, failure, draft, steps: run.steps, within: &left, pace: pace)?.0
    guard pace() == .goOn, !run.isOverloaded else { return }
    guard !plan.faults.isEmpty, run.steps <= adviceBudget.finding else { return }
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

  /// Stores suggested edits (advice) with each failure of a check, except the failures that the file declares.
  public static func advise(
    onCheck report: inout GraphReport, of loaded: LoadedGraph, _ options: RunOptions,
    pace: @escaping () -> Pace = { .goOn }
  ) {
    _ = addAdvice(to: &report, of: loaded, options, pace: pace)
  }

  /// Returns the design with the advised edits for each violation that they remove, by the violation's position.
  static func addAdvice(
    to report: inout GraphReport, of loaded: LoadedGraph, _ options: RunOptions, pace: @escaping () -> Pace = { .goOn }
  ) -> [(violation: Int, draft: Draft)] {
    let scenarios = report.scenarios.enumerated().filter { !$1.passed }
    let violations = (report.search?.violations ?? []).enumerated().filter { !$1.isDeclared }
    guard !scenarios.isEmpty || !violations.isEmpty, let draft = Draft(loaded) else { return [] }
    // Scale the budget for advice to the length of the check's runs, so that advice costs about as much as the check.
    let lengths = report.scenarios.map(\.steps) + (report.search?.violations ?? []).map(\.steps)
    var left = min(adviceBudget.design, 300_000 + lengths.reduce(0) { $0 + 20_000 + 8 * $1 })
    var leftForLoads = 2 * adviceBudget.design
    let searched = report.search?.actions ?? 0
    func advice(against symptoms: [Advice.Symptom], _ failure: FailingRun, steps: Int) -> (Advice, Draft?)? {
      let slack = min(40_000, 4_000 + 10 * steps)
      return Self.advice(
        against: symptoms, failure, draft, steps: steps, slack: slack, within: &left, searchActions: searched,
        pace: pace)
    }
    let graph = draft.graph
    for (position, run) in scenarios {
      let undeclared = run.symptoms.filter { run.expected?.contains($0.code) != true }
      guard !undeclared.isEmpty, let scenario = graph.scenarios.first(where: { $0.name == run.name }) else { continue }
      let failure = FailingRun(load: NamedLoad(scenario.load, in: graph), faults: run.faults, options: options)
      report.scenarios[position].advice =
        run.isOverloaded
        ? Self.advice(onOverloadOf: run, failure, draft, within: &leftForLoads, pace: pace)
        : advice(against: undeclared, failure, steps: run.steps)?.0
    }
    return violations.compactMap { position, found in
      var failure = FailingRun(
        load: NamedLoad(graph.usualLoad(sharingNamed: found.same, starts: found.starts), in: graph),
        faults: found.faults,
        choices: found.choices, options: RunOptions(seed: found.seed ?? options.seed, logs: options.logs))
      failure.scope = searched <= mostActionsSearchedAgain(for: found.code) ? .everyFault : .sameFault
      let result = advice(against: [Advice.Symptom(found.code, found.subject)], failure, steps: found.steps)
      report.search?.violations[position].advice = result?.0
      return result?.0.remedies.isEmpty == false ? result?.1.map { (position, $0) } : nil
    }
  }

  /// - Parameter searchActions: what a search of every fault costs. It has a budget of its own.
  private static func advice(
    against symptoms: [Advice.Symptom], _ failure: FailingRun, _ draft: Draft, steps: Int, slack: Int = 40_000,
    within left: inout Int, searchActions: Int = 0, pace: @escaping () -> Pace
  ) -> (Advice, Draft?)? {
    let budget = min(left, adviceBudget.finding)
    let goal = RunGoal(failure, budget: budget, searchBudget: budget + 4 * searchActions, pace: pace)
    let advice = goal.advice(on: draft, against: symptoms, steps: steps, slack: slack)
    left -= budget - goal.budget
    return pace() == .goOn ? (advice, goal.advised) : nil
  }

  private static func advice(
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
  fileprivate var isOverloaded: Bool {
    guard let load, load.isOverloaded else { return false }
    return outcome.contains(.overload) || load.nodes.contains { $0.inVain > 0 && $0.lineTime > load.length }
  }

  fileprivate var symptoms: [Advice.Symptom] { anomalies.map { Advice.Symptom($0.code, $0.subject) }.withoutRepeats }
}
