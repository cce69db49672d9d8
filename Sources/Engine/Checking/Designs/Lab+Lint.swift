public import DesignRules
package import GraphFile
public import LabEngine
import Primitives
import ProgressGraph
public import Results

extension Lab {
  /// The code of the finding about an entry of a baseline that nothing fits any more. Never used for anything else.
  public static let staleBaselineCode = "HW906"
  /// The code of the note about a difference from a baseline that is due to another release.
  public static let otherReleaseCode = "HW911"
  /// The code of the note about a rename or an improvement that a baseline does not have yet.
  public static let outdatedBaselineCode = "HW912"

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
    // Another design may need the waiver of a shared file.
    let own = findings.filter { $0.code != RuleBook.unusedWaiverCode || $0.span.file == nil }
    report.findings += own.sorted(by: { $0.stands(before: $1) })
  }

  /// Steps under `scan` and `is` are off the main path, so by default a check does not notice that one is skipped.
  static func noteOptionalEffects(in loaded: LoadedGraph, _ report: inout GraphReport) {
    guard let graph = loaded.graph, !graph.rows.isEmpty else { return }
    let (index, expected) = (GraphIndex(graph), graph.expectations)
    let consequences = expected.implies.filter { !$0.isNegated }.map { graph.name(in: $0.consequence) }
    var known = Set(expected.once + expected.eventually + expected.allOrNone.joined() + consequences)
    known.formUnion(expected.forbidden)
    let swept = index.flow().reached(from: graph.handlerIDs.filter { graph[$0].isVisit }.map(\.index))
    for step in graph.stepIDs where index[step].role != .compensating {
      let isInBranch = graph.nesting(of: step).contains { graph[$0].readsRow && graph[$0].row?.declared != nil }
      guard case .effect(let name, _) = graph[step].verb, isInBranch || swept.contains(graph[step].handler.index),
        known.insert(name).inserted
      else { continue }
      report.diagnostics.append(
        Diagnostic(
          code: neverReachedCode, severity: .note,
          message: "no expectation requires `\(graph[name])`, so the check would not notice that it is lost",
          hint: "list it under `eventually`, or as the `then` of an `implies`",
          span: SourceSpan(loaded.decoded.sources.span(of: step), in: loaded.decoded.source)))
    }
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
  package init(_ finding: Finding, _ sources: SourceMap, quoting lines: inout QuotedLines) {
    self.init(
      code: finding.code, severity: finding.grade == .error ? .error : .warning, subject: finding.subject,
      names: finding.names, message: finding.message, hint: finding.fix,
      span: lines.span(sources.span(of: finding.place)))
    because = finding.because
    since = finding.since
    related = finding.related.map { .init(span: lines.span(sources.span(of: $0.place)), message: $0.message) }
  }

  /// By place, then by rule.
  package func stands(before other: Diagnostic) -> Bool {
    (span.line, span.column, code, message) < (other.span.line, other.span.column, other.code, other.message)
  }
}
