import Checking
import CouplingAnalysis
import DesignRules
public import LabEngine
public import Primitives
import ProgressGraph
public import Results

/// Searches for the edits that make a design pass. It runs one repair search for each `Opening`,
/// and keeps the results that no other dominates.
public struct FixSearch {
  private let original: Draft
  private let goal: CheckGoal
  private var plan: FixPlan
  private var proven: [Fix] = []
  /// The edited design that has had the fewest defects in a full check so far.
  @Boxed private var bestChecked: CheckTrial?
  /// A design with fewer defects than `bestChecked`, but so far only in a quick check.
  @Boxed private var candidate: CheckTrial?
  /// The best such design that can be offered if the budget ends before its full check.
  @Boxed private var safeCandidate: CheckTrial?
  /// That of the original design, once a price has needed it.
  @Boxed private var behavior: Behavior?
  /// The latest plan that has a partial fix from less than the whole check.
  @Boxed private var earlier: FixPlan?
  /// As `RepairSearch.ruledOut`, of all attempts.
  private var ruledOut: [Defect.Identity: BehaviorChange] = [:]
  private let onProof: (Fix, FixPlan) -> Void

  private static let mostFixes = 3
  /// Above this many rule findings, the first edits are chosen without simulation, which would take too long.
  private static let mostFindingsChecked = 12
  /// From so many steps on, a whole check can take most of the budget.
  private static let manySteps = 60
  private static let manyStepsWithRows = 24
  private static let mostTrialsInPart = 80

  /// - Parameters:
  ///   - checked: the report of an earlier check under the same options, if there is one.
  ///   - crew: the executor of the checks. It does not affect the result.
  ///   - pace: called from any worker with the number of runs so far. A cancelled search keeps its verified fixes.
  ///   - onProof: called with each fix and the plan so far as soon as it is verified; a later one may come before it.
  public static func plan(
    for loaded: LoadedGraph, _ request: FixRequest, checked: GraphReport? = nil, crew: any Crew = OneByOne(),
    pace: @escaping @Sendable (Int) -> Pace = { _ in .goOn }, onProof: @escaping (Fix, FixPlan) -> Void = { _, _ in }
  ) -> FixPlan {
    var plan = FixPlan(file: loaded.file, request: request)
    guard let original = Draft(loaded) else {
      plan.verdict = .error
      return plan
    }
    let goal = CheckGoal(request, crew: crew, pace: pace)
    var search = FixSearch(original: original, goal: goal, plan: plan, onProof: onProof)
    if checked == nil { search.runSmallerChecks() }
    if let report = checked ?? goal.wholly(original)?.report { search.run(from: report) }
    return search.result
  }

  /// Searches for an edit that ends one problem of a checked design, if possible without adding another.
  /// The edit has had a full check.
  public static func fix(
    for problem: Problem, in report: GraphReport, of loaded: LoadedGraph, _ request: FixRequest,
    crew: any Crew = OneByOne(), pace: @escaping @Sendable (Int) -> Pace = { _ in .goOn }
  ) -> ProblemFix? {
    guard let original = Draft(loaded) else { return nil }
    let goal = CheckGoal(request, crew: crew, pace: pace)
    let plan = FixPlan(file: loaded.file, request: request)
    var search = FixSearch(original: original, goal: goal, plan: plan) { _, _ in }
    for allowsNew in [false, true] {
      goal.criteria = AcceptanceCriteria(ending: problem, of: original, report, allowsNew: allowsNew)
      goal.begin(with: report, of: original)
      var fixes: [Fix] = []
      var openings = [Opening(approach: .anything)]
      while !openings.isEmpty, !fixes.contains(where: \.behaviorChanges.isEmpty) {
        let opening = openings.removeFirst()
        guard let fix = search.repair(opening), fix.after != original.bytes, !fix.report.isOpen,
          problem.isMissing(in: fix.report)
        else { continue }
        fixes.append(fix)
        openings += opening.avoiding(fix)
      }
      guard var fix = fixes.min(by: { $0.ranks(before: $1) }) else { continue }
      search.plan.report = report
      fix.price = search.price(of: fix)
      return ProblemFix(fix, since: report)
    }
    return nil
  }

