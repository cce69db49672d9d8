import Checking
import DesignRules
import Documents
import GraphFile
import LabEngine
import Primitives
import ProgressGraph
package import Results
import Searching
import Synchronization

/// An edited design with the result of its check.
struct CheckTrial: Trial, Sendable {
  let draft: Draft
  let report: GraphReport
  let defects: [Defect]
  /// Set by a full check. For any other trial, ask `CheckGoal.behaviorChanges(in:)`.
  var behaviorChanges: [BehaviorChange] = []
  /// Set by a full check. For any other trial, ask `CheckGoal.addsError`.
  var addsError = false

  var problems: [Defect.Identity] { defects.map(\.identity) }
  var harmCount: Int { defects.count { $0.source == .harm } }
  var addsHarm: Bool { harmCount > 0 }
  var isOfferable: Bool { !addsHarm && !addsError && !behaviorChanges.contains(where: \.rulesOut) }
}

/// Guides the search of `headway fix`: an edited design succeeds if it passes `headway check`.
///
/// Each edited design gets a quick check: the rules, the scenarios, and only faults like those that broke an earlier
/// one. These runs are a subset of the full check, so a design that fails them fails that too. `hold` faults are not
/// reused: an edit moves a race to other interleavings, so each quick check runs its own race search.
final class CheckGoal: Goal {
  /// Which kinds of edit one search for a fix may make, and how it checks them.
  enum Scope {
    /// Allows only edits of settings, and checks them by the design rules without any simulation.
    case rules
    case settings
    /// Allows no message in place of a call, and no edit that only hides an error or retries forever.
    case sameConnections
    case anything

    fileprivate func allows(_ change: Change) -> Bool {
      switch self {
      case .rules, .settings: change.kind.scope != .structure
      case .sameConnections:
        ![.queue, .event, .consumer, .optional].contains(change.kind) && !change.isLastResort
      case .anything: true
      }
    }
  }

  /// The design whose behavior the edits have to keep.
  private struct Reference {
    let draft: Draft
    let behavior: BehaviorBaseline
    /// Of its full check; nil until that is known.
    var coverage: CoverageReport?
    /// By the text of an edited design. For look-up only.
    var changes: [YamlText.Key: [BehaviorChange]] = [:]
  }

  let request: FixRequest
  var criteria = AcceptanceCriteria()
  var scope = Scope.anything
  /// True while only edits with `Change.isModest` are proposed.
  var isModest = false
  /// The edits that are not proposed, whatever their values.
  var avoided: [Change] = []
  /// Call `begin` again after a change.
  var extent = CheckExtent.whole {
    didSet { (reports, baseline, errors) = ([:], nil, nil) }
  }
  private(set) var runs = 0
  private(set) var drafts = 0
  private(set) var isStopped = false
  private var draftsRead = 0
  /// Nil until `begin`.
  private(set) var baseline: HarmBaseline?
  private var errors: ErrorBaseline?
  private var reference: Reference?
  let crew: any Crew
  /// A callback that is given the number of runs so far, and answers whether the search should go on.
  let pace: @Sendable (Int) -> Pace
  private(set) var witnesses: Set<NamedFault.Site> = []
  /// The long scenarios that quick checks omit, until a full check of an edited design fails in them.
  private(set) var deferred: Set<String> = []
  /// The reports of quick checks, cached by design text. Cleared when the quick checks gain a fault (`witnesses`).
  private var reports: [YamlText.Key: GraphReport] = [:]
  /// The reports of the design rules alone, cached by design text.
  private var lintReports: [YamlText.Key: GraphReport] = [:]
  /// The texts of the edited designs whose quick check took too long. For look-up only.
  private var abandoned: Set<YamlText.Key> = []
  /// True once a full check has had a failure that no fault of its search shows.
  private var needsOutageStudy = false
  private var hasLongCheck = false

