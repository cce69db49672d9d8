import GraphDrawing
public import ProgressGraph
public import Screen

/// The drawing of a design outside of the lab, at the zoom that shows names alone.
public enum GraphPicture {
  /// Boxes and lines in characters, as in the lab.
  public static func text(of graph: Graph, glyphs: GlyphSet) -> [UInt8] {
    Array((grid(of: drawing(of: graph, glyphs)).lines().joined(separator: "\n") + "\n").utf8)
  }

  /// The same in vectors; what it shows also stands there as a list for those who cannot see it.
  public static func svg(of graph: Graph) -> [UInt8] {
    let drawing = drawing(of: graph, .unicode)
    return GridSVG(
      grid(of: drawing), title: graph.name, description: drawing.diagram.adjacencyList().joined(separator: "\n")
    ).bytes(adding: [EmbeddedDesign.svgElement(of: graph)])
  }

  private static func drawing(of graph: Graph, _ glyphs: GlyphSet) -> Drawing {
    draw(Diagram(deploymentOf: graph), zoom: 2, glyphs: glyphs)
  }

  /// Where the lab shows the state of a box stands what it is.
  private static func grid(of drawing: Drawing) -> Grid {
    var grid = Grid(width: drawing.width, height: drawing.height)
    let faces = drawing.diagram.boxes.map { Face(lines: [$0.caption ?? word(for: $0.kind)]) }
    drawing.paint(into: &grid, viewport: grid.bounds, faces: faces)
    return grid
  }

  private static func word(for kind: Diagram.Box.Kind) -> String {
    switch kind {
    case .node(let node): node.rawValue
    case .channel(let channel): channel.rawValue
    case .group: "group"
    }
  }
}
