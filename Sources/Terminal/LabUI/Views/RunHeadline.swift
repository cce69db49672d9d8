import LabEngine
import ProgressGraph
import Reporting
import Results
import Screen
import Stepping

extension AppState {
  /// The faults so far and the expectations that they broke; before the first of either, the design's summary.
  var runHeadline: StyledLine {
    let faults = history.branches[history.current].marks.filter { $0.kind == .fault && $0.step <= moment.step }
    let broken = moment.properties.filter { $0.verdict == .violated }.map(\.name)
    guard !faults.isEmpty || !broken.isEmpty else { return StyledLine(graph.summary, Style(.muted)) }
    var line = StyledLine("No fault.", Style(.muted))
    if let first = faults.first, let event = faultEvent(at: first.step) {
      let more = faults.count > 1 ? ", and \(faults.count - 1) more" : ""
      line = StyledLine("Fault: \(machineNames(event.sentence)) at \(clockText(event.time))\(more).", Style(.warning))
    }
    if !broken.isEmpty { line.append("  Broken: \(broken.joined(separator: ", ")).", Style(.bad, bold: true)) }
    return line
  }

  private func faultEvent(at step: Int) -> TraceEvent? {
    let events = history.events
    let end = events.indices.lastOfPrefix { events[$0].step <= step } ?? -1
    return events.prefix(end + 1).last { $0.kind == .fault }
  }
}
