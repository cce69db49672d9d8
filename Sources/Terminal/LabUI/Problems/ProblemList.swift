import LabEngine
import ProgressGraph
import Remedies
import Reporting
public import Results
import Screen
import Stepping
import Text

/// What the check of the design has found so far.
public struct ProblemList: Sendable {
  public enum Status: Equatable, Sendable {
    case notStarted
    /// With its progress as text.
    case running(String)
    /// The user stopped it.
    case stopped
    case finished
  }

  public internal(set) var status = Status.notStarted
  public private(set) var violations: [ViolationReport] = []
  private(set) var rows: [ProblemRow] = []
  /// Nil until the check has finished.
  private(set) var summary: CheckSummary?
  /// Nil while no row is open.
  private(set) var cursor: Int?
  /// By name, once the check has finished. For lookup only.
  private(set) var scenarioMarks: [String: PropertyStatus.Verdict] = [:]
  private(set) var tally: ProblemTally?
  /// That of the design before its file was last saved.
  private var former: ProblemTally?

  /// True if a node, channel or effect has been removed or renamed since then.
  private var hasLostNames = false

  /// The number that `check` reports.
  var errorCount: Int { rows.count { $0.mark == .violated } }
  var selected: ProblemRow? { cursor.flatMap { rows.dropFirst($0).first } }

  /// The one that an edit is for: the selected one, or else the first.
  var next: Problem? { rows.filter { $0.position != nil }.compactMap(\.problem).chosen(at: selected?.position) }

  /// The row to open on. An error that fails the check comes before a known one, and one with a run tells most.
  var worst: Int? {
    func rank(_ row: ProblemRow) -> Int { (row.problem?.isOpen == true ? 0 : 2) + (row.command == nil ? 1 : 0) }
    return rows.indices.filter { rows[$0].mark == .violated }.min { rank(rows[$0]) < rank(rows[$1]) }
      ?? rows.indices.first
  }

  /// Takes the findings of a check that is still running.
  mutating func show(_ found: [ViolationReport]) {
    var report = GraphReport(file: "", name: "")
    report.search = SearchReport(faults: 1, runs: 0, states: 0, isComplete: false, violations: found)
    replace(rows: report.labProblems.enumerated().map { ProblemRow($1, position: $0) }, of: report)
  }

  mutating func show(_ report: GraphReport) {
    let now = ProblemTally(report, faults: report.search?.faults ?? 1)
    let former = former.flatMap { $0.faults == now.faults ? $0 : nil }
    let (proven, gaps) = (report.labProblems, Self.gaps(in: report))
    var all = proven.enumerated().map { ProblemRow($1, position: $0) }
    all += report.labWarnings.map { ProblemRow($0, position: nil) }
    let hasError = proven.contains { $0.severity == .error }
    if !hasError { all += OpenQuestion.all(in: report).map(ProblemRow.init) }
    let added = former.map(now.additions) ?? []
    for position in all.indices where added.contains(all[position].label) {
      all[position].label = "new: " + all[position].label
    }
    all = (former.map { endings(from: $0, to: now) } ?? []) + all
    if !hasError {
      let isClean = proven.isEmpty && gaps.isEmpty
      let failsWithDefault = all.contains { $0.problem?.harmfulDefault != nil }
      let clean = failsWithDefault ? "passes as written" : "no checked run fails"
      all.insert(ProblemRow(.verdict, isClean ? .holds : .open, isClean ? clean : "no error was found"), at: 0)
    }
    replace(rows: all + gaps, of: report)
    status = .finished
    summary = CheckSummary(report)
    tally = now
    scenarioMarks = Dictionary(report.scenarios.map { ($0.name, $0.mark) }) { first, _ in first }
  }

  /// Remembers what the design had before its file changed.
  mutating func follow(_ older: ProblemList, hasLostNames: Bool) {
    former = older.tally ?? older.former
    self.hasLostNames = hasLostNames || older.tally == nil && older.hasLostNames
  }

  mutating func select(row: Int?) { cursor = rows.isEmpty ? nil : row?.clamped(toCount: rows.count) }

  /// Moves the cursor to a problem that this anomaly shows, unless it is on one.
  mutating func select(_ failure: FailureID) {
    let matches = rows.indices.filter { rows[$0].problem?.witness?.violation.failure == failure }
    cursor = matches.first { $0 == cursor } ?? matches.first ?? cursor
  }

  private mutating func replace(rows new: [ProblemRow], of report: GraphReport) {
    let old = selected
    violations = report.search?.violations ?? []
    rows = new
    if selected?.label != old?.label { cursor = rows.firstIndex { $0.label == old?.label } }
    if let failure = old?.problem?.witness?.violation.failure { select(failure) }
  }

  private func endings(from former: ProblemTally, to now: ProblemTally) -> [ProblemRow] {
    former.names(missingIn: now).map { name in
      hasLostNames || now.demandsLess(than: former)
        ? ProblemRow(
          .note("It is no longer reported, but the design has lost a part, or its check demands less."), .open,
          "gone: \(name)")
        : ProblemRow(.note("The check found this before the last save, and no longer does."), .holds, "fixed: \(name)")
    }
  }

  /// What keeps a list without errors from meaning that the design is sound.
  private static func gaps(in report: GraphReport) -> [ProblemRow] {
    var gaps = report.expectations.compactMap { expectation in
      expectation.notJudged.map { ("not tested: \(expectation.name)", $0) }
    }
    gaps += report.regressions.filter { $0.state != .fixed && $0.state != .failing }.map {
      ("saved run \($0.run): \($0.state.rawValue)", "headway replay shows it")
    }
    gaps += report.reservationWords.map { ($0, "headway check says more") }
    if report.isOpen || report.search == nil { gaps.append(("search incomplete", "headway check says why")) }
    return gaps.map { ProblemRow(.note($1), .open, $0) }
  }
}

extension ScenarioReport {
  fileprivate var mark: PropertyStatus.Verdict {
    if !violated.isEmpty || !passed && isComplete { return .violated }
    return !isComplete ? .open : outcome.isEmpty ? .holds : .observed
  }
}

extension GraphReport {
  /// The warnings that `check` prints, and that `labProblems` lacks.
  var labWarnings: [Problem] {
    problems.filter { $0.isOpen && $0.severity == .warning && !$0.isFolded && $0.witness?.violation.isEvidence != true }
  }
}

extension [Problem] {
  /// The problem at the cursor of the list, or else the first error that fails the check, or else the first error.
  public func chosen(at cursor: Int?) -> Problem? {
    let errors = filter { $0.severity == .error }
    return cursor.flatMap { dropFirst($0).first } ?? errors.first(where: \.isOpen) ?? errors.first
  }
}
