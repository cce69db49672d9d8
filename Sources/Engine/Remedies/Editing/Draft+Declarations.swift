import DesignRules
import Documents
import GraphFile
import Infrastructure
import LabEngine
import ProgressGraph
import Results

extension Draft {
  /// The indices of the entries under the file's `allow` key that suppress no finding in this report.
  func idleWaivers(in report: GraphReport) -> [Int] {
    graph.waivers.indices.filter { position in
      let span = loaded.decoded.sources.span(at: ["allow", String(position), "rule"])
      let line = span.map { loaded.decoded.source.origin(ofLine: $0.line).line }
      return report.findings.contains {
        $0.code == RuleBook.unusedWaiverCode && $0.span.line == line && $0.span.column == span?.column
      }
    }
  }

  /// Updates the `outcome` of the file's scenarios, and removes waivers for findings that are gone. Neither is a
  /// remedy, but `check` would otherwise fail or warn.
  ///
  /// - Parameters:
  ///   - kept: the indices of waivers to keep, used or not.
  ///   - failing: the sources of remaining defects. A new `outcome` would declare their failure.
  func settled(by report: GraphReport, keeping kept: [Int], except failing: [Defect.Source]) -> Draft {
    let outcomes = report.scenarios.filter { $0.expected != nil && $0.expected != $0.outcome }
      .filter { !failing.contains(.scenario($0.name)) }.map {
        Change.Operation.set(.path(["scenarios", $0.name]), "outcome", .list($0.outcome.map { .word($0.rawValue) }))
      }
    let idle = idleWaivers(in: report).filter { !kept.contains($0) }
    let waivers: [Change.Operation] =
      idle.count == graph.waivers.count && !idle.isEmpty
      ? [.remove(.path([]), "allow")] : idle.reversed().map { .remove(.path(["allow"]), String($0)) }
    return performing(outcomes + waivers) ?? self
  }
}
