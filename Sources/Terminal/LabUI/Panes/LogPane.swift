import LabGraph
import LogPictures
import Primitives
import ProgressGraph
import Screen
import Stepping

/// The logs that the selected thing has or uses, replica by replica: its own first, then those of the channels that it
/// is joined to. Where there are none, the first of the design.
struct LogPane {
  private let logs: [LogStatus]
  private let state: AppState
  private let cursor: Int?
  /// Positions out of sight at the right.
  private let passed: Int
  private let glyphs: GlyphSet
  /// True above the lanes of the Replicas view, which draws those and the legend itself.
  private let isView: Bool

  /// - Parameter log: the log of the Replicas view; nil for the pane.
  init(_ state: AppState, showing log: LogStatus? = nil) {
    (self.state, isView) = (state, log != nil)
    let own = log.map { [$0] } ?? state.logsOfSelection
    logs = own.isEmpty ? Array(state.moment.logs.prefix(1)) : own
    cursor = state.focus == .log && log == nil ? state.panes.log.line : nil
    passed = state.panes.log.passed
    glyphs = state.glyphs
  }

  func lines(width: Int) -> [StyledLine] {
    let page = page(width: width)
    return logs.flatMap { log in
      var heading = StyledLine(log.name, Style(.title, bold: true))
      if log.runs != log.name { heading.append("  \(log.runs)", Style(.muted)) }
      let consumers =
        log.consumers.isEmpty
        ? []
        : [
          StyledLine("  consumers: " + log.consumers.joined(separator: "; "), Style(.accent))
        ]
      let table = LogTable(log.picture, since: log.before, on: page)
      let (rows, machines) = (log.picture.rows, log.machines)
      return [heading] + table.lines.map { line($0, of: rows, machines) } + consumers
    }
  }

  /// The machine that a line tells of: below the heading and the facts of each log there is a line for each row.
  func replica(at cursor: Int, width: Int) -> (log: LogStatus, row: Int)? {
    var first = 0
    for log in logs {
      let table = LogTable(log.picture, since: log.before, on: page(width: width))
      let count = 1 + table.lines.count + (log.consumers.isEmpty ? 0 : 1)
      defer { first += count }
      guard cursor < first + count else { continue }
      let row = cursor - first - 1 - table.linesAboveRows
      return log.picture.rows.indices.contains(row) ? (log, row) : nil
    }
    return nil
  }

  /// The log that a line belongs to.
  func log(at cursor: Int, width: Int) -> LogStatus? {
    var end = 0
    return logs.first { log in
      end += 1 + LogTable(log.picture, since: log.before, on: page(width: width)).lines.count
      end += log.consumers.isEmpty ? 0 : 1
      return cursor < end
    } ?? logs.last
  }

  /// The line of the first machine.
  func firstReplica(width: Int) -> Int {
    logs.first.map { 1 + LogTable($0.picture, on: page(width: width)).linesAboveRows } ?? 0
  }

  private func page(width: Int) -> LogTable.Page {
    let (down, paused) = (PlaceStatus.Health.crashed.glyph(glyphs), PlaceStatus.Health.paused.glyph(glyphs))
    var page = LogTable.Page(width: width, crashed: down, paused: paused, passed: passed) { [glyphs] in
      TextWidth.of($0, glyphs: glyphs)
    }
    page.isSteady = true
    return page
  }

  /// How far the table can be moved: the first position stays in sight.
  var mostPassed: Int {
    let ends = logs.map { log in
      let places = log.picture.rows.filter { !$0.cells.isEmpty }.map(\.places)
      return Int((places.map(\.upperBound).max() ?? 1) - (places.map(\.lowerBound).min() ?? 1))
    }
    return max(0, (ends.max() ?? 0) - 1)
  }

