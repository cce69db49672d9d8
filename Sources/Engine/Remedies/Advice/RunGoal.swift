import Checking
import DesignRules
import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Results
import Searching
import Simulation
import Tracing

/// Guides the search for edits that remove given anomalies (symptoms) from one run without causing new ones.
///
/// An edit can move a race to another order, so in a design with rows a symptom is fixed only if no order shows it.
final class RunGoal: SerialGoal {
  /// The remaining budget, in simulator actions, for all further trial runs.
  private var budget: Int { didSet { spent += oldValue - budget } }
  /// The same for the fault searches that verify a successful trial.
  private var searchBudget = AdviceBudget.trialsOfRun
  /// The actions of both so far, and the bound on them.
  private(set) var spent = 0
  private let allowance: Int
  /// The edited designs that it has run.
  private(set) var drafts = 0
  /// The findings of rules that the run proves. The edits should end them too.
  var findings: [Diagnostic] = []
  /// The other failures of the run's entry. They do not guide the search, but the advice names those that stay.
  var consequences: [FailureID] = []
  /// That of the run's blame, which the edits have to fit; nil if it has none.
  var usual: UsualRemedy?
  private var survey: AdviceSurvey?
  /// False while there is hope of ending all anomalies, since the steps on the way need no search each.
  private var surveysPartialCures = false
  private var hasCutSurvey = false
  private var baseline: HarmBaseline?
  /// The first harm or error for which an edit was rejected that would have helped.
  private var harm: Advice.Obstacle?
  /// The first change of behavior that ruled out such an edit.
  private var ruledOut: BehaviorChange?
  /// The design with the edits of the last advice.
  private(set) var advised: Draft?
  private let failure: FailingRun
  private let pace: () -> Pace
  /// The result of the run on the unedited design, and the anomalies that the edits should remove from it.
  private var target: (original: RunTrial, wanted: [FailureID])?
  /// The limit on simulator actions in one trial run.
  private var limit = Int.max
  /// False for trials, most of whose traces nobody reads.
  private var recordsRuns = true
  /// The sets of anomalies for which edits have already been proposed, so that none is diagnosed twice. Look-up only.
  private var diagnosed: Set<Situation> = []

  /// The faults that have shown the anomalies, in this design or an edited one.
  private var sites: Set<NamedFault.Site>

  private struct Situation: Hashable {
    let problems: [RunTrial.Problem]
    /// The same problems call for other edits once the design has a queue or a journal.
    let structure: [Change]
  }

  private static let mostDiagnoses = 16
  /// A run with more distinct anomalies gets no advice: comparing them is quadratic, and no small edit fixes them.
  private static let mostSymptoms = 1_000

  init(_ failure: FailingRun, allowance: Int? = nil, pace: @escaping () -> Pace) {
    (self.failure, self.allowance, self.pace) = (failure, allowance ?? .max, pace)
    // The runs of a large design are longer, and have more races.
    budget = min(self.allowance, max(AdviceBudget.trialsOfRun, (allowance ?? 0) / 4))
    sites = Set(failure.faults.compactMap(\.site))
  }

  /// The result of `search`, with the steps that its edits disable in a large design.
  func advice(on original: Draft, against wanted: [FailureID], steps: Int, survey: AdviceSurvey? = nil) -> Advice {
    let survey = survey ?? AdviceSurvey(of: original, failure.options, pace: pace)
    var advice = search(on: original, against: wanted, steps: steps, slack: 40_000, survey: survey)
    if let advised, pace() == .goOn { advice.behaviorChanges += survey.disabledSteps(in: advised, under: failure.load) }
    return advice
  }

