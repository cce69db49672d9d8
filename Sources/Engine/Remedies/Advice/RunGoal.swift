import Checking
import GraphNodes
package import LabEngine
package import Primitives
import ProgressGraph
package import Results
import Searching
import Simulation

/// The inputs of a run, by name, so that it can be repeated on an edited design.
package struct FailingRun {
  let load: NamedLoad
  let faults: [NamedFault]
  let choices: ForcedChoices
  let options: RunOptions
  let interventions: [SavedIntervention]
  /// The further faults under which its anomalies must be gone too.
  package var scope = Scope.thisRun

  package enum Scope {
    case thisRun
    /// Its fault at every length that a check of the edited design tries. A longer timeout fails here.
    case sameFault
    case everyFault
  }

  package init(
    load: NamedLoad, faults: [NamedFault], choices: ForcedChoices = .none, options: RunOptions,
    interventions: [SavedIntervention] = []
  ) {
    (self.load, self.faults, self.choices) = (load, faults, choices)
    (self.options, self.interventions) = (options, interventions)
  }

  /// The plan that repeats this run on an edited design; nil if one of its faults has no target in that design.
  func plan(on deployment: Deployment) -> RunPlan? {
    let read = faults.compactMap { try? $0.bound(in: deployment.graph).get() }
    guard read.count == faults.count else { return nil }
    return RunPlan(name: "advice", load: load.load(in: deployment.graph), faults: read, choices: choices, outcome: nil)
  }
}

/// Guides the search for edits that remove given anomalies (symptoms) from one run without causing new ones.
///
/// An edit can move a race to another order, so in a design with rows a symptom is fixed only if no order shows it.
final class RunGoal: Goal {
  /// The remaining budget, in simulator actions, for all further trial runs.
  private(set) var budget: Int
  /// The same for the fault searches that verify a successful trial.
  private var searchBudget: Int
  /// The design with the edits of the last advice.
  private(set) var advised: Draft?
  private let failure: FailingRun
  private let pace: () -> Pace
  /// The result of the run on the unedited design, and the anomalies that the edits should remove from it.
  private var target: (original: RunTrial, wanted: [Advice.Symptom])?
  /// The limit on simulator actions in one trial run.
  private var limit = Int.max
  /// The sets of anomalies for which edits have already been proposed, so that none is diagnosed twice. Look-up only.
  private var diagnosed: Set<[Advice.Symptom]> = []

  /// The faults that have shown the anomalies, in this design or an edited one.
  private var sites: Set<NamedFault.Site>

  private static let mostDiagnoses = 8
  /// A run with more distinct anomalies gets no advice: comparing them is quadratic, and no small edit fixes them.
  private static let mostSymptoms = 1_000

  init(_ failure: FailingRun, budget: Int, searchBudget: Int? = nil, pace: @escaping () -> Pace) {
    self.searchBudget = searchBudget ?? budget
    (self.failure, self.budget, self.pace) = (failure, budget, pace)
    sites = Set(failure.faults.compactMap(\.site))
  }

  /// - Parameters:
  ///   - steps: the approximate number of actions that the run takes on the unchanged design.
  ///   - slack: the number of actions that a trial may take beyond twice that.
  func advice(on original: Draft, against wanted: [Advice.Symptom], steps: Int, slack: Int = 40_000) -> Advice {
    guard steps * 2 <= budget, wanted.count <= Self.mostSymptoms, var start = run(original) else {
      return Advice(remaining: wanted, obstacle: .budget)
    }
    guard wanted.allSatisfy(start.symptoms.contains) else { return Advice(remaining: wanted, obstacle: .unrepeatable) }
    start.compare(with: start, removing: wanted)
    // Limit each trial run: a design that stays stuck retries until the run's time limit, and would use up the budget.
    (target, limit) = ((start, wanted), slack + min(2 * steps, 2_000 * failure.load.count))
    var search = RepairSearch(self)
    let best = search.pruned(search.repair(start).last { !$0.hasSideEffects } ?? start, of: original)
    advised = best.draft
    let remaining = wanted.filter(best.symptoms.contains)
    let obstacle = remaining.isEmpty ? nil : Diagnosis(best, of: remaining).obstacle ?? (isSpent ? .budget : nil)
    return Advice(best.draft.changes.map(\.remedy), remaining: remaining, obstacle: obstacle)
  }

  // MARK: Goal

  private var isSpent: Bool { budget <= 0 || searchBudget <= 0 }
  var isStopped: Bool { isSpent || pace() == .stop }

