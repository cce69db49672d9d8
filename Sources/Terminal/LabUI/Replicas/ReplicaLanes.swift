import LabEngine
import LogPictures
import LogStories
import Primitives
import ProgressGraph
import Screen
import Stepping
import Tracing

/// A sequence diagram of a log: a lane for each machine, and a row for each message and each decision, the latest last.
struct ReplicaLanes {
  private enum Row {
    case message(ReplicaMessage)
    /// One line of a sentence; only the first has the step.
    case text(StyledLine, step: Int?)
  }

  private let heads: ReplicaHeads
  private let messages: [ReplicaMessage]
  private let moments: ArraySlice<LogStory.Moment>
  private let selectedMessage: String?
  private let step: Int
  private let playhead: Double
  private let glyphs: GlyphSet
  private let area: Rect
  /// Where the first machine's column begins, after the steps and the lane of a design's broker or node.
  private let left: Int
  private let hasClient: Bool
  /// The width of a machine's column.
  private let pitch: Int

  private static let gutter = 5

  init(_ log: LogStatus, of state: AppState, in area: Rect) {
    let story = state.history.logStory
    let isSelecting = state.view == .replicas && state.sideArea == nil && state.selectedMessage(of: log) == nil
    heads = ReplicaHeads(
      machines: log.machines.byPart, rows: log.picture.rows,
      selected: isSelecting ? state.selectedMachine(of: log)?.id : nil,
      lostEntries: state.logExplanation.isEmpty ? [] : story.lostEntries, ordersPointers: log.ordersPointers,
      glyphs: state.glyphs)
    (step, playhead, glyphs, self.area) = (state.moment.step, state.playhead, state.glyphs, area)
    (messages, selectedMessage) = (log.messages, state.selectedMessage)
    moments = story.moments.prefix { $0.step <= state.moment.step }.filter {
      $0.log == log.position && $0.event.kind != .violation
    }.suffix(area.height)
    hasClient = state.graph.logAlone == nil
    left = area.x + Self.gutter + (hasClient ? 7 : 0)
    pitch = min(30, (area.maxX - left) / max(1, heads.machines.count))
  }

  private var hasLanes: Bool { pitch >= 6 && area.height >= 4 }

  func draw(into grid: inout Grid) {
    guard !area.isEmpty, !heads.machines.isEmpty else { return }
    guard hasLanes else { return drawWithoutLanes(into: &grid) }
    let height = area.height >= 24 ? 7 : area.height >= 14 ? 6 : area.height >= 10 ? 4 : area.height >= 6 ? 3 : 1
    let (top, body) = area.cut(top: height)
    heads.draw(into: &grid, in: Rect(x: left, y: top.y, width: pitch * heads.machines.count, height: top.height))
    if hasClient {
      grid.write("client", at: Point(x: column(of: nil) - 2, y: top.maxY - 1), style: Style(.muted), glyphs: glyphs)
      for y in body.y..<body.maxY { grid[column(of: nil), y] = Cell(glyphs.vertical, Style(.muted)) }
    }
    for machine in heads.machines {
      let lane = machine.health == .up ? Cell(glyphs.vertical, Style(.muted)) : Cell(glyphs.pick("┊", ":"), Style(.bad))
      for y in body.y..<body.maxY { grid[column(of: machine.id), y] = lane }
    }
    draw(rows(of: messages), into: &grid, in: body)
  }

  private func drawWithoutLanes(into grid: inout Grid) {
    let names = heads.line.wrapped(to: area.width, indent: 0, glyphs: glyphs).prefix(max(1, area.height / 3))
    for (y, line) in zip(area.y..., names) {
      grid.write(line, at: Point(x: area.x, y: y), limit: area.width, glyphs: glyphs)
    }
    draw(rows(of: []), into: &grid, in: area.cut(top: names.count).1)
  }

  func machine(at point: Point) -> MachineID? {
    guard hasLanes, area.contains(point), point.x >= left else { return nil }
    return heads.machines.dropFirst((point.x - left) / pitch).first?.id
  }

  // MARK: Rows

  /// A decision stands before the messages that it sends.
  private func rows(of messages: [ReplicaMessage]) -> [Row] {
    var (rows, waiting) = ([Row](), messages[...])
    for moment in moments {
      while let message = waiting.first, message.journey.sent < moment.step {
        rows.append(.message(waiting.removeFirst()))
      }
      var style = moment.event.style
      style.isBold = moment.step == step
      let lines = StyledLine((moment.event.isUnsafe ? "! " : "") + moment.event.sentence, style)
        .wrapped(to: area.width - Self.gutter, indent: 2, glyphs: glyphs)
      rows += lines.enumerated().map { .text($1, step: $0 == 0 ? moment.step : nil) }
    }
    return rows + waiting.map(Row.message)
  }

