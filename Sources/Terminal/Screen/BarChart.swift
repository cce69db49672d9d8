/// A series of counts as one row of bars. Each column shows the highest of the values that fall into it.
public struct BarChart: Sendable {
  public let values: [Int]
  /// The highest value; 0 without any.
  public let peak: Int
  public let style: Style

  public init(_ values: [Int], style: Style) {
    (self.values, self.style) = (values, style)
    peak = values.max() ?? 0
  }

  /// Draws the bars, and leaves columns without a positive value untouched.
  ///
  /// - Parameters:
  ///   - row: the screen area to draw in, at least two columns wide.
  ///   - last: the index of the value that falls into the last column.
  ///   - present: the index of the current value; the bars of later values are dimmed.
  public func draw(into grid: inout Grid, in row: Rect, last: Int, present: Int, glyphs: GlyphSet) {
    // Scale the bars to a maximum of at least 4, so that a count of one does not look like a peak.
    let top = max(4, peak)
    for offset in 0..<row.width {
      let end = ((offset + 1) * last - 1) / (row.width - 1) + 1
      let first = min(end - 1, (offset * last + row.width - 2) / (row.width - 1))
      guard let value = values[(first..<end).clamped(to: values.indices)].max(), value > 0 else { continue }
      let tone = first <= present ? style : Style(.muted, dim: true)
      grid[row.x + offset, row.y] = Cell(glyphs.bar(value, of: top), tone)
    }
  }
}
