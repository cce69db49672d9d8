/// Lines of which some are visible, with an optional cursor.
public struct ScrolledList {
  public var lines: [StyledLine]
  /// The line that must be visible and is shown in reverse; nil for none.
  public var cursor: Int?

  /// False scrolls to the cursor without marking it.
  public var showsCursor = true

  public init(_ lines: [StyledLine], cursor: Int? = nil) {
    self.lines = lines
    self.cursor = cursor
  }

  /// The first visible line: the cursor is kept in the middle, and the ends of the list at the ends of the area.
  public static func offset(count: Int, cursor: Int?, height: Int) -> Int {
    guard let cursor, count > height else { return 0 }
    return min(max(0, cursor - height / 2), count - height)
  }

  public func draw(into grid: inout Grid, in area: Rect, glyphs: GlyphSet) {
    guard !area.isEmpty else { return }
    let first = Self.offset(count: lines.count, cursor: cursor, height: area.height)
    for row in 0..<min(area.height, lines.count - first) {
      let position = first + row
      let point = Point(x: area.x, y: area.y + row)
      if position == cursor, showsCursor {
        grid.fill(Rect(x: area.x, y: point.y, width: area.width, height: 1), with: Cell(" ", Style(reversed: true)))
        grid.write(lines[position].reversed(), at: point, limit: area.width, glyphs: glyphs)
      } else {
        grid.write(lines[position], at: point, limit: area.width, glyphs: glyphs)
      }
    }
    grid.markOverflow(of: area, above: first > 0, below: first + area.height < lines.count, glyphs: glyphs)
  }

  /// The index of the line that is drawn at a point.
  public func line(at point: Point, in area: Rect) -> Int? {
    let line = Self.offset(count: lines.count, cursor: cursor, height: area.height) + point.y - area.y
    return area.contains(point) && lines.indices.contains(line) ? line : nil
  }
}

extension Grid {
  /// Draws arrows in the last column if the content continues above or below, so that nothing is silently hidden.
  public mutating func markOverflow(of area: Rect, above: Bool, below: Bool, glyphs: GlyphSet) {
    let arrow = Style(.accent, bold: true)
    if above { self[area.maxX - 1, area.y] = Cell(glyphs.upArrow, arrow) }
    if below { self[area.maxX - 1, area.maxY - 1] = Cell(glyphs.downArrow, arrow) }
  }

  /// Writes one muted line, such as the text of an empty list.
  public mutating func write(note: String, in area: Rect, glyphs: GlyphSet) {
    write(note, at: Point(x: area.x + 1, y: area.y), style: Style(.muted), limit: area.width - 1, glyphs: glyphs)
  }
}

extension GlyphSet {
  public var upArrow: Unicode.Scalar { self == .unicode ? "↑" : "^" }
  public var downArrow: Unicode.Scalar { self == .unicode ? "↓" : "v" }
  public var leftArrow: Unicode.Scalar { self == .unicode ? "←" : "<" }
  public var rightArrow: Unicode.Scalar { self == .unicode ? "→" : ">" }
}