  /// The number of actions from which a scenario costs more than the rest of a quick check.
  private static let longScenario = 20_000
  /// The number of actions from which a full check takes about a second.
  private static let longCheck = 500_000
  private static let runsBeforeEarlyStop = 500
  private static let mostLintReports = 1_024
  /// How many are queued for each thread beside the caller. They differ in length, so with one it would often wait.
  private static let screeningsPerWorker = 6

  init(
    _ request: FixRequest, witnesses: Set<NamedFault.Site> = [], crew: any Crew, pace: @escaping @Sendable (Int) -> Pace
  ) {
    (self.request, self.witnesses, self.crew, self.pace) = (request, witnesses, crew, pace)
  }

  // MARK: Goal

  /// Candidate edits for a defect: those derived from its failing run, then the standard ones for its code.
  func proposals(against problem: Defect.Identity, in trial: CheckTrial) -> [Proposal] {
    guard let defect = trial.defects.first(where: { $0.identity == problem }) else { return [] }
    let (draft, run) = (trial.draft, trial.scenario(of: defect))
    // For an overloaded run, skip the trace diagnosis: its usual remedies, such as retries, make an overload worse.
    let overload = run?.load.flatMap { $0.isOverloaded ? LoadRemedy.proposals(for: draft, after: $0) : nil }
    let diagnosis = overload == nil ? diagnosis(of: defect, in: trial) : nil
    let anomalies = defect.code.isEmpty ? run?.anomalies ?? [] : []
    let names = [defect.subject] + defect.names + anomalies.flatMap(\.failure.members)
    let codes = [defect.code] + anomalies.map(\.code.rawValue)
    return ((overload ?? []) + Proposer.proposals(against: codes, about: names, in: draft, run: diagnosis)).filter {
      $0.allSatisfy { scope.allows($0) && (!isModest || $0.isModest) && !avoided.contains(where: $0.isVariant) }
        && (extent == .whole || !$0.needsWholeCheck(in: draft.graph))
    }
  }

  func trials(of drafts: some Sequence<Draft>, against problem: Defect.Identity, in trial: CheckTrial) -> [CheckTrial] {
    guard problem.source == .finding else { return quickly(Array(drafts)) }
    // Filter the candidates with the design rules first, which show without any run whether the finding is gone.
    let before = linted(trial.draft).problems.count { $0 == problem }
    let cures = drafts.map(linted).filter { $0.problems.count { $0 == problem } < before }
    return scope == .rules ? cures : quickly(cures.map(\.draft))
  }

  func firstTrial(of drafts: [@Sendable () -> Draft], noWorseThan trial: CheckTrial, accepts: (CheckTrial) -> Bool)
    -> (position: Int, trial: CheckTrial)?
  {
    let isOver = Atomic(false)
    var found: (position: Int, trial: CheckTrial)?
    var done = 0
    let mostUnread = 1 + Self.screeningsPerWorker * (crew.jobs - 1)
    crew.pipeline { unread -> (@Sendable () -> Screening?)? in
      guard found == nil, !isStopped, unread < mostUnread, done + unread < drafts.count else { return nil }
      let check = quickCheck(for: trial.draft) { isOver.load(ordering: .relaxed) }
      return { [draft = drafts[done + unread], criteria, reports, lintReports] in
        guard !isOver.load(ordering: .relaxed) else { return nil }
        return Screening(of: draft(), against: trial, criteria, check, reports: reports, lintReports: lintReports)
      }
    } receive: { screening in
      defer { done += 1 }
      guard found == nil, !isStopped, let screening else { return }
      if let next = self.trial(after: screening, noWorseThan: trial), accepts(next) { found = (done, next) }
      if found != nil || isStopped { isOver.store(true, ordering: .relaxed) }
    }
    return found
  }

