import Checking
import CouplingAnalysis
import CouplingRuns
import ProgressGraph
import Results
import Text

/// The coupling of graphs for people: of one what it means, of several their figures side by side.
public enum CouplingText {
  private static let mostOutageRows = 12

  public static func bytes(of designs: [CoupledDesign], showsAll: Bool, style: TextStyle) -> [UInt8] {
    var text = StyledText(style: style)
    for var design in designs.map(\.design) {
      // Warnings are about runs; `check` and `lint` tell them.
      design.diagnostics.removeAll { $0.severity == .warning }
      CheckText.write(diagnosticsOf: design, to: &text)
    }
    let known = designs.compactMap(\.study)
    switch known.count {
    case 0: break
    case 1: for design in designs { write(design, showsAll: showsAll, to: &text) }
    default:
      let labels = designs.filter { $0.study != nil }.map(\.design).labels { clipped($0, to: 24) }
      if known.count == 2 { write(OutageMatrix(known[0], against: known[1]), showsAll: showsAll, to: &text) }
      compare(known.map(\.report), labels: labels, showsAll: showsAll, to: &text)
    }
    return text.bytes
  }

  private static func write(_ matrix: OutageMatrix, showsAll: Bool, to text: inout StyledText) {
    defer { text.line() }
    guard matrix.height <= CouplingStudy.mostPlaces else {
      return text.line("Too large to run: all is estimated.", .warning)
    }
    guard showsAll else { return write(OutageRanking(matrix), to: &text) }
    let isASCII = text.style.glyphs == .ascii
    text.paragraph(matrix.caption, .strong)
    for page in matrix.pages(width: text.style.width) {
      for line in matrix.lines(0..<matrix.height, page: page, width: text.style.width, isASCII: isASCII) {
        for piece in line { text.add(piece.text, piece.impact?.ink ?? .plain) }
        text.line()
      }
    }
    for line in matrix.legend(width: text.style.width, isASCII: isASCII) { text.line(line, .muted) }
  }

  private static func write(_ ranking: OutageRanking, to text: inout StyledText) {
    text.paragraph(ranking.caption, .strong)
    let all = ranking.folded
    let rows = all.prefix(mostOutageRows)
    let labels = rows.map { enumerated($0.names.map { clipped($0) }, limit: 4) }
    let width = widest(labels.filter { displayWidth($0) <= text.style.width / 4 }) + 2
    for (row, label) in zip(rows, labels) {
      let fits = displayWidth(label) + 2 <= width
      if !fits { text.paragraph(label, indent: 2) }
      text.add(fits ? label : "", indent: 2, padded: width)
      text.hanging(row.words, indent: 2 + width, row.impact.ink)
    }
    let left = all.dropFirst(rows.count)
    let severe = left.filter { $0.impact > .waits }.flatMap(\.names).count
    let harm = severe > 0 ? "; in \(severe), a node fails or gives up" : ""
    let more = left.isEmpty ? "" : "And \(counted(left.flatMap(\.names).count, "more outage"))\(harm). "
    text.paragraph("\(more)Worst first; --all prints the full matrix.", .muted)
  }

  // MARK: One graph

  private static func write(_ design: CoupledDesign, showsAll: Bool, to text: inout StyledText) {
    guard let study = design.study else { return }
    let coupling = study.report
    let graph = coupling.graph
    text.add(graph.name, .strong)
    text.line("  \(counted(graph.nodes.count, "node")), \(counted(graph.channels.count, "channel"))", .muted)
    text.line()
    LimitTable(design.limits, isFull: showsAll).write(seed: design.settings.seed, to: &text)
    text.line()
    write(OutageMatrix(study), showsAll: showsAll, to: &text)
    text.line("Safe to retry?", .strong)
    for line in study.retrySummary { text.paragraph(line, indent: 2) }
    let all = zip(coupling.metrics, coupling.readings).map { (card: type(of: $0).card, reading: $1) }
    let lines = all.filter { showsAll || $0.reading.isMarked }
    let titles = (lines.map { displayWidth($0.card.title) }.max() ?? 0) + 2
    let figures = (lines.map { displayWidth($0.reading.figure) }.max() ?? 0) + 2
    for theme in MetricTheme.allCases where lines.contains(where: { $0.card.theme == theme }) {
      text.line()
      text.line(theme.rawValue, .strong)
      for line in lines where line.card.theme == theme {
        text.add(line.reading.tone.mark, padded: 2, line.reading.tone.ink)
        text.add(line.card.title, padded: titles)
        text.add(line.reading.figure, padded: figures, line.reading.tone.ink)
        text.hanging(line.reading.sentence, indent: 2 + titles + figures)
      }
    }
    text.line()
    legend(to: &text)
    guard !showsAll else { return }
    text.paragraph("\(lines.count) of \(all.count) metrics are marked; --all prints the rest.", .muted)
  }

