import Checking
import DesignRules
import LabEngine
import Primitives
import ProgressGraph
import Results
import Searching

/// Finds edits against the problems of one entry without a check: by replays for a run, and by the rules for a finding.
/// It also keeps the account of an `EntrySearch`.
struct EntryTrials {
  private let checked: GraphReport
  private let request: FixRequest
  private let pace: @Sendable (Int) -> Pace
  /// The trials on one problem count as one run.
  private(set) var runs = 0
  private(set) var drafts = 0
  private(set) var isStopped = false
  /// True if the last `repaired` has left one of its problems.
  private(set) var hasFailed = false
  /// Why it has left the first, if that is known.
  private(set) var obstacle: Advice.Obstacle?
  /// What the trials of the edits so far have shown to be unreachable.
  private(set) var disabledSteps: [BehaviorChange] = []
  private var left = Self.allowance

  /// In actions, for one problem and for the whole search: less than the check of an application.
  private static let allowanceOfProblem = 3_000_000
  private static let allowance = 5_000_000
  private static let mostTrialsOfFinding = 40

  init(checked: GraphReport, _ request: FixRequest, pace: @escaping @Sendable (Int) -> Pace) {
    (self.checked, self.request, self.pace) = (checked, request, pace)
  }

  /// The design with the edits against each of its problems that the earlier edits have not ended.
  ///
  /// It gives up if the first has none, since that is the one which heads the entry.
  mutating func repaired(_ start: Draft, against problems: [Problem]) -> Draft {
    guard var edited = Draft(start.loaded) else { return start }
    (hasFailed, obstacle) = (false, nil)
    for problem in problems where !isStopped {
      let changes = edits(against: problem, after: edited)
      guard commit(runs: 1) else { break }
      edited = edited.making(changes ?? [])
      if changes == nil || edited.changes.isEmpty { hasFailed = true }
      if edited.changes.isEmpty { break }
    }
    return start.making(edited.changes)
  }

  /// Adds an owner to the dead letters that the edits have brought. The edit against any other new warning, such as
  /// fewer retries, could take back what they have ended.
  mutating func withOwners(_ draft: Draft, since original: Draft) -> Draft {
    let earlier = Lab.lint(original.loaded, request.rules).unmergedProblems
    let warnings = Lab.lint(draft.loaded, request.rules).problems.filter { problem in
      problem.diagnostic != nil && problem.isOpen && RemedyKind.against(problem.code).contains(.owner)
        && !earlier.contains { problem.isSameFinding(as: $0, among: earlier) }
    }
    var edited = draft
    for warning in warnings {
      guard let base = Draft(edited.loaded), let changes = edits(againstFinding: warning, in: base),
        changes.allSatisfy({ $0.kind == .owner })
      else { continue }
      edited = edited.making(changes)
    }
    return edited
  }

  /// Adds finished runs to the total. If it returns false, their results must be discarded, as in `CheckGoal`.
  mutating func commit(runs more: Int) -> Bool {
    isStopped = isStopped || pace(runs + max(1, more)) == .stop
    if !isStopped { runs += max(1, more) }
    return !isStopped
  }

  var progress: ProgressHandler {
    { [runs, pace] in pace($0.part == .seeds ? runs : runs + max($0.runs, $0.tried)) }
  }

  /// Empty if the problem is gone already, and nil if no edit ends it.
  private mutating func edits(against problem: Problem, after earlier: Draft) -> [Change]? {
    var edited = earlier
    for target in Target.all(in: problem) {
      guard let changes = edits(against: target, of: problem, after: edited) else { return nil }
      edited = edited.making(changes)
    }
    if problem.diagnostic != nil {
      guard let base = Draft(edited.loaded) else { return nil }
      let changes = edits(againstFinding: problem, in: base)
      // The edits that end its runs are worth a check, which may refute the finding.
      guard changes != nil || edited.key != earlier.key else { return nil }
      edited = edited.making(changes ?? [])
    }
    return Array(edited.changes.dropFirst(earlier.changes.count))
  }

  private mutating func edits(against target: Target, of problem: Problem, after earlier: Draft) -> [Change]? {
    guard let base = Draft(earlier.loaded) else { return nil }
    var run = target.run
    run.faults = earlier.following(run.faults)
    let pace = { [pace, runs] in pace(runs) }
    var failure = FailingRun(run, in: base.graph, request.run)
    failure.scope = problem.scenario == nil && !isShared(target.symptoms) ? .everyFault : .thisRun
    let goal = RunGoal(failure, allowance: max(0, min(left, Self.allowanceOfProblem)), pace: pace)
    goal.findings = problem.diagnostic.map { [$0] } ?? []
    goal.usual = target.usual
    let survey = AdviceSurvey(of: base, request.run, checked: checked, pace: pace)
    let advice = goal.advice(on: base, against: target.symptoms, steps: target.steps, survey: survey)
    left -= goal.spent + survey.cost
    drafts += goal.drafts
    if advice.remaining.isEmpty {
      disabledSteps += advice.behaviorChanges.filter { !$0.lostSteps.isEmpty && !disabledSteps.contains($0) }
      return goal.advised?.changes
    }
    // An earlier edit may have ended it, or have changed the run. The check will tell which.
    let isGone = advice.obstacle == .unrepeatable
    if !isGone || earlier.changes.isEmpty { obstacle = obstacle ?? advice.obstacle }
    return isGone ? [] : nil
  }

  /// True if another entry has one of these failures too, so that its fault brings that back whatever the edit.
  private func isShared(_ failures: [FailureID]) -> Bool {
    let violations = (checked.search?.violations ?? []).filter { failures.contains($0.failure) }
    return violations.compactMap(\.blame?.id).withoutRepeats.count > 1
  }

  private mutating func edits(againstFinding problem: Problem, in base: Draft) -> [Change]? {
    var rules = request
    (rules.runsScenarios, rules.savedRuns) = (false, [])
    let goal = CheckGoal(rules, crew: OneByOne()) { [pace, runs] _ in pace(runs) }
    goal.extent = .rules
    defer { drafts += goal.drafts }
    guard let linted = goal.wholly(base)?.report else { return nil }
    let earlier = checked.unmergedProblems
    guard let own = linted.problems.first(where: { !$0.isWaived && $0.isSameFinding(as: problem, among: earlier) })
    else { return [] }
    goal.criteria = AcceptanceCriteria(ending: own, of: base, linted, allowsNew: false)
    goal.keepBehavior(of: base)
    var search = RepairSearch(goal, mostTrials: Self.mostTrialsOfFinding)
    guard let start = goal.quickly([base]).first, let end = search.repair(start).last, end.defects.isEmpty,
      !end.draft.changes.isEmpty
    else { return nil }
    return search.pruned(end, of: base).draft.changes
  }
}

/// Anomalies of one run that the edits have to end.
private struct Target {
  let run: RunSpecification
  let symptoms: [FailureID]
  let steps: Int
  var usual: UsualRemedy?

  static func all(in problem: Problem) -> [Target] {
    if let scenario = problem.scenario {
      // Against an overload, `headway load` has the remedies.
      guard !scenario.isOverloaded, !scenario.undeclaredSymptoms.isEmpty else { return [] }
      return [Target(run: RunSpecification(scenario), symptoms: scenario.undeclaredSymptoms, steps: scenario.steps)]
    }
    return ([problem.violation].compactMap(\.self) + problem.consequences).map {
      Target(
        run: RunSpecification($0), symptoms: [$0.failure], steps: $0.steps,
        usual: UsualRemedy(for: $0.blame, against: $0.code))
    }
  }
}
