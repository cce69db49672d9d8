import Primitives
import ProgressGraph
public import Results
import Text

/// One line for each problem of a check that is still running. The report has the last word on all of them.
public enum FoundProblems {
  /// The errors of the design rules, and the failed scenarios.
  public static func lines(in report: GraphReport) -> [String] {
    report.findings.filter { !$0.isSuppressed && $0.severity == .error }.map { "\($0.code) \($0.message)" }
      + report.scenarios.filter { !$0.passed && $0.isComplete }.map(\.complaint)
  }

  /// The violations that the file does not declare. A line stays the same when the search finds a shorter run.
  public static func lines(of violations: [ViolationReport]) -> [String] {
    violations.filter { !$0.isDeclared }.map { "\($0.code.rawValue) \($0.code.headline(of: clipped($0.subject)))" }
  }
}
