import Checking
import ProgressGraph
import Results
import Text

/// Designs against anomalies: which design shows what, and whether its file says so.
struct AnomalyTable {
  let report: Report

  private enum Cell: String {
    case none = ""
    /// Seen, and violates nothing.
    case seen
    /// Declared by the file, or listed by the baseline.
    case known
    case failed = "FAIL"

    var ink: Ink {
      switch self {
      case .none: .plain
      case .seen: .muted
      case .known: .warning
      case .failed: .bad
      }
    }
  }

  /// Nothing where no design shows anything.
  func write(to text: inout StyledText) {
    let codes = AnomalyCode.allCases.sorted().filter { code in
      report.graphs.contains { cell(code, of: $0) != .none }
    }
    guard !codes.isEmpty else { return }
    let widths = codes.map { max(Cell.known.rawValue.count, $0.rawValue.utf8.count) + 1 }
    let room = text.style.width - widths.reduce(0, +) - 2
    let names = min(max(12, room), widest(report.graphs.labels()))
    text.line()
    text.add("design", padded: names + 2, .muted)
    text.line(cells: codes.map(\.rawValue), padded: widths, .muted)
    for (graph, label) in zip(report.graphs, report.graphs.labels { fitting($0, names) }) {
      let fits = displayWidth(label) <= names
      if !fits { text.line(label) }
      text.add(fits ? label : "", padded: names + 2)
      for (code, width) in zip(codes, widths) {
        let cell = cell(code, of: graph)
        text.add(cell.rawValue, padded: width, cell.ink)
      }
      text.line()
    }
    text.paragraph("FAIL: breaks an expectation; known: the file or the baseline says so; seen: breaks none.", .muted)
  }

  private func fitting(_ name: String, _ width: Int) -> String {
    guard displayWidth(name) > width else { return name }
    var short = ""
    for character in name {
      guard displayWidth(short) + displayWidth(String(character)) < width else { break }
      short.append(character)
    }
    return short + "~"
  }

  private func cell(_ code: AnomalyCode, of graph: GraphReport) -> Cell {
    let violations = graph.search?.violations.filter { $0.code == code } ?? []
    let scenarios = graph.scenarios.filter { $0.outcome.contains(code) }
    let failed = scenarios.filter { !$0.passed && !($0.expected ?? []).contains(code) }
    if violations.contains(where: { !$0.isDeclared && !$0.isKnown }) { return .failed }
    if failed.contains(where: { !$0.isKnown }) { return .failed }
    let isDeclared = scenarios.contains { $0.expected?.contains(code) ?? false }
    if isDeclared || !failed.isEmpty || !violations.isEmpty { return .known }
    let isSeen = !scenarios.isEmpty || graph.search?.observed.contains { $0.code == code } ?? false
    return isSeen ? .seen : .none
  }
}
