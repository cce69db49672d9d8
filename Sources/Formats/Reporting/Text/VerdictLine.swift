import Documents
import Primitives
import ProgressGraph
import Results
import Text

/// The last line of a report: the verdict, and the count of what the report lists.
///
/// Exit code 0 has several words, so that PASS never stands beside a failure or a blind spot: PASS, AS DECLARED, NOT
/// FORBIDDEN, and those of `Reservation`.
struct VerdictLine {
  private let word: String
  private let ink: Ink
  private let details: [String]

  private static let warningsPass = "only errors fail, unless you pass --fail-on warning"

  /// The verdict of a check on one graph.
  init(of graph: GraphReport, in report: Report, _ detail: ReportText.Detail, isLast: Bool) {
    let verdict = isLast ? report.verdict : graph.verdict(failOn: report.failOn)
    let known = graph.knownFailures(failOn: report.failOn)
    var counts = Self.counts(of: graph.listedSeverities(detail, failOn: report.failOn))
    if verdict == .pass, known > 0 { counts.insert(counted(known, "known failure"), at: 0) }
    var details = [counts.isEmpty ? graph.file : "\(counts.joined(separator: ", ")) in \(graph.file)"]
    details += [graph.expectationWords].compactMap(\.self)
    details += isLast && !report.blindSpotWords.isEmpty ? report.blindSpotWords : graph.reservationWords
    if verdict == .pass, graph.isOnPlatform == true, graph.problems.contains(where: \.isOpenWarning) {
      details.append(Self.warningsPass)
    }
    if graph.isOpen || isLast && !report.isComplete { details.append("not complete") }
    if !graph.weakened.isEmpty { details.append("on weakened logs") }
    self.init(verdict, isLast ? report.reservation : graph.reservation, isDeclared: known > 0, details)
  }

  /// The verdict of a check on several graphs, or on none.
  init(of report: Report, _ detail: ReportText.Detail) {
    let known = report.graphs.map { $0.knownFailures(failOn: report.failOn) }
    let total = known.reduce(0, +)
    let isFolded = { (graph: GraphReport) in graph.imported != nil && detail != .full }
    let severities =
      report.graphs.filter { !isFolded($0) }.flatMap { $0.listedSeverities(detail, failOn: report.failOn) }
      + FoldedFindings(report.graphs.filter(isFolded)).severities
    var counts = Self.counts(of: severities)
    if report.verdict == .pass, total > 0 { counts.insert(counted(total, "known failure"), at: 0) }
    let graphs = Self.tally(of: report)
    var details = [counts.isEmpty ? graphs : "\(counts.joined(separator: ", ")) in \(graphs)"] + report.blindSpotWords
    if report.verdict == .pass, report.hasInfrastructure, severities.contains(.warning) {
      details.append(Self.warningsPass)
    }
    if !report.isComplete { details.append("not complete") }
    self.init(report.verdict, report.reservation, isDeclared: total > 0, details)
  }