  /// - Parameters:
  ///   - steps: the approximate number of actions that the run takes on the unchanged design.
  ///   - slack: the number of actions that a trial may take beyond twice that.
  func search(on original: Draft, against wanted: [FailureID], steps: Int, slack: Int, survey: AdviceSurvey) -> Advice {
    self.survey = survey
    guard steps * 2 <= budget, wanted.count <= Self.mostSymptoms, var start = run(original) else {
      return Advice(remaining: wanted, obstacle: .budget)
    }
    guard wanted.allSatisfy(start.symptoms.contains) else { return Advice(remaining: wanted, obstacle: .unrepeatable) }
    start.findings = Array(findings.indices)
    start.compare(with: start, removing: wanted)
    // Limit each trial run: a design that stays stuck retries until the run's time limit, and would use up the budget.
    (target, limit) = ((start, wanted), slack + min(2 * steps, 2_000 * failure.load.count))
    recordsRuns = false
    var best = repaired(start)
    if !best.open.isEmpty, !best.draft.changes.isEmpty {
      surveysPartialCures = true
      diagnosed = []
      best = compared(best.draft).flatMap { $0.hasSideEffects ? nil : $0 } ?? repaired(start)
    }
    // Pruning can leave only the edits that were meant to complete another.
    if usual?.admits(best.draft.changes) == false { best = start }
    advised = best.draft
    let remaining = wanted.filter(best.symptoms.contains)
    let obstacle = remaining.isEmpty ? nil : Diagnosis(best, of: remaining).obstacle ?? obstacleOfSearch
    let known = survey.errors.failures
    let remedies = best.draft.changes.map { $0.remedy(in: best.draft.graph, beside: known) }
    var advice = Advice(remedies, remaining: remaining, obstacle: obstacle)
    if !remedies.isEmpty {
      advice.remainingConsequences = consequences.filter((best.symptoms + best.searchedFailures).contains)
    }
    advice.remainingFindings = best.findings.map { findings[$0].code }
    advice.coversEveryFault = !advice.remedies.isEmpty && survey.whole != nil
    advice.behaviorChanges = behaviorChanges(in: best)
    advice.refusals = max(0, best.refusals - start.refusals)
    advice.isUsual = usual?.isMade(by: best.draft.changes) ?? true
    return advice
  }

  /// True if the edited design meets every fault of the run, and does not show this anomaly in any order.
  func isEnded(_ symptom: FailureID, by draft: Draft, steps: Int, since original: Draft) -> Bool {
    limit = 4_000 + 10 * steps
    recordsRuns = false
    guard var trial = run(draft), trial.meetsAllFaults, !trial.symptoms.contains(symptom) else { return false }
    // Some failures do not show again from their faults and seed alone.
    guard run(original)?.symptoms.contains(symptom) == true else { return false }
    return tryOtherOrders(on: &trial, against: [symptom]) && !trial.symptoms.contains(symptom)
  }

  private var obstacleOfSearch: Advice.Obstacle? {
    if isSpent || hasCutSurvey { return .budget }
    return ruledOut.map { .behavior($0) } ?? harm
  }

  private func repaired(_ start: RunTrial) -> RunTrial {
    var search = RepairSearch(self)
    let best = search.repair(start).last { !$0.hasSideEffects } ?? start
    ruledOut = ruledOut ?? best.problems.compactMap { search.ruledOut[$0] }.first
    return search.pruned(best, of: start.draft)
  }

  // MARK: Goal

  private var isSpent: Bool { budget <= 0 || searchBudget <= 0 || spent >= allowance }
  var isStopped: Bool { isSpent || pace() == .stop }

  /// Proposes edits for all of a trial's anomalies at once, so it returns none for a set of anomalies seen before.
  func proposals(against problem: RunTrial.Problem, in trial: RunTrial) -> [Proposal] {
    let situation = Situation(
      problems: trial.problems, structure: trial.draft.changes.filter { $0.kind.scope == .structure })
    guard diagnosed.count < Self.mostDiagnoses, diagnosed.insert(situation).inserted else { return [] }
    let open = trial.findings.map { findings[$0] } + trial.newFindings
    let all = Proposer.proposals(
      against: open.map(\.code) + trial.open.map(\.code.rawValue),
      about: open.flatMap { [$0.subject] + $0.names } + trial.open.flatMap(\.members), in: trial.draft,
      run: trial.open.isEmpty ? nil : Diagnosis(trial, of: trial.open))
    return all.filter { usual?.admits(trial.draft.changes + $0) ?? true }.safeOnesFirst
  }

  func trials(of drafts: some Sequence<Draft>, against problem: RunTrial.Problem, in trial: RunTrial) -> [RunTrial] {
    trials(of: drafts, by: compared)
  }

