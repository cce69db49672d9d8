import Checking
import Documents
import Primitives
import Reporting
package import Results

/// One diagnostic in the editor: an entry of a report at one of its places, in the YAML or in the cited code.
package struct Mark: Sendable {
  let location: Location
  let isInCode: Bool
  let code: String
  let severity: Severity
  /// The heading, and then what follows from it and what to do. Never empty.
  let lines: [String]
  let related: [(location: Location, words: String)]
  /// The file of its design.
  let design: String
  /// True if it comes from a check, and not from the rules alone.
  let isChecked: Bool
  /// What an action would be about; nil for a remark on the whole check.
  let entry: ReportEntry?

  /// As the report names it.
  package var file: String { location.file }

  /// The marks of the open entries of one design.
  /// - Parameter isRunning: true for the first results of a check, which is no finding of its own while it goes on.
  package static func all(
    of graph: GraphReport, isChecked: Bool, isRunning: Bool = false, documents: @escaping DocumentSource
  ) -> [Mark] {
    let report = Report(command: isChecked ? .check : .lint, seed: 1, logs: .replicated, graphs: [graph])
    var locator = Locator(design: graph.file, documents: documents)
    var marks: [Mark] = []
    func add(_ code: String, _ severity: Severity, _ lines: [String], at span: SourceSpan?, of entry: ReportEntry?) {
      let remarks = entry.map(Self.remarks) ?? []
      for isInCode in span?.code == nil ? [false] : [false, true] {
        func location(of span: SourceSpan?) -> Location {
          if isInCode, let code = span?.code { locator.location(of: code) } else { locator.location(of: span) }
        }
        let origin = isInCode ? [(locator.location(of: span), "the design cites this code")] : []
        marks.append(
          Mark(
            location: location(of: span), isInCode: isInCode, code: code, severity: severity, lines: lines,
            related: origin + remarks.map { (location(of: $0.span ?? span), $0.words) }, design: graph.file,
            isChecked: isChecked, entry: entry))
      }
    }
    for entry in report.problems.entries.filter(\.lead.isOpen).ranked {
      let lead = entry.lead
      var lines = entry.editorLines
      lines.insert(contentsOf: lead.dependenceLines.map { "depends: \($0)" }, at: 1)
      add(lead.code, lead.severity, lines, at: lead.span, of: entry)
      for other in entry.remarksOnOtherPlaces { add(lead.code, .note, [other.words], at: other.span, of: entry) }
    }
    for gap in report.unfinishedChecks where !isRunning {
      add(gap.code, gap.severity, [gap.message], at: nil, of: nil)
    }
    return marks
  }

  private static func remarks(on entry: ReportEntry) -> [ReportEntry.Remark] {
    let related = (entry.lead.diagnostic?.related ?? []).filter { !$0.message.isEmpty }
    return entry.locatedStory + related.map { ($0.span, $0.message) }
  }

  /// True if it need not be shown beside a mark of the same line. Designs that include one file find the same there,
  /// and a check says more about it than the rules do.
  func isCovered(by other: Mark) -> Bool {
    guard code == other.code, severity <= other.severity else { return false }
    let isSame = location.range == other.location.range && findings.allSatisfy(other.findings.contains)
    return isSame || other.isChecked && !isChecked
  }

  /// The heading, and each expectation that depends on changed code. Their stories differ from design to design.
  var findings: [[String]] {
    let dependences = entry?.lead.dependences ?? []
    return [[lines[0]]] + dependences.flatMap { found in found.breaks.map { [found.safeguard, found.step, $0] } }
  }

  var json: YamlValue {
    let remarks = related.map { ["location": $0.location.json, "message": .word($0.words)] as YamlValue }
    return .object([
      ("range", location.range.json), ("severity", .literal(severity == .error ? 1 : severity == .warning ? 2 : 3)),
      ("code", .word(code)), ("source", "headway"), ("message", .word(lines.joined(separator: "\n"))),
      ("relatedInformation", remarks.isEmpty ? nil : .list(remarks)),
    ])
  }
}
