import Checking
import Primitives
public import Results
import Text

/// A report as workflow commands, which GitHub shows beside the lines of a change.
///
/// The platform shows ten of a kind for each step and drops the rest in silence, so the most severe come first and the
/// last line, which always is there, counts what is left out.
public enum ReportGitHub {
  /// Annotations of one kind that the platform shows.
  static let limit = 10

  public static func bytes(of report: Report) -> [UInt8] {
    var lines: [String] = []
    var counts: [String] = []
    let all = report.problems
    // Designs that share a file have the same findings in it.
    let open = all.entries.filter { $0.lead.isOpen && !$0.lead.isFolded }.ranked.grouped(by: annotation).map { $0[0] }
    // Guesses must not use up the room of what was not read.
    let ranked = (0...2).flatMap { rank in
      open.filter { ($0.lead.isBlindSpot ? 0 : $0.lead.isMinorNote ? 2 : 1) == rank }
    }
    for severity in [Severity.error, .warning, .note] {
      // The last two lines are notices as well.
      let limit = severity == .note ? limit - 2 : limit
      let problems = (severity == .note ? ranked : open).filter { $0.lead.severity == severity }
      lines += problems.prefix(limit).map(annotation)
      guard !problems.isEmpty else { continue }
      let left = problems.count - limit
      counts.append(counted(problems.count, severity.rawValue) + (left > 0 ? ", \(left) more than are shown" : ""))
    }
    if let folded = all.foldedWords { counts.append("not shown: \(folded)") }
    counts += report.blindSpotWords
    if report.hasNothingToCheck { counts.append("nothing to check") }
    let known = all.filter { $0.suppression != nil && !$0.isRepeat }
    if !known.isEmpty { counts.append("\(known.count) known" + report.failureWords(among: known)) }
    let unjudged = report.unjudgedCount
    if unjudged > 0 { counts.append("\(counted(unjudged, "expectation")) not tested") }
    if !report.rulesOff.isEmpty { counts.append("switched off: \(enumerated(report.rulesOff))") }
    let graphs = counted(report.graphs.count, report.hasInfrastructure ? "design" : "graph")
    var verdict = ([report.verdictWord.rawValue, graphs] + counts).joined(separator: ", ")
    for spans in report.graphs.compactMap(\.spans) { verdict += "; not judged: \(spans.gapWords)" }
    if report.isComplete, report.graphs.contains(where: { $0.isOpen && $0.spans == nil }) { verdict += "; cut short" }
    for words in report.stopWords + [report.boundWords].compactMap(\.self) { verdict += "; \(words)" }
    if !report.isComplete { verdict += "; stopped before the end" }
    lines.append("::notice title=version::\(programVersion)")
    lines.append("::notice title=headway::\(escaped(verdict))")
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  private static func annotation(of entry: ReportEntry) -> String {
    let problem = entry.lead
    let words = [([entry.markedHeading] + entry.placeWords).joined(separator: "; ")] + problem.helpLines
    var properties = ["file=\(property(problem.marked.file))"]
    if let span = problem.marked.span {
      properties.append("line=\(span.line)")
      if span.endLine == span.line {
        properties += ["col=\(span.column)", "endColumn=\(span.endColumn)"]
      } else {
        properties.append("endLine=\(span.endLine)")
      }
    }
    properties.append("title=\(property(problem.code))")
    let command = problem.severity == .note ? "notice" : problem.severity.rawValue
    return "::\(command) \(properties.joined(separator: ","))::\(escaped(words.joined(separator: "\n")))"
  }

  /// A line break would end the workflow command and let text from the file inject another. Other control characters
  /// would reach the job's log.
  private static func escaped(_ text: String) -> String {
    let codes: [Unicode.Scalar: String] = ["%": "%25", "\r": "%0D", "\n": "%0A"]
    return text.unicodeScalars.map { codes[$0] ?? printable(String($0), .unicode) }.joined()
  }

  private static func property(_ text: String) -> String {
    escaped(text).replacing(":", with: "%3A").replacing(",", with: "%2C")
  }
}
