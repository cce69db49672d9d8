import Documents
import Primitives
import ProgressGraph
public import Results
import Text

/// The last line of a report: the verdict, and the count of what the report lists.
///
/// Exit code 0 has several words, so that PASS never stands beside a failure or a blind spot: PASS, AS DECLARED, NOT
/// FORBIDDEN, EXCUSED, and those of `Reservation`.
struct VerdictLine {
  private let word: (text: String, ink: Ink)
  private var details: [String]

  /// The verdict of a check on one graph.
  init(of graph: GraphReport, in report: Report, isLast: Bool) {
    let part = isLast ? report : report.only(graph)
    let reservations = isLast && !report.blindSpotWords.isEmpty ? report.blindSpotWords : graph.reservationWords
    self.init(of: part, subject: graph.file, [graph.expectationWords].compactMap(\.self) + reservations)
    if graph.isOpen, part.isComplete { details.append("not complete") }
    if !graph.weakened.isEmpty { details.append("on weakened logs") }
  }

  /// The verdict of a check on several graphs, or on none.
  init(of report: Report) { self.init(of: report, subject: Self.tally(of: report), report.blindSpotWords) }

  private init(of report: Report, subject: String, _ remarks: [String]) {
    let problems = report.problems
    let known = problems.count { $0.isKnownFailure(failOn: report.failOn) }
    let passes = report.verdict == .pass
    let counts = (passes && known > 0 ? [counted(known, "known failure")] : []) + Self.counts(of: problems)
    details = [counts.isEmpty ? subject : "\(counts.joined(separator: ", ")) in \(subject)"] + remarks
    if passes, report.hasInfrastructure, problems.contains(where: { $0.isOpen && $0.severity == .warning }) {
      details.append("only errors fail, unless you pass --fail-on warning")
    }
    if !report.isComplete { details.append("not complete") }
    // A known failure outweighs an expectation that was not tested, but not a blind spot.
    let isDeclared = known > 0 && !problems.contains(where: \.isBlindSpot)
    word = Self.word(report.verdict, insteadOfPass: isDeclared ? "as declared" : report.reservation?.rawValue)
  }

  static func word(of graph: GraphReport, in report: Report) -> (text: String, ink: Ink) {
    VerdictLine(of: report.only(graph), subject: "", []).word
  }

  private static func word(_ verdict: Verdict, insteadOfPass other: String?) -> (text: String, ink: Ink) {
    guard verdict == .pass, let other else { return (verdict.rawValue.uppercased(), ReportText.ink(of: verdict)) }
    return (other.uppercased(), .warning)
  }

  /// `3 graphs: 2 pass and 1 fail`.
  private static func tally(of report: Report) -> String {
    let (unread, empty) = ("not read", "with nothing to check")
    let words = report.graphs.map { graph in
      let word = word(of: graph, in: report).text.lowercased()
      // A root that consists of modules which were not read may have much to check.
      return word != Reservation.nothingChecked.rawValue ? word : graph.blindSpots.isEmpty ? empty : unread
    }
    let reserved = [Reservation.partlyChecked.rawValue, Reservation.notDeployed.rawValue, unread, empty]
    let order = ["pass", "as declared"] + reserved + ["inconclusive", "fail", "error"]
    let counts = order.filter(words.contains).map { word in "\(words.count { $0 == word }) \(word)" }
    let all = counted(words.count, report.hasInfrastructure ? "design" : "graph")
    return counts.isEmpty ? all : "\(all): \(enumerated(counts))"
  }

  /// The verdict of one run.
  init(of run: ScenarioReport, in graph: GraphReport, verdict: Verdict, result: String) {
    let end = "\(counted(run.steps, "step")), state \(hexadecimal(run.stateHash))"
    let failures = max(1, run.anomalies.map { Advice.Symptom($0.code, $0.subject) }.withoutRepeats.count)
    let isDeclared = verdict == .pass && (!run.violated.isEmpty || run.expected?.isEmpty == false)
    let isForbidden = run.outcome.contains { code in graph.expectations.contains { $0.name == "never \(code.rawValue)" }
    }
    let isExcused = isForbidden || !run.excused.isEmpty || run.excuses.contains { !$0.isRoutine }
    let other = isDeclared ? "as declared" : isExcused ? "excused" : run.outcome.isEmpty ? nil : "not forbidden"
    word = Self.word(verdict, insteadOfPass: other)
    details = [isDeclared ? "\(counted(failures, "known failure")) (\(result)), \(end)" : "\(result), \(end)"]
  }

  /// Adds what was excused or not checked, for a design of which the report prints only this line.
  func summarizing(_ graph: GraphReport) -> VerdictLine {
    var line = self
    let excused = graph.excused.map(\.excuse).filter { !$0.isRoutine && $0.kind != nil }.map(\.expectation)
    if !excused.isEmpty { line.details.append("\(Set(excused).count) with an excuse") }
    let gaps = graph.gaps(for: .check)
    let more = gaps.count > 1 ? ", and \(counted(gaps.count - 1, "more gap"))" : ""
    if let first = gaps.first { line.details.append("not checked: \(first)\(more)") }
    return line
  }

  /// Never wraps, so that the last line of the output always begins with the verdict.
  func write(to text: inout StyledText) {
    let isPlain = Verdict(rawValue: word.text.lowercased()) != nil
    text.add(word.text + (isPlain ? "" : ":"), word.ink)
    text.line((isPlain ? "  " : " ") + details.joined(separator: "; "))
  }

  /// The open errors and warnings. Blind spots have counts of their own.
  static func counts(of problems: [Problem]) -> [String] {
    [Severity.error, .warning].compactMap { severity in
      let count = problems.count { $0.isOpen && !$0.isBlindSpot && $0.severity == severity }
      return count > 0 ? counted(count, severity.rawValue) : nil
    }
  }
}

extension Report {
  fileprivate func only(_ graph: GraphReport) -> Report {
    Report(command: command, seed: seed, logs: logs, failOn: failOn, graphs: [graph])
  }
}

extension GraphReport {
  /// The word with which a check of this design alone ends, such as `PASS` or `AS DECLARED`.
  public var verdictWord: String {
    VerdictLine.word(of: self, in: Report(command: .check, seed: 1, logs: .replicated, graphs: [self])).text
  }

  fileprivate var expectationWords: String? {
    guard !expectations.isEmpty else { return nil }
    let (total, broken) = (expectations.count, expectations.count(where: \.isBroken))
    let all = counted(total, "expectation")
    let untested = unjudgedCount > 0 ? ", \(unjudgedCount) not tested" : ""
    if broken > 0 { return "\(broken) of \(all) broken\(untested)" }
    if unjudgedCount > 0 { return "\(total - unjudgedCount) of \(all) hold\(untested)" }
    return total == 1 ? "the one expectation holds" : "all \(all) hold"
  }
}

extension Problem {
  /// True if it would fail the check, had the file not declared it or the baseline not listed it.
  fileprivate func isKnownFailure(failOn: Severity) -> Bool {
    suppression != nil && !isRepeat && !isBlindSpot && (budget != nil || !isWaived && severity >= failOn)
  }
}
