import LabEngine
import Screen
import Stepping

/// Small charts below the timeline, on the same axis: watched values, then messages in flight, backlog and retries.
struct StepCharts {
  struct Chart {
    let name: String
    /// The chart's values, indexed by step.
    let bars: BarChart

    init(name: String, role: Style.Role, values: [Int]) {
      (self.name, bars) = (name, BarChart(values, style: Style(role)))
    }
  }

  private(set) var charts: [Chart] = []
  private let step: Int
  private let glyphs: GlyphSet

  private static let most = 5

  /// Builds the charts of the displayed run. A run under load gets none, because `LoadCharts` draws its charts.
  init(_ state: AppState) {
    (step, glyphs) = (state.moment.step, state.glyphs)
    guard state.history.load == nil else { return }
    let watched = state.history.watches.filter { $0.changes.contains { $0.count != nil } }.map { watch in
      let ends = watch.changes.dropFirst().map(\.step) + [(watch.end ?? state.history.tip) + 1]
      let values = zip(watch.changes, ends).flatMap { Array(repeating: $0.count ?? 0, count: max(0, $1 - $0.step)) }
      return Chart(name: watch.expression, role: .good, values: values)
    }
    let activity = state.history.activity
    let usual = [
      Chart(name: "in flight", role: .accent, values: activity.inFlight),
      Chart(name: "waiting", role: .topic, values: activity.waiting),
      Chart(name: "retries", role: .warning, values: activity.retries),
    ]
    let hasRoom = state.size == .full || state.focus == .time
    charts = Array((watched + usual.filter { hasRoom && $0.bars.peak > 0 }).prefix(Self.most))
  }

  /// - Parameters:
  ///   - columns: the screen columns of the timeline, which ends at the step `last`.
  ///   - area: the screen area to draw in, one chart per row.
  func draw(on columns: Range<Int>, last: Int, in area: Rect, into grid: inout Grid) {
    for (y, chart) in zip(area.y..<area.maxY, charts) {
      let room = columns.lowerBound - area.x - 2
      grid.write(chart.name, at: Point(x: area.x + 1, y: y), style: Style(.muted), limit: room, glyphs: glyphs)
      let (bars, row) = (chart.bars, Rect(x: columns.lowerBound, y: y, width: columns.count, height: 1))
      bars.draw(into: &grid, in: row, last: last, present: step, glyphs: glyphs)
      guard bars.values.indices.contains(step), bars.values[step] != 0 else { continue }
      grid.write(
        String(bars.values[step]), at: Point(x: columns.upperBound + 1, y: y), style: bars.style,
        limit: area.maxX - columns.upperBound - 1, glyphs: glyphs)
    }
  }
}