  /// Proposes edits for all of a trial's anomalies at once, so it returns none for a set of anomalies seen before.
  func proposals(against problem: RunTrial.Problem, in trial: RunTrial) -> [Proposal] {
    guard diagnosed.count < Self.mostDiagnoses, diagnosed.insert(trial.symptoms).inserted else { return [] }
    return Diagnosis(trial, of: trial.open).proposals
  }

  func trials(of drafts: some Sequence<Draft>, against problem: RunTrial.Problem, in trial: RunTrial) -> [RunTrial] {
    drafts.tried(by: compared)
  }

  func trial(of draft: Draft, noWorseThan trial: RunTrial) -> RunTrial? {
    compared(draft).flatMap { $0.isNoWorse(than: trial) ? $0 : nil }
  }

  // MARK: Runs

  /// Repeats the failing run on an edited design. Nil if the run is too long or cancelled, or a fault no longer fits.
  func run(_ draft: Draft) -> RunTrial? {
    guard !isStopped else { return nil }
    let deployment = Deployment(draft.graph, logs: failure.options.logs.deployed)
    // Charge the budget for parsing and setup too, because for a large design they cost more than a short run.
    budget -= 200 * (deployment.machineCount + draft.graph.steps.count)
    guard let plan = failure.plan(on: deployment) else { return nil }
    guard !failure.interventions.isEmpty else { return execute(plan, on: deployment, draft) }
    let first = LabBranch(plan, name: plan.name, failure.options, in: deployment)
    guard let branch = try? first.redoing(failure.interventions, in: deployment) else { return nil }
    budget -= first.tip + branch.tip
    return branch.isCut ? nil : RunTrial(branch.finished, branch.judgement, of: draft) { branch.trace }
  }

  private func compared(_ draft: Draft) -> RunTrial? {
    guard let (original, wanted) = target, var trial = run(draft), trial.meetsFaults(of: original) else { return nil }
    // Skip out-of-order anomalies in the race search: its injected delays reorder the triggers on purpose.
    let ended = wanted.filter { $0.code != .ooo && !trial.symptoms.contains($0) }
    if draft.graph.hasRows, !ended.isEmpty {
      let deployment = Deployment(draft.graph, logs: failure.options.logs.deployed)
      guard let plan = failure.plan(on: deployment),
        let races = Lab.racingPlans(
          like: plan, on: deployment, seed: failure.options.seed, limit: limit, budget: &budget)
      else { return nil }
      for race in races {
        guard let other = execute(race, on: deployment, draft) else { return nil }
        trial.include(ended, from: other)
      }
    }
    trial.compare(with: original, removing: wanted)
    guard trial.problems.isEmpty, failure.scope != .thisRun else { return trial }
    guard let relapses = relapses(of: wanted, in: draft) else { return nil }
    for other in relapses { trial.include(wanted, from: other) }
    trial.compare(with: original, removing: wanted)
    return trial
  }

  /// The runs under other faults in which an edited design still has these anomalies; nil if the budget ends first.
  private func relapses(of wanted: [Advice.Symptom], in draft: Draft) -> [RunTrial]? {
    let deployment = Deployment(draft.graph, logs: failure.options.logs.deployed)
    guard let plan = failure.plan(on: deployment) else { return nil }
    // The known faults come first, because they cost a fraction of all.
    for scope in (sites.isEmpty ? [] : [sites]) + (failure.scope == .everyFault ? [nil] : []) as [Set?] {
      guard
        let plans = Lab.plans(
          showing: wanted, at: scope, load: plan.load, on: deployment, seed: failure.options.seed, budget: &searchBudget
        )
      else { return nil }
      guard !plans.isEmpty else { continue }
      sites.formUnion(plans.flatMap(\.faults).compactMap { FaultText(graph: deployment.graph).named($0).site })
      let runs = plans.compactMap { execute($0, on: deployment, draft, limit: budget) }
      return runs.count == plans.count ? runs : nil
    }
    return []
  }

  private func execute(_ plan: RunPlan, on deployment: Deployment, _ draft: Draft, limit: Int? = nil) -> RunTrial? {
    var left = min(limit ?? self.limit, budget)
    // Record at once if the trace is sure to be read, or the run is too long to repeat.
    let isRecorded = target == nil || !plan.isReadable
    let options = failure.options
    func limitedPace() -> Pace {
      defer { left -= Execution.stepsPerQuestion }
      return left > 0 ? pace() : .stop
    }
    let run = Lab.execute(deployment, plan, options, recording: isRecorded, linksCauses: false, pace: limitedPace)
    budget -= run.execution.simulator.steps
    guard let judgement = run.judgement else { return nil }
    return RunTrial(run.execution, judgement, of: draft) { [trace = run.trace] in
      isRecorded ? trace : Lab.execute(deployment, plan, options, recording: true, linksCauses: false).trace
    }
  }
}
