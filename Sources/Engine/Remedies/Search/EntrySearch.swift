package import Checking
import DesignRules
package import LabEngine
package import Primitives
import ProgressGraph
package import Results

/// What a search for the edits against one entry has tried and found, beside the edits themselves.
package struct EntryRepair: Sendable {
  /// Why the entry has no edit, or none that ends all of it.
  package enum Obstacle: Sendable {
    /// The trials on a run or a rule found none.
    case trials(Advice.Obstacle?)
    /// These edits were found, but the edited design has these new or worse problems.
    case rejected([Change], adding: [Problem])
  }

  /// From 1, in `GraphReport.numberedEntries`; nil for a failure that the file declares.
  package let number: Int?
  package let entry: ReportEntry
  package var obstacle: Obstacle?
  /// The searches of the edited design. Empty if there is no edit, or the search was stopped before their end.
  package var searches: [SearchReport] = []
  /// As in `EditReview`, for the edit that is offered.
  package var remaining: [Problem] = []
  package var warnings: [Problem] = []
}

/// Searches for the edits that end one entry of a check, and leave the others no worse
/// (Sources/Engine/Remedies/README.md#one-entry).
///
/// A check of an application takes as long as thousands of replays. So `EntryTrials` chooses the edits, and only its
/// choice is checked. What that check still finds, or finds anew, goes back to the trials.
package final class EntrySearch {
  private let original: Draft
  private let report: GraphReport
  private let options: CheckOptions
  private let crew: any Crew
  private let pace: @Sendable (Int) -> Pace
  private let behavior: BehaviorBaseline
  private var trials: EntryTrials
  private var plan: FixPlan
  private var repair: EntryRepair

  /// Each adds to the edits of the one before, and costs a check.
  private static let mostAttempts = 2

  /// The plan has one fix if its edits end the entry, and a partial one if they end a part of it or were not checked.
  ///
  /// - Parameters:
  ///   - entry: one of `report`.
  ///   - report: a check under `options`, with its blames, whose violations have their ways.
  ///   - pace: called from any worker with the number of runs so far.
  ///   - onTrial: called with the edits that have passed the trials and the plan so far, before their check.
  package static func plan(
    for entry: ReportEntry, in report: GraphReport, of loaded: LoadedGraph, _ options: CheckOptions,
    _ request: FixRequest, crew: any Crew = OneByOne(), pace: @escaping @Sendable (Int) -> Pace = { _ in .goOn },
    onTrial: (Fix, FixPlan) -> Void = { _, _ in }
  ) -> FixPlan {
    var plan = FixPlan(file: loaded.file, request: request)
    guard let original = Draft(loaded) else {
      plan.verdict = .error
      return plan
    }
    plan.verdict = report.verdict(failOn: request.failOn)
    plan.checkedRuns = report.runs
    plan.coupling = CouplingFacts(original.graph)
    let repair = EntryRepair(number: report.number(of: entry), entry: entry)
    plan.defects = AcceptanceCriteria().defects(among: repair.entry.problems, in: report)
    plan.remaining = plan.defects
    let search = EntrySearch(for: repair, in: report, of: original, options, plan: plan, crew: crew, pace: pace)
    search.run(onTrial)
    return search.result
  }

  private init(
    for repair: EntryRepair, in report: GraphReport, of original: Draft, _ options: CheckOptions, plan: FixPlan,
    crew: any Crew, pace: @escaping @Sendable (Int) -> Pace
  ) {
    (self.repair, self.report, self.original, self.options) = (repair, report, original, options)
    (self.plan, self.crew, self.pace) = (plan, crew, pace)
    behavior = BehaviorBaseline(of: original.graph, plan.request.run) { pace(0) }
    trials = EntryTrials(checked: report, plan.request, pace: pace)
  }

  private func run(_ onTrial: (Fix, FixPlan) -> Void) {
    var (draft, open) = (original, repair.entry.problems)
    for _ in 0..<Self.mostAttempts {
      guard let edited = tried(draft, against: open) else { return }
      let unchecked = fix(edited, Lab.lint(edited.loaded, plan.request.rules))
      onTrial(unchecked, result)
      guard let (checked, review) = check(edited) else { return offer(unchecked: unchecked) }
      if review.added.isEmpty {
        offer(edited, checked, review)
      } else {
        repair.obstacle = .rejected(edited.changes, adding: review.added)
      }
      (draft, open) = (edited, review.added + review.remaining)
      if open.isEmpty || review.added.isEmpty && trials.hasFailed { return }
    }
  }

  private var result: FixPlan {
    var (result, repair) = (plan, repair)
    if !plan.fixes.isEmpty { repair.obstacle = nil }
    result.isStopped = trials.isStopped
    if trials.isStopped { result.untried = [.entry] }
    result.entry = repair
    (result.drafts, result.runs) = (trials.drafts, trials.runs)
    return result
  }

  // MARK: Trials

  /// The design with further edits that pass the replays, the rules and the runs without faults; nil if there are none.
  private func tried(_ draft: Draft, against problems: [Problem]) -> Draft? {
    var edited = trials.repaired(draft, against: problems)
    // What was wrong with the edits so far says more than that nothing could be added to them.
    if draft.changes.isEmpty || repair.obstacle == nil { repair.obstacle = .trials(trials.obstacle) }
    guard edited.key != draft.key, !trials.isStopped else { return nil }
    edited = trials.withOwners(edited, since: original)
    let change = behavior.changes(in: edited).first(where: \.rulesOut)
    let code = repair.entry.lead.violation?.code ?? repair.entry.lead.scenario?.outcome.first
    let settled = edited.settled(ending: code, since: original, options.run) { [pace] in pace(0) }
    guard trials.commit(runs: 1) else { return nil }
    if let change { repair.obstacle = .trials(.behavior(change)) }
    return change == nil ? settled : nil
  }

  // MARK: Checks

  /// Checks the edited design as the original was checked. Nil if it was stopped.
  private func check(_ draft: Draft) -> (reports: [GraphReport], review: EditReview)? {
    let rounds = report.search?.rounds
    var same = options
    (same.offersTolerances, same.notesWays, same.isTraced) = (true, false, draft.loaded.isImported)
    // Without its defect, the design could go on to the deeper races, which the original's check never finished.
    if rounds?.stop == .failure, rounds?.hasFinished(.deepRaces) == false { same.depth = .faults }
    var all = [same]
    if rounds?.hasFinished(.shortFaults) == false {
      // Its races can use up a check that stops early, and no fault would be tried at all.
      CheckExtent.withoutRaces.narrow(&all[0])
      all[0].isFinal = false
      all.append(same)
    }
    var reports: [GraphReport] = []
    var reviews: [EditReview] = []
    for options in all where reviews.allSatisfy(\.added.isEmpty) {
      let pace = { [pace, runs = trials.runs] in pace(runs) }
      var checked = Lab.check(
        draft.loaded, options, regressions: plan.request.savedRuns, crew: crew,
        earlyStop: rounds?.stop == .failure ? EarlyStop() : nil, progress: trials.progress)
      checked.addBlames(of: draft.loaded, options.run, pace: pace)
      reports.append(checked)
      reviews.append(
        EditReview(
          of: (draft.loaded, checked), ending: repair.entry, of: (original.loaded, report), options.run,
          failOn: plan.request.failOn, pace: pace))
      guard trials.commit(runs: checked.runs) else { return nil }
    }
    return (reports, reviews.dropLast().reduce(reviews[reviews.count - 1]) { $0.joined(with: $1) })
  }

  // MARK: Offers

  private func offer(_ draft: Draft, _ reports: [GraphReport], _ review: EditReview) {
    let checked = reports[reports.count - 1]
    var fix = fix(draft, checked)
    // A check that stopped early has not measured its limits, which takes long in such a design.
    if report.search?.limits != nil, checked.search?.limits != nil,
      let before = Behavior(of: original.loaded, report, options.run, pace: { [pace] in pace(0) }),
      let after = Behavior(of: draft.loaded, checked, options.run, pace: { [pace] in pace(0) })
    {
      fix.price = RemedyPrice(from: before, to: after, tolerated: [])
    }
    plan.fixes = review.remaining.isEmpty ? [fix] : []
    plan.partial = review.remaining.isEmpty ? nil : FixPlan.Partial(fix: fix, isChecked: true)
    plan.remaining = AcceptanceCriteria().defects(among: review.remaining, in: checked)
    repair.searches = reports.compactMap(\.search)
    (repair.remaining, repair.warnings) = (review.remaining, review.warnings)
  }

  /// Fewer edits that were checked are the better offer.
  private func offer(unchecked fix: Fix) {
    guard plan.partial == nil else { return }
    plan.partial = FixPlan.Partial(fix: fix, isChecked: false)
    plan.extent = .replays
  }

  private func fix(_ draft: Draft, _ checked: GraphReport) -> Fix {
    var changes = behavior.changes(in: draft)
    if [report, checked].allSatisfy({ $0.search?.isComplete == true }),
      let before = report.coverage?.unreachedSteps(of: original.graph),
      let unreached = checked.coverage?.unreachedSteps(of: draft.graph)
    {
      changes += behavior.disabledSteps(in: draft, unreached: unreached, before: before)
    } else {
      changes += trials.disabledSteps
    }
    return Fix(CheckTrial(draft: draft, report: checked, defects: [], behaviorChanges: changes), of: original)
  }
}