  private func line(_ pieces: [LogTable.Piece], of rows: [LogPicture.Row], _ machines: [LogStatus.Machine])
    -> StyledLine
  {
    StyledLine(
      pieces: pieces.map { piece in
        // An entry of the protocol's own.
        let text = glyphs == .ascii ? piece.text.replacing("·", with: ".") : piece.text
        let owner = piece.tone == .plain ? rows.first { $0.isUp && $0.role == piece.text } : nil
        var style = machines.first { $0.id == owner?.machine }?.style ?? style(of: piece.tone)
        // The line below the table names the same cells: neither colour nor weight is the only signal.
        if piece.isChanged { (style.isBold, style.isUnderlined) = (true, true) }
        return StyledLine.Piece(text, style)
      })
  }

  private func style(of tone: LogTable.Tone) -> Style {
    switch tone {
    case .plain: Style(.plain)
    case .name: Style(.plain, bold: true)
    case .muted: Style(.muted)
    case .committed: Style(.good)
    case .unsynced: Style(.warning)
    case .bad: Style(.bad, bold: true)
    case .fact: Style(.accent)
    }
  }

  func draw(into grid: inout Grid, in area: Rect) {
    let inner = area.cut(left: 1).1
    guard !logs.isEmpty else {
      return grid.write(note: "this design has no log: no queue, topic or durable node", in: area, glyphs: glyphs)
    }
    let lines = lines(width: inner.width)
    guard !isView else { return ScrolledList(lines).draw(into: &grid, in: inner, glyphs: glyphs) }
    let log = replica(at: cursor ?? 0, width: inner.width)?.log ?? logs[0]
    let hasLanes = (state.isEnlarged || state.size < .standard) && inner.height >= 10
    // By its machines and not by its lines, which come and go.
    let rows = logs.reduce(0) { $0 + max($1.machines.count, $1.picture.rows.count) + 6 }
    let tableRows = hasLanes ? min(rows, inner.height / 2) : inner.height
    let (table, below) = inner.cut(top: tableRows)
    ScrolledList(lines, cursor: cursor).draw(into: &grid, in: table, glyphs: glyphs)
    let legend = LogLegend(log: log, glyphs: glyphs).lines(
      width: inner.width, hasTable: !table.isEmpty, hasBoxes: hasLanes)
    let spare = hasLanes ? below.height - 8 : inner.height - lines.count
    let (footer, lanes) = (hasLanes ? below : inner).cut(bottom: min(legend.count, spare))
    for (y, line) in zip(footer.y..<footer.maxY, legend) {
      grid.write(line, at: Point(x: footer.x, y: y), limit: footer.width, glyphs: glyphs)
    }
    if hasLanes { ReplicaLanes(log, of: state, in: lanes).draw(into: &grid) }
  }
}

extension AppState {
  var logsOfSelection: [LogStatus] {
    var places = [selection]
    for edge in edges where edge.from == selection || edge.to == selection {
      let other = edge.from == selection ? edge.to : edge.from
      if case .channel = other, !places.contains(other) { places.append(other) }
    }
    return places.flatMap { place in moment.logs.filter { $0.place == place } }
  }
}

extension LogPane {
  struct State: PaneState {
    private(set) var line = 0
    /// The positions of the logs that are out of sight at the right.
    private(set) var passed = 0

    mutating func handle(_ input: PaneInput, in lab: AppState) -> [PaneRequest] {
      switch input {
      case .scroll(let rows):
        let count = lines(in: lab).count
        line = (line.clamped(toCount: count) + rows).clamped(toCount: count)
      case .jump(let target): line = target
      // A log is read from its end.
      case .shift(let sign): passed = (passed - sign).clamped(toCount: LogPane(lab).mostPassed + 1)
      case .open, .click: break
      }
      return []
    }

    func draw(_ lab: AppState, into grid: inout Grid, in area: Rect) { LogPane(lab).draw(into: &grid, in: area) }
    func matches(in lab: AppState) -> [Int] { lab.matches(among: lines(in: lab)) }
    func cursor(in lab: AppState) -> Int { line }

    private func lines(in lab: AppState) -> [StyledLine] { LogPane(lab).lines(width: lab.area(of: .log).width - 1) }
  }
}
