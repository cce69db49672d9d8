import Primitives
import Reporting
import Results
import Screen
import Stepping

/// Up to three charts below the timeline, on the same time axis: timely responses, backlog and utilisation.
struct LoadCharts {
  let charts: [LoadChart]
  private let glyphs: GlyphSet

  /// Charts the selected node or channel if possible, else a watched one, else the load report's default.
  init(_ state: AppState) {
    glyphs = state.glyphs
    let all = state.history.load?.charts ?? []
    let watched = state.history.watches.flatMap { $0.expression.split(separator: " ") }.compactMap {
      FactName(String($0))?.place
    }
    let preferred =
      all.filter { $0.place == state.selection } + all.filter { watched.contains($0.name) }
      + (state.history.load?.mainCharts ?? [])
    charts = [LoadChart.Kind.inTime, .waiting, .busy].compactMap { kind in preferred.first { $0.kind == kind } }
  }

  static let labelWidth = 18
  /// The width reserved for the current value, right of the bars.
  static let valueWidth = 8

  /// - Parameters:
  ///   - columns: the screen columns of the timeline, which begins at the start of the run.
  ///   - length: the simulated time that the timeline covers.
  ///   - cursor: the screen column of the current simulation step.
  ///   - area: the screen area to draw in, one chart per row.
  func draw(on columns: Range<Int>, over length: SimDuration, cursor: Int, in area: Rect, into grid: inout Grid) {
    for (y, chart) in zip(area.y..<area.maxY, charts) {
      let room = columns.lowerBound - area.x - 11
      grid.write(chart.name, at: Point(x: area.x + 1, y: y), style: Style(.title), limit: room, glyphs: glyphs)
      grid.write(chart.kind.rawValue, at: Point(x: columns.lowerBound - 9, y: y), style: Style(.muted), glyphs: glyphs)
      let values = chart.values(columns.count, over: length)
      let style = Style(chart.kind == .inTime ? .good : chart.kind == .waiting ? .warning : .accent)
      for (x, bar) in zip(columns, chart.bars(values, isASCII: glyphs == .ascii)) {
        grid[x, y] = Cell(bar, x <= cursor ? style : Style(.muted, dim: true))
      }
      let value = chart.words(for: values[cursor - columns.lowerBound])
      grid.write(
        value, at: Point(x: columns.upperBound + 1, y: y), style: style, limit: Self.valueWidth - 1, glyphs: glyphs)
    }
  }
}
