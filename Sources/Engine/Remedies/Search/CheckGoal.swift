import Checking
import DesignRules
import GraphFile
import LabEngine
import Primitives
import ProgressGraph
import Results
import Synchronization

/// An edited design with the result of its check.
struct CheckTrial: Trial, Sendable {
  let draft: Draft
  let report: GraphReport
  let defects: [Defect]

  var problems: [Defect.Identity] { defects.map(\.identity) }
}

/// The goal of `fix`: to pass the check.
///
/// Each edited design gets a quick check: the rules, the scenarios, and only faults like those that broke an earlier
/// one. These runs are a subset of the full check, so a design that fails them fails that too. `hold` faults are not
/// reused: an edit moves a race to other interleavings, so each quick check runs its own race search.
final class CheckGoal: Goal {
  /// The edits and checks that one repair search may use.
  enum Scope {
    /// Only edits of settings, checked by the design rules without any simulation.
    case rules
    case settings
    case anything
  }

  let request: FixRequest
  var standard = Standard()
  var scope = Scope.anything
  private(set) var runs = 0
  private(set) var drafts = 0
  private(set) var isStopped = false
  private let crew: any Crew
  /// The cancellation callback, given the number of runs so far.
  private let pace: @Sendable (Int) -> Pace
  private var witnesses: Set<NamedFault.Site> = []
  /// Cached quick checks by design text, valid until a new fault is added to `witnesses`.
  private var reports: [[UInt8]: GraphReport] = [:]
  /// The texts of the edited designs whose quick check took too long. For look-up only.
  private var abandoned: Set<[UInt8]> = []

  init(_ request: FixRequest, crew: any Crew, pace: @escaping @Sendable (Int) -> Pace) {
    (self.request, self.crew, self.pace) = (request, crew, pace)
  }

  // MARK: Goal

  /// First the proposals from the defect's failing run, then those listed for its rule or anomaly.
  func proposals(against problem: Defect.Identity, in trial: CheckTrial) -> [Proposal] {
    guard let defect = trial.defects.first(where: { $0.identity == problem }) else { return [] }
    let (draft, run) = (trial.draft, trial.scenario(of: defect))
    // Other anomalies follow from an overload, and their usual remedies, such as a retry, make it worse.
    let overload = run?.load.flatMap { $0.isOverloaded ? LoadRemedy.proposals(for: draft, after: $0) : nil }
    let diagnosis = overload == nil ? diagnosis(of: defect, in: trial) : nil
    let anomalies = defect.code.isEmpty ? run?.anomalies ?? [] : []
    let names = ([defect.subject] + defect.names + anomalies.map(\.subject)).withoutRepeats
    let proposer = Proposer(draft, about: names, suspects: diagnosis?.suspects ?? [])
    let kinds = ([defect.code] + anomalies.map(\.code.rawValue)).flatMap(RemedyKind.against).withoutRepeats
    return ((overload ?? diagnosis?.proposals ?? []) + kinds.flatMap(proposer.proposals)).withoutRepeats.filter {
      scope == .anything || !$0.contains { $0.kind.scope == .structure }
    }
  }

  func trials(of drafts: some Sequence<Draft>, against problem: Defect.Identity, in trial: CheckTrial) -> [CheckTrial] {
    guard problem.source == .finding else { return quickly(Array(drafts)) }
    // The rules show whether a finding remains, without any run.
    let before = linted(trial.draft).problems.count { $0 == problem }
    let cures = drafts.map(linted).filter { $0.problems.count { $0 == problem } < before }
    return scope == .rules ? cures : quickly(cures.map(\.draft))
  }

  func trial(of draft: Draft, noWorseThan trial: CheckTrial) -> CheckTrial? {
    guard linted(draft).isNoWorse(than: trial) else { return nil }
    return quickly([draft]).first { $0.isNoWorse(than: trial) }
  }

  // MARK: Checks

  func linted(_ draft: Draft) -> CheckTrial {
    _ = commit(runs: 0)
    return trial(draft, Lab.lint(draft.loaded, request.rules), isWhole: false)
  }

