import GraphNodes
import LabEngine
import ProgressGraph
import Results
import Simulation

/// Guides the search for edits after an overloaded run: an edit succeeds if it ends the overload.
///
/// Other anomalies mostly follow from the overload, and their remedies, such as a retry, would make it worse.
final class LoadGoal: SerialGoal {
  struct Result: Trial {
    let draft: Draft
    let measures: LoadReport

    var problems: [AnomalyCode] { measures.isOverloaded ? [.overload] : [] }
  }

  /// The remaining budget, in simulator actions, for all further trial runs.
  private(set) var budget: Int
  private let failure: FailingRun
  /// The approximate number of simulator actions in one trial run.
  private let steps: Int
  private let pace: () -> Pace
  private var behavior: BehaviorBaseline?

  init(_ failure: FailingRun, steps: Int, budget: Int, pace: @escaping () -> Pace) {
    (self.failure, self.steps, self.budget, self.pace) = (failure, steps, budget, pace)
  }

  func advice(on original: Draft, measured: LoadReport, subject: String) -> Advice {
    behavior = BehaviorBaseline(of: original.graph, failure.options, pace: pace)
    var search = RepairSearch(self)
    // Try single edits only (`detours: 0`), because each trial run under load takes seconds.
    let chain = search.repair(Result(draft: original, measures: measured), detours: 0)
    guard let best = chain.dropFirst().last else {
      let obstacle: Advice.Obstacle? = isStopped ? .budget : search.ruledOut[.overload].map { .behavior($0) }
      return Advice(remaining: [FailureID(.overload, subject)], obstacle: obstacle)
    }
    var advice = Advice(best.draft.changes.map { $0.remedy(in: best.draft.graph) })
    advice.behaviorChanges = behaviorChanges(in: best)
    return advice
  }

  func behaviorChanges(in trial: Result) -> [BehaviorChange] {
    trial.draft.changes.isEmpty ? [] : behavior?.changes(in: trial.draft) ?? []
  }

  var isStopped: Bool { budget <= steps || pace() == .stop }

  func proposals(against problem: AnomalyCode, in trial: Result) -> [Proposal] {
    LoadRemedy.proposals(for: trial.draft, after: trial.measures)
  }

  func trials(of drafts: some Sequence<Draft>, against problem: AnomalyCode, in trial: Result) -> [Result] {
    trials(of: drafts) { self.trial(of: $0, noWorseThan: trial) }
  }

  func trial(of draft: Draft, noWorseThan trial: Result) -> Result? {
    let deployment = Deployment(draft.graph, logs: failure.options.logs.deployed)
    guard let plan = failure.plan(on: deployment) else { return nil }
    var run = Execution(
      deployment, load: plan.load, faults: plan.faults, choices: plan.choices, seed: failure.options.seed)
    run.judgesWork = false
    run.finish(atStep: budget, pace: pace)
    budget -= run.simulator.steps
    guard run.isComplete, let measures = run.loadReport else { return nil }
    let result = Result(draft: draft, measures: measures)
    return result.isNoWorse(than: trial) ? result : nil
  }
}
