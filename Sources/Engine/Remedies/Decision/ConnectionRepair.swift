import Checking
import CouplingRuns
import Documents
import LabEngine
import Primitives
import ProgressGraph
import Results

/// Repairs the drafts of a decision card to one `RepairStandard`.
///
/// Someone waits for the card, so each draft first gets a short search. One that is then behind, with a failure that
/// another does not have, gets a long one.
struct ConnectionRepair: Sendable {
  /// One kind of the connection, with the best edits so far.
  private struct Column {
    let kind: Connection.Kind
    /// The design with this kind of connection, and no other edit.
    let converted: Draft
    /// Fully checked. Nil before the first search.
    @Boxed var best: CheckTrial? = nil
    /// The failures against which it has had a long search.
    var searched: [Defect] = []
    /// True if the latest search ended at a limit of its `Effort`.
    var isCutShort = false
  }

  /// The limits of one search. They are counts, so that a card is the same on every machine.
  private struct Effort {
    let trials: Int
    let detours: Int
    /// After so many runs, no further round of edits begins.
    let runs: Int

    static let short = Effort(trials: 24, detours: 1, runs: 1_200)
    static let long = Effort(trials: 120, detours: 2, runs: 12_000)
  }

  /// The check of the unchanged design.
  @Boxed private(set) var original: CheckTrial
  let crew: any Crew
  private let connection: Connection
  private let behaviorCache = BehaviorBaseline.Cache()
  private let request: FixRequest
  private let pace: @Sendable (Connection.Kind) -> Pace
  @Boxed private var standard: RepairStandard
  private var columns: [Column] = []

  /// Nil if it was stopped.
  init?(
    of connection: Connection, in design: Draft, _ request: FixRequest, crew: any Crew,
    pace: @escaping @Sendable (Connection.Kind) -> Pace
  ) {
    var request = request
    request.runsScenarios = false
    request.savedRuns = []
    let goal = CheckGoal(request, crew: crew) { _ in pace(connection.kind) }
    guard let checked = goal.wholly(design) else { return nil }
    _original = Boxed(wrappedValue: checked)
    self.connection = connection
    self.request = request
    self.crew = crew
    self.pace = pace
    _standard = Boxed(wrappedValue: RepairStandard(for: connection, in: design, checked: checked.report))
  }

  private var behavior: BehaviorBaseline {
    BehaviorBaseline(of: original.draft.graph, request.run, cache: behaviorCache) { pace(connection.kind) }
  }

  /// Takes the column that `add` has given to a copy of `earlier`. False if the standard has risen since, so that the
  /// column needs another search.
  mutating func adopt(from copy: ConnectionRepair, of earlier: ConnectionRepair) -> Bool {
    guard standard.spared.count == earlier.standard.spared.count else { return false }
    standard = copy.standard
    columns += copy.columns.dropFirst(earlier.columns.count)
    return true
  }

  /// Gives a new column its short search. Returns its best draft; nil if the search was stopped.
  mutating func add(_ kind: Connection.Kind, converted: Draft) -> CheckTrial? {
    var column = Column(kind: kind, converted: converted, best: kind == connection.kind ? original : nil)
    search(&column, .short)
    columns.append(column)
    return column.best
  }

  /// Gives the next column that is behind its long search, and returns its best draft. Nil if none is left.
  mutating func catchUp() -> (kind: Connection.Kind, trial: CheckTrial)? {
    let position = columns.firstIndex { column in
      ownFailures(of: column).contains { !column.searched.contains(where: $0.isSame) }
    }
    guard let position, let before = columns[position].best else { return nil }
    var column = columns[position]
    let own = ownFailures(of: column)
    let shared = Set(standard.failures(of: before).map(\.identity)).subtracting(own.map(\.identity))
    let lent = columns.compactMap(\.best).flatMap(\.draft.changes).filter { change in
      change.reluctance == 0 && !before.draft.changes.contains(change)
    }
    search(&column, .long, borrowing: lent.withoutRepeats, sparing: shared)
    column.searched += own + ownFailures(of: column).filter { !shared.contains($0.identity) }
    columns[position] = column
    return (column.kind, column.best ?? before)
  }

  /// How a draft differs from the unchanged design without a fault, by its conversion or by its edits.
  func behaviorChanges(in draft: Draft) -> [BehaviorChange] { behavior.changes(in: draft) }

  /// The steps that the check of the unchanged design reaches, and that of this draft does not.
  func disabledSteps(in trial: CheckTrial) -> [BehaviorChange] {
    guard !trial.report.isOpen, let before = original.report.coverage?.unreachedSteps(of: original.draft.graph),
      let unreached = trial.report.coverage?.unreachedSteps(of: trial.draft.graph)
    else { return [] }
    return behavior.disabledSteps(in: trial.draft, unreached: unreached, before: before)
  }