  private func trial(after screening: Screening, noWorseThan trial: CheckTrial) -> CheckTrial? {
    let draft = screening.draft
    guard linted(draft, screening.linted).isNoWorse(than: trial),
      !hasNewFailure(screening, besides: Set(trial.problems))
    else { return nil }
    return quickly([draft]).first { $0.isNoWorse(than: trial) }
  }

  func behaviorChanges(in trial: CheckTrial) -> [BehaviorChange] {
    trial.behaviorChanges.isEmpty ? behaviorChanges(of: trial.draft) : trial.behaviorChanges
  }

  // MARK: Behavior

  /// Sets the design whose behavior the edits have to keep. `begin` sets the unedited one.
  func keepBehavior(of draft: Draft) {
    guard reference?.draft.key != draft.key else { return }
    let behavior = BehaviorBaseline(of: draft.graph, request.run) { [unowned self] in pace(runs) }
    reference = Reference(draft: draft, behavior: behavior)
  }

  /// Without the disabled steps, which take a full check.
  func behaviorChanges(of draft: Draft) -> [BehaviorChange] {
    guard let behavior = reference?.behavior, reference?.draft.key != draft.key else { return [] }
    if let known = reference?.changes[draft.key] { return known }
    guard !isStopped else { return [.notCompared] }
    let changes = behavior.changes(in: draft)
    guard commit(runs: 1, isReading: false) else { return [.notCompared] }
    reference?.changes[draft.key] = changes
    return changes
  }

  /// The steps that the original's check reached, and a quick check of the edits did not. Without a full check, nothing
  /// shows that they are still reachable.
  func missedSteps(in trial: CheckTrial) -> [BehaviorChange] {
    guard let reference, let before = reference.coverage?.unreachedSteps(of: reference.draft.graph),
      let unreached = trial.report.coverage?.unreachedSteps(of: trial.draft.graph)
    else { return [] }
    return reference.behavior.disabledSteps(in: trial.draft, unreached: unreached, before: before)
  }

  private func disabledSteps(in trial: CheckTrial) -> [BehaviorChange] {
    guard let reference, reference.draft.key != trial.draft.key, extent == .whole,
      trial.report.search?.isComplete == true,
      trial.report.coverage?.unreachedSteps(of: trial.draft.graph).isEmpty == false,
      let coverage = reference.coverage ?? wholly(reference.draft)?.report.coverage
    else { return [] }
    self.reference?.coverage = coverage
    return missedSteps(in: trial)
  }

  // MARK: Checks

  func linted(_ draft: Draft) -> CheckTrial {
    linted(draft, lintReports[draft.key] ?? Lab.lint(draft.loaded, request.rules))
  }

  private func linted(_ draft: Draft, _ report: GraphReport) -> CheckTrial {
    _ = commit(runs: 0)
    if lintReports.count == Self.mostLintReports { lintReports = [:] }
    lintReports[draft.key] = report
    return trial(draft, report, isWhole: false)
  }

  /// Checks edited designs against the rules, scenarios and known failing faults only. Returns none if cancelled,
  /// because a truncated check would seem to find fewer defects.
  func quickly(_ all: [Draft]) -> [CheckTrial] {
    guard !all.isEmpty else { return [] }
    let unknown = all.filter { reports[$0.key] == nil && !abandoned.contains($0.key) }
    var check = quickCheck(for: all.first)
    let found: [QuickCheck.Result]
    if unknown.count == 1, request.mostWorkOfDraft == .max {
      check.crew = crew
      found = [check.run(on: unknown[0])]
    } else {
      found = crew.map(unknown.count) { [check] in check.run(on: unknown[$0]) }
    }
    guard commit(runs: found.reduce(0) { $0 + $1.report.runs }, drafts: found.count) else { return [] }
    for (draft, result) in zip(unknown, found) { keep(result, of: draft) }
    return all.compactMap { draft in reports[draft.key].map { trial(draft, $0, isWhole: false) } }
  }

