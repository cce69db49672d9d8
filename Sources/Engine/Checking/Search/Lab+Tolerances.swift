import DesignRules
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results

/// Applies the tolerances to the findings that only runs can decide (docs/rules.md#rules-and-runs).
extension Lab {
  /// Accepts each finding of a rule whose anomalies the search has seen, and only in runs that tolerate them.
  static func acceptFindings(shownBy risks: [FoundRisk], about graph: Graph, in report: inout GraphReport) {
    guard !risks.isEmpty, let search = report.search, search.faults > 0, search.isComplete else { return }
    let violations = search.violations.filter { !$0.breaksRidesOut }.map {
      FoundRisk(code: $0.code, names: $0.names, tolerance: nil)
    }
    let seen = risks + violations
    let coverage = FindingCoverage(of: report, about: graph)
    for (position, finding) in report.findings.enumerated() where !finding.isSuppressed {
      guard let guide = RuleBook.guide(to: finding.code), guide.cause != nil else { continue }
      func shown(at names: [String]) -> [FoundRisk] {
        seen.filter { guide.anomalies.contains($0.code) && $0.names.contains(where: names.contains) }
      }
      let own = shown(at: [finding.subject] + finding.names)
      guard !own.isEmpty, own.allSatisfy({ $0.tolerance != nil }) else { continue }
      let entries = own.compactMap(\.tolerance).sorted().map { graph.expectations.tolerate[$0] }
      if let entry = entries.first(where: { !$0.under.isEmpty }) {
        report.findings[position].because = entry.because
      } else if finding.shownBy == nil, let coverage, coverage.hasTested(finding) {
        // A mistake often does its damage in a later node.
        let later = shown(at: coverage.index.nodeNames(from: coverage.handlers(of: finding)))
        if later.allSatisfy({ $0.tolerance != nil }) { report.findings[position].because = entries[0].because }
      }
    }
  }
}

extension GraphIndex {
  /// Of these handlers, and of all that their work leads to.
  fileprivate func nodeNames(from handlers: [HandlerID]) -> [String] {
    flow().reached(from: handlers.map(\.index)).filter { $0 < graph.handlers.count }
      .map { graph[graph.handlers[$0].node].name }
  }
}

extension AnomalyAccount {
  /// What a tolerance or a finding may call the anomaly besides its subject, the narrowest first.
  var names: [String] { effects + [row, worker].compactMap(\.self) }
}

extension ViolationReport {
  var names: [String] { ([subject] + (account?.names ?? [])).withoutRepeats }
}
