import Checking
import Primitives
import ProgressGraph
import Remedies
import Reporting
import Results
import Stepping

/// The problems that one check found, by names that can be compared between designs.
///
/// An edit can move a failure to another entry, or change its condition. So problems are compared, and never headlines.
struct ProblemTally: Sendable {
  struct Name: Sendable {
    /// The same whichever run shows it.
    fileprivate let identity: [String]
    /// That of its finding alone, which another check can list apart from the run.
    fileprivate var finding: [String]?
    let headline: String
    /// Without the condition.
    let brief: String
  }

  /// For each error, those of its problems, with the one in its headline first.
  private let errors: [[Name]]
  /// False if a limit cut the check short, so that there may be more.
  let isComplete: Bool
  /// The word that `check` ends with, such as PASS.
  let verdict: VerdictWord

  /// How many faults at a time the check tried.
  let faults: Int

  /// The errors that `check` reports.
  let errorCount: Int
  /// With the open questions.
  private let warnings: [Name]
  /// The expectations that were put to the test, and how many anomalies and findings the file accepts.
  private let tested: [String]
  private let accepted: Int

  /// - Parameter entries: the report's `labEntries`, if the caller has them already.
  init(_ report: GraphReport, entries: [ReportEntry]? = nil, faults: Int) {
    let entries = entries ?? report.labEntries
    let failing = entries.filter { $0.lead.severity == .error }
    warnings =
      entries.flatMap(\.problems).filter { $0.severity != .error }.map(Name.init)
      + OpenQuestion.all(in: report).flatMap { ProblemRow($0).names }
    tested = report.expectations.filter { $0.notJudged == nil }.map(\.name)
    accepted = report.problems.count(where: \.isWaived) + (report.search?.incidents ?? []).count { $0.because != nil }
    self.faults = faults
    errorCount = failing.count
    // An edit that only keeps an expectation from being tested has fixed nothing.
    let untested = report.isOpen ? [] : report.expectations.filter { $0.notJudged != nil }
    errors =
      failing.filter { $0.lead.scenario?.isComplete != false }.map(\.names)
      + untested.map { [Name("not tested: \($0.name)")] }
    isComplete = !report.isOpen && report.search != nil
    verdict = report.verdictWord
  }

  var count: String { isComplete ? String(errors.count) : errors.isEmpty ? "unknown" : "\(errors.count)+" }

  func demandsLess(than former: ProblemTally) -> Bool {
    accepted > former.accepted || !former.tested.allSatisfy(tested.contains)
  }

  /// True if this row of its own list has a problem that the former check is known not to have.
  func adds(_ row: ProblemRow, since former: ProblemTally) -> Bool {
    guard row.mark == .violated else { return row.names.contains { !former.warnings.has($0) } }
    return row.problem?.scenario?.isComplete != false && row.names.contains(where: former.lacks)
  }

  /// Of each error, the first problem that the other check is known not to have.
  func names(missingIn other: ProblemTally) -> [Name] {
    errors.compactMap { $0.first(where: other.lacks) }.grouped(by: \.headline).map { $0[0] }
  }

  /// An incomplete check rules nothing out.
  private func lacks(_ name: Name) -> Bool { isComplete && !errors.contains { $0.has(name) } }
}

extension ProblemTally.Name {
  fileprivate init(_ words: String) { self.init(identity: [words], headline: words, brief: words) }

  fileprivate init(_ problem: Problem) {
    let failure = problem.violation?.failure ?? problem.scenarioFailure
    let parts = failure.map { [$0.damage, $0.subject, problem.violation?.ending?.label ?? ""] }
    let brief = problem.blame == nil ? problem.plainWords : problem.headline.unquoted
    let finding = problem.diagnostic.map { _ in [problem.parted.finding.plainWords] }
    self.init(identity: parts ?? [brief], finding: finding, headline: problem.plainWords, brief: brief)
  }
}

extension [ProblemTally.Name] {
  fileprivate func has(_ name: ProblemTally.Name) -> Bool {
    contains { $0.identity == name.identity || $0.finding == name.identity }
  }
}

extension ReportEntry {
  /// Without the warnings that have joined an error.
  fileprivate var names: [ProblemTally.Name] {
    problems.filter { $0.severity == lead.severity }.map(ProblemTally.Name.init)
  }
}

extension ProblemRow {
  fileprivate var names: [ProblemTally.Name] { entry?.names ?? [ProblemTally.Name(label)] }
}