  /// Starts a new plan from a check of the unedited design. False if that leaves nothing to repair.
  private mutating func begin(with report: GraphReport) -> Bool {
    let request = goal.request
    let verdict = report.verdict(failOn: request.failOn)
    goal.criteria = AcceptanceCriteria(countsDeclared: request.isThorough, failOn: request.failOn, of: original, report)
    plan = FixPlan(file: plan.file, request: request)
    plan.extent = goal.extent
    plan.verdict = goal.extent == .whole ? verdict : nil
    plan.checkedRuns = report.runs
    plan.defects = goal.criteria.defects(in: report, isWhole: goal.extent == .whole)
    plan.warnings = report.findings.count {
      !$0.isSuppressed && $0.severity == .warning && $0.severity < request.failOn
    }
    plan.coupling = CouplingFacts(original.graph)
    let holds = verdict == .pass && plan.defects.isEmpty
    guard !holds, verdict != .error, !report.isOpen || plan.defects.count > 1 else { return false }
    goal.begin(with: report, of: original)
    plan.report = report
    bestChecked = CheckTrial(draft: original, report: report, defects: plan.defects)
    (candidate, safeCandidate) = (nil, nil)
    return true
  }

  private mutating func run(from report: GraphReport) {
    let request = goal.request
    guard begin(with: report) else { return }
    tryApproaches()
    if proven.isEmpty, request.isThorough {
      notePartialFix()
      let lenient = AcceptanceCriteria(countsDeclared: false, failOn: request.failOn, of: original, report)
      let undeclared = lenient.defects(in: report, isWhole: true)
      if plan.verdict == .fail, undeclared.count < plan.defects.count {
        goal.criteria = lenient
        if goal.isStopped { plan.untried.append(.undeclared) } else { tryApproaches() }
      }
    }
    plan.witnesses = goal.witnesses
    if !proven.isEmpty { (plan.partial, plan.remaining) = (nil, []) }
    if let fix = plan.partial?.fix, let price = price(of: fix) { plan.partial?.fix.price = price }
  }

  private mutating func price(of fix: Fix) -> RemedyPrice? {
    guard goal.request.isThorough, let report = plan.report else { return nil }
    let pace: @Sendable () -> Pace = { [pace = goal.pace, runs = goal.runs] in pace(runs) }
    behavior = behavior ?? Behavior(of: original.loaded, report, goal.request.run, crew: goal.crew, pace: pace)
    guard let behavior, let after = Behavior(of: fix.design, fix.report, goal.request.run, crew: goal.crew, pace: pace)
    else {
      return nil
    }
    let tolerated = goal.baseline?.additions(in: fix.report.search?.harms ?? [], where: \.isTolerated) ?? []
    return RemedyPrice(from: behavior, to: after, tolerated: tolerated.map(\.harm.failure))
  }

  // MARK: Complete fixes

  private var hasEnoughFixes: Bool {
    let wanted = goal.request.isThorough ? Self.mostFixes : 1
    return plan.fixes.count >= wanted && plan.fixes[0].behaviorChanges.isEmpty
  }

  /// The first attempt chooses as advice does, so that the two agree.
  private mutating func tryApproaches() {
    let start = earlier == nil ? editsAgainstFindings() : carriedOver()?.draft.changes ?? []
    var openings = [Opening(approach: .anything), Opening(approach: .settings)]
    var isFirst = true
    while let opening = openings.first, !hasEnoughFixes {
      let fix = repair(opening, with: start)
      guard fix != nil || !goal.isStopped else {
        plan.untried = openings.map(\.approach).withoutRepeats
        return
      }
      openings.removeFirst()
      if let fix {
        keep(fix)
        if !plan.fixes[0].behaviorChanges.isEmpty { openings = opening.avoiding(fix) + openings }
      } else if proven.isEmpty, goal.request.isThorough, isFirst || !start.isEmpty {
        if isFirst { repairModestly(from: start) }
        // Check the best partial fix now, because the other approaches may use up the budget.
        checkCandidate()
      }
      if exchange(&isFirst, with: false), !hasEnoughFixes { openings += alternatives(to: fix) }
    }
  }

  private func alternatives(to fix: Fix?) -> [Opening] {
    guard let report = plan.report else { return [] }
    let trial = CheckTrial(draft: original, report: report, defects: plan.defects)
    let proposals = trial.problems.prefix(1).flatMap { goal.proposals(against: $0, in: trial) }
    return Opening.alternatives(in: original, to: fix?.changes ?? [], proposals: proposals, defects: plan.defects)
  }

  private mutating func keep(_ found: Fix) {
    var fix = found
    fix.price = price(of: fix)
    proven.append(fix)
    let unbeaten = proven.filter { fix in !proven.contains { fix.isWorse(than: $0) } }
    plan.fixes = Array(unbeaten.sorted { $0.ranks(before: $1) }.prefix(Self.mostFixes))
    onProof(fix, plan)
  }

  private func isAllowed(_ draft: Draft) -> Bool { !goal.behaviorChanges(of: draft).contains(where: \.rulesOut) }

  private func editsAgainstFindings() -> [Change] {
    guard plan.defects.count(where: { $0.source == .finding }) > Self.mostFindingsChecked else { return [] }
    goal.scope = .rules
    var search = RepairSearch(goal)
    return search.repair(goal.linted(original)).last?.draft.changes ?? []
  }

