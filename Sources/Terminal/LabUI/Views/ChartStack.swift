import Primitives
import Results
import Screen
import Stepping

/// One series, with a value for each column of an axis.
struct Chart {
  let name: String
  /// Nil where nothing was measured.
  let values: [Double?]
  /// The value that fills the chart's height, and its label.
  let top: (value: Double, label: String)
  /// The value at the present step, and its label.
  let now: (value: Double?, label: String)
  let role: Style.Role
  /// For a share that should be high, the lowest good value.
  var target: Double?

  fileprivate func style(of value: Double?) -> Style {
    guard let value else { return Style(.muted) }
    guard let target, value < target - 1e-9 else { return Style(role) }
    return Style(value >= target / 2 ? .warning : .bad)
  }
}

/// Charts above each other that share the rows of an area, an axis, and a band for each fault.
struct ChartStack {
  private let axis: ChartAxis
  private let charts: [Chart]
  /// The column of the present step.
  private let cursor: Int
  private let bands: [ClosedRange<Int>]
  private let hidesFuture: Bool
  private let glyphs: GlyphSet

  /// The columns that a scale needs left of the axis, and the present value right of it.
  static let scaleWidth = 7
  static let valueWidth = 8

  init(_ charts: [Chart], on axis: ChartAxis, of state: AppState) {
    func column(_ step: Int, _ time: SimInstant) -> Int {
      axis.isTime ? axis.column(of: time - .start) : axis.column(of: step)
    }
    (self.charts, self.axis, glyphs, hidesFuture) = (charts, axis, state.glyphs, state.hidesFuture)
    cursor = column(state.moment.step, state.moment.time)
    bands = state.digest.faults.map { fault in
      let first = column(fault.start.step, fault.start.time)
      return first...max(first, fault.end.map { column($0.step, $0.time) } ?? axis.columns.upperBound - 1)
    }
  }

  /// A chart with several rows has its name above it; with too few rows the names are at the left.
  func draw(into grid: inout Grid, in area: Rect) {
    guard !charts.isEmpty, !area.isEmpty, axis.columns.count > 2 else { return }
    var (labels, rest) = area.cut(bottom: area.height > charts.count ? 1 : 0)
    if !labels.isEmpty { drawAxis(in: labels, into: &grid) }
    let hasTitles = rest.height >= 2 * charts.count
    for (index, chart) in charts.enumerated() where !rest.isEmpty {
      let own: Rect
      (own, rest) = rest.cut(top: (rest.height - 1) / (charts.count - index) + 1)
      let (title, plot) = own.cut(top: hasTitles ? 1 : 0)
      let limit = hasTitles ? area.width - 1 : axis.columns.lowerBound - area.x - 2
      let used = grid.write(
        chart.name, at: Point(x: area.x + 1, y: title.y), style: Style(.title), limit: limit, glyphs: glyphs)
      drawScale(of: chart, in: plot, from: area.x + (hasTitles ? 0 : used + 2), into: &grid)
      draw(chart, in: plot, into: &grid)
    }
  }

  private func drawAxis(in row: Rect, into grid: inout Grid) {
    axis.draw(y: row.y, limit: row.maxX, glyphs: glyphs, into: &grid)
    let legend = "\(band) fault"
    let x = axis.columns.lowerBound - legend.count - 1
    if !bands.isEmpty, x >= row.x { grid.write(legend, at: Point(x: x, y: row.y), style: bandStyle, glyphs: glyphs) }
  }

  private var band: Unicode.Scalar { glyphs.pick("░", "/") }
  private var bandStyle: Style { Style(.bad, dim: true) }

  private func drawScale(of chart: Chart, in plot: Rect, from left: Int, into grid: inout Grid) {
    let x = axis.columns.lowerBound - 1
    for y in plot.y..<plot.maxY { grid[x, y] = Cell(glyphs.vertical, Style(.muted)) }
    for (label, y) in [(chart.top.label, plot.y), ("0", plot.maxY - 1)].prefix(plot.height)
    where x - label.count >= left {
      grid.write(label, at: Point(x: x - label.count, y: y), style: Style(.muted), glyphs: glyphs)
      grid[x, y] = Cell(glyphs.pick("┤", "+"), Style(.muted))
    }
  }

  private func draw(_ chart: Chart, in plot: Rect, into grid: inout Grid) {
    let levels = Array(glyphs.pick("▁▂▃▄▅▆▇█", "..::==##").unicodeScalars)
    // Single rows stay below their full height, so that neighbouring charts do not touch.
    let eighths = 8 * plot.height - (plot.height == 1 ? 1 : 0)
    for (x, value) in zip(axis.columns, chart.values) {
      if bands.contains(where: { $0.contains(x) }) {
        for y in plot.y..<plot.maxY { grid[x, y] = Cell(band, bandStyle) }
      }
      if x == cursor, plot.height > 1 {
        for y in plot.y..<plot.maxY { grid[x, y] = Cell(glyphs.pick("┊", "|"), Style(.accent)) }
      }
      guard let value, x <= cursor || !hidesFuture else { continue }
      let style = x <= cursor ? chart.style(of: value) : Style(.muted, dim: true)
      let height = min(eighths, Int(value / chart.top.value * Double(eighths) + 0.8))
      if height == 0, chart.target != nil { grid[x, plot.maxY - 1] = Cell("_", style) }
      for row in 0..<(height + 7) / 8 {
        grid[x, plot.maxY - 1 - row] = Cell(levels[min(8, height - 8 * row) - 1], style)
      }
    }
    var style = chart.style(of: chart.now.value)
    style.isBold = true
    let point = Point(x: axis.columns.upperBound + 1, y: plot.maxY - 1)
    grid.write(chart.now.label, at: point, style: style, limit: plot.maxX - point.x, glyphs: glyphs)
  }
}
