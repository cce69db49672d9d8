package import Checking
import LabEngine
import Primitives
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
  var next: ReportEntry? { rows.compactMap(\.entry).chosen(at: selected?.position) }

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
    replace(rows: Self.rows(of: report.labEntries), of: report)
  }

  mutating func show(_ report: GraphReport) {
    let entries = report.labEntries
    let now = ProblemTally(report, entries: entries, faults: report.search?.faults ?? 1)
    let former = former.flatMap { $0.faults == now.faults ? $0 : nil }
    let (proven, gaps) = (entries.filter(\.lead.isProven), Self.gaps(in: report))
    var all = Self.rows(of: entries)
    let hasError = proven.contains { $0.lead.severity == .error }
    if !hasError { all += OpenQuestion.all(in: report).map(ProblemRow.init) }
    for position in all.indices where former.map({ now.adds(all[position], since: $0) }) == true {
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
    let matches = rows.indices.filter { rows[$0].entry?.problems.contains { $0.shows(failure) } == true }
    cursor =
      matches.first { $0 == cursor } ?? matches.first { rows[$0].problem?.shows(failure) == true } ?? matches.first
      ?? cursor
  }

  private static func rows(of entries: [ReportEntry]) -> [ProblemRow] {
    var proven = 0
    return entries.map { entry in
      guard entry.lead.isProven else { return ProblemRow(entry, position: nil) }
      proven += 1
      return ProblemRow(entry, position: proven - 1)
    }
  }

  private mutating func replace(rows new: [ProblemRow], of report: GraphReport) {
    let old = selected
    violations = report.search?.violations ?? []
    rows = new
    if selected?.label != old?.label { cursor = rows.firstIndex { $0.label == old?.label } }
    if let failure = old?.problem?.witness?.violation.failure { select(failure) }
  }

  private func endings(from former: ProblemTally, to now: ProblemTally) -> [ProblemRow] {
    former.names(missingIn: now).map(\.headline).map { name in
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
  /// What the lab lists: the errors and warnings of the report in its order, and the failures that the file declares.
  package var labEntries: [ReportEntry] {
    problems.entries.filter { $0.lead.isProven || $0.lead.isOpen && $0.lead.severity == .warning }
  }
}

extension Problem {
  func shows(_ failure: FailureID) -> Bool { witness?.violation.failure == failure }
}

extension [ReportEntry] {
  /// The proven one at this position, or else the first error that fails the check, or else the first error.
  package func chosen(at position: Int?) -> ReportEntry? {
    let errors = filter { $0.lead.isProven && $0.lead.severity == .error }
    return position.flatMap { filter(\.lead.isProven).dropFirst($0).first } ?? errors.first(where: \.lead.isOpen)
      ?? errors.first
  }
}
