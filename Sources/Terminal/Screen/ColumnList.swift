/// Lines that fill one column after another. If the columns do not all fit, those around the cursor are shown.
public struct ColumnList {
  private static let gap = 3

  private let lines: [StyledLine]
  private let cursor: Int?
  private let columnWidth: Int

  public init(_ lines: [StyledLine], cursor: Int?, glyphs: GlyphSet) {
    (self.lines, self.cursor) = (lines, cursor)
    columnWidth = lines.map { TextWidth.of($0.text, glyphs: glyphs) }.max() ?? 0
  }

  /// How many columns fit side by side; at least 1.
  public func columns(in width: Int) -> Int { max(1, (width + Self.gap) / (columnWidth + Self.gap)) }

  /// The cells that all lines need, with as few columns as fit this space. The height may exceed it.
  public func size(within width: Int, _ height: Int) -> (width: Int, height: Int) {
    let count = max(1, min(columns(in: width), (lines.count + height - 1) / max(1, height)))
    return (count * (columnWidth + Self.gap) - Self.gap, (lines.count + count - 1) / count)
  }

  public func draw(into grid: inout Grid, in area: Rect, glyphs: GlyphSet) {
    let shown = columns(of: area)
    for (range, column) in shown {
      let own = cursor.flatMap { range.contains($0) ? $0 - range.lowerBound : nil }
      ScrolledList(Array(lines[range]), cursor: own).draw(into: &grid, in: column, glyphs: glyphs)
    }
    guard let first = shown.first?.lines.lowerBound, let end = shown.last?.lines.upperBound else { return }
    grid.markOverflow(of: area, above: first > 0, below: end < lines.count, glyphs: glyphs)
  }

  /// The index of the line that is drawn at a point.
  public func line(at point: Point, in area: Rect) -> Int? {
    guard let (range, column) = columns(of: area).first(where: { $0.area.contains(point) }) else { return nil }
    return range.dropFirst(point.y - column.y).first
  }

  private func columns(of area: Rect) -> [(lines: Range<Int>, area: Rect)] {
    guard !area.isEmpty else { return [] }
    let (fitting, all) = (columns(in: area.width), (lines.count + area.height - 1) / area.height)
    let first = ScrolledList.offset(count: all, cursor: cursor.map { $0 / area.height }, height: fitting)
    return (first..<min(all, first + fitting)).map { column in
      let x = area.x + (column - first) * (columnWidth + Self.gap)
      return (
        column * area.height..<min(lines.count, (column + 1) * area.height),
        Rect(x: x, y: area.y, width: min(columnWidth, area.width), height: area.height)
      )
    }
  }
}
