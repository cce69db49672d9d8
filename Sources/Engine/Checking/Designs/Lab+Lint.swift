public import DesignRules
import GraphFile
public import LabEngine
import ProgressGraph
public import Results

extension Lab {
  /// The code of the finding about an entry of a baseline that nothing fits any more. Never used for anything else.
  public static let staleBaselineCode = "HW906"

  /// What the design rules say about a graph. Nothing runs.
  public static func lint(_ loaded: LoadedGraph, _ options: RuleOptions) -> GraphReport {
    var report = report(on: loaded)
    applyRules(to: loaded, options, &report)
    judgeBudgets(of: loaded, options, into: &report)
    return report
  }

  static func applyRules(to loaded: LoadedGraph, _ options: RuleOptions, _ report: inout GraphReport) {
    guard let graph = loaded.graph else { return }
    report.checks.append(.rules)
    if let review = PlatformReview(loaded) { return review.applyRules(options, to: &report) }
    var lines = QuotedLines(source: loaded.decoded.source)
    let found = report.setAsideExempt(RuleBook.judge(graph, options, keepingExempt: true))
    let findings = found.map { Diagnostic($0, loaded.decoded.sources, quoting: &lines) }
    report.findings += findings.sorted(by: { $0.stands(before: $1) })
  }

  /// Gives each finding the mildest run of the search that does what the finding says could happen.
  static func attachEvidence(to report: inout GraphReport, about graph: Graph) {
    guard let violations = report.search?.violations, !violations.isEmpty else { return }
    let evidence = FindingEvidence(graph)
    for index in report.findings.indices {
      report.findings[index].shownBy = evidence.mildest(for: report.findings[index], among: violations)
    }
  }
}

extension GraphReport {
  /// Keeps the exempt findings for the baseline, and returns the others.
  mutating func setAsideExempt(_ found: [Finding]) -> [Finding] {
    let exempt = found.filter(\.isExempt).map {
      Diagnostic(code: $0.code, severity: .note, subject: $0.subject, names: $0.names, message: $0.message)
    }
    if !exempt.isEmpty { exemptFindings = exempt }
    return found.filter { !$0.isExempt }
  }
}

extension Diagnostic {
  init(_ finding: Finding, _ sources: SourceMap, quoting lines: inout QuotedLines) {
    self.init(
      code: finding.code, severity: finding.grade == .error ? .error : .warning, subject: finding.subject,
      names: finding.names, message: finding.message, hint: finding.fix,
      span: lines.span(sources.span(of: finding.place)))
    because = finding.because
    related = finding.related.map { .init(span: lines.span(sources.span(of: $0.place)), message: $0.message) }
  }

  /// By place, then by rule.
  func stands(before other: Diagnostic) -> Bool {
    (span.line, span.column, code, message) < (other.span.line, other.span.column, other.code, other.message)
  }
}
