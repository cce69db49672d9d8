import Checking
import CouplingAnalysis
import ProgressGraph
import Results
import Text

/// The coupling of graphs for people: of one what it means, of several their figures side by side.
public enum CouplingText {
  public static func bytes(of designs: [CoupledDesign], style: TextStyle) -> [UInt8] {
    var text = StyledText(style: style)
    for var design in designs.map(\.design) {
      // Warnings are about runs; `check` and `lint` tell them.
      design.diagnostics.removeAll { $0.severity == .warning }
      ReportText.write(problemsOf: design, to: &text)
    }
    let known = designs.compactMap(\.coupling)
    switch known.count {
    case 0: break
    case 1: write(known[0], to: &text)
    default:
      let labels = designs.filter { $0.coupling != nil }.map(\.design).labels { clipped($0, to: 24) }
      compare(known, labels: labels, to: &text)
    }
    return text.bytes
  }

  // MARK: One graph

  private static func write(_ coupling: CouplingReport, to text: inout StyledText) {
    let graph = coupling.graph
    text.add(graph.name, .strong)
    text.line("  \(counted(graph.nodes.count, "node")), \(counted(graph.channels.count, "channel"))", .muted)
    legend(to: &text)
    let lines = coupling.metrics.map { (card: type(of: $0).card, reading: $0.reading(in: graph)) }
    let titles = (lines.map { displayWidth($0.card.title) }.max() ?? 0) + 2
    let figures = (lines.map { displayWidth($0.reading.figure) }.max() ?? 0) + 2
    for theme in MetricTheme.allCases {
      text.line()
      text.line(theme.rawValue, .strong)
      for line in lines where line.card.theme == theme {
        text.add(line.reading.tone.mark, padded: 2, line.reading.tone.ink)
        text.add(line.card.title, padded: titles)
        text.add(line.reading.figure, padded: figures, line.reading.tone.ink)
        text.hanging(line.reading.sentence, indent: 2 + titles + figures)
      }
    }
  }

  // MARK: Several

  /// As many columns as fit, and the rest below.
  private static func compare(_ designs: [CouplingReport], labels: [String], to text: inout StyledText) {
    let cards = designs[0].metrics.map { type(of: $0).card }
    let titles = (cards.map { displayWidth($0.title) }.max() ?? 0) + 2
    let readings = designs.map { design in design.metrics.map { $0.reading(in: design.graph) } }
    let widths = zip(labels, readings).map { label, readings in
      max(displayWidth(label), readings.map { displayWidth($0.figure) + 2 }.max() ?? 0) + 2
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
      for theme in MetricTheme.allCases {
        text.line(theme.rawValue, .strong)
        for (row, card) in cards.enumerated() where card.theme == theme {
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
    text.paragraph("`headway coupling` with one of them says what each figure means there.", .muted)
  }

  private static func legend(to text: inout StyledText) {
    text.paragraph(
      "Marks: ! look here first, ~ worth reviewing. Computed from the structure alone: nothing ran.", .muted)
  }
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
