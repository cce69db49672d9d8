import ProgressGraph
import Reporting
import Results
import Screen
import Stepping

extension AppState {
  /// The broken expectations and the faults so far; before the first of either, the design's summary.
  var runHeadline: StyledLine {
    let faults = digest.faults.prefix { $0.start.step <= moment.step }
    let broken = moment.properties.filter { $0.verdict == .violated }.map(\.name)
    guard !faults.isEmpty || !broken.isEmpty else { return StyledLine(graph.summary, Style(.muted)) }
    var line = StyledLine(broken.isEmpty ? "" : "Broken: \(broken.joined(separator: ", ")).  ", Style(.bad, bold: true))
    if let event = faults.first?.start {
      let more = faults.count > 1 ? ", and \(faults.count - 1) more" : ""
      line.append("Fault: \(machineNames(event.sentence)) at \(clockText(event.time))\(more).", Style(.warning))
    } else if let event = digest.faults.first?.start {
      // Work that is acknowledged early counts as lost from that step on, which is before the crash.
      let next = "Later fault: \(machineNames(event.sentence)) at \(clockText(event.time))."
      line.append(hidesFuture ? "" : next, Style(.warning))
    } else {
      line.append("No fault.", Style(.muted))
    }
    return line
  }
}