  private func draw(_ all: [Row], into grid: inout Grid, in body: Rect) {
    // What the user has just come to stays in sight, however many messages follow it.
    let anchor =
      all.firstIndex { if case .message(let message) = $0 { isSelected(message) } else { false } }
      ?? all.firstIndex { if case .text(_, step) = $0 { true } else { false } }
    let first = min(max(0, all.count - body.height), anchor ?? .max)
    for (y, row) in zip(body.y..<body.maxY, all[first...]) {
      switch row {
      case .message(let message): draw(message, y: y, into: &grid)
      case .text(var line, let step):
        if let step { write(step, y: y, into: &grid) }
        line.append(TextWidth.of(line.text, glyphs: glyphs) < area.width - Self.gutter ? " " : "")
        grid.write(line, at: Point(x: area.x + Self.gutter, y: y), limit: area.width - Self.gutter, glyphs: glyphs)
      }
    }
  }

  private func write(_ step: Int, y: Int, into grid: inout Grid) {
    let text = step < 1_000 ? "s\(step)" : String(step)
    grid.write(text, at: Point(x: area.x, y: y), style: Style(.muted), limit: Self.gutter, glyphs: glyphs)
  }

  private func column(of id: MachineID?) -> Int {
    heads.machines.firstIndex { $0.id == id }.map { left + $0 * pitch + min(3, pitch / 4) } ?? area.x + Self.gutter + 2
  }

  private func isSelected(_ message: ReplicaMessage) -> Bool { message.code != nil && message.code == selectedMessage }

  private func draw(_ message: ReplicaMessage, y: Int, into grid: inout Grid) {
    let (start, end, journey) = (column(of: message.from), column(of: message.to), message.journey)
    let isOver = message.code == nil
    let isLost = isOver && journey.loss != nil
    var style = isLost ? Style(.bad) : Style(message.label.plane.role, bold: !isOver, dim: isOver)
    style.isReversed = isSelected(message)
    let way = end < start ? -1 : 1
    let progress = isOver ? 1 : journey.progress(at: playhead)
    let tip = start + way * (1 + Int((Double(max(0, abs(end - start) - 2)) * progress).rounded()))
    write(journey.sent, y: y, into: &grid)
    for x in min(start, tip)...max(start, tip) { grid[x, y] = Cell(message.label.plane.stroke(glyphs), style) }
    grid[start, y] = Cell(glyphs.pick(way > 0 ? "├" : "┤", "+"), style)
    // The label is on its arrow, next to the sender, if it fits there; otherwise beside the arrow.
    let words = style.isReversed ? "[\(message.label.text)]" : " \(message.label.text) "
    let (length, right) = (TextWidth.of(words, glyphs: glyphs), max(start, end, tip) + 1)
    let outside = right + length <= area.maxX ? right : max(area.x + Self.gutter, min(start, end) - length)
    let x = length + 3 > abs(end - start) ? outside : way > 0 ? start + 2 : start - 1 - length
    let isPlain = isOver && !isLost && message.label.plane != .routine
    grid.write(words, at: Point(x: x, y: y), style: isPlain ? .plain : style, limit: area.maxX - x, glyphs: glyphs)
    let head: Unicode.Scalar = way > 0 ? glyphs.pick("▶", ">") : glyphs.pick("◀", "<")
    // A moving head that would cover the label is drawn at its far end.
    let clear = (x + 1..<x + length - 1).contains(tip) ? (way > 0 ? x + length - 1 : x) : tip
    grid[min(clear, area.maxX - 1), y] = Cell(
      isLost ? glyphs.pick("✗", "x") : isOver ? head : glyphs.pick("●", "*"), style)
  }
}

extension MessageLabel.Plane {
  func stroke(_ glyphs: GlyphSet) -> Unicode.Scalar {
    switch self {
    case .data: glyphs.pick("─", "-")
    case .control: glyphs.pick("═", "=")
    case .routine: glyphs.pick("┄", ".")
    }
  }

  var role: Style.Role {
    switch self {
    case .data: .accent
    case .control: .topic
    case .routine: .muted
    }
  }
}
