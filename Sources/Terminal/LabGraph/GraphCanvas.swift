package import GraphDrawing
package import Screen

/// Where a drawing lies in its pane: in the middle if it fits, else scrolled.
package struct GraphCanvas {
  package let viewport: Rect
  /// The cell of the drawing in the upper left corner of `viewport`.
  package let scroll: Point

  package init(drawing: Drawing, area: Rect, pan: Point) {
    let spareX = area.width - drawing.width
    let spareY = area.height - drawing.height
    // What a dot has no room for is written beside it.
    let margin = drawing.zoom == 0 ? 12 : 0
    viewport = Rect(
      x: area.x + max(0, (spareX - margin) / 2), y: area.y + max(0, spareY / 2), width: min(area.width, drawing.width),
      height: min(area.height, drawing.height))
    scroll = Point(x: min(max(0, pan.x), max(0, -spareX)), y: min(max(0, pan.y), max(0, -spareY)))
  }

  /// The cell of the grid at which a cell of the drawing lies, which may be outside of the viewport.
  package func cell(of point: Point) -> Point {
    Point(x: viewport.x + point.x - scroll.x, y: viewport.y + point.y - scroll.y)
  }

  /// The cell of the drawing under a cell of the grid.
  package func point(at cell: Point) -> Point {
    Point(x: cell.x - viewport.x + scroll.x, y: cell.y - viewport.y + scroll.y)
  }

  /// Whether some of a box of the drawing is visible.
  package func shows(_ box: Rect) -> Bool {
    box.maxX > scroll.x && box.x < scroll.x + viewport.width && box.maxY > scroll.y
      && box.y < scroll.y + viewport.height
  }

  /// The least scrolling after which a box is wholly visible.
  package func scroll(showing box: Rect) -> Point {
    var scroll = scroll
    scroll.x = min(max(scroll.x, box.maxX - viewport.width), box.x)
    scroll.y = min(max(scroll.y, box.maxY - viewport.height), box.y)
    return scroll
  }

  /// Arrows at the edges of the pane behind which the drawing goes on, so that nothing is hidden in silence.
  package func markRest(of drawing: Drawing, in pane: Rect, into grid: inout Grid, glyphs: GlyphSet) {
    guard !pane.isEmpty else { return }
    let arrow = Style(.accent, bold: true)
    let (right, middle) = (pane.maxX - 1, pane.y + pane.height / 2)
    grid.markOverflow(of: pane, above: scroll.y > 0, below: scroll.y + viewport.height < drawing.height, glyphs: glyphs)
    if scroll.x > 0 { grid[pane.x, middle] = Cell(glyphs.leftArrow, arrow) }
    if scroll.x + viewport.width < drawing.width { grid[right, middle] = Cell(glyphs.rightArrow, arrow) }
  }

  /// Puts a character where a cell of the drawing is, if that is visible.
  package func put(_ scalar: Unicode.Scalar, at point: Point, _ style: Style, into grid: inout Grid) {
    let cell = cell(of: point)
    if viewport.contains(cell) { grid[cell.x, cell.y] = Cell(scalar, style) }
  }
}