  // MARK: Several

  /// As many columns as fit, and the rest below.
  private static func compare(
    _ designs: [CouplingReport], labels: [String], showsAll: Bool, to text: inout StyledText
  ) {
    let cards = designs[0].metrics.map { type(of: $0).card }
    let titles = (cards.map { displayWidth($0.title) }.max() ?? 0) + 2
    let readings = designs.map(\.readings)
    let rows = cards.enumerated().filter { row, _ in showsAll || readings.contains { $0[row].isMarked } }
    let widths = zip(labels, readings).map { label, readings in
      max(displayWidth(label), rows.map { displayWidth(readings[$0.offset].figure) + 2 }.max() ?? 0) + 2
    }
    var next = 0
    while next < designs.count {
      var end = next + 1
      while end < designs.count, titles + widths[next...end].reduce(0, +) <= text.style.width { end += 1 }
      if next > 0 { text.line() }
      text.blanks(titles)
      for design in next..<end {
        text.add(labels[design], padded: widths[design], .strong)
      }
      text.line()
      for theme in MetricTheme.allCases where rows.contains(where: { $0.element.theme == theme }) {
        text.line(theme.rawValue, .strong)
        for (row, card) in rows where card.theme == theme {
          text.add(card.title, padded: titles)
          for design in next..<end {
            let reading = readings[design][row]
            text.add(reading.tone.mark, padded: 2, reading.tone.ink)
            text.add(reading.figure, padded: widths[design] - 2, reading.tone.ink)
          }
          text.line()
        }
      }
      next = end
    }
    text.line()
    legend(to: &text)
    let rest = showsAll ? "" : "\(rows.count) of \(cards.count) metrics are marked; --all prints the rest. "
    text.paragraph("\(rest)For one design, `headway coupling` explains each figure.", .muted)
  }

  private static func legend(to text: inout StyledText) {
    text.paragraph("Marks of metrics: ! look here first, ~ worth reviewing.", .muted)
  }
}

extension CouplingReport {
  /// The readings of all metrics, each bare number followed by its unit.
  fileprivate var readings: [MetricReading] {
    metrics.map { metric in
      var reading = metric.reading(in: graph)
      if let unit = Self.units[type(of: metric).card.id], reading.figure.first?.isNumber == true {
        reading.figure += " " + (reading.figure == "1" ? unit.one : unit.many)
      }
      return reading
    }
  }

  private static let units: [String: (one: String, many: String)] = [
    "M1": ("node", "nodes"), "M3": ("node", "nodes"), "M4": ("node", "nodes"), "M7": ("call", "calls"),
    "M12": ("node", "nodes"), "M13": ("node", "nodes"), "M14": ("dependency", "dependencies"),
    "M15": ("dependent", "dependents"), "M17": ("reader", "readers"), "M20": ("non-core", "non-core"),
    "M23": ("delivery", "deliveries"), "M27": ("copy", "copies"),
  ]
}

extension Impact {
  fileprivate var ink: Ink { self > .waits ? .bad : self > .unaffected ? .warning : .muted }
}

extension MetricReading {
  fileprivate var isMarked: Bool { !tone.mark.isEmpty }
}

extension MetricReading.Tone {
  /// Beside the colour, which is never the only signal.
  fileprivate var mark: String {
    switch self {
    case .bad: "!"
    case .fair: "~"
    case .good, .plain: ""
    }
  }

  fileprivate var ink: Ink {
    switch self {
    case .bad: .bad
    case .fair: .warning
    case .good: .good
    case .plain: .plain
    }
  }
}
