import Checking
import DesignRules
import Documents
import Primitives
import ProgressGraph
import Results
import Text

/// The last line of a report: the verdict, and the count of what the report lists.
struct VerdictLine {
  private let word: VerdictWord
  private var details: [String]

  /// The verdict of a check on one graph.
  ///
  /// - Parameter entries: those that it counts, if the caller has them already.
  init(of graph: GraphReport, in report: Report, isLast: Bool, entries: [ReportEntry]? = nil) {
    let part = isLast ? report : report.only(graph)
    let reservations = isLast && !report.blindSpotWords.isEmpty ? report.blindSpotWords : graph.reservationWords
    self.init(of: part, subject: graph.file, [graph.expectationWords].compactMap(\.self) + reservations, entries)
    if graph.isOpen, part.isComplete { details.append(graph.search?.rounds.stop?.verdictWords ?? "cut short") }
    if part.verdict == .pass, let weakest = graph.limits?.weakestWords { details.append(weakest) }
    if part.verdict == .pass, graph.search?.outageGaps?.isEmpty == false {
      details.append("outages only partly checked")
    }
    let harmful = (graph.harmfulDefaults ?? []).filter {
      !graph.findings[$0.finding].isSuppressed && !graph.findings[$0.finding].isKnown
    }
    if !harmful.isEmpty {
      let keys = harmful.flatMap(\.settings).map { "\(clipped($0.node)).\($0.key)" }
      let harm = harmful.allSatisfy(\.isQuietLoss) ? "lose work" : "fail"
      details.append(
        "would \(harm) with the real default of \(enumerated(keys, limit: 3)) (\(RuleBook.clientDefaultCode))")
    }
    if !graph.weakened.isEmpty { details.append("on weakened logs") }
  }

  /// The verdict of a check on several graphs, or on none.
  private init(of report: Report, entries: [ReportEntry]?) {
    self.init(of: report, subject: Self.tally(of: report), report.blindSpotWords, entries)
    guard word == .incomplete, report.isComplete else { return }
    if report.unjudgedCount > 0 { details.append("\(counted(report.unjudgedCount, "expectation")) not tested") }
    if case let open = report.graphs.count(where: \.isOpen), open > 0 { details.append("\(open) cut short") }
    details += report.stopWords
  }

  /// The verdict of a whole check, of however many graphs.
  init(closing report: Report, entries: [ReportEntry]? = nil) {
    if report.graphs.count == 1 {
      self.init(of: report.graphs[0], in: report, isLast: true, entries: entries)
    } else {
      self.init(of: report, entries: entries)
    }
  }

  private init(of report: Report, subject: String, _ remarks: [String], _ given: [ReportEntry]?) {
    let entries = given ?? report.problems.entries
    let known = report.knownFailureCount
    let passes = report.verdict == .pass
    let counts = (passes && known > 0 ? [counted(known, "known failure")] : []) + Self.counts(of: entries)
    details = [counts.isEmpty ? subject : "\(counts.joined(separator: ", ")) in \(subject)"] + remarks
    if passes, report.hasInfrastructure, entries.contains(where: { $0.lead.isOpen && $0.lead.severity == .warning }) {
      details.append("only errors fail, unless you pass --fail-on warning")
    }
    if entries.contains(where: { $0.lead.isDrift && $0.lead.code != RuleBook.unconfirmedCode }) {
      details.append("cited code has changed")
    }
    if let bound = report.boundWords { details.append(bound) }
    if !report.isComplete { details.append("stopped before the end") }
    word = report.verdictWord
  }

  static func word(of graph: GraphReport, in report: Report) -> (text: String, ink: Ink) {
    let word = report.only(graph).verdictWord
    return (word.rawValue, word.ink)
  }