  func trial(of draft: Draft, noWorseThan trial: RunTrial) -> RunTrial? {
    compared(draft).flatMap { $0.isNoWorse(than: trial) ? $0 : nil }
  }

  func behaviorChanges(in trial: RunTrial) -> [BehaviorChange] {
    guard let behavior = survey?.behavior, !trial.draft.changes.isEmpty else { return [] }
    let before = behavior.actions
    defer { spent += behavior.actions - before }
    return behavior.changes(in: trial.draft) + trial.disabledSteps
  }

  // MARK: Runs

  /// Repeats the failing run on an edited design. Nil if the run is too long or cancelled, or a fault no longer fits.
  func run(_ draft: Draft) -> RunTrial? {
    guard !isStopped else { return nil }
    let deployment = Deployment(draft.graph, logs: failure.options.logs.deployed)
    // Charge the budget for parsing and setup too, because for a large design they cost more than a short run.
    budget -= 200 * (deployment.machineCount + draft.graph.steps.count)
    guard let plan = failure.plan(on: deployment, following: draft) else { return nil }
    guard !failure.interventions.isEmpty else { return execute(plan, on: deployment, draft) }
    let first = LabBranch(plan, name: plan.name, failure.options, in: deployment)
    guard let branch = try? first.redoing(failure.interventions, in: deployment) else { return nil }
    budget -= first.tip + branch.tip
    return branch.isCut ? nil : RunTrial(branch.finished, branch.judgement, of: draft) { branch.trace }
  }

  private func compared(_ draft: Draft) -> RunTrial? {
    drafts += 1
    guard let (original, wanted) = target, var trial = run(draft), trial.meetsFaults(of: original) else { return nil }
    guard tryOtherOrders(on: &trial, against: wanted) else { return nil }
    trial.findings = Array(findings.indices)
    trial.compare(with: original, removing: wanted)
    let cures = trial.open.isEmpty || surveysPartialCures && trial.open.count < original.open.count
    guard cures, !trial.hasSideEffects else { return trial }
    // The search will not take such an edit, so it needs no other faults.
    guard !behaviorChanges(in: trial).contains(where: \.rulesOut) else { return trial }
    let linted = Lab.lint(draft.loaded, RuleOptions())
    trial.newFindings = survey?.errors.newFindings(in: linted) ?? []
    if let found = trial.newFindings.first {
      harm = harm ?? .finding(found.code)
    } else if !tryOtherFaults(on: &trial, against: failure.scope == .thisRun ? [] : wanted) {
      return nil
    }
    if !wanted.contains(where: trial.avoidable.contains) { trial.findings = remainingFindings(in: linted) }
    trial.compare(with: original, removing: wanted)
    return trial
  }

  /// Adds the races in which the edited design still has these anomalies. False if the budget ends.
  private func tryOtherOrders(on trial: inout RunTrial, against wanted: [FailureID]) -> Bool {
    // Skip out-of-order anomalies in the race search: its injected delays reorder the triggers on purpose.
    let ended = wanted.filter { $0.code != .ooo && !trial.symptoms.contains($0) }
    guard trial.draft.graph.hasRows, !ended.isEmpty else { return true }
    let deployment = Deployment(trial.draft.graph, logs: failure.options.logs.deployed)
    guard let plan = failure.plan(on: deployment, following: trial.draft),
      let races = Lab.racingPlans(like: plan, on: deployment, seed: failure.options.seed, limit: limit, budget: &budget)
    else { return false }
    for race in races {
      guard let other = execute(race, on: deployment, trial.draft) else { return false }
      trial.include(ended, from: other)
    }
    return true
  }

  private func remainingFindings(in linted: GraphReport) -> [Int] {
    let left = linted.findings.filter { !$0.isSuppressed }
    return findings.indices.filter { position in
      let finding = findings[position]
      return left.contains {
        ($0.code, $0.subject) == (finding.code, finding.subject)
          && (finding.names.isEmpty || $0.names.contains(where: finding.names.contains))
      }
    }
  }

