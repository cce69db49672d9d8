import DesignRules
import LabEngine
import Primitives
import ProgressGraph
import Properties
import Results

/// The tolerances with `under`, which only runs can apply (docs/expectations-reference.md#accepting-a-risk).
extension Lab {
  /// Accepts each finding of a rule whose anomalies the search has seen, and only in runs that tolerate them.
  static func acceptFindings(shownBy risks: [FoundRisk], about graph: Graph, in report: inout GraphReport) {
    guard !risks.isEmpty, let search = report.search, search.faults > 0, search.isComplete else { return }
    let violations = search.violations.filter { !$0.breaksRidesOut }.map {
      FoundRisk(code: $0.code, names: $0.names, tolerance: nil)
    }
    let entries = graph.expectations.tolerate
    for (position, finding) in report.findings.enumerated() where !finding.isSuppressed {
      guard let guide = RuleBook.guide(to: finding.code), guide.cause != nil else { continue }
      let shown = (risks + violations).filter {
        guide.anomalies.contains($0.code) && $0.names.contains(where: ([finding.subject] + finding.names).contains)
      }
      guard shown.allSatisfy({ $0.tolerance != nil }) else { continue }
      report.findings[position].because =
        shown.compactMap(\.tolerance).sorted().map { entries[$0] }.first { !$0.under.isEmpty }?.because
    }
  }
}

extension AnomalyAccount {
  /// What a tolerance or a finding may call the anomaly besides its subject, the narrowest first.
  var names: [String] { effects + [row, worker].compactMap(\.self) }
}

extension ViolationReport {
  var names: [String] { ([subject] + (account?.names ?? [])).withoutRepeats }
}
