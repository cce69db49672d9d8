import LabEngine
import ProgressGraph
import Reporting
import Results
import Stepping

/// The trace of a run as a graph of causes in the language of Graphviz: every line a box in the column of whoever did
/// it, with an arrow from the line that caused it.
public enum DotCauses {
  public static func bytes(of record: RunRecord) -> [UInt8] {
    let events = record.history.events
    var lines = [
      "digraph \(DotGraph.quoted("\(record.graph.name) \(record.name)")) {", "  rankdir=TB",
      "  node [fontname=\"sans-serif\" fontsize=10 shape=box]",
    ]
    var lanes: [TraceEvent.Lane] = []
    for event in events where !lanes.contains(event.lane) { lanes.append(event.lane) }
    for (number, lane) in lanes.enumerated() {
      lines.append("  subgraph cluster_\(number + 1) {")
      lines.append("    label=\(DotGraph.quoted(lane.actor))")
      for (position, event) in events.enumerated() where event.lane == lane {
        let words = DotGraph.quoted("\(event.step)  \(event.text)")
        lines.append("    e\(position + 1) [label=\(words) kind=\(event.kind.rawValue)\(look(of: event.kind))]")
      }
      lines.append("  }")
    }
    for (position, event) in events.enumerated() {
      if let cause = event.cause { lines.append("  e\(cause + 1) -> e\(position + 1)") }
    }
    lines += EmbeddedDesign.dotComments(of: record.graph)
    return Array((lines.joined(separator: "\n") + "\n}\n").utf8)
  }

  private static func look(of kind: TraceEvent.Kind) -> String {
    switch kind {
    case .fault, .anomaly: " penwidth=2 color=\"#b3202c\""
    case .failure: " color=\"#b3202c\""
    case .recovery: " color=\"#116329\""
    case .effect: " penwidth=2"
    case .message, .timer, .log, .note: " color=\"#59636e\""
    }
  }
}