  /// `3 graphs: 2 pass and 1 fail`.
  private static func tally(of report: Report) -> String {
    let (unread, empty) = ("not read", "with nothing to check")
    let words = report.graphs.map { graph in
      let word = graph.verdictWord(failOn: report.failOn).text.lowercased()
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
  init(of run: ScenarioReport, verdict: Verdict, result: String) {
    let end = "\(counted(run.steps, "step")), state \(hexadecimal(run.stateHash))"
    let failures = max(1, run.anomalies.map { Advice.Symptom($0.code, $0.subject) }.withoutRepeats.count)
    if verdict != .pass || run.outcome.isEmpty && run.violated.isEmpty {
      self.init(verdict, isDeclared: false, ["\(result), \(end)"])
    } else if run.expected != nil || !run.violated.isEmpty {
      self.init(verdict, isDeclared: true, ["\(counted(failures, "known failure")) (\(result)), \(end)"])
    } else {
      self.init(word: "NOT FORBIDDEN:", ink: .warning, details: ["\(result), \(end)"])
    }
  }

  private init(_ verdict: Verdict, _ reservation: Reservation? = nil, isDeclared: Bool, _ details: [String]) {
    if verdict == .pass, let reservation {
      self.init(word: reservation.rawValue.uppercased() + ":", ink: .warning, details: details)
    } else if verdict == .pass, isDeclared {
      self.init(word: "AS DECLARED:", ink: .warning, details: details)
    } else {
      self.init(word: verdict.rawValue.uppercased(), ink: ReportText.ink(of: verdict), details: details)
    }
  }

  private init(word: String, ink: Ink, details: [String]) { (self.word, self.ink, self.details) = (word, ink, details) }

  /// Adds what was not checked, for a design of which the report prints only this line.
  func naming(gaps: [String]) -> VerdictLine {
    guard let first = gaps.first else { return self }
    let more = gaps.count > 1 ? ", and \(counted(gaps.count - 1, "more gap"))" : ""
    return VerdictLine(word: word, ink: ink, details: details + ["not checked: \(first)\(more)"])
  }

  /// Never wraps, so that the last line of the output always begins with the verdict.
  func write(to text: inout StyledText) {
    text.add(word, ink)
    text.line((word.hasSuffix(":") ? " " : "  ") + details.joined(separator: "; "))
  }

  static func counts(of severities: [Severity]) -> [String] {
    [Severity.error, .warning].filter(severities.contains).map { severity in
      counted(severities.count { $0 == severity }, severity.rawValue)
    }
  }
}

extension GraphReport {
  /// The verdict as the word that heads the long report.
  func verdictWord(failOn: Severity) -> (text: String, ink: Ink) {
    let verdict = verdict(failOn: failOn)
    if verdict == .pass, let reservation { return (reservation.rawValue.uppercased(), .warning) }
    if verdict == .pass, knownFailures(failOn: failOn) > 0 { return ("AS DECLARED", .warning) }
    return (verdict.rawValue.uppercased(), ReportText.ink(of: verdict))
  }

  /// The hint that `headway fix` can make a failed check pass; nil if no fix is known.
  func fixWords(failOn: Severity) -> String? {
    guard fix != nil, verdict(failOn: failOn) == .fail else { return nil }
    let level = failOn == .error ? "" : " --fail-on \(failOn.rawValue)"
    return "`headway fix \(quotedPath(file))\(level)` has edits that make it pass"
  }

  /// The number of failures that do not fail the check only because the file declares them or the baseline lists them.
  fileprivate func knownFailures(failOn: Severity) -> Int {
    let broken = Set(expectations.filter(\.isBroken).map(\.name) + scenarios.filter(\.passed).flatMap(\.violated))
    // A finding that a run proves is counted with the expectation that the run breaks.
    let unproven = (diagnostics + findings).count { $0.isKnown && $0.severity >= failOn && $0.shownBy == nil }
    let others = problems.count { problem in
      switch problem.origin {
      case .scenario, .violation, .savedRun: problem.excuse != nil && broken.isEmpty
      case .budget: problem.excuse != nil
      case .reader, .rule, .replay: false
      }
    }
    return max(broken.count + unproven + others, findings.contains { $0.isKnown && $0.severity >= failOn } ? 1 : 0)
  }

  /// The long report lists a diagnostic and its run separately; the short one lists them as one mistake.
  func listedSeverities(_ detail: ReportText.Detail, failOn: Severity) -> [Severity] {
    guard detail == .full || verdict(failOn: failOn) == .error else {
      return imported == nil ? mistakesByKind.joined().map(\.kind.severity) : FoldedFindings([self]).severities
    }
    return problems.filter { $0.excuse == nil && !$0.isBlindSpot }.map(\.severity)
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
  fileprivate var isOpenWarning: Bool { severity == .warning && excuse == nil }
}
