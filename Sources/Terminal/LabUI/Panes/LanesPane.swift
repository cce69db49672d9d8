import LabEngine
import Screen
import Stepping
import Tracing

/// The lanes of a branch as far as they are visible: the selection's lane and the cursor's row always are.
struct LanesPane {
  private let chart: LaneChart
  private let history: LabHistory
  private let names: [String]
  private let machineNames: MachineNames
  private let selected: Int?
  /// The last row that has happened; nil before the first.
  private let present: Int?
  /// Only a focused pane has one of its own.
  private let cursor: Int?
  private let glyphs: GlyphSet

  init(_ state: AppState) {
    chart = state.panes.lanes.chart(of: state)
    (history, machineNames) = (state.history, state.machineNames)
    names = chart.lanes.map { state.name(of: $0) }
    selected = chart.lanes.firstIndex(of: state.selection)
    present = chart.row(at: state.moment.step)
    cursor = state.focus == .lanes ? state.panes.lanes.row ?? present : nil
    glyphs = state.glyphs
  }

  func draw(into grid: inout Grid, in area: Rect) {
    guard !chart.rows.isEmpty else {
      let words = history.traffic.passages.isEmpty ? "no message has been sent" : "no message matches"
      return grid.write(note: words, in: area, glyphs: glyphs)
    }
    let (header, body) = area.cut(top: 1)
    let stepWidth = String(history.tip).utf8.count + 4
    let scale = LaneScale(chart, names: names, width: area.width - stepWidth, glyphs: glyphs)
    let first = ScrolledList.offset(count: chart.rows.count, cursor: cursor ?? present ?? 0, height: body.height)
    let rows = first..<min(chart.rows.count, first + body.height)
    var sheet = LaneSheet(
      chart, scale, rows: rows, width: area.width - stepWidth, present: present ?? -1, glyphs: glyphs)
    sheet.draw(history, names: machineNames)
    // The sheet is as wide as all lanes; the screen shows a window of it.
    let left = scale.offset(showing: selected ?? 0, width: area.width - stepWidth)
    for (row, position) in rows.enumerated() {
      drawStep(position, at: Point(x: area.x, y: body.y + row), into: &grid)
      for x in 0..<(area.width - stepWidth) {
        grid[area.x + stepWidth + x, body.y + row] = sheet.grid[left + x, row]
      }
    }
    drawNames(scale, from: left, into: &grid, in: header.cut(left: stepWidth).1)
    grid.markOverflow(of: body, above: rows.lowerBound > 0, below: rows.upperBound < chart.rows.count, glyphs: glyphs)
  }

  private func drawNames(_ scale: LaneScale, from left: Int, into grid: inout Grid, in area: Rect) {
    var line = Grid(width: scale.width, height: 1)
    for (lane, name) in names.enumerated() {
      let style = Style(.title, bold: true, reversed: lane == selected)
      line.write(
        name, at: Point(x: scale.columns[lane], y: 0), style: style, limit: scale.room(behind: lane), glyphs: glyphs)
    }
    for x in 0..<area.width { grid[area.x + x, area.y] = line[left + x, 0] }
    let arrow = Style(.accent, bold: true)
    if left > 0 { grid[area.x, area.y] = Cell(glyphs.leftArrow, arrow) }
    if left + area.width <= scale.columns.last ?? 0 { grid[area.maxX - 1, area.y] = Cell(glyphs.rightArrow, arrow) }
  }

  private func drawStep(_ row: Int, at point: Point, into grid: inout Grid) {
    let step = chart.rows[row].step.number
    let isFirst = row == 0 || chart.rows[row - 1].step.number != step || chart.rows[row - 1].idle != nil
    let number = chart.rows[row].idle == nil && isFirst ? String(step) : ""
    let width = String(history.tip).utf8.count
    let blanks = String(repeating: " ", count: width - number.utf8.count)
    let isPresent = row == present
    let style = Style(isPresent ? .accent : .muted, bold: isPresent, reversed: row == cursor)
    grid.write(" \(blanks)\(number) ", at: point, style: style, glyphs: glyphs)
    let mark = glyphs == .unicode ? "▶" : ">"
    if isPresent {
      grid.write(mark, at: Point(x: point.x + width + 2, y: point.y), style: Style(.accent, bold: true), glyphs: glyphs)
    }
  }
}

/// Where the lanes of a chart stand, in columns: as narrow as names, labels and tracks allow, and wider where there is
/// room.
struct LaneScale {
  /// By lane.
  private(set) var columns: [Int] = []
  private(set) var width = 0
  private let tracks: [(left: Int, right: Int)]

  private static let labelWidth = 10
  /// Whole sentences fit then; more would only tear the lanes apart.
  private static let mostStretch = 24

  init(_ chart: LaneChart, names: [String], width room: Int, glyphs: GlyphSet) {
    tracks = chart.tracks
    // Behind the last lane there is room for what happens there.
    let gaps = names.indices.map { lane in
      let tracks = lane < chart.tracks.count ? chart.tracks[lane].left + chart.tracks[lane].right : 0
      return max(Self.labelWidth + 2 + tracks, min(24, TextWidth.of(names[lane], glyphs: glyphs)) + 1)
    }
    let needed = gaps.reduce(gaps.count, +)
    let stretch = min(Self.mostStretch, max(0, room - needed) / max(1, gaps.count))
    for gap in gaps {
      columns.append(width)
      width += 1 + gap + stretch
    }
  }

  /// Columns between a lane and the next.
  func room(behind lane: Int) -> Int { (lane + 1 < columns.count ? columns[lane + 1] : width) - columns[lane] - 1 }

  /// Within a gap, between the tracks at its sides: where words can stand.
  func words(in gap: Int) -> Range<Int> {
    let tracks = gap < tracks.count ? tracks[gap] : (left: 0, right: 0)
    let end = (gap + 1 < columns.count ? columns[gap + 1] : width) - 1 - tracks.right
    let start = columns[gap] + 2 + tracks.left
    return start..<max(start, end)
  }

  /// The first visible column, so that a lane and what is beside it is in view.
  func offset(showing lane: Int, width visible: Int) -> Int {
    guard width > visible, columns.indices.contains(lane) else { return 0 }
    return min(max(0, columns[lane] - visible / 2), width - visible)
  }
}
