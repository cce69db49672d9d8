import Primitives
import ProgressGraph
public import Results
import Text

/// One line for each problem of a check that is still running. The report has the last word on all of them.
public enum FoundProblems {
  /// The findings, saved runs and scenarios that fail the check.
  public static func lines(in report: GraphReport, failOn: Severity) -> [String] {
    report.findings.filter { !$0.isSuppressed && $0.severity >= failOn }.map { "\($0.code) \($0.message)" }
      + report.regressions.filter { $0.state == .failing && !$0.isDeclared }.map { "\($0.run) still fails" }
      + report.scenarios.filter { !$0.passed && $0.isComplete }.map(\.complaint)
  }

  /// The violations that the file does not declare. A line stays the same when the search finds a shorter run.
  public static func lines(of violations: [ViolationReport]) -> [String] {
    violations.filter { !$0.isDeclared }.map { "\($0.code.rawValue) \($0.code.headline(of: clipped($0.subject)))" }
  }
}