  /// Nil unless the column is behind.
  func shortfall(of kind: Connection.Kind) -> Alternative.Shortfall? {
    guard let column = columns.first(where: { $0.kind == kind }), let trial = column.best else { return nil }
    let failures = ownFailures(of: column)
    guard var defect = failures.first(where: { $0.source != .finding }) ?? failures.first else { return nil }
    if !column.isCutShort { defect.obstacle = goal(for: column).diagnosis(of: defect, in: trial)?.obstacle }
    return Alternative.Shortfall(defect: defect, isCutShort: column.isCutShort || defect.source == .bound)
  }

  /// The failures of a column that some other column does not have.
  private func ownFailures(of column: Column) -> [Defect] {
    let others = columns.filter { $0.kind != column.kind }.compactMap(\.best).map(standard.failures)
    return (column.best.map(standard.failures) ?? []).filter { failure in
      others.contains { !$0.contains(where: failure.isSame) }
    }
  }

  /// Alternates between repairs under quick checks and a full check, whose faults the next quick checks include.
  private mutating func search(
    _ column: inout Column, _ effort: Effort, borrowing lent: [Change] = [], sparing spared: Set<Defect.Identity> = []
  ) {
    let goal = goal(for: column)
    var checked = column.best.map { [$0] } ?? []
    if let best = column.best { _ = goal.learn(from: best.report) }
    var search = RepairSearch(goal, mostTrials: effort.trials)
    var isOutOfRuns = false
    while checked.last.map(standard.defects)?.isEmpty != true {
      isOutOfRuns = goal.runs >= effort.runs
      if isOutOfRuns { break }
      let latest = checked.last?.draft ?? column.converted
      guard let start = opening(from: latest, borrowing: lent, goal),
        let repaired = search.repair(start, detours: effort.detours, sparing: spared).last
      else { break }
      let least = search.pruned(repaired, of: column.converted).draft
      guard !checked.contains(where: { $0.draft.key == least.key }), isOffered(least, as: column.kind),
        let trial = goal.wholly(least)
      else { break }
      checked.append(trial)
      if !goal.learn(from: trial.report) { break }
    }
    column.isCutShort = isOutOfRuns || search.isOutOfTrials
    let best = checked.min { rank(of: $0) < rank(of: $1) } ?? goal.wholly(column.converted)
    column.best = best.map { withoutCostlyEdits($0, of: column, goal) ?? $0 }
    if let best = column.best { standard.raise(to: best) }
  }

  /// Nil unless the draft has costly edits that end no failure. The present kind keeps its warnings, so another must
  /// not seem to need a workflow engine only to silence one.
  private func withoutCostlyEdits(_ trial: CheckTrial, of column: Column, _ goal: CheckGoal) -> CheckTrial? {
    let failures = standard.failures(of: trial)
    func isKnown(_ defect: Defect) -> Bool { failures.contains(where: defect.isSame) }
    let modest = trial.draft.changes.filter { $0.reluctance == 0 }
    // Only a full check tells whether a finding is a warning.
    guard modest != trial.draft.changes, let quick = goal.quickly([column.converted.making(modest)]).first,
      quick.defects.allSatisfy({ $0.source == .finding || isKnown($0) })
    else { return nil }
    let least = RepairSearch(goal).pruned(quick, of: column.converted).draft
    guard isOffered(least, as: column.kind), let checked = goal.wholly(least) else { return nil }
    return standard.failures(of: checked).allSatisfy(isKnown) ? checked : nil
  }

  private func goal(for column: Column) -> CheckGoal {
    let goal = CheckGoal(request, crew: crew) { [pace, kind = column.kind] _ in pace(kind) }
    goal.criteria = standard.criteria
    goal.scope = .sameConnections
    goal.begin(with: original.report, of: original.draft)
    // The conversion may change the caller's answer, which must not count against every edit.
    goal.keepBehavior(of: column.converted)
    goal.baseline?.repeatsRuns = false
    return goal
  }

  /// The draft with the edits of the other columns if they help, and otherwise without.
  private func opening(from draft: Draft, borrowing lent: [Change], _ goal: CheckGoal) -> CheckTrial? {
    guard let plain = goal.quickly([draft]).first else { return nil }
    let missing = lent.filter { !draft.changes.contains($0) }
    guard !missing.isEmpty, let borrowed = goal.quickly([draft.making(missing)]).first else { return plain }
    let helps = borrowed.isNoWorse(than: plain) && borrowed.defects.count < plain.defects.count
    return helps && goal.behaviorChanges(in: borrowed) == goal.behaviorChanges(in: plain) ? borrowed : plain
  }

  /// The goal compares edits with the conversion, which may have removed a field that requests share.
  private func isOffered(_ draft: Draft, as kind: Connection.Kind) -> Bool {
    connection.counterpart(kind, in: draft.graph, of: original.draft.graph) != nil
      && !behaviorChanges(in: draft).contains(where: \.rulesOut)
  }

  /// Lower is better.
  private func rank(of trial: CheckTrial) -> (failures: Int, defects: Int) {
    (standard.failures(of: trial).count, standard.defects(of: trial).count)
  }
}
