/// A box over the screen with lines to choose from.
public struct PopupMenu {
  public var title: String
  public var lines: [StyledLine]
  public var cursor: Int?
  /// Shown under the lines: what the chosen line does, or why it cannot be chosen.
  public var footer: String
  /// To be read above the lines.
  public var page = Page()
  /// Rows of the page that are out of sight above.
  public var passed = 0
  /// A docked box fills its space, and has its footer in the bottom border.
  public var isDocked = false
  /// True if lines that are too many for one column go on in the next.
  public var hasColumns = false

  public init(title: String, lines: [StyledLine], cursor: Int?, footer: String = "") {
    self.title = title
    self.lines = lines
    self.cursor = cursor
    self.footer = footer
  }

  /// The box within a screen: as large as the lines need, in the middle, never larger than the screen. With a page it
  /// lies at the bottom, so that what the page is about stays in sight.
  public func area(in screen: Rect, glyphs: GlyphSet) -> Rect {
    guard !isDocked else { return screen }
    let (longest, rows) = ColumnList(lines, cursor: cursor, glyphs: glyphs)
      .size(within: hasColumns ? screen.width - 4 : 0, screen.height - 4)
    let others = [TextWidth.of(title, glyphs: glyphs) + 2, TextWidth.of(footer, glyphs: glyphs)]
    let text = max(longest, page.width(glyphs: glyphs), others.max() ?? 0)
    let width = min(screen.width, text + 4)
    let read = page.isEmpty ? 0 : page.rows(in: width - 4, glyphs: glyphs).count + 1
    let height = min(screen.height, read + max(1, rows) + 2 + (footer.isEmpty ? 0 : 2))
    return Rect(
      x: screen.x + (screen.width - width) / 2,
      y: page.isEmpty ? screen.y + (screen.height - height) / 2 : screen.maxY - height, width: width, height: height)
  }

  /// How many rows of the page one sees at once, and how many can be passed until its end is seen.
  public func extent(in screen: Rect, glyphs: GlyphSet) -> (seen: Int, most: Int) {
    let box = area(in: screen, glyphs: glyphs)
    let inner = inside(box, of: screen)
    let seen = inner.height - list(in: box, of: screen, glyphs).height
    return (seen, max(0, page.rows(in: inner.width, glyphs: glyphs).count - seen))
  }

  /// The line that a cell of the screen shows.
  public func line(at point: Point, in screen: Rect, glyphs: GlyphSet) -> Int? {
    let list = list(in: area(in: screen, glyphs: glyphs), of: screen, glyphs)
    if hasColumns { return ColumnList(lines, cursor: cursor, glyphs: glyphs).line(at: point, in: list) }
    return ScrolledList(lines, cursor: cursor).line(at: point, in: list)
  }

  /// Inside the border, if there is one.
  private func inside(_ box: Rect, of screen: Rect) -> Rect {
    guard hasBorder(box, in: screen) else { return box }
    return Rect(x: box.x + 2, y: box.y + 1, width: box.width - 4, height: box.height - 2)
  }

  /// Where the lines are within the box: above the footer, and below the page. Where there is no room for both, most of
  /// it is for reading.
  private func list(in box: Rect, of screen: Rect, _ glyphs: GlyphSet) -> Rect {
    let inner = inside(box, of: screen)
    let whole = hasBorder(box, in: screen) && hasFooter(inner) ? inner.cut(bottom: 2).1 : inner
    guard !page.isEmpty else { return whole }
    let left = whole.height - page.rows(in: whole.width, glyphs: glyphs).count - 1
    return whole.cut(bottom: min(max(1, lines.count), max(1, left, whole.height / 4))).0
  }

  /// A border would take the whole of a very small screen.
  private func hasBorder(_ box: Rect, in screen: Rect) -> Bool {
    box.width >= 8 && (box.height >= 4 || box.height < screen.height)
  }

  private func hasFooter(_ inner: Rect) -> Bool { !isDocked && !footer.isEmpty && inner.height >= 4 }

  public func draw(into grid: inout Grid, in screen: Rect, glyphs: GlyphSet) {
    let box = area(in: screen, glyphs: glyphs)
    grid.fill(box, with: .blank)
    if hasBorder(box, in: screen) {
      let frame = Frame(title: StyledLine(" \(title) ", Style(.title, bold: true)), isFocused: true)
      let inner = frame.draw(into: &grid, in: box, glyphs: glyphs)
      if hasFooter(inner) {
        let start = Point(x: inner.x + 1, y: inner.maxY - 1)
        grid.write(footer, at: start, style: Style(.muted), limit: inner.width - 2, glyphs: glyphs)
      } else if isDocked, !footer.isEmpty {
        let start = Point(x: inner.x, y: inner.maxY)
        grid.write(" \(footer) ", at: start, style: Style(.muted), limit: inner.width, glyphs: glyphs)
      }
    }
    let list = list(in: box, of: screen, glyphs)
    if hasColumns {
      ColumnList(lines, cursor: cursor, glyphs: glyphs).draw(into: &grid, in: list, glyphs: glyphs)
    } else {
      ScrolledList(lines, cursor: cursor).draw(into: &grid, in: list, glyphs: glyphs)
    }
    drawPage(into: &grid, in: inside(box, of: screen), of: extent(in: screen, glyphs: glyphs), glyphs)
  }

  private func drawPage(into grid: inout Grid, in area: Rect, of extent: (seen: Int, most: Int), _ glyphs: GlyphSet) {
    let first = min(passed, extent.most)
    for (row, line) in page.rows(in: area.width, glyphs: glyphs).dropFirst(first).prefix(extent.seen).enumerated() {
      grid.write(line, at: Point(x: area.x, y: area.y + row), limit: area.width, glyphs: glyphs)
    }
    // In the border, where there is one: the text fills its own columns.
    let arrows = min(grid.width - 1, area.maxX + 1)
    if first > 0 { grid[arrows, area.y] = Cell(glyphs.upArrow, Style(.accent, bold: true)) }
    if first < extent.most {
      grid[arrows, area.y + extent.seen - 1] = Cell(glyphs.downArrow, Style(.accent, bold: true))
    }
  }
}
