public import LogBench
public import Results
import Text

/// The verdicts that people read, in every format and in the lab. A reason follows each.
///
/// Exit codes and JSON follow `Verdict`, whose `pass` is split here so that PASS never stands beside a failure or a
/// blind spot.
public enum VerdictWord: String, CaseIterable, Sendable {
  case pass = "PASS"
  /// Something is broken, and the file, a baseline or the saved run says so.
  case known = "KNOWN"
  /// Nothing failed, but something was not tested, read, deployed or searched to its end.
  case incomplete = "INCOMPLETE"
  case fail = "FAIL"
  case error = "ERROR"

  init(_ verdict: Verdict) {
    self =
      switch verdict {
      case .pass: .pass
      case .inconclusive: .incomplete
      case .fail: .fail
      case .error: .error
      }
  }

  var ink: Ink {
    switch self {
    case .pass: .good
    case .known, .incomplete: .warning
    case .fail, .error: .bad
    }
  }
}

extension StyledText {
  /// Begins the line that goes on with the reason.
  mutating func add(verdict: VerdictWord) {
    add(verdict.rawValue, verdict.ink)
    blanks(2)
  }
}

extension Report {
  var verdictWord: VerdictWord {
    guard verdict == .pass else { return VerdictWord(verdict) }
    // A known failure outweighs an expectation that was not tested, but not a blind spot.
    if !skipped.isEmpty || graphs.contains(where: { !$0.blindSpots.isEmpty }) { return .incomplete }
    if isOneRun { return graphs.flatMap(\.scenarios).contains(where: \.showsFailure) ? .known : .pass }
    if knownFailureCount > 0 { return .known }
    return hasNothingToCheck || unjudgedCount > 0 ? .incomplete : .pass
  }

  var isOneRun: Bool { command == .run || command == .replay }
  var unjudgedCount: Int { graphs.reduce(0) { $0 + $1.unjudgedCount } }

  /// The problems that would fail the check, had the file not declared them or the baseline not listed them.
  var knownFailureCount: Int { knownFailureCount(among: problems) }

  /// Follows a count of accepted problems where the verdict, which leaves out waivers and warnings, counts fewer.
  func failureWords(among known: [Problem]) -> String {
    let count = knownFailureCount(among: known)
    return count == 0 || count == known.count ? "" : ", including \(counted(count, "failure"))"
  }

  private func knownFailureCount(among problems: [Problem]) -> Int {
    problems.count { problem in
      problem.suppression != nil && !problem.isRepeat && !problem.isBlindSpot
        && (problem.budget != nil || !problem.isWaived && problem.severity >= failOn)
    }
  }

  func only(_ graph: GraphReport) -> Report {
    Report(command: command, seed: seed, logs: logs, failOn: failOn, graphs: [graph])
  }
}

extension GraphReport {
  /// The word with which a check of this design alone ends.
  public var verdictWord: VerdictWord {
    Report(command: .check, seed: 1, logs: .replicated, graphs: [self]).verdictWord
  }
}

extension ScenarioReport {
  /// True if it breaks an expectation or declares an anomaly. In a run that passes, that is a known failure.
  var showsFailure: Bool { !violated.isEmpty || expected?.isEmpty == false }
}

extension BenchFinding {
  public var verdictWord: VerdictWord {
    switch verdict {
    case .pass: .pass
    case .beyond: .known
    case .inconclusive: .incomplete
    case .fail: .fail
    }
  }
}
