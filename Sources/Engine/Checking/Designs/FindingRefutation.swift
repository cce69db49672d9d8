import DesignRules
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results

/// Lowers a rule's error to a warning if the search tried its cause, and no run shows what it predicts
/// (docs/rules.md#rules-and-runs). In any doubt the error stays.
struct FindingRefutation {
  private let coverage: FindingCoverage
  private let report: GraphReport
  private let search: SearchReport
  private var graph: Graph { coverage.index.graph }

  static func apply(to report: inout GraphReport, about graph: Graph, _ options: RuleOptions?) {
    guard let options, let search = report.search else { return }
    let errors = report.findings.enumerated().filter { _, finding in
      finding.severity == .error && !finding.isSuppressed && !options.setsGrade(of: finding.code)
    }
    guard !errors.isEmpty, let coverage = FindingCoverage(of: report, about: graph) else { return }
    let refutation = FindingRefutation(coverage: coverage, report: report, search: search)
    for (position, finding) in errors where refutation.refutes(finding) {
      report.findings[position].severity = .warning
      report.findings[position].message += " (only a warning: the search tried this, and it broke no expectation)"
    }
  }

  private func refutes(_ finding: Diagnostic) -> Bool {
    guard let guide = RuleBook.guide(to: finding.code), coverage.hasTested(finding) else { return false }
    let handlers = coverage.handlers(of: finding)
    return !guide.anomalies.contains { wasSeen($0, in: handlers) }
  }

  /// Any run with the code counts, whatever its subject: a mistake often does its damage in another node.
  private func wasSeen(_ code: AnomalyCode, in handlers: [HandlerID]) -> Bool {
    search.violations.contains { $0.code == code } || report.scenarios.contains { $0.outcome.contains(code) }
      || report.regressions.contains { $0.codes.contains(code) }
      || search.observed.contains { $0.code == code } && !isOnlyDelayed(code, in: handlers)
  }

  /// Poison leaves work half done in every design. If `all_or_none` judges that work and holds, it is parked or
  /// waiting, and can still be finished. That is not so after a `fail`, which a redrive would only repeat.
  private func isOnlyDelayed(_ code: AnomalyCode, in handlers: [HandlerID]) -> Bool {
    guard !graph.steps.contains(where: { $0.verb.endsHandler && !$0.verb.isStop }),
      !graph.expectations.tolerate.contains(where: { $0.covers(code) })
    else { return false }
    let held = report.expectations.filter(\.holds).map(\.name)
    func holds(_ expectation: Expectation) -> Bool { held.contains(expectation.name(in: graph)) }
    if code == .partial { return handlers.contains { holds(.wholeHandler($0)) } }
    let groups = graph.expectations.allOrNone
    return code == .saga && !groups.isEmpty && groups.allSatisfy { holds(.allOrNone($0)) }
  }
}
