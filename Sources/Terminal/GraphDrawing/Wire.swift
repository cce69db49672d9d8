package import ProgressGraph
package import Screen

/// A link that was routed outside a `Drawing`, and is painted like the links of one. It leaves its box to the right.
package struct Wire: Sendable {
  package let route: Route
  package let kind: Edge.Kind
  private let isOneWay: Bool

  /// Precondition: there are two different points, and neighbours share a row or a column.
  package init(through points: [Point], kind: Edge.Kind, isOneWay: Bool) {
    route = Route(points, leaves: .right)
    self.kind = kind
    self.isOneWay = isOneWay
  }

  /// - Parameter hasPorts: true to join each wire to the border that is painted left of it.
  package static func paint(_ wires: [(Wire, Style)], hasPorts: Bool, on page: inout Grid, glyphs: GlyphSet) {
    var canvas = LineCanvas(area: page.bounds)
    for (wire, style) in wires { canvas.draw(wire.route, wire.kind, style) }
    canvas.paint(on: &page, glyphs: glyphs)
    for (wire, style) in wires {
      let first = wire.route.points[0]
      let last = wire.route.points[wire.route.points.count - 1]
      page[last.x, last.y] = Cell(Arms.head(wire.route.enters, isOneWay: wire.isOneWay, glyphs), style)
      if hasPorts { page[first.x - 1, first.y].glyph = Arms.port(.right, wire.kind, glyphs) }
    }
  }
}
