import Checking
import CouplingAnalysis
import DesignRules
public import LabEngine
public import Primitives
import ProgressGraph
public import Results

/// Searches for the smallest edits that make a design pass. It runs one repair search for each approach,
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
  /// That of the original design, once a price has needed it.
  @Boxed private var behavior: Behavior?
  private let onProof: (Fix, FixPlan) -> Void

  private static let mostFixes = 3
  /// Above this many rule findings, the first edits are chosen without simulation, which would take too long.
  private static let mostFindingsChecked = 12

  /// - Parameters:
  ///   - checked: the report of an earlier check under the same options, if there is one.
  ///   - crew: the executor of the checks. It does not affect the result.
  ///   - pace: called from any worker with the number of runs so far. A cancelled search keeps its verified fixes.
  ///   - onProof: called with each fix and the plan so far as soon as it is verified; a later one may dominate it.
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
    if let report = checked ?? goal.wholly(original)?.report { search.run(from: report) }
    (search.plan.drafts, search.plan.runs) = (goal.drafts, goal.runs)
    return search.plan
  }

  /// Searches for the smallest edit that ends one problem of a checked design, if possible without adding another.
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
      guard let fix = search.repair(from: original), fix.after != original.bytes, !fix.report.isOpen,
        problem.isMissing(in: fix.report)
      else { continue }
      return ProblemFix(fix, since: report)
    }
    return nil
  }

  private mutating func run(from report: GraphReport) {
    let request = goal.request
    goal.criteria = AcceptanceCriteria(countsDeclared: request.isThorough, failOn: request.failOn, of: original, report)
    (plan.verdict, plan.checkedRuns) = (report.verdict(failOn: request.failOn), report.runs)
    plan.defects = goal.criteria.defects(in: report, isWhole: true)
    plan.warnings = report.findings.count {
      !$0.isSuppressed && $0.severity == .warning && $0.severity < request.failOn
    }
    plan.coupling = CouplingFacts(original.graph)
    guard !plan.holds, plan.verdict != .error, !report.isOpen || plan.defects.count > 1 else { return }
    goal.begin(with: report, of: original)
    plan.report = report
    bestChecked = CheckTrial(draft: original, report: report, defects: plan.defects)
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
    plan.fixes = unbeaten.sorted { $0.changes.reluctance < $1.changes.reluctance }
    plan.witnesses = goal.witnesses
    if !proven.isEmpty { (plan.partial, plan.remaining) = (nil, []) }
    if let fix = plan.partial?.fix, let price = price(of: fix) { plan.partial?.fix.price = price }
  }

  private mutating func price(of fix: Fix) -> RemedyPrice? {
    guard goal.request.isThorough, let report = plan.report else { return nil }
    let pace = { [pace = goal.pace, runs = goal.runs] in pace(runs) }
    behavior = behavior ?? Behavior(of: original.loaded, report, goal.request.run, pace: pace)
    guard let behavior, let after = Behavior(of: fix.design, fix.report, goal.request.run, pace: pace) else {
      return nil
    }
    let tolerated = goal.baseline?.additions(in: fix.report.search?.harms ?? [], where: \.isTolerated) ?? []
    return RemedyPrice(from: behavior, to: after, tolerated: tolerated.map(\.harm.failure))
  }

  private var unbeaten: [Fix] { proven.filter { fix in !proven.contains { fix.isWorse(than: $0) } } }

  private mutating func tryApproaches() {
    let start = editsAgainstFindings()
    var approaches: [(name: FixPlan.Approach, opening: [Change])] = [(.settings, []), (.anything, [])]
    approaches += openings.map { (.beginning($0[0].kind, subject: $0[0].subject), $0) }
    for (position, approach) in approaches.enumerated() where unbeaten.count < Self.mostFixes {
      goal.scope = approach.name == .settings ? .settings : .anything
      // Apply the strategy's starting edits first: pruning goes latest first, so they are the last to be removed.
      if var fix = repair(from: original.making(approach.opening + start)) {
        fix.price = price(of: fix)
        proven.append(fix)
        onProof(fix, plan)
        if !goal.request.isThorough { return }
      } else if goal.isStopped {
        plan.untried = approaches[position...].map(\.name)
        return
      } else if proven.isEmpty, goal.request.isThorough, approach.name == .anything || !start.isEmpty {
        // Check the best partial fix now, because the other approaches may use up the budget.
        checkCandidate()
      }
    }
  }

  private func editsAgainstFindings() -> [Change] {
    guard plan.defects.count(where: { $0.source == .finding }) > Self.mostFindingsChecked else { return [] }
    goal.scope = .rules
    var search = RepairSearch(goal)
    return search.repair(goal.linted(original)).last?.draft.changes ?? []
  }

  /// Repairs a design using quick checks, then verifies it with a full check. A fault that fails the full check is
  /// added to the quick checks, and the repair continues. Returns nil unless it finds a new fix.
  private mutating func repair(from opening: Draft) -> Fix? {
    var (search, draft) = (RepairSearch(goal), opening)
    while let start = goal.quickly([draft]).first, let repaired = search.repair(start).last {
      if !repaired.addsHarm, repaired.defects.count < (candidate ?? bestChecked)?.defects.count ?? .max {
        candidate = repaired
      }
      guard repaired.defects.isEmpty else { return nil }
      let least = search.pruned(repaired, of: original)
      guard !proven.contains(where: { $0.isEquivalent(to: least.draft.changes) }),
        let checked = goal.wholly(settled(least))
      else { return nil }
      let passes = goal.criteria.isFocused || checked.report.verdict(failOn: goal.request.failOn) == .pass
      if checked.defects.isEmpty, passes {
        return Fix(checked, of: original)
      }
      note(checked)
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

  /// Keeps a fully checked design as the best partial fix, if it has fewer defects than the best one so far.
  private mutating func note(_ checked: CheckTrial) {
    if !checked.addsHarm, checked.defects.count < bestChecked?.defects.count ?? .max { bestChecked = checked }
    candidate = nil
  }

  private mutating func checkCandidate() {
    guard let least = candidate.map({ RepairSearch(goal).pruned($0, of: original) }) else { return }
    candidate = least
    guard let checked = goal.wholly(settled(least)) else { return }
    note(checked)
    _ = goal.learn(from: checked.report)
  }

  private mutating func notePartialFix() {
    checkCandidate()
    if goal.isStopped, plan.untried.isEmpty { plan.untried = [.partial] }
    // As the partial fix, prefer a fully checked design to one with fewer defects that had only a quick check.
    let checked = bestChecked.flatMap { $0.draft.changes.isEmpty ? nil : $0 }
    guard let trial = checked ?? candidate ?? bestChecked else { return }
    let (helps, isChecked) = (!trial.draft.changes.isEmpty, checked != nil)
    if helps { plan.partial = FixPlan.Partial(fix: Fix(trial, of: original), isChecked: isChecked) }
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
      plan.remaining[position].obstacle = goal.diagnosis(of: run, in: trial)?.obstacle
    }
  }

  // MARK: Openings

  /// Starting edits that the greedy search would miss, because a setting is always the smaller next step: storing work
  /// where it enters, or making the entry node idempotent. Also both remedies for a race, since one loses by a single
  /// key but behaves differently: a lock makes work wait, and a conditional write makes it fail.
  private var openings: [Proposal] {
    let graph = original.graph
    guard !graph.isOnPlatform else { return [] }
    let starts = graph.nodeIDs.filter { graph[$0].kind == .client || $0 == graph.workflow.start }
    let proposer = Proposer(original, about: [], suspects: starts)
    let entries = Proposer(
      original, about: [], suspects: proposer.steps.flatMap(proposer.index.receivers).map { graph[$0].node })
    let owners = Proposer(original, about: [], suspects: graph.stepIDs.filter { graph[$0].readsRow }.map(graph.node))
    let races = [RemedyKind.conditionalWrite, .lock].filter { kind in
      plan.defects.contains { RemedyKind.against($0.code).contains(kind) }
    }
    let stores = [proposer.proposals(of: .queue), entries.proposals(of: .idempotent), entries.proposals(of: .durable)]
    // Drop the proposals that bundle a retry with the lock or conditional write: the search adds retries if needed.
    let guards = races.map { kind in owners.proposals(of: kind).filter { $0.allSatisfy { $0.kind == kind } } }
    return (guards + stores).flatMap { $0.prefix(2) }.feasible(in: graph)
  }
}
