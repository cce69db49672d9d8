import Checking
import Results
import Text

/// The report of `observe`: what was read, the findings with their traces, the measured numbers, and the verdict.
struct ObserveText {
  let graph: GraphReport
  let report: Report
  let detail: ReportText.Detail

  private static let mostFindings = 20
  private static let mostUnmapped = 5
  private static let mostChangedLines = 24

  func write(to text: inout StyledText) {
    if detail != .verdict {
      text.add(clipped(graph.name), .strong)
      text.line("  \(graph.file)", .muted)
      if let spans = graph.spans { writeSummary(spans, to: &text) }
      text.line()
      writeFindings(to: &text)
      if let spans = graph.spans { writeMeasured(spans, to: &text) }
      if !report.isComplete { text.paragraph(ReportText.stopped, .warning) }
      if let off = report.rulesOffWords { text.paragraph(off, .warning) }
    }
    let word = report.verdictWord
    text.add(verdict: word)
    text.hanging(conclusion, indent: word.rawValue.count + 2)
  }

  private func rows(_ label: String, _ lines: [String], _ ink: Ink = .plain, to text: inout StyledText) {
    for (position, words) in lines.enumerated() {
      text.add(position == 0 ? label : "", indent: 2, padded: 11, .muted)
      text.hanging(words, indent: 13, ink)
    }
  }

  private func writeSummary(_ spans: SpanReport, to text: inout StyledText) {
    rows("read", [spans.readWords], to: &text)
    let parts = graph.coverage?.parts ?? []
    var reached = [parts.map { "\($0.reached) of \($0.total) \($0.name)" }.joined(separator: ", ")]
    if detail == .full { reached += parts.filter { !$0.missing.isEmpty }.map { "not \(enumerated($0.missing))" } }
    rows("reached", reached, to: &text)
    rows("not judged", spans.notJudged.map(\.words), .warning, to: &text)
    let unmapped = spans.unmapped.prefix(detail == .full ? .max : Self.mostUnmapped)
    rows("unmapped", unmapped.map { "\($0.selector)  # \(thousands($0.count))" }, to: &text)
    for note in spans.fit?.notes ?? [] { rows(note.label, [note.text], to: &text) }
  }

  private func writeFindings(to text: inout StyledText) {
    let open = graph.problems.filter(\.isOpen)
    let shown = open.prefix(detail == .full ? .max : Self.mostFindings + open.count(where: \.isAboutFile))
    CheckText.writeInFull(Array(shown).entries, in: report, to: &text)
    if open.count > shown.count { text.line("and \(open.count - shown.count) more; -v lists them", .muted) }
  }

  private func writeMeasured(_ spans: SpanReport, to text: inout StyledText) {
    let caveats = spans.measured.compactMap { value in value.caveat.map { "\(value.key) of `\(value.subject)`: \($0)" }
    }
    if let patch = spans.patch { write(patch, of: spans, to: &text) }
    for caveat in caveats { text.paragraph(caveat, indent: 2, .warning) }
    if spans.patch != nil || !caveats.isEmpty { text.line() }
  }

  private func write(_ patch: FilePatch, of spans: SpanReport, to text: inout StyledText) {
    text.paragraph(
      "Measured" + (spans.isApplied ? ", and written to " : "; --apply writes this to ") + patch.fileWords + ":",
      .strong)
    for own in patch.byFile {
      if patch.byFile.count > 1 { text.line("  \(own.file):", .accent) }
      write(linesOf: own, isApplied: spans.isApplied, to: &text)
    }
  }

  private func write(linesOf patch: FilePatch, isApplied: Bool, to text: inout StyledText) {
    let lines = patch.lines
    let shown = lines.prefix(detail == .full || isApplied ? .max : Self.mostChangedLines)
    for line in shown {
      text.add("\(line.number) ", rightAligned: 5, .muted)
      text.line(clipped(line.text, to: 400), line.isAdded ? .good : .bad)
    }
    if lines.count > shown.count { text.line("and \(lines.count - shown.count) more lines; -v lists them", .muted) }
  }

  private var conclusion: String {
    guard let spans = graph.spans else { return "the spans were not judged" }
    let problems = graph.problems.filter { $0.severity != .note }
    var counts = VerdictLine.counts(of: problems.entries)
    let known = problems.count { !$0.isOpen }
    if known > 0 { counts.append(counted(known, "known finding")) }
    var details = counts.isEmpty ? [] : ["\(counts.joined(separator: ", ")) in \(graph.file)"]
    if report.verdict == .inconclusive {
      details.append(report.isComplete ? spans.blockingWords.map { "not judged: " + $0 } ?? "" : "cut short")
    } else if report.verdict == .pass, problems.count > known {
      details.append("only errors fail, unless you pass --fail-on warning")
    } else if report.verdict == .pass {
      details.append("nothing \(known > 0 ? "else " : "")seen contradicts the design")
    }
    if spans.isComplete, spans.open > 0 { details.append("\(counted(spans.open, "trigger")) still open") }
    return (details + report.blindSpotWords).joined(separator: "; ")
  }
}