  /// Repairs a design using quick checks, then verifies it with a full check. A fault that fails the full check is
  /// added to the quick checks, and the repair continues. Returns nil unless it finds a new fix.
  ///
  /// - Parameter common: the edits with which every attempt begins.
  private mutating func repair(_ opening: Opening, with common: [Change] = []) -> Fix? {
    goal.scope = opening.approach == .settings ? .settings : .anything
    goal.avoided = opening.avoided
    // Pruning goes latest first, so the opening's own edits are the last to be removed.
    var draft = original.making(opening.changes + common.filter { !opening.avoided.contains($0) })
    guard isAllowed(draft) else { return nil }
    var search = RepairSearch(goal)
    defer { ruledOut.merge(search.ruledOut) { first, _ in first } }
    while let start = goal.quickly([draft]).first {
      let chain = search.repair(start)
      let repaired = chain.last ?? start
      noteCandidate(among: chain)
      guard repaired.defects.isEmpty else { return nil }
      let least = search.pruned(repaired, of: original)
      guard !proven.contains(where: { $0.isEquivalent(to: least.draft.changes) }),
        let (checked, isWhole) = goal.verify(settled(least))
      else { return nil }
      let passes = goal.criteria.isFocused || checked.report.verdict(failOn: goal.request.failOn) == .pass
      if checked.defects.isEmpty, passes, checked.isOfferable {
        return Fix(checked, of: original)
      }
      note(checked, isWhole: isWhole)
      guard goal.learn(from: checked.report) else { return nil }
      draft = repaired.draft
    }
    return nil
  }

  private func settled(_ trial: CheckTrial) -> Draft {
    let failing = goal.criteria.isFocused ? AcceptanceCriteria.undeclared(in: trial.report) : trial.defects
    return trial.draft.settled(by: trial.report, keeping: goal.criteria.keptWaivers, except: failing.map(\.source))
  }

  // MARK: Partial fixes

  private mutating func noteCandidate(among chain: [CheckTrial]) {
    for var trial in chain where !trial.addsHarm {
      trial.behaviorChanges = goal.behaviorChanges(in: trial)
      if isBetter(trial, than: candidate ?? bestChecked) { candidate = trial }
      if isSafe(trial), isBetter(trial, than: safeCandidate ?? bestChecked) { safeCandidate = trial }
    }
  }

  /// An attempt at a complete fix may take a demanding edit early on, and then has no partial fix to offer.
  private mutating func repairModestly(from changes: [Change]) {
    (goal.scope, goal.avoided, goal.isModest) = (.anything, [], true)
    defer { goal.isModest = false }
    guard let start = goal.quickly([original.making(changes.filter(\.isModest))]).first else { return }
    var search = RepairSearch(goal, mostTrials: Self.mostTrialsInPart)
    noteCandidate(among: search.repair(start))
  }

  private func isSafe(_ trial: CheckTrial) -> Bool { !trial.draft.changes.needsWholeCheck(in: original.graph) }

  private func isBetter(_ trial: CheckTrial, than best: CheckTrial?) -> Bool {
    // A demanding edit can be the price of a passing design, but not of one that still fails.
    let isModest = trial.draft.changes.allSatisfy(\.isModest)
    return isModest && trial.isOfferable && trial.defects.count < plan.defects.count && ranks(trial, before: best)
      && !goal.addsCause(trial) && !goal.addsError(trial)
  }

  private func ranks(_ trial: CheckTrial, before best: CheckTrial?) -> Bool {
    guard let best, !best.draft.changes.isEmpty else { return true }
    // A quick check of no edits only misses defects.
    guard !trial.draft.changes.isEmpty else { return false }
    guard trial.behaviorChanges.isEmpty == best.behaviorChanges.isEmpty else { return trial.behaviorChanges.isEmpty }
    return trial.defects.count < best.defects.count
  }

  /// Keeps a checked design as the best partial fix, if it is better than the best one so far.
  private mutating func note(_ checked: CheckTrial, isWhole: Bool = true) {
    if checked.addsHarm { earlier = nil }
    (candidate, safeCandidate) = (nil, nil)
    guard isWhole else { return noteCandidate(among: [checked]) }
    if isBetter(checked, than: bestChecked) { bestChecked = checked }
  }

  private mutating func checkCandidate() {
    guard let least = candidate.map({ RepairSearch(goal).pruned($0, of: original) }) else { return }
    candidate = least
    if isSafe(least) { safeCandidate = least }
    guard let checked = goal.wholly(settled(least)) else { return }
    note(checked)
    _ = goal.learn(from: checked.report)
  }