  /// `3 graphs: 2 pass and 1 fail`.
  private static func tally(of report: Report) -> String {
    let empty = "with nothing to check"
    let words = report.graphs.map { graph in
      let word = report.only(graph).verdictWord
      // A root that consists of modules which were not read may have much to check.
      let isEmpty = word == .incomplete && graph.hasNothingToCheck && graph.blindSpots.isEmpty && !graph.isOpen
      return isEmpty ? empty : word.rawValue.lowercased()
    }
    let order = VerdictWord.allCases.map { $0.rawValue.lowercased() } + [empty]
    let counts = order.filter(words.contains).map { word in "\(words.count { $0 == word }) \(word)" }
    let all = counted(words.count, report.hasInfrastructure ? "design" : "graph")
    return counts.isEmpty ? all : "\(all): \(enumerated(counts))"
  }

  /// The verdict of one run.
  init(of run: ScenarioReport, in graph: GraphReport, verdict: Verdict, result: String) {
    let end = "\(counted(run.steps, "step")), state \(hexadecimal(run.stateHash))"
    let failures = max(1, run.anomalies.map { $0.failure }.withoutRepeats.count)
    let isKnown = verdict == .pass && run.showsFailure
    word = verdict == .pass && !graph.blindSpots.isEmpty ? .incomplete : isKnown ? .known : VerdictWord(verdict)
    var reason = result
    if isKnown {
      reason = "\(counted(failures, "known failure")) (\(result))"
    } else if verdict == .pass, !run.outcome.isEmpty {
      // A bare code after PASS would read as a contradiction.
      reason = "no expectation is broken (\(result))"
    }
    details = ["\(reason), \(end)"] + [run.requests.headline].compactMap(\.self)
    if word == .incomplete { details += verdict == .pass ? graph.reservationWords : ["cut short"] }
  }

  var reason: String { details.joined(separator: "; ") }

  /// Adds what was assumed or not checked, for a design of which the report prints only this line.
  func summarizing(_ graph: GraphReport) -> VerdictLine {
    var line = self
    line.details += graph.assumptions(failOn: .error).map { "assumes that \($0)" }
    let gaps = graph.gaps(for: .check)
    let more = gaps.count > 1 ? ", and \(counted(gaps.count - 1, "more gap"))" : ""
    if let first = gaps.first { line.details.append("not checked: \(first)\(more)") }
    return line
  }

  /// Never wraps, so that the last line of the output always begins with the verdict.
  func write(to text: inout StyledText) {
    text.add(verdict: word)
    text.line(reason)
  }

  /// The open entries that are errors and warnings. Blind spots have counts of their own.
  static func counts(of entries: [ReportEntry]) -> [String] {
    let open = entries.map(\.lead).filter { $0.isOpen && !$0.isBlindSpot }
    return [Severity.error, .warning].compactMap { severity in
      let count = open.count { $0.severity == severity }
      return count > 0 ? counted(count, severity.rawValue) : nil
    }
  }
}

extension SearchRounds.Stop {
  var verdictWords: String? {
    switch self {
    case .size: "too many races for a full search, use --depth faults"
    case .failure: "stopped early"
    case .depth, .limit: nil
    }
  }
}

extension GraphReport {
  fileprivate var expectationWords: String? {
    guard !expectations.isEmpty else { return nil }
    let (total, broken) = (expectations.count, expectations.count(where: \.isBroken))
    let all = counted(total, "expectation")
    let untested = unjudgedCount > 0 ? ", \(unjudgedCount) not tested" : ""
    if broken > 0 { return "\(broken) of \(all) broken\(untested)" }
    if unjudgedCount > 0 { return "\(total - unjudgedCount) of \(all) \(total == 1 ? "holds" : "hold")\(untested)" }
    return total == 1 ? "the one expectation holds" : "all \(all) hold"
  }
}

extension Report {
  /// Why searches left rounds of their own accord, each reason once.
  var stopWords: [String] { graphs.compactMap { $0.search?.rounds.stop?.verdictWords }.withoutRepeats }
}
