import Checking
public import Results

/// A report for people: the problems of each graph, or a run as a trace. The verdict is the last line.
public enum ReportText {
  public enum Detail: Sendable {
    /// Only the verdict of each graph, and of all.
    case verdict
    /// One entry for each kind of problem.
    case short
    /// Every problem separately, with traces and coverage.
    case full
  }

  public static func bytes(of report: Report, style: TextStyle, detail: Detail = .full) -> [UInt8] {
    var text = StyledText(style: style)
    switch report.command {
    case .check, .lint: write(check: report, detail, to: &text)
    case .observe:
      for graph in report.graphs { ObserveText(graph: graph, report: report, detail: detail).write(to: &text) }
    case .run, .replay:
      for graph in report.graphs { RunText(graph: graph, report: report).write(detail, to: &text) }
    }
    return text.bytes
  }

  static let stopped = "Stopped before the end: this is a part of the result."

  private static func write(check report: Report, _ detail: Detail, to text: inout StyledText) {
    let isAlone = report.graphs.count == 1
    if report.hasInfrastructure, detail != .verdict {
      InputList(report: report, listsAll: detail == .full).write(to: &text)
    }
    let brief = report.graphs.filter { isOneLine($0, in: report, detail) }
    for graph in brief {
      VerdictLine(of: graph, in: report, isLast: false).summarizing(graph).write(to: &text)
    }
    let separate = report.graphs.filter { graph in
      switch detail {
      case .verdict: !graph.hasNothingToCheck || !graph.blindSpots.isEmpty
      case .short: graph.imported == nil && !isOneLine(graph, in: report, detail)
      case .full: true
      }
    }
    let parts = separate.map { CheckText(graphs: [$0], problems: $0.problems, report: report) }
    var extent: String?
    for (position, part) in parts.enumerated() {
      if brief.count + position > 0, detail != .verdict { text.line() }
      if detail != .verdict { extent = part.write(detail, to: &text) }
      guard detail != .full, !isAlone else { continue }
      VerdictLine(of: part.graphs[0], in: report, isLast: false, entries: part.entries).write(to: &text)
    }
    if detail == .short, brief.count + separate.count < report.graphs.count {
      if brief.count + separate.count > 0 { text.line() }
      var imported = report
      imported.graphs.removeAll { $0.imported == nil }
      imported.skipped = []
      let together = CheckText(graphs: imported.graphs, problems: imported.problems.ranked, report: report)
      extent = together.write(detail, to: &text)
    }
    if detail != .verdict { summarise(report, detail, extent: extent, to: &text) }
    VerdictLine(closing: report, entries: isAlone && report.skipped.isEmpty ? parts.first?.entries : nil).write(
      to: &text)
  }

  /// True for a graph file with exit code 0, in the short report of a check of several designs.
  private static func isOneLine(_ graph: GraphReport, in report: Report, _ detail: Detail) -> Bool {
    detail == .short && report.command == .check && report.graphs.count > 1 && graph.imported == nil
      && graph.verdict(failOn: report.failOn) == .pass
  }

  private static func summarise(_ report: Report, _ detail: Detail, extent: String?, to text: inout StyledText) {
    var graphFiles = report
    graphFiles.graphs.removeAll { $0.imported != nil || isOneLine($0, in: report, detail) }
    if report.command == .check, graphFiles.graphs.count > 1 { AnomalyTable(report: graphFiles).write(to: &text) }
    let isSpaced = text.text.hasSuffix("\n\n")
    if !isSpaced, report.graphs.count > 1 || detail == .full && !report.graphs.isEmpty { text.line() }
    if !report.isComplete { text.line(stopped, .warning) }
    let hasRuns = report.graphs.contains { $0.checks.contains(.scenarios) }
    var more = detail != .full && hasRuns ? "-v adds traces and coverage" : nil
    if detail != .full, report.hasInfrastructure { more = "-v lists every input, finding and note" }
    if report.graphs.contains(where: { isOneLine($0, in: report, detail) }) {
      let logs = report.logs == .ideal ? ", on ideal logs" : ""
      more = "seed \(report.seed)\(logs); for warnings and details, check one file or add -v"
    }
    text.paragraph([programVersion, extent, more].compactMap(\.self).joined(separator: "; "), .muted)
    if let off = report.rulesOffWords { text.paragraph(off, .warning) }
  }
}
