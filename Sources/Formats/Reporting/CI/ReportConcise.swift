import Checking
import Primitives
public import Results

/// A report for editors: `file:line:column: severity: message [CODE]` for each open entry and unfinished search,
/// and a note at each further place of an entry.
public enum ReportConcise {
  /// - Parameter path: gives the path that opens a file of a design, from the names that the report has for both.
  public static func bytes(of report: Report, path: (_ file: String, _ design: String) -> String) -> [UInt8] {
    var lines = report.problems.entries.filter(\.lead.isOpen).ranked.flatMap { entry in
      let lead = entry.lead
      let parts = [entry.markedHeading] + (lead.harmfulDefault == nil ? [] : lead.helpLines)
      func line(at span: SourceSpan?, _ severity: Severity, _ message: String, code: String) -> String {
        let file = span?.code?.file ?? path(span?.file ?? lead.design, lead.design)
        return Self.line(file, span?.code?.span ?? span, severity, message, code: code)
      }
      return [line(at: lead.span, lead.severity, parts.joined(separator: "; "), code: lead.code)]
        + entry.otherPlaces.map {
          line(at: $0.span, .note, entry.words(on: $0.problem), code: $0.problem.diagnostic?.code ?? lead.code)
        }
    }
    lines += report.shortfalls.map { line(path($0.file, $0.file), nil, $0.severity, $0.words, code: $0.code) }
    // Designs that share a file have the same findings in it.
    return Array(lines.withoutRepeats.joined().utf8)
  }

  /// Every line has a position, so that one pattern reads them all.
  private static func line(_ file: String, _ span: SourceSpan?, _ severity: Severity, _ message: String, code: String)
    -> String
  {
    let place = "\(file):\(span?.line ?? 1):\(span?.column ?? 1)"
    return printable("\(place): \(severity.rawValue): \(message) [\(code)]", .unicode) + "\n"
  }
}

extension Report {
  /// What a check has left undone, for the formats in which an empty list would look like a pass.
  var shortfalls: [(file: String, severity: Severity, words: String, code: String)] {
    let code = VerdictWord.incomplete.rawValue
    var all: [(file: String, severity: Severity, words: String, code: String)] = graphs.filter(\.isOpen).map { graph in
      let reason = graph.spans?.blockingWords ?? graph.search?.gap ?? "the check was cut short"
      return (graph.file, graph.search?.rounds.stop == .failure ? .note : .error, reason, code)
    }
    let isStopped = all.isEmpty && !isComplete
    for graph in graphs {
      if let bound = graph.search?.boundWords { all.append((graph.file, .note, "checked \(bound)", "DEPTH")) }
    }
    if isStopped { all.append((graphs.last?.file ?? ".", .error, "stopped before the end", code)) }
    return all
  }
}