  private func keep(_ result: QuickCheck.Result, of draft: Draft) {
    if result.isTooLong { abandoned.insert(draft.key) } else { reports[draft.key] = result.report }
  }

  /// True if the screening's search shows a failure or harm that is not known. Most drafts of a pruning end here,
  /// without their scenarios. For the others it completes the quick check, and keeps the report.
  private func hasNewFailure(_ screening: Screening, besides known: Set<Defect.Identity>) -> Bool {
    let draft = screening.draft
    guard reports[draft.key] == nil, let searched = screening.searched else { return false }
    let isWhole = screening.isWhole
    let report = searched.report
    guard commit(runs: report.runs, drafts: 1) else { return true }
    if isWhole, !report.isOpen { reports[draft.key] = report }
    let failures = criteria.defects(in: report, isWhole: false).filter { $0.source == .search }
    let defects = failures + (report.isOpen ? [] : harms(in: report))
    if defects.contains(where: { !known.contains($0.identity) }) { return true }
    guard !isWhole, !report.isOpen else { return false }
    let whole = quickCheck(for: draft).run(on: draft, after: searched)
    if commit(runs: whole.report.scenarios.count) { keep(whole, of: draft) }
    return isStopped
  }

  private func quickCheck(for draft: Draft?, isNeedless: @escaping @Sendable () -> Bool = { false }) -> QuickCheck {
    var options = options(for: draft)
    options.onlySites = options.onlySites ?? witnesses
    options.studiesOutages = needsOutageStudy
    options.isFinal = false
    options.omittedScenarios.formUnion(deferred)
    return QuickCheck(options: options, request: request) { [runs, pace] in isNeedless() ? .stop : pace(runs) }
  }

  /// Runs the full check, as `headway check` does, within `extent`; nil if it was cancelled.
  func wholly(_ draft: Draft) -> CheckTrial? {
    isStopped ? nil : finish(check(draft), of: draft)
  }

  /// The full check of a design that is expected to pass. A long one ends soon after it has found a defect, and its
  /// trial then stands for a quick check.
  func verify(_ draft: Draft) -> (trial: CheckTrial, isWhole: Bool)? {
    guard hasLongCheck, !isStopped else { return wholly(draft).map { ($0, true) } }
    let whole = options(for: draft)
    var searching = whole
    searching.optionalRuns = Self.runsBeforeEarlyStop
    let study = PendingStudy(of: draft.loaded, whole, progress: progress)
    let earlyStop = criteria.isFocused ? nil : EarlyStop()
    var part = crew.beginning(study, progress: progress) { [searching, saved = request.savedRuns, crew] progress in
      Lab.partWithoutStudy(
        of: draft.loaded, searching, regressions: saved, crew: crew, earlyStop: earlyStop, progress: progress)
    }
    let report = Lab.join([part], of: draft.loaded, searching)
    let defects = trial(draft, report, isWhole: false).defects.filter { $0.source != .bound }
    guard defects.isEmpty else {
      guard commit(runs: report.runs, drafts: 1) else { return nil }
      return (CheckTrial(draft: draft, report: report, defects: defects), false)
    }
    part.add(study, of: draft.loaded, whole, crew: crew)
    return finish(Lab.join([part], of: draft.loaded, whole), of: draft).map { ($0, true) }
  }

  private func finish(_ report: GraphReport, of draft: Draft) -> CheckTrial? {
    // Keep the check of the unedited design even if it used up the budget, because it is worth reporting.
    let isUsable = commit(runs: report.runs, drafts: 1) || draft.changes.isEmpty && !report.isOpen
    guard isUsable else { return nil }
    var checked = trial(draft, report, isWhole: extent == .whole)
    checked.behaviorChanges = behaviorChanges(of: draft) + disabledSteps(in: checked)
    checked.addsError = addsError(checked)
    return isStopped && !draft.changes.isEmpty ? nil : checked
  }

