import GraphDrawing
import ProgressGraph
import Reporting
import Stepping
import Text

/// The edges of a graph with the messages on them, one a line and in the words of the lab's list:
/// `orders -topic:paid-> payments (2 in flight)`.
struct EdgeText {
  private let diagram: Diagram
  /// Positions of links, by the place that they leave.
  private let leaving: [Edge.End: [Int]]
  /// By link: messages that are on their way, that come back, and that this step lost.
  private var traffic: [(there: Int, back: Int, lost: Int)]

  init(_ graph: Graph, _ moment: LabMoment) {
    let diagram = Diagram(graph)
    self.diagram = diagram
    leaving = Dictionary(grouping: diagram.links.indices) { diagram.boxes[diagram.links[$0].from].id }
    traffic = Array(repeating: (0, 0, 0), count: diagram.links.count)
    let index = LinkIndex(diagram)
    func link(of flight: Flight) -> Int? {
      flight.isReply ? index.link(from: flight.to, to: flight.from) : index.link(from: flight.from, to: flight.to)
    }
    for flight in moment.inFlight {
      guard let link = link(of: flight) else { continue }
      if flight.isReply { traffic[link].back += 1 } else { traffic[link].there += 1 }
    }
    for flight in moment.lost {
      if let link = link(of: flight) { traffic[link].lost += 1 }
    }
  }

  /// The edges that leave a place; none for a channel that is only a name on edges.
  func write(from place: Edge.End, to text: inout StyledText) {
    for position in leaving[place] ?? [] {
      let link = diagram.links[position]
      text.blanks(4)
      let (from, way, to) = (diagram.boxes[link.from].title, diagram.way(of: link), diagram.boxes[link.to].title)
      // The row above names the sender already, so it is the first thing to leave out.
      if displayWidth("    \(from) \(way) \(to)") <= text.style.width { text.add(from + " ") }
      text.add("\(way) ", .muted)
      if displayWidth("    \(way) \(to)") > text.style.width {
        text.line()
        text.blanks(8)
      }
      text.add(to)
      let (there, back, lost) = traffic[position]
      if there > 0 { text.add(" (\(there) in flight)", .accent) }
      if back > 0 { text.add(" (\(back) coming back)", .accent) }
      if lost > 0 { text.add(" (\(lost) lost)", .bad) }
      text.line()
    }
  }
}
