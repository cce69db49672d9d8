import ProgressGraph
public import Results
import Text

/// A report for people: the mistakes of each graph, or a run as a trace. The verdict is the last line.
public enum ReportText {
  public enum Detail: Sendable {
    /// Only the verdict of each graph, and of all.
    case verdict
    /// One entry for each kind of mistake.
    case short
    /// Every finding and failing run separately, with traces and coverage.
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
    if report.hasInfrastructure, detail != .verdict { InputList(report, listsAll: detail == .full).write(to: &text) }
    let brief = report.graphs.filter { isOneLine($0, in: report, detail) }
    for graph in brief {
      VerdictLine(of: graph, in: report, detail, isLast: false).naming(gaps: graph.gaps(for: .check)).write(to: &text)
    }
    let separate = report.graphs.filter { graph in
      switch detail {
      case .verdict: !graph.hasNothingToCheck || !graph.blindSpots.isEmpty
      case .short: graph.imported == nil && !isOneLine(graph, in: report, detail)
      case .full: true
      }
    }
    for (position, graph) in separate.enumerated() {
      if brief.count + position > 0, detail != .verdict { text.line() }
      if detail == .full { CheckText(graph: graph, report: report).write(to: &text) }
      if detail == .short { ShortCheckText(graph: graph, report: report).write(to: &text) }
      if detail != .full, !isAlone { VerdictLine(of: graph, in: report, detail, isLast: false).write(to: &text) }
    }
    if detail == .short, brief.count + separate.count < report.graphs.count {
      if brief.count + separate.count > 0 { text.line() }
      InfrastructureText(report).write(to: &text)
    }
    if detail != .verdict { summarise(report, detail, to: &text) }
    let verdict =
      isAlone ? VerdictLine(of: report.graphs[0], in: report, detail, isLast: true) : VerdictLine(of: report, detail)
    verdict.write(to: &text)
  }

  /// True for a graph file that passes or is as declared, in the short report of a check of several designs.
  private static func isOneLine(_ graph: GraphReport, in report: Report, _ detail: Detail) -> Bool {
    detail == .short && report.command == .check && report.graphs.count > 1 && graph.imported == nil
      && graph.verdict(failOn: report.failOn) == .pass
  }

  private static func summarise(_ report: Report, _ detail: Detail, to text: inout StyledText) {
    var graphFiles = report
    graphFiles.graphs.removeAll { $0.imported != nil || isOneLine($0, in: report, detail) }
    if report.command == .check, graphFiles.graphs.count > 1 { AnomalyTable(graphFiles).write(to: &text) }
    let isSpaced = report.hasInfrastructure && text.text.hasSuffix("\n\n")
    if !isSpaced, report.graphs.count > 1 || detail == .full && !report.graphs.isEmpty { text.line() }
    if !report.isComplete { text.line(stopped, .warning) }
    let hasRuns = report.graphs.contains { $0.checks.contains(.scenarios) }
    var more = detail == .full ? extent(of: report) : hasRuns ? "-v adds traces and coverage" : nil
    if detail != .full, report.hasInfrastructure { more = "-v lists every input, finding and note" }
    if report.graphs.contains(where: { isOneLine($0, in: report, detail) }) {
      let logs = report.logs == .ideal ? ", on ideal logs" : ""
      more = "seed \(report.seed)\(logs); for warnings and details, check one file or add -v"
    }
    text.paragraph(programVersion + (more.map { "; \($0)" } ?? ""), .muted)
    if let off = report.rulesOffWords { text.paragraph(off, .warning) }
  }

  /// How much was done.
  private static func extent(of report: Report) -> String {
    let findings = report.graphs.flatMap(\.findings)
    let waived = findings.count { $0.isSuppressed }
    let open = findings.count { !$0.isSuppressed && !$0.isKnown }
    let known = report.knownCount
    let rules = "\(counted(open, "finding")), \(waived) waived" + (known > 0 ? ", \(known) known" : "")
    if report.command == .lint { return rules }
    let scenarios = report.graphs.reduce(0) { $0 + $1.scenarios.count }
    let runs = report.graphs.reduce(0) { $0 + ($1.search?.runs ?? 0) }
    return "\(rules); \(counted(scenarios, "scenario")), \(counted(runs, "search run")); seed \(report.seed), "
      + "with --logs \(report.logs.rawValue)"
  }

  static func ink(of verdict: Verdict) -> Ink {
    switch verdict {
    case .pass: .good
    case .inconclusive: .warning
    case .fail, .error: .bad
    }
  }