  private func check(_ draft: Draft, studiesOutages: Bool = true) -> GraphReport {
    var options = options(for: draft)
    if !studiesOutages { options.studiesOutages = false }
    return Lab.check(draft.loaded, options, regressions: request.savedRuns, crew: crew, progress: progress)
  }

  /// The random round counts against no budget of runs, as in `check`. So `commit` knows of each stop.
  private var progress: ProgressHandler {
    { [runs, pace] in pace($0.part == .seeds ? runs : runs + max($0.runs, $0.tried)) }
  }

  /// Sets up the quick checks from the check of the original design.
  ///
  /// Edits that fix the search's violations usually fix a long scenario too, so it waits for the full check. Not so an
  /// overload, which has its own remedies, or a declared `outcome`, which the edits have to update.
  func begin(with original: GraphReport, of draft: Draft) {
    // Without a baseline, this does not compare each harm of the original with itself.
    baseline = nil
    _ = learn(from: original)
    hasLongCheck = original.search?.actions ?? 0 >= Self.longCheck
    if hasLongCheck { witnesses.formUnion(lostMessagesThatRepeatWork(in: original)) }
    keepBehavior(of: draft)
    reference?.coverage = original.coverage
    let failures = original.search?.violations.map(\.failure) ?? []
    let paceNow = { [unowned self] in pace(runs) }
    let reruns = Reruns(on: draft.graph, request.run)
    errors = ErrorBaseline(reruns, failures: failures, pace: paceNow) { original.findings }
    // The report of `check` itself has no harms.
    baseline = HarmBaseline(reruns, pace: paceNow) { [unowned self] in
      (original.search?.harms.isEmpty == false ? original : check(draft, studiesOutages: false)).search?.harms
    }
    guard !witnesses.isEmpty else { return }
    let long = original.scenarios.filter { $0.steps > Self.longScenario }
    deferred = Set(long.filter { $0.expected == nil && !$0.outcome.contains(.overload) }.map(\.name))
  }

  /// A report has one fault for each failure, but a key stops the repeats of one caller only. To learn of the other
  /// callers from full checks would cost more than to try them in every quick one.
  private func lostMessagesThatRepeatWork(in report: GraphReport) -> [NamedFault.Site] {
    let failures = (report.search?.violations ?? []).filter(criteria.concerns).map(\.failure)
    let runs = (report.search?.harms ?? []).filter { run in
      run.harms.contains { $0.hasFixedSubject && failures.contains($0.failure) }
    }
    return runs.flatMap(\.run.faults).filter { $0.keyword == .drop }.compactMap(\.site)
  }

  /// Adds a report's violated faults and failed scenarios to the quick checks. Returns false if none of them is new.
  func learn(from report: GraphReport) -> Bool {
    let violations = (report.search?.violations ?? []).filter(criteria.concerns)
    let sites = (violations.flatMap(\.faults) + harms(in: report).flatMap(\.faults)).compactMap(\.site)
    let hasNewStudy = !needsOutageStudy && violations.contains { $0.needsOutageStudy == true }
    if hasNewStudy { needsOutageStudy = true }
    let hasNewFault = hasNewStudy || !witnesses.isSuperset(of: sites)
    guard hasNewFault || !deferred.isEmpty else { return false }
    witnesses.formUnion(sites)
    // Without a new fault, only an omitted scenario can explain why the full check found more.
    deferred.subtract(report.scenarios.filter { !$0.passed || !hasNewFault }.map(\.name))
    reports = [:]
    return true
  }

  /// Reruns a defect's failing run to derive edits from its trace. Nil if the defect has no run, or if cancelled.
  func diagnosis(of defect: Defect, in trial: CheckTrial) -> Diagnosis? {
    guard let run = defect.run, defect.source != .finding, !isStopped else { return nil }
    let failure = FailingRun(run, in: trial.draft.graph, request.run)
    let goal = RunGoal(failure) { [runs, pace] in pace(runs) }
    guard let repeated = goal.run(trial.draft), commit(runs: 1) else { return nil }
    let symptoms = AnomalyCode(rawValue: defect.code).map { [FailureID($0, defect.subject)] }
    return Diagnosis(repeated, of: symptoms ?? repeated.avoidable)
  }

