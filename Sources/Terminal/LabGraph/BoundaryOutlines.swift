import GraphDrawing
import Primitives
import ProgressGraph
import Screen

/// An outline around the nodes for which one reliable trigger is responsible.
struct BoundaryOutlines {
  private let outlines: [(area: Rect, owner: String, style: Style)]
  private let glyphs: GlyphSet

  static func stroke(_ glyphs: GlyphSet) -> Unicode.Scalar { glyphs.pick("░", "%") }

  init(_ state: GraphState, drawing: Drawing, canvas: GraphCanvas) {
    glyphs = state.glyphs
    outlines = state.boundaries.enumerated().flatMap { number, nodes in
      let members = nodes.compactMap { state.scene.box(of: .node($0)) }.filter(drawing.boxes.indices.contains)
      let boxes = members.map { drawing.boxes[$0] }
      let whole = Self.area(around: boxes)
      let hasOthers = drawing.boxes.enumerated().contains { position, box in
        !members.contains(position) && box.x < whole.maxX && whole.x < box.maxX && box.y < whole.maxY
          && whole.y < box.maxY
      }
      // One outline would take in other nodes, so each member gets its own, with the owner's name.
      let areas = hasOthers || boxes.isEmpty ? boxes.map { Self.area(around: [$0]) } : [whole]
      return areas.map { area in
        let corner = canvas.cell(of: Point(x: area.x, y: area.y))
        return (
          Rect(x: corner.x, y: corner.y, width: area.width, height: area.height),
          hasOthers ? state.graph[nodes[0]].name : "",
          Style([.good, .accent, .topic, .queue][number % 4])
        )
      }
    }
  }

  /// Only into empty cells, so that links and labels stay whole.
  func draw(into grid: inout Grid, in space: Rect) {
    for (area, owner, style) in outlines {
      let border =
        (area.x..<area.maxX).flatMap { [Point(x: $0, y: area.y), Point(x: $0, y: area.maxY - 1)] }
        + (area.y..<area.maxY).flatMap { [Point(x: area.x, y: $0), Point(x: area.maxX - 1, y: $0)] }
      let free = border.filter { space.contains($0) && grid[$0.x, $0.y] == .blank }
      for point in free { grid[point.x, point.y] = Cell(Self.stroke(glyphs), style) }
      let room = (area.x + 1..<area.maxX).prefix { free.contains(Point(x: $0, y: area.y)) }.count
      if room > 0 { grid.write(owner, at: Point(x: area.x + 1, y: area.y), style: style, limit: room, glyphs: glyphs) }
    }
  }

  private static func area(around boxes: [Rect]) -> Rect {
    let (x, y) = ((boxes.map(\.x).min() ?? 0) - 1, (boxes.map(\.y).min() ?? 0) - 1)
    return Rect(
      x: x, y: y, width: (boxes.map(\.maxX).max() ?? 0) + 1 - x, height: (boxes.map(\.maxY).max() ?? 0) + 1 - y)
  }
}
