public import Results

/// A report for editors: `file:line:column: severity: message [CODE]` for each open problem and unfinished search.
public enum ReportConcise {
  /// - Parameter path: gives the path that opens a file of a design, from the names that the report has for both.
  public static func bytes(of report: Report, path: (_ file: String, _ design: String) -> String) -> [UInt8] {
    var lines = report.problems.filter(\.isOpen).ranked.map { problem in
      let parts = [problem.heading] + (problem.harmfulDefault == nil ? [] : problem.helpLines)
      let message = parts.joined(separator: "; ")
      return line(path(problem.file, problem.design), problem.span, problem.severity, message, code: problem.code)
    }
    // An empty list would look like a pass.
    let code = VerdictWord.incomplete.rawValue
    let open = report.graphs.filter(\.isOpen)
    for graph in open {
      let reason = graph.spans?.blockingWords ?? graph.search?.gap ?? "the check was cut short"
      let severity: Severity = graph.search?.rounds.stop == .failure ? .note : .error
      lines.append(line(path(graph.file, graph.file), nil, severity, reason, code: code))
    }
    for graph in report.graphs {
      guard let bound = graph.search?.boundWords else { continue }
      lines.append(line(path(graph.file, graph.file), nil, .note, "checked \(bound)", code: "DEPTH"))
    }
    if open.isEmpty, !report.isComplete {
      let file = report.graphs.last?.file ?? "."
      lines.append(line(path(file, file), nil, .error, "stopped before the end", code: code))
    }
    return Array(lines.joined().utf8)
  }

  /// Every line has a position, so that one pattern reads them all.
  private static func line(_ file: String, _ span: SourceSpan?, _ severity: Severity, _ message: String, code: String)
    -> String
  {
    let place = "\(file):\(span?.line ?? 1):\(span?.column ?? 1)"
    return printable("\(place): \(severity.rawValue): \(message) [\(code)]", .unicode) + "\n"
  }
}