  /// Adds finished runs to the total. Returns false if the budget has run out: the caller must then discard their
  /// results, so that a search stopped by a time limit after n runs equals one with a budget of n + 1 runs.
  private func commit(runs more: Int, drafts checked: Int = 0, isReading: Bool = true) -> Bool {
    // Count at least one run per check, or a search that only applies design rules would never use up its budget.
    let total = runs + max(1, more)
    if isReading { draftsRead += max(1, checked) }
    isStopped = isStopped || draftsRead > request.mostDrafts || pace(total) == .stop
    if !isStopped { (runs, drafts) = (total, drafts + checked) }
    return !isStopped
  }

  private func trial(_ draft: Draft, _ report: GraphReport, isWhole: Bool) -> CheckTrial {
    CheckTrial(
      draft: draft, report: report, defects: criteria.defects(in: report, isWhole: isWhole) + harms(in: report))
  }

  /// The harm that the edits add. What breaks an expectation is a defect already, unless the criteria leave it.
  private func harms(in report: GraphReport) -> [Defect] {
    let violations = (report.search?.violations ?? []).filter(criteria.concerns).map(\.failure)
    let additions = baseline?.additions(in: report.search?.harms ?? []) { harm in
      let isCounted = violations.contains { harm.hasFixedSubject ? $0 == harm.failure : $0.code != .dup }
      return !harm.isTolerated && !(harm.breaksExpectation && isCounted)
    }
    return (additions ?? []).map {
      Defect(source: .harm, code: $0.harm.failure.code.rawValue, subject: $0.harm.failure.subject, run: $0.run)
    }
  }

  /// True if a fault now repeats an effect or breaks an invariant, and did not before. `harms` leaves that to the
  /// defect that the design has anyway, which a partial fix may not end.
  func addsCause(_ trial: CheckTrial) -> Bool {
    let additions = baseline?.additions(in: trial.report.search?.harms ?? []) { $0.hasFixedSubject && !$0.isTolerated }
    return additions?.isEmpty == false
  }

  /// True if the edited design fails in a way in which the unedited one does not, whatever the criteria ask for.
  func addsError(_ trial: CheckTrial) -> Bool {
    guard let errors else { return false }
    let violations = (trial.report.search?.violations ?? []).filter { !$0.isDeclared && $0.isEvidence != true }
    return !errors.newFindings(in: trial.report).isEmpty
      || violations.contains { errors.isNew($0.failure, in: RunSpecification($0)) }
  }

  private func options(for draft: Draft?) -> CheckOptions {
    // Inject no faults into an imported design without expectations: its runs only illustrate the rules' findings.
    let faults = draft?.loaded.decoded.platform?.hasGoals == false ? 0 : 1
    var options = CheckOptions(run: request.run, rules: request.rules, faults: faults)
    options.isTraced = false
    options.notesHarms = true
    options.isFinal = true
    // An edit that only moves the place where work ends must not count as progress, or as a new defect.
    options.listsEndings = false
    if !request.runsScenarios { options.omittedScenarios = Set(draft?.graph.scenarios.map(\.name) ?? []) }
    extent.narrow(&options)
    return options
  }
}

extension CheckTrial {
  fileprivate func scenario(of defect: Defect) -> ScenarioReport? {
    report.scenarios.first { defect.source == .scenario($0.name) }
  }
}

extension Change {
  fileprivate func isVariant(of other: Change) -> Bool { kind == other.kind && subject == other.subject }
}

extension GraphReport {
  package var runs: Int { scenarios.count + (search?.runs ?? 0) }
}