  /// Quick-checks edited designs. Returns none after cancellation: a truncated check would seem to find fewer defects.
  func quickly(_ all: [Draft]) -> [CheckTrial] {
    let unknown = all.filter { reports[$0.bytes] == nil && !abandoned.contains($0.bytes) }
    var options = options(for: all.first)
    options.onlySites = witnesses
    let found = crew.map(unknown.count) { [options, runs, pace, request] position in
      let asked = Atomic(0)
      let report = Lab.check(unknown[position].loaded, options, regressions: request.savedRuns) { _ in
        asked.add(1, ordering: .relaxed).newValue > request.mostWorkOfDraft ? .stop : pace(runs)
      }
      return (report: report, isTooLong: asked.load(ordering: .relaxed) > request.mostWorkOfDraft)
    }
    guard commit(runs: found.reduce(0) { $0 + $1.report.runs }, drafts: found.count) else { return [] }
    for (draft, (report, isTooLong)) in zip(unknown, found) {
      if isTooLong { abandoned.insert(draft.bytes) } else { reports[draft.bytes] = report }
    }
    return all.compactMap { draft in reports[draft.bytes].map { trial(draft, $0, isWhole: false) } }
  }

  /// Runs the full check, as `headway check` does; nil if it was cancelled.
  func wholly(_ draft: Draft) -> CheckTrial? {
    guard !isStopped else { return nil }
    let report = Lab.check(draft.loaded, options(for: draft), regressions: request.savedRuns, crew: crew) {
      [runs, pace] in pace(runs + $0.runs)
    }
    // The check of the unchanged design is worth reporting even if it used up the budget.
    let isUsable = commit(runs: report.runs, drafts: 1) || draft.changes.isEmpty && !report.isOpen
    return isUsable ? trial(draft, report, isWhole: true) : nil
  }

  /// Adds the faults of a report's violations to the quick checks. Returns false if none of them is new.
  func learn(from report: GraphReport) -> Bool {
    let sites = (report.search?.violations ?? []).flatMap(\.faults).compactMap(\.site)
    guard !witnesses.isSuperset(of: sites) else { return false }
    witnesses.formUnion(sites)
    reports = [:]
    return true
  }

  /// Repeats the run of a defect with a trace. Nil for a defect without a run, and after cancellation.
  func diagnosis(of defect: Defect, in trial: CheckTrial) -> Diagnosis? {
    let (graph, run) = (trial.draft.graph, trial.scenario(of: defect))
    guard run != nil || defect.source == .search, !isStopped else { return nil }
    let load = graph.scenarios.first { $0.name == run?.name }?.load ?? graph.usualLoad(sharingNamed: defect.same)
    let failure = FailingRun(
      load: NamedLoad(load, in: graph), faults: defect.faults, choices: defect.choices, options: request.run)
    let goal = RunGoal(failure, budget: Lab.adviceBudget.finding) { [runs, pace] in pace(runs) }
    guard let repeated = goal.run(trial.draft), commit(runs: 1) else { return nil }
    let symptoms = AnomalyCode(rawValue: defect.code).map { [Advice.Symptom($0, defect.subject)] }
    return Diagnosis(repeated, of: symptoms ?? repeated.avoidable)
  }

  /// Counts finished work, unless the budget has run out: then the caller must discard it. A search that a time limit
  /// stopped after n runs therefore has the same result as one with a budget of n + 1 runs.
  private func commit(runs more: Int, drafts checked: Int = 0) -> Bool {
    // A check without runs counts as one run, or the budget would never end the search in an infrastructure template.
    let total = runs + max(1, more)
    isStopped = isStopped || pace(total) == .stop
    if !isStopped { (runs, drafts) = (total, drafts + checked) }
    return !isStopped
  }

  private func trial(_ draft: Draft, _ report: GraphReport, isWhole: Bool) -> CheckTrial {
    CheckTrial(draft: draft, report: report, defects: standard.defects(in: report, of: draft.graph, isWhole: isWhole))
  }

  private func options(for draft: Draft?) -> CheckOptions {
    // Until an overlay states expectations, runs only illustrate a template's findings.
    let faults = draft?.loaded.decoded.platform?.hasGoals == false ? 0 : 1
    var options = CheckOptions(run: request.run, rules: request.rules, faults: faults)
    options.isTraced = false
    return options
  }
}

extension CheckTrial {
  fileprivate func scenario(of defect: Defect) -> ScenarioReport? {
    report.scenarios.first { defect.source == .scenario($0.name) }
  }
}

extension GraphReport {
  var runs: Int { scenarios.count + (search?.runs ?? 0) }
}
