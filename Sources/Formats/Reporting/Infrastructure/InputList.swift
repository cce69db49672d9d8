import Checking
import Primitives
import Results
import Text

/// The opening of a report on infrastructure files: what was read, and what was found but not read.
struct InputList {
  let report: Report
  let listsAll: Bool

  /// Up to this many designs with something to check have a row each. Of more, only those with findings do.
  private static let mostRows = 8

  func write(to text: inout StyledText) {
    if report.graphs.count == 1, let graph = report.graphs.first, let summary = graph.imported {
      let formats = enumerated(summary.formats.map(\.words.name))
      text.paragraph("Read \(graph.file): \(formats), \(summary.sizeWords).", .strong)
    } else {
      text.paragraph("Read \(report.formatCounts).", .strong)
      writeDesigns(to: &text)
    }
    writeSkipped(to: &text)
    text.line()
  }

  private func writeDesigns(to text: inout StyledText) {
    let all = report.graphs.map { (graph: $0, status: status(of: $0)) }
    let empty = all.filter { !listsAll && $0.status.isEmpty && $0.graph.hasNothingToCheck }
    var rows = all.filter { listsAll || !$0.status.isEmpty || !$0.graph.hasNothingToCheck }
    let clean = listsAll || rows.count <= Self.mostRows ? [] : rows.filter(\.status.isEmpty)
    if !clean.isEmpty { rows.removeAll(where: \.status.isEmpty) }
    // A longer path pushes the rest of its own row to the right, and not that of all rows.
    let width = rows.map { displayWidth($0.graph.file) }.filter { $0 <= text.style.width / 2 }.max() ?? 0
    for (graph, status) in rows {
      let summary = graph.imported.map { "\(enumerated($0.formats.map(\.words.name))), \($0.sizeWords): " } ?? ""
      let clean = graph.hasNothingToCheck ? "nothing to check" : "no findings"
      let words = summary + (status.isEmpty ? clean : status.joined(separator: ", "))
      let verdict = graph.verdict(failOn: report.failOn)
      let ink = verdict == .pass ? .muted : VerdictWord(verdict).ink
      text.add(graph.file, indent: 2, padded: width)
      if max(width, displayWidth(graph.file)) + displayWidth(words) + 4 <= text.style.width {
        text.line("  " + words, ink)
      } else {
        text.line()
        text.paragraph(words, indent: 6, ink)
      }
    }
    fold(clean.map(\.graph), as: "without findings", to: &text)
    fold(empty.map(\.graph), as: "with no function, queue or state machine to check", to: &text)
  }

  private func fold(_ graphs: [GraphReport], as words: String, to text: inout StyledText) {
    guard !graphs.isEmpty else { return }
    text.blanks(2)
    text.hanging("\(graphs.count) \(words): \(enumerated(graphs.map(\.file), limit: 4))", indent: 6, .muted)
  }

  /// What the rest of the report says about a design; empty if it says nothing but notes.
  private func status(of graph: GraphReport) -> [String] {
    let verdict = graph.verdict(failOn: report.failOn)
    guard verdict != .error else { return ["cannot be checked"] }
    var words = VerdictLine.counts(of: graph.problems.entries)
    let known = graph.problems.count { !$0.isOpen && !$0.isBlindSpot }
    if known > 0 { words.append("\(known) known") }
    if !graph.blindSpots.isEmpty { words += graph.reservationWords.prefix(graph.hasNothingToCheck ? 1 : 2) }
    return words + (graph.isOpen ? ["cut short"] : [])
  }

  private func writeSkipped(to text: inout StyledText) {
    guard !report.skipped.isEmpty else { return }
    let fails = report.isStrict && report.skipped.contains { !$0.isKnown }
    text.line("Found but not read:", fails ? .bad : .warning)
    for inputs in report.skipped.grouped(by: { [$0.reason, $0.hint ?? "", "\($0.isKnown)"] }) {
      let paths = enumerated(inputs.map(\.path), limit: listsAll ? .max : 6)
      text.blanks(2)
      text.hanging("\(paths): \(inputs[0].reason)\(inputs[0].isKnown ? " (in the baseline)" : "")", indent: 6)
      if let hint = inputs[0].hint { text.paragraph("fix: \(hint)", indent: 6, .muted) }
    }
  }
}

extension Report {
  /// `3 SAM templates, 1 Terraform root and 1 graph file`.
  var formatCounts: String {
    var counts = ImportSummary.Format.allCases.map { format in
      (graphs.count { $0.imported?.formats.first == format }, format.words.noun)
    }
    let others = graphs.filter { $0.imported?.formats.first == nil }
    let invalid = others.count { $0.verdict(failOn: failOn) == .error }
    counts += [(others.count - invalid, "graph file"), (invalid, "invalid file")]
    let words = counts.filter { $0.0 > 0 }.map { counted($0.0, $0.1) }
    return words.isEmpty ? "nothing" : enumerated(words)
  }
}

extension ImportSummary {
  fileprivate var sizeWords: String {
    counted(resourceCount, "resource") + (files.count > 1 ? " in \(files.count) files" : "")
  }
}

extension ImportSummary.Format {
  /// The format's name, and what one design in it is called.
  fileprivate var words: (name: String, noun: String) {
    switch self {
    case .cloudFormation: ("CloudFormation", "CloudFormation template")
    case .sam: ("SAM", "SAM template")
    case .cdk: ("CDK", "CDK app")
    case .terraform: ("Terraform", "Terraform root")
    case .terraformPlan: ("Terraform plan", "Terraform plan")
    case .statesLanguage: ("States Language", "state machine")
    case .serverless: ("Serverless Framework", "Serverless service")
    }
  }
}