  /// Adds the runs in which the edited design still has these anomalies, or a new one. False if the budget ends.
  private func tryOtherFaults(on trial: inout RunTrial, against wanted: [FailureID]) -> Bool {
    guard let survey, survey.whole != nil || failure.scope == .everyFault else { return true }
    if baseline == nil {
      baseline = survey.whole?.baseline ?? survey.baseline(at: sites, under: failure.load)
      searchBudget += 8 * (survey.whole?.actions ?? 0)
    }
    let draft = trial.draft
    let deployment = Deployment(draft.graph, logs: failure.options.logs.deployed)
    // A fault that has followed its step is at a new site.
    sites.formUnion(trial.faults.compactMap { FaultText(graph: deployment.graph).named($0).site })
    // The known faults come first, because they cost a fraction of all.
    // Without any, that search still has the races.
    let scopes: [Set<NamedFault.Site>?] = survey.whole == nil ? [sites] : sites.isEmpty ? [nil] : [sites, nil]
    for scope in scopes {
      guard let found = search(deployment, for: wanted, at: scope) else { return false }
      trial.searchedFailures += found.failures
      if let reached = found.coverage { trial.disabledSteps = survey.disabledSteps(in: draft, reached: reached) }
      for plan in found.failing {
        guard let run = execute(plan, on: deployment, draft, limit: budget) else { return false }
        sites.formUnion(plan.faults.compactMap { FaultText(graph: deployment.graph).named($0).site })
        trial.include(wanted, from: run)
      }
      let harms = baseline?.additions(in: found.harms) { !$0.isTolerated } ?? []
      let errors = found.failing.isEmpty ? found.violations.filter(survey.errors.isNew) : []
      let additions = harms.map { (failure: $0.harm.failure, run: $0.run) } + errors
      for addition in additions {
        guard let plan = FailingRun(addition.run, in: draft.graph, failure.options).plan(on: deployment)
        else { return false }
        sites.formUnion(addition.run.faults.compactMap(\.site))
        harm = harm ?? .harm(addition.failure)
        trial.include(harm: addition.failure) { [options = failure.options] in
          Lab.execute(deployment, plan, options, recording: true, linksCauses: false, fewRounds: true).trace
        }
      }
      if !found.failing.isEmpty || !additions.isEmpty { break }
    }
    return true
  }

  /// One edit can multiply the races of a design, and must leave some of the budget to the next.
  private func search(_ deployment: Deployment, for wanted: [FailureID], at sites: Set<NamedFault.Site>?)
    -> FaultSurvey?
  {
    guard pace() == .goOn else { return nil }
    let share = min(searchBudget, allowance - spent, AdviceBudget.trialsOfRun / 2 + 3 * (survey?.whole?.actions ?? 0))
    var left = share
    // Before a whole search, the known faults only have to reject most edits cheaply.
    let isNarrow = sites != nil && (survey?.whole != nil || survey?.isLarge == true)
    let load = isNarrow ? failure.load.load(in: deployment.graph) : nil
    let found = FaultSurvey(
      of: deployment, seed: failure.options.seed, for: wanted, at: sites, under: load, budget: &left)
    searchBudget -= share - max(0, left)
    spent += share - left
    hasCutSurvey = hasCutSurvey || found == nil
    return found
  }

  private func execute(_ plan: RunPlan, on deployment: Deployment, _ draft: Draft, limit: Int? = nil) -> RunTrial? {
    var left = min(limit ?? self.limit, budget)
    // Record at once if the trace is sure to be read, or the run is too long to repeat.
    let isRecorded = recordsRuns || !plan.isReadable
    let options = failure.options
    func limitedPace() -> Pace {
      defer { left -= Execution.stepsPerQuestion }
      return left > 0 ? pace() : .stop
    }
    let run = Lab.execute(deployment, plan, options, recording: isRecorded, linksCauses: false, pace: limitedPace)
    budget -= run.execution.simulator.steps
    guard let judgement = run.judgement else { return nil }
    return RunTrial(run.execution, judgement, of: draft, countsExcused: failure.scope == .thisRun) {
      [trace = run.trace] in
      isRecorded ? trace : Lab.execute(deployment, plan, options, recording: true, linksCauses: false).trace
    }
  }
}
