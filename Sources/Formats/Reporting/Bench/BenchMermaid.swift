import LogBench

/// The way to a violation, or a run, as a sequence diagram in Mermaid's language: machines as participants in their
/// order, messages as arrows, what happens at one machine as a note.
public enum BenchMermaid {
  public static func bytes(of outcome: BenchOutcome) -> [UInt8] {
    let report = outcome.report
    var lines = ["sequenceDiagram"]
    for (number, name) in report.machines.enumerated() { lines.append("participant M\(number) as \(escaped(name))") }
    if let title = title(of: report) { lines.append(note(over: report, title)) }
    for warning in report.warnings { lines.append(note(over: report, warning)) }
    for step in report.told { lines += self.lines(of: step, report) }
    if report.told.isEmpty { lines.append(note(over: report, "no invariant is broken")) }
    let text = lines.enumerated().map { $0.offset == 0 ? $0.element : "  " + $0.element }.joined(separator: "\n")
    return Array((text + "\n").utf8)
  }

  // MARK: Lines

  private static func title(of report: BenchReport) -> String? {
    let weakened = report.weakened.map(\.words)
    return weakened.isEmpty ? nil : "WEAKENED: \(weakened.joined(separator: " "))"
  }

  private static func lines(of step: BenchStep, _ report: BenchReport) -> [String] {
    var lines: [String] = []
    switch step.shape {
    case .message(let from, let to, let label):
      lines.append("\(participant(from, report))->>\(participant(to, report)): \(escaped(label))")
    case .lost(let from, let to, let label):
      lines.append("\(participant(from, report))-x\(participant(to, report)): \(escaped(label))")
    case .note(let machine, let label):
      lines.append("Note over \(participant(machine, report)): \(escaped(label))")
    }
    let place = participant(step.place, report)
    if !step.observations.isEmpty {
      lines.append("Note right of \(place): \(step.observations.map(escaped).joined(separator: "<br/>"))")
    }
    for law in step.broken { lines.append(note(over: report, "\(law.id) \(law.name): \(law.message)")) }
    return lines
  }

  private static func note(over report: BenchReport, _ words: String) -> String {
    let last = report.machines.count - 1
    return "Note over M0\(last > 0 ? ",M\(last)" : ""): \(escaped(words))"
  }

  /// Names may hold blanks; the diagram's own names do not.
  private static func participant(_ name: String, _ report: BenchReport) -> String {
    "M\(report.machines.firstIndex(of: name) ?? 0)"
  }

  private static func escaped(_ text: String) -> String { MermaidText.escaped(text) }
}

extension BenchStep {
  /// Where it happened.
  fileprivate var place: String {
    switch shape {
    case .message(_, let to, _): to
    case .lost(let from, _, _): from
    case .note(let machine, _): machine
    }
  }
}