  private mutating func notePartialFix() {
    checkCandidate()
    if goal.isStopped, plan.untried.isEmpty { plan.untried = [.partial] }
    // As the partial fix, prefer a fully checked design to one with fewer defects that had only a quick check.
    let checked = bestChecked.flatMap { $0.draft.changes.isEmpty ? nil : $0 }
    guard var trial = checked ?? safeCandidate ?? bestChecked else { return }
    trial.behaviorChanges = goal.behaviorChanges(in: trial)
    guard trial.isOfferable else {
      plan.remaining = plan.problems
      return
    }
    plan.witnesses = goal.witnesses
    let (helps, isChecked) = (!trial.draft.changes.isEmpty, checked != nil)
    if helps {
      if !isChecked { trial.behaviorChanges += goal.missedSteps(in: trial) }
      plan.partial = FixPlan.Partial(fix: Fix(trial, of: original), isChecked: isChecked && goal.extent == .whole)
    }
    // A scenario that the quick checks omit is not known to be fixed.
    let untried = plan.defects.filter { !isChecked && goal.deferred.map(Defect.Source.scenario).contains($0.source) }
    plan.remaining = helps ? trial.defects + untried.filter { !trial.problems.contains($0.identity) } : plan.defects
    let merged = plan.remaining.filter { !$0.isListed }
    plan.remaining.removeAll { !$0.isListed }
    for position in plan.remaining.indices.prefix(3) {
      let listed = plan.remaining[position]
      let proof = merged.first {
        $0.faults == listed.faults && $0.expectations.allSatisfy(listed.expectations.contains)
      }
      let run = listed.source == .finding ? proof ?? listed : listed
      let change = ruledOut[listed.identity] ?? ruledOut[run.identity]
      plan.remaining[position].obstacle = goal.diagnosis(of: run, in: trial)?.obstacle ?? change.map { .behavior($0) }
    }
  }

  // MARK: Large designs

  private var isLarge: Bool {
    original.graph.steps.count >= (original.graph.hasRows ? Self.manyStepsWithRows : Self.manySteps)
  }

  /// Repairs a large design under smaller checks first. Each gives a partial fix, from which the next one starts.
  private mutating func runSmallerChecks() {
    let graph = original.graph
    guard goal.request.isThorough, !graph.isOnPlatform, isLarge else { return }
    goal.isModest = true
    defer { (goal.extent, goal.isModest) = (.whole, false) }
    for extent in [CheckExtent.rules, .withoutFaults] + (graph.hasRows ? [.withoutRaces] : []) {
      goal.extent = extent
      guard let report = goal.wholly(original)?.report, !goal.isStopped else { return }
      if begin(with: report) { repairInPart() }
    }
  }

  private mutating func repairInPart() {
    let hasFaults = goal.extent == .withoutRaces
    // Without faults, nothing shows what a change of structure costs.
    goal.scope = hasFaults ? .anything : .settings
    var search = RepairSearch(goal, mostTrials: Self.mostTrialsInPart)
    guard let start = carriedOver() else { return }
    // The failures that a smaller check could not end would use up the trials.
    let spared = Set((earlier?.remaining ?? []).filter { $0.source == .search }.map(\.identity))
    noteCandidate(among: search.repair(start, detours: hasFaults ? 1 : 0, sparing: spared))
    notePartialFix()
    if plan.partial != nil { earlier = plan }
  }

  /// The earlier partial fix, without the edits that the present checks show to be harmful. Nil if it was stopped.
  private mutating func carriedOver() -> CheckTrial? {
    let changes = earlier?.partial?.fix.changes ?? []
    let draft = original.making(changes)
    guard isAllowed(draft), var trial = goal.quickly([draft]).first else { return nil }
    if trial.addsHarm { earlier = nil }
    for change in changes.reversed() where trial.addsHarm {
      let less = original.making(trial.draft.changes.filter { $0 != change })
      guard let next = goal.quickly([less]).first else { return nil }
      if next.harmCount < trial.harmCount, isAllowed(less) { trial = next }
    }
    return trial
  }

  /// The plan, or that of a smaller check if the budget ended before this one had anything to offer.
  private var result: FixPlan {
    var result = plan
    if goal.isStopped, plan.offers.isEmpty, !plan.holds, let earlier {
      result = earlier
      result.verdict = plan.verdict
    }
    if result.extent != .whole {
      // The problems of a smaller check matter only beside the edits that end some.
      if result.partial == nil {
        result = FixPlan(file: plan.file, request: plan.request)
      } else {
        result.untried = [.partial]
      }
    }
    (result.drafts, result.runs) = (goal.drafts, goal.runs)
    (result.isStopped, result.isLarge) = (goal.isStopped, isLarge)
    return result
  }
}
