import GraphDrawing
public import ProgressGraph
public import Screen

/// The drawing of a design outside of the lab, with names and kinds.
public enum GraphPicture {
  /// Boxes and lines in characters, as in the lab.
  public static func text(of graph: Graph, glyphs: GlyphSet) -> [UInt8] {
    let drawing = drawing(of: graph, glyphs)
    return Array((drawing.text(faces: faces(of: drawing)).joined(separator: "\n") + "\n").utf8)
  }

  /// The same in vectors; what it shows also stands there as a list for those who cannot see it.
  public static func svg(of graph: Graph) -> [UInt8] {
    let drawing = drawing(of: graph, .unicode)
    let faces = faces(of: drawing)
    var picture = GridSVG(
      width: drawing.width, height: drawing.height, title: graph.name,
      description: drawing.diagram.adjacencyList().joined(separator: "\n"))
    for strip in drawing.strips {
      let shown = Rect(x: 0, y: strip.y - 1, width: strip.width, height: strip.height + 2)
      picture.add(rows: strip.y..<strip.maxY, of: drawing.page(showing: shown, faces: faces), top: shown.y)
    }
    return picture.bytes(adding: [EmbeddedDesign.svgElement(of: graph)])
  }

  private static func drawing(of graph: Graph, _ glyphs: GlyphSet) -> Drawing {
    draw(Diagram(deploymentOf: graph), zoom: 3, glyphs: glyphs)
  }

  /// Where the lab shows the state of a box stands what it is.
  private static func faces(of drawing: Drawing) -> [Face] {
    drawing.diagram.boxes.map { Face(lines: [$0.caption ?? DotGraph.words(for: $0.kind).name]) }
  }
}
