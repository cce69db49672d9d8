import LabGraph
import Screen

/// Shares out the rows of the picture of two designs. The maps take what they need, and the charts the rest.
struct PairLayout {
  struct Side {
    let title: Rect
    let map: Rect
    let chart: Rect
    /// Empty on a low screen, where the title has the counts.
    let words: Rect
  }

  let headline: Rect
  let room: StackLayout.Room
  private let body: Rect
  private let wordRows: Int
  /// The least rows of a chart; 0 where there is none.
  private let chartRows: Int
  private let legendRows: Int

  init(in area: Rect, _ state: AppState) {
    let isLow = area.height < 13
    let hasTraffic = state.view == .run && state.split?.traffic != nil
    let hasHeadline = state.view == .run && area.height >= (state.lesson == nil ? 7 : 17)
    (headline, body) = area.cut(left: 1).1.cut(right: area.width < 60 ? 0 : 1).1.cut(top: hasHeadline ? 1 : 0)
    wordRows = isLow ? 0 : hasTraffic || area.height < 18 ? 1 : state.view == .run ? 2 : 3
    chartRows = isLow || !hasTraffic ? 0 : max(1, area.height / 6 - 2)
    legendRows = area.height >= 21 ? 1 : 0
    room = StackLayout.Room(
      width: body.width, rows: body.height - 2 * (1 + wordRows + chartRows) - min(1, chartRows) - legendRows,
      hasBoundaries: state.boundaries != nil && area.height >= 8, hasOverlay: state.view != .run)
  }

  func parts(around stack: StackLayout) -> (sides: [Side], axis: Rect, legend: Rect) {
    let spare = max(0, room.rows - stack.maps.map(\.height).reduce(0, +)) / 2
    // Blank rows go above the title, below the map, and above the map, in this order.
    let blanks = min(3, chartRows == 0 ? spare : max(0, (spare + chartRows - 3) / 2))
    let chart = chartRows == 0 ? 0 : min(16, chartRows + spare - blanks)
    var rest = body
    func take(_ rows: Int, afterBlank number: Int = .max) -> Rect {
      let (taken, below) = rest.cut(top: blanks >= number ? 1 : 0).1.cut(top: rows)
      rest = below
      return taken
    }
    let sides = stack.maps.map { map in
      Side(
        title: take(1, afterBlank: 1), map: take(map.height, afterBlank: 3), chart: take(chart, afterBlank: 2),
        words: take(wordRows))
    }
    let axis = take(min(1, chartRows))
    return (sides, axis, rest.cut(bottom: legendRows).0)
  }
}
