public import Checking
import LabEngine
import Primitives
import ProgressGraph
import Results

/// A comparison as Markdown tables, for pull requests and the READMEs of the examples.
public enum ComparisonMarkdown {
  public static func bytes(of comparison: Comparison, listsRuns: Bool) -> [UInt8] {
    var lines: [String] = []
    for design in comparison.designs {
      for diagnostic in design.diagnostics {
        let place = "\(design.file):\(diagnostic.span.line):\(diagnostic.span.column)"
        let kind = "\(diagnostic.severity.rawValue) \(diagnostic.code)"
        lines.append("- \(kind) at \(markdown(place)): \(markdown(diagnostic.message))")
      }
    }
    for (design, label) in zip(comparison.designs, comparison.designs.labels()) where !design.weakened.isEmpty {
      let logs = design.weakened.map { markdownCode($0.words) }.joined(separator: ", ")
      lines.append("- **WEAKENED** \(markdown(label)): \(logs)")
    }
    if !lines.isEmpty { lines.append("") }
    if let table = comparison.table { lines += table.markdownLines + (listsRuns ? [""] : []) }
    if listsRuns, comparison.rows.contains(where: { !$0.cells.isEmpty }) { lines += table(comparison) }
    if !comparison.isComplete { lines += ["", "**\(ReportText.stopped)**"] }
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  private static func table(_ comparison: Comparison) -> [String] {
    let names = comparison.designs.labels().map { markdown($0) }
    var lines = [markdownRow(["fault"] + names), "|---|" + names.map { _ in "---|" }.joined()]
    for row in comparison.rows {
      var head = markdown(row.name)
      let faults = row.faults.texts.filter { $0 != row.name }.map(markdownCode)
      if !faults.isEmpty { head += "<br>" + faults.joined(separator: "<br>") }
      if row.load != .single { head += "<br>\(markdown(row.load.words))" }
      lines.append("| \(head) | \(row.cells.map(cell).joined(separator: " | ")) |")
    }
    let totals = comparison.designs.indices.map { DesignTotal(of: $0, in: comparison) }
    if comparison.hasTotals {
      lines.append(markdownRow(["**clean runs**"] + totals.map { "\($0.clean) of \($0.runs)" }))
      lines.append(markdownRow(["**done**"] + totals.map { "\($0.done) of \($0.requests)" }))
    }
    let legend = comparison.hasTotals ? ComparisonText.legend : ComparisonText.noTotals
    let options = "Seed \(comparison.seed), with `--logs \(comparison.logs.rawValue)`"
    let codes = comparison.codes
    lines += [
      "", "Each cell has the anomalies of one run, then the reply, then the result. \(legend)",
    ]
    if !codes.isEmpty { lines += [""] + codes.map { "- " + markdownSentence(Article.definition(of: $0)) } }
    return lines + ["", "\(options). Written by \(programVersion)."]
  }

  private static func cell(_ cell: ComparisonCell) -> String {
    switch cell {
    case .notApplicable(let reason): return "– (\(markdown(reason)))"
    case .run(let run) where !run.unstruck.isEmpty: return "– (\(markdown(run.unstruckWords)))"
    case .run(let run):
      let codes = run.outcome.isEmpty ? "none" : "**\(words(of: run.outcome))**"
      return "\(codes)<br>\(run.answerWords)<br>\(run.completionWords)" + (run.load?.brief.map { "<br>\($0)" } ?? "")
    }
  }
}
