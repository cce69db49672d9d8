import LabEngine
import ProgressGraph
import Reporting
import Results
import Screen
import Stepping
import Tracing

/// A run as a picture with a lane for each place: messages as arrows, what broke or took effect as words in its lane.
enum LanesSVG {
  private static let laneWidth = 170
  /// For the steps, left of the lanes.
  private static let margin = 90
  private static let rowHeight = 24
  private static let headHeight = 34
  /// Nobody looks at a longer picture.
  private static let mostRows = 1_000

  static func bytes(of record: RunRecord) -> [UInt8] {
    let lanes = RunLanes(record)
    let rows = Array(lanes.lines.prefix(mostRows))
    let height = headHeight + (rows.count + 1) * rowHeight
    var elements = lanes.places.enumerated().flatMap { lane, place in
      [
        "<path class=\"muted\" stroke-dasharray=\"2 4\" d=\"M\(centre(of: lane)) \(headHeight - 8)V\(height)\"/>",
        text(record.name(of: place), at: centre(of: lane), 16, "title bold"),
      ]
    }
    for (row, line) in rows.enumerated() {
      let base = headHeight + (row + 1) * rowHeight
      elements.append(text("\(line.step)", at: 14, base, "muted"))
      switch line {
      case .message(let passage): elements += arrow(for: passage, lanes, base)
      case .note(let place, let event): elements += note(of: event, at: place.map { lanes.lane(of: $0) }, base)
      }
    }
    if rows.count < lanes.lines.count {
      elements.append(text("\(lanes.lines.count - rows.count) further lines are left out", at: 150, height, "muted"))
    }
    let words = record.history.events.map { "\($0.step) \($0.sentence)" }.joined(separator: "\n")
    let page = SVGPage(
      width: margin + max(2, lanes.places.count) * laneWidth, height: height,
      title: "\(record.graph.name), \(record.name)")
    return page.bytes(describedAs: words, elements + [EmbeddedDesign.svgElement(of: record.graph)])
  }

  private static func centre(of lane: Int) -> Int { margin + lane * laneWidth + laneWidth / 2 }

  private static func arrow(for passage: Passage, _ lanes: RunLanes, _ base: Int) -> [String] {
    let start = centre(of: lanes.lane(of: passage.from))
    let whole = centre(of: lanes.lane(of: passage.to))
    // What is lost stops half way.
    let end = passage.isLost ? (start + whole) / 2 : whole
    let back = end > start ? -1 : 1
    let style = passage.isLost ? "bad" : passage.isSynchronous ? "rpc" : "topic"
    let dashes = passage.isAnswer ? " stroke-dasharray=\"5 4\"" : ""
    let head =
      passage.isLost
      ? "<path class=\"bad\" d=\"M\(end - 5) \(base - 5)l10 10m0 -10l-10 10\"/>"
      : "<path class=\"\(style) head\" d=\"M\(end) \(base)l\(9 * back) -5v10Z\"/>"
    return [
      "<path class=\"\(style)\"\(dashes) d=\"M\(start) \(base)H\(end)\"/>", head,
      text(passage.words, at: (start + whole) / 2, base - 5, style),
    ]
  }

  private static func note(of event: TraceEvent, at lane: Int?, _ base: Int) -> [String] {
    let style =
      switch event.kind {
      case .fault, .anomaly: "bad bold"
      case .failure: "warning"
      case .recovery: "good"
      case .effect: "plain bold"
      case .message, .timer, .log, .note: "muted"
      }
    let words = lane == nil ? event.sentence : event.text
    return [text(words, at: lane.map { centre(of: $0) } ?? 200, base, style)]
  }

  /// Centred, and cut to what its neighbours leave.
  private static func text(_ words: String, at x: Int, _ base: Int, _ style: String) -> String {
    let shown = TextWidth.cut(words, to: 40)
    return "<text class=\"over \(style)\" x=\"\(x)\" y=\"\(base)\" text-anchor=\"middle\" style=\"font-size:12px\">"
      + "\(xml(shown, isContent: true))</text>"
  }
}