  /// Nobody reads further; a hostile file can have tens of thousands.
  private static let diagnosticLimit = 100
  /// The code of the diagnostic that counts what is not listed; it has no place of its own.
  private static let furtherMistakes = "HW039"

  /// Diagnostics and unwaived findings, each as an excerpt.
  static func write(problemsOf graph: GraphReport, to text: inout StyledText) {
    let located = graph.diagnostics.filter { $0.code != furtherMistakes && !$0.isKnown && $0.severity != .note }
    for diagnostic in chosen(from: located) { write(diagnostic, of: graph, to: &text) }
    let left = located.count - diagnosticLimit
    if left > 0 { text.line("and \(left) more; `--format json` lists them", .muted) }
    for count in graph.diagnostics where count.code == furtherMistakes { text.line(count.message, .muted) }
    if left > 0 { text.line() }
    write(findingsOf: graph, to: &text)
    for var note in graph.diagnostics where note.severity == .note {
      // Without its source line, so that the findings stand out.
      note.span.text = ""
      if graph.isStrict == true, note.topic?.isBlindSpot == true, !note.isKnown { note.severity = .error }
      write(note, of: graph, to: &text)
    }
  }

  /// Where there are too many for a person, errors come first: one among thousands of warnings is what matters.
  private static func chosen(from diagnostics: [Diagnostic]) -> ArraySlice<Diagnostic> {
    guard diagnostics.count > diagnosticLimit else { return diagnostics[...] }
    let ordered = diagnostics.filter { $0.severity == .error } + diagnostics.filter { $0.severity == .warning }
    return ordered.prefix(diagnosticLimit)
  }

  private static func write(_ diagnostic: Diagnostic, of graph: GraphReport, to text: inout StyledText) {
    let file = diagnostic.span.file ?? graph.file
    var notes = diagnostic.related.map { related in
      Excerpt.Note(label: "see", text: "\(file):\(related.span.line):\(related.span.column): \(related.message)")
    }
    if let hint = diagnostic.hint { notes.append(Excerpt.Note(label: "help", text: hint)) }
    Excerpt(
      severity: diagnostic.severity, code: diagnostic.code, message: diagnostic.message, file: file,
      span: diagnostic.span, notes: notes
    ).write(to: &text)
  }

  private static func write(findingsOf graph: GraphReport, to text: inout StyledText) {
    for finding in graph.findings where !finding.isSuppressed && !finding.isKnown {
      var notes = finding.related.filter { $0.span.file != finding.span.file }.map {
        Excerpt.Note(label: "see", text: "\($0.span.file ?? graph.file):\($0.span.line): \($0.message)")
      }
      if let violation = finding.shownBy.flatMap({ graph.search?.violations[$0] }) {
        notes += evidence(violation, of: graph)
      }
      if let hint = finding.hint {
        notes.append(Excerpt.Note(label: "help", text: "\(hint)   (headway explain \(finding.code))"))
      }
      Excerpt(
        severity: finding.severity, code: finding.code, message: finding.message,
        file: finding.span.file ?? graph.file,
        span: finding.span, related: finding.related.filter { $0.span.file == finding.span.file }, notes: notes
      ).write(to: &text)
    }
  }

  /// The run that does what a rule says could happen.
  private static func evidence(_ violation: ViolationReport, of graph: GraphReport) -> [Excerpt.Note] {
    let did = Excerpt.Note(
      label: "seen",
      text: "\(violation.code.rawValue) of \(clipped(violation.subject)) in \(counted(violation.steps, "step")): "
        + violation.causeWords)
    guard let run = violation.run else { return [did] }
    let open = "headway lab \(quotedPath(graph.file)) --run \(quoted(run))"
    return [did, Excerpt.Note(label: "open", text: open, isCommand: true)]
  }

  /// The parts that ran, and those that did not.
  static func parts(of graph: GraphReport, command: Report.Command) -> String {
    let missing: [CheckPart]
    switch command {
    case .check:
      let usual: [CheckPart] = [.load, .rules, .budgets, .scenarios, .search]
      missing = usual.filter { !graph.checks.contains($0) }
    case .lint: missing = [.load, .rules, .budgets].filter { !graph.checks.contains($0) }
    case .run, .replay, .observe: missing = []
    }
    // In a report, `load` would read as a load test.
    func name(_ part: CheckPart) -> String { part == .load ? "file" : part.rawValue }
    let ran = graph.checks.isEmpty ? "nothing" : graph.checks.map(name).joined(separator: ", ")
    return missing.isEmpty ? ran : "\(ran); not \(missing.map(name).joined(separator: ", "))"
  }
}
