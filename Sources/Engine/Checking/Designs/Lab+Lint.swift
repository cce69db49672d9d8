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
    let findings = RuleBook.judge(graph, options).map { FindingReport($0, loaded.decoded.sources, quoting: &lines) }
    report.findings += findings.sorted(by: { $0.stands(before: $1) })
  }

  /// Gives each finding the shortest run of the search that does what the finding says could happen.
  static func attachEvidence(to report: inout GraphReport, about graph: Graph) {
    guard let violations = report.search?.violations, !violations.isEmpty else { return }
    let evidence = FindingEvidence(graph)
    for index in report.findings.indices {
      report.findings[index].shownBy = evidence.shortest(for: report.findings[index], among: violations)
    }
  }
}

extension FindingReport {
  init(_ ruling: Ruling, _ sources: SourceMap, quoting lines: inout QuotedLines) {
    let finding = ruling.finding
    self.init(
      rule: ruling.code, severity: ruling.grade == .error ? .error : .warning, subject: finding.subject,
      message: finding.message, hint: ruling.fix, span: lines.span(sources.span(of: finding.place)),
      isSuppressed: ruling.because != nil)
    names = finding.names
    because = ruling.because
    related = finding.related.map { .init(span: lines.span(sources.span(of: $0.place)), message: $0.message) }
  }

  /// By place, then by rule.
  func stands(before other: FindingReport) -> Bool {
    (span.line, span.column, rule, message) < (other.span.line, other.span.column, other.rule, other.message)
  }
}

extension SourceMap {
  /// Where a rule points.
  func span(of place: DesignRules.Place) -> GraphFile.SourceSpan {
    switch place {
    case .node(let node, nil): span(of: node)
    case .node(let node, let key?): span(of: node, key: key)
    case .channel(let channel, nil): span(of: channel)
    case .channel(let channel, let key?): span(of: channel, key: key)
    case .handler(let handler): span(of: handler)
    case .step(let step, nil): span(of: step)
    case .step(let step, let key?): span(of: step, key: key)
    case .path(let path): nearest(to: path)
    }
  }

  /// The value at a path, or what is around it where the file leaves the value to its default.
  private func nearest(to path: [String]) -> GraphFile.SourceSpan {
    var path = path
    while !path.isEmpty {
      if let span = span(at: path) { return span }
      path.removeLast()
    }
    return .fileStart
  }
}
