import LabEngine
import Primitives
import ProgressGraph
import Reporting
import Results
import Stepping
import Tracing

/// The panes that show the course of a branch rather than a moment: its events and its messages, one a line. Where the
/// present step is, a line says so.
struct StreamText {
  let graph: Graph
  let history: LabHistory
  let moment: LabMoment

  private struct Line {
    var step: RunStep
    var actor: String
    var words: String
    var ink = Ink.plain
  }

  func writeEvents(to text: inout StyledText) {
    write(history.events.map(line), to: &text)
    if history.events.isEmpty { text.line("Nothing has happened.", .muted) }
  }

  func writeLanes(to text: inout StyledText) {
    let traffic = history.traffic
    let places = graph.nodes.map(\.name) + graph.channels.map(\.name)
    text.paragraph("Lanes: " + places.joined(separator: ", "), .muted)
    var lines = traffic.passages.map(line)
    // Messages are here already.
    lines += history.events.filter { ![.message, .timer, .note].contains($0.kind) }.map(line)
    lines += traffic.outages.map { outage in
      let end = outage.to.map { "until step \($0)" } ?? "to the end"
      let time = history.events.last { $0.step <= outage.from }?.time ?? .start
      return Line(
        step: RunStep(outage.from, at: time), actor: graph.name(of: outage.place), words: "is not running \(end)",
        ink: .bad)
    }
    write(lines.sorted { $0.step.number < $1.step.number }, to: &text)
    if lines.isEmpty { text.line("No message has been sent.", .muted) }
  }

  private func line(_ event: TraceEvent) -> Line {
    Line(
      step: RunStep(event.step, at: event.time), actor: event.actor, words: event.text,
      ink: event.kind == .anomaly || event.kind == .fault ? .bad : .plain)
  }

  private func line(_ passage: Passage) -> Line {
    let (end, ink): (String, Ink) =
      switch passage.fate {
      case .underWay: ("still in flight at the end", .plain)
      case .arrived(let step): ("arrives at step \(step.number)", .plain)
      case .lost(let step, let reason): ("lost at step \(step.number): \(reason.text)", .bad)
      }
    return Line(
      step: passage.sent, actor: graph.name(of: passage.from),
      words: "-> \(graph.name(of: passage.to))  \(passage.words), \(end)", ink: ink)
  }

  private func write(_ lines: [Line], to text: inout StyledText) {
    let stepWidth = String(history.tip).utf8.count
    let column = widest(lines.map(\.actor))
    for (position, line) in lines.enumerated() {
      let isNext = line.step.number > moment.step && (position == 0 || lines[position - 1].step.number <= moment.step)
      if isNext { text.line("-- step \(moment.step) is here; what follows has not happened yet", .muted) }
      text.add(String(line.step.number), rightAligned: stepWidth, .muted)
      text.add("  \(clock(line.step.time))  ", .muted)
      text.add(line.actor, padded: column + 2)
      text.line(line.words, line.ink)
    }
  }
}
