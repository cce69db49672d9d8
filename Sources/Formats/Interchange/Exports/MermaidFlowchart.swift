import GraphDrawing
public import ProgressGraph
import Reporting

/// A design as a flowchart in Mermaid's language, which READMEs and pull requests show as a picture.
///
/// Shapes tell kinds of nodes, lines tell kinds of edges: thin for calls, thick for queues, dotted for topics. A
/// channel between nodes is a line with its name, as in the lab.
public enum MermaidFlowchart {
  static let tableClass = "headwayTable"
  /// For a box whose name would make an import take it for something else, as a service called `queue`.
  static let asDrawnClass = "headwayAsDrawn"

  public static func bytes(of graph: Graph) -> [UInt8] {
    let diagram = Diagram(graph)
    let names = PlainNames(diagram)
    let teams = Teams(graph, diagram)
    var lines = ["flowchart LR"]
    for (number, team) in teams.list.enumerated() {
      lines.append("  subgraph _team\(number + 1) [\"\(escaped(team.name))\"]")
      for box in team.boxes { lines.append("    " + text(of: diagram.boxes[box], names.ids[box], in: graph)) }
      lines.append("  end")
    }
    for box in teams.free { lines.append("  " + text(of: diagram.boxes[box], names.ids[box], in: graph)) }
    for link in diagram.links {
      let label = MermaidFlowchart.label(of: link)
      let words = label.isEmpty ? "" : "|\"\(escaped(label))\(caption(graph.product(of: link)))\"|"
      lines.append("  \(names.ids[link.from]) \(arrow(of: link.kind))\(words) \(names.ids[link.to])")
    }
    lines += DeadLetterComments.lines(of: graph, opening: "%%")
    return Array((lines.joined(separator: "\n") + "\n").utf8)
  }

  private static func text(of box: Diagram.Box, _ id: String, in graph: Graph) -> String {
    let (open, close) = brackets(of: box.kind)
    let mark = styleClass(of: box).map { ":::\($0)" } ?? ""
    return "\(id)\(open)\"\(escaped(box.title))\(caption(graph.product(of: box)))\"\(close)\(mark)"
  }

  private static func caption(_ product: String?) -> String {
    product.map { "<br><small class=product>\(escaped($0))</small>" } ?? ""
  }

  /// A label as it was before a product was put below it: the name alone.
  static func withoutCaption(_ label: String) -> String {
    label.hasSuffix("</small>") ? label.replacing(/<br><small class=product>[^<]*<\/small>/, with: "") : label
  }

  private static func styleClass(of box: Diagram.Box) -> String? {
    let name = NameWords(box.title)
    switch box.kind {
    // Lines tell a queue from a topic, but not a topic from a table.
    case .channel(.table): return tableClass
    case .channel(let kind): return name.isDatabase || name.channel ?? kind != kind ? asDrawnClass : nil
    case .node, .group: return name.channel == nil ? nil : asDrawnClass
    }
  }

  static func brackets(of kind: Diagram.Box.Kind) -> (String, String) {
    switch kind {
    case .node(.service), .group: ("[", "]")
    case .node(.client): ("([", "])")
    case .node(.function): ("(", ")")
    case .node(.agent): ("{{", "}}")
    case .node(.stream): ("[/", "/]")
    case .node(.external): ("[[", "]]")
    case .channel(.queue), .channel(.topic), .channel(.table): ("[(", ")]")
    }
  }

  static func arrow(of kind: Edge.Kind) -> String {
    switch kind {
    case .rpc: "-->"
    case .queue: "==>"
    case .topic, .schedule: "-.->"
    }
  }

  static func label(of link: Diagram.Link) -> String { link.isOneWay && link.label.isEmpty ? "one-way" : link.label }

  /// As in every text of a diagram; a backtick would begin formatted text.
  private static func escaped(_ text: String) -> String {
    MermaidText.escaped(text).replacing("`", with: "#96;")
  }
}
