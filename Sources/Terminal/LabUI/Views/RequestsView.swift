import GraphDrawing
import LabGraph
import Primitives
import ProgressGraph
import Reporting
import Screen
import Stepping

/// The waterfall of one request: a row for each handler and channel, with bars on one time axis.
struct RequestsView {
  private let waterfall: Waterfall
  private let step: Int
  private let cursor: Int
  private let hidesFuture: Bool
  /// Which of how many requests this is, from 1.
  private let number: (own: Int, all: Int)
  private let isClient: Bool
  private let tracedSteps: Int?
  private let keys: String
  private let glyphs: GlyphSet

  /// Nil if the run has no request.
  init?(_ state: AppState) {
    guard let waterfall = state.waterfall, let first = waterfall.rows.first else { return nil }
    self.waterfall = waterfall
    tracedSteps = state.history.tracedSteps
    (step, glyphs, hidesFuture) = (state.moment.step, state.glyphs, state.hidesFuture)
    cursor = state.keptViews?.row ?? waterfall.worstRow
    number = (state.shownRequest + 1, state.digest.requests.count)
    isClient = if case .node(let node) = first.place { state.graph[node].kind == .client } else { false }
    keys = "\(state.keys.keyName(of: .left))/\(state.keys.keyName(of: .right))"
  }

  var headline: StyledLine {
    var line = StyledLine(waterfall.name, Style(.title, bold: true))
    guard !hidesFuture else { return line }
    if waterfall.rows.contains(where: { $0.bars.contains { $0.end.step > step } }) {
      line.pieces.insert(
        .init(tracedSteps.map { "By step \($0), " } ?? "By the end of this run, ", Style(.muted)), at: 0)
    }
    if let bar = waterfall.rows[0].bars.last {
      let length = (bar.end.time - (isClient ? waterfall.asked : waterfall.start)).rough
      if bar.hasFailed {
        line.append(" failed after \(length)", Style(.bad, bold: true))
      } else if bar.isOpen {
        line.append(" is still waiting" + (tracedSteps == nil ? " when the run ends" : ""), Style(.warning, bold: true))
      } else {
        line.append(isClient ? " was answered in \(length)" : " ran for \(length)")
      }
    }
    let worst = waterfall.rows[waterfall.worstRow].weight
    let notes = waterfall.rows.flatMap { row in
      row.notes.filter { $0.weight == worst && worst > .plain }.map { "\($0.text) at \(row.name)" }
    }
    if !notes.isEmpty { line.append("; " + notes.prefix(3).joined(separator: ", "), worst.style) }
    line.append(".")
    return line
  }

  func draw(into grid: inout Grid, in area: Rect) {
    let (legend, above) = area.cut(bottom: area.height > 4 ? 1 : 0)
    let (axis, body) = above.cut(top: above.height > 1 ? 1 : 0)
    guard !body.isEmpty else { return }
    let rows = waterfall.rows
    let deepest = rows.map(\.depth).max() ?? 0
    let indent = area.width >= 100 && deepest < 10 ? 2 : 1
    let names = min(area.width / 3, rows.map { indent * $0.depth + width($0.name) }.max() ?? 0)
    let notes =
      area.width < 60
      ? 0 : min(area.width / (area.width < 100 ? 4 : 3), rows.map { width(line(of: $0.notes).text) }.max() ?? 0)
    let left = area.x + names + 2
    let columns = left..<max(left + 2, area.maxX - notes - 2)
    let scale = ChartAxis(columns: columns, length: waterfall.end - waterfall.start)
    if !axis.isEmpty { scale.draw(y: axis.y, limit: area.maxX, glyphs: glyphs, into: &grid) }
    let first = ScrolledList.offset(count: rows.count, cursor: cursor, height: body.height)
    for (y, index) in zip(body.y..<body.maxY, first..<rows.count) {
      let row = rows[index]
      // Deep rows give up their indent before their name.
      let offset = max(0, min(indent * row.depth, names - width(row.name)))
      let style = Style(row.handler == nil ? .queue : .plain, reversed: index == cursor)
      grid.write(row.name, at: Point(x: area.x + 1 + offset, y: y), style: style, limit: names - offset, glyphs: glyphs)
      draw(row, on: scale, y: y, into: &grid)
      guard !hidesFuture else { continue }
      grid.write(line(of: row.notes), at: Point(x: columns.upperBound + 1, y: y), limit: notes, glyphs: glyphs)
    }
    grid.markOverflow(of: body, above: first > 0, below: first + body.height < rows.count, glyphs: glyphs)
    guard !legend.isEmpty else { return }
    grid.write(legendLine, at: Point(x: legend.x + 1, y: legend.y), limit: legend.width - 1, glyphs: glyphs)
  }

  private func draw(_ row: Waterfall.Row, on scale: ChartAxis, y: Int, into grid: inout Grid) {
    func column(_ moment: Waterfall.Moment) -> Int { scale.column(of: moment.time - waterfall.start) }
    let future = Style(.muted, dim: true)
    let stroke: Unicode.Scalar = row.handler == nil ? glyphs.pick("┄", ".") : glyphs.pick("━", "=")
    for bar in row.bars where !hidesFuture || bar.end.step <= step {
      let style = bar.start.step > step ? future : Style(bar.hasFailed ? .warning : .accent)
      for x in column(bar.start)...max(column(bar.start), column(bar.end)) { grid[x, y] = Cell(stroke, style) }
    }
    for kind in Waterfall.Mark.Kind.allCases {
      for mark in row.marks where mark.kind == kind && (!hidesFuture || mark.at.step <= step) {
        grid[column(mark.at), y] = Cell(kind.glyph(glyphs), mark.at.step > step ? future : kind.style)
      }
    }
  }

  private var legendLine: StyledLine {
    var line = StyledLine()
    if number.all > 1 { line.append("request \(number.own) of \(number.all) (\(keys))   ", Style(.accent)) }
    for kind in Waterfall.Mark.Kind.allCases
    where waterfall.rows.contains(where: { $0.marks.contains { $0.kind == kind } }) {
      line.append(String(kind.glyph(glyphs)), kind.style)
      line.append(" \(kind)  ", Style(.muted))
    }
    return line
  }

  private func line(of notes: [Waterfall.Note]) -> StyledLine {
    StyledLine(pieces: notes.enumerated().map { .init(($0 > 0 ? ", " : "") + $1.text, $1.weight.style) })
  }

  private func width(_ text: String) -> Int { TextWidth.of(text, glyphs: glyphs) }
}

extension Waterfall.Mark.Kind {
  fileprivate func glyph(_ glyphs: GlyphSet) -> Unicode.Scalar {
    switch self {
    case .effect: glyphs.pick("•", "*")
    case .timeout: "!"
    case .failure: glyphs.pick("✗", "x")
    case .fault: "f"
    case .repeated: glyphs.pick("◆", "&")
    }
  }

  fileprivate var style: Style {
    switch self {
    case .effect: Style(.good, bold: true)
    case .timeout: Style(.warning, bold: true)
    case .failure, .fault, .repeated: Style(.bad, bold: true)
    }
  }
}

extension Waterfall.Note.Weight {
  fileprivate var style: Style {
    switch self {
    case .plain: Style(.muted)
    case .trouble: Style(.warning)
    case .damage: Style(.bad, bold: true)
    }
  }
}
