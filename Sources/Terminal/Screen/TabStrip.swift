/// The titles of panes that share one place; the visible one is bold.
public struct TabStrip {
  public var titles: [String]
  public var current: Int
  /// Separates the titles by two spaces instead of a bar.
  public var isCompact = false

  public init(titles: [String], current: Int) {
    self.titles = titles
    self.current = current
  }

  /// The title in a column, counted from the first.
  public func tab(at column: Int, glyphs: GlyphSet) -> Int? {
    var end = -1
    return titles.firstIndex { title in
      end += TextWidth.of(title, glyphs: glyphs) + (isCompact ? 2 : 3)
      return column < end
    }
  }

  public func line(glyphs: GlyphSet) -> StyledLine {
    var line = StyledLine()
    for (position, title) in titles.enumerated() {
      if position > 0 { line.append(isCompact ? "  " : " \(glyphs.vertical) ", Style(.muted)) }
      line.append(title, position == current ? Style(.title, bold: true, underlined: true) : Style(.muted))
    }
    return line
  }
}
