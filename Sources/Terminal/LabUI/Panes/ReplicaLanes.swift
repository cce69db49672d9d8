import LabEngine
import LabGraph
import LogPictures
import Primitives
import Reporting
import Screen
import Stepping

/// A sequence diagram of a log's machines: a box with role and entries for each, and below them one row per message,
/// the latest last.
struct ReplicaLanes {
  private let machines: [LogStatus.Machine]
  private let rows: [LogPicture.Row]
  private let messages: [ReplicaMessage]
  /// Indexed like `machines`, or empty.
  private let timers: [SimDuration?]
  private let step: Int
  private let playhead: Double
  private let glyphs: GlyphSet
  private let area: Rect
  /// The width of each participant's lane in the sequence diagram, in characters. The first lane is the log's client.
  private let pitch: Int

  private static let gutter = 7

  init(_ log: LogStatus, of state: AppState, in area: Rect) {
    (machines, rows, messages, timers) = (log.machines, log.picture.rows, log.messages, log.timers)
    (step, playhead, glyphs, self.area) = (state.moment.step, state.playhead, state.glyphs, area)
    pitch = min(30, (area.width - 2 * Self.gutter) / max(1, machines.count))
  }

  func draw(into grid: inout Grid) {
    guard pitch >= 4, area.height >= 3, !machines.isEmpty else { return }
    let hasBoxes = area.height >= 8 && pitch >= 12
    let (heads, body) = area.cut(top: hasBoxes ? 4 : 1)
    grid.write("client", at: Point(x: column(of: nil) - 2, y: heads.maxY - 1), style: Style(.muted), glyphs: glyphs)
    for y in body.y..<body.maxY { grid[column(of: nil), y] = Cell(glyphs.vertical, Style(.muted)) }
    for (position, machine) in machines.enumerated() {
      let x = column(of: position)
      let box = Rect(x: x - pitch / 2 + 1, y: heads.y, width: pitch - 1, height: heads.height)
      draw(machine, timer: timers.indices.contains(position) ? timers[position] : nil, in: box, into: &grid)
      let lane = machine.health == .up ? Cell(glyphs.vertical, Style(.muted)) : Cell(glyphs.pick("┊", ":"), Style(.bad))
      for y in body.y..<body.maxY { grid[x, y] = lane }
    }
    // Message rows stay in place until the page is full, because scrolling would redraw all rows for each message.
    for (y, message) in zip(body.y..., visible(in: body.height)) { draw(message, y: y, into: &grid) }
  }

  private func visible(in height: Int) -> ArraySlice<ReplicaMessage> {
    guard let count = messages.last?.number, count > height else { return messages[...] }
    let leap = max(1, height / 2)
    return messages.suffix(height - leap + 1 + (count - height - 1) % leap)
  }

  private func column(of machine: Int?) -> Int {
    machine.map { area.x + 2 * Self.gutter + $0 * pitch + pitch / 2 - 1 } ?? area.x + Self.gutter + 1
  }

  private func draw(_ machine: LogStatus.Machine, timer: SimDuration?, in box: Rect, into grid: inout Grid) {
    let isUp = machine.health == .up
    let own = rows.filter { $0.machine == machine.id }
    let leader = own.last(where: \.isLeader)
    var title = StyledLine(machine.name, Style(.title, bold: true))
    if !isUp {
      title = StyledLine("\(machine.health.glyph(glyphs)) \(machine.name)", machine.health.style)
    } else if let leader {
      title = StyledLine(
        "\(glyphs.pick("★", "*")) \(machine.name)", Style(leader.termStyle.role, bold: true, reversed: true))
    }
    guard box.height > 1 else {
      let indent = max(0, box.width - TextWidth.of(title.text, glyphs: glyphs)) / 2
      return grid.write(title, at: Point(x: box.x + indent, y: box.y), limit: box.width, glyphs: glyphs)
    }
    grid.drawBorder(of: box, corners: glyphs.corners, style: leader?.termStyle ?? Style(.muted), glyphs: glyphs)
    grid.write(title, at: Point(x: box.x + 1, y: box.y), limit: box.width - 2, glyphs: glyphs)
    let inner = box.inset(by: 1).cut(left: 1).1
    let role =
      isUp
      ? StyledLine(own.last?.role ?? "spare", own.last?.termStyle ?? .plain)
      : StyledLine(machine.health.word, machine.health.style)
    grid.write(role, at: Point(x: inner.x, y: inner.y), limit: inner.width, glyphs: glyphs)
    for (x, cell) in zip(inner.x..., own.flatMap(\.cells).suffix(inner.width)) {
      grid[x, inner.y + 1] = self.cell(cell)
    }
    guard let timer, leader == nil else { return }
    let text =
      ["election in \(timer.rough)", "vote in \(timer.rough)"].first { $0.count <= inner.width } ?? timer.rough
    grid.write(text, at: Point(x: inner.x, y: box.maxY - 1), style: Style(.muted), limit: inner.width, glyphs: glyphs)
  }

  private func cell(_ entry: LogPicture.Cell) -> Cell {
    let style = Style(Style.Role(term: entry.epoch))
    return switch entry.state {
    case .committed: Cell(glyphs.pick("■", "#"), style)
    case .stored: Cell(entry.isDurable ? glyphs.pick("□", "o") : "~", style)
    case .garbage, .hole: Cell("-", Style(.muted))
    }
  }

  private func draw(_ message: ReplicaMessage, y: Int, into grid: inout Grid) {
    let (start, end, journey) = (column(of: message.from), column(of: message.to), message.journey)
    let isOver = journey.ended.map { $0 <= step } ?? false
    let isLost = isOver && journey.loss != nil
    let style = isLost ? Style(.bad) : isOver ? Style(.muted) : Style(.accent, bold: true)
    let way = end < start ? -1 : 1
    let tip = start + way * (1 + Int((Double(max(0, abs(end - start) - 2)) * journey.progress(at: playhead)).rounded()))
    grid.write("s\(journey.sent)", at: Point(x: area.x, y: y), style: Style(.muted), glyphs: glyphs)
    for x in min(start, tip)...max(start, tip) { grid[x, y] = Cell(glyphs.horizontal, style) }
    grid[start, y] = Cell(glyphs.pick(way > 0 ? "├" : "┤", "+"), style)
    // Put the message's label on its arrow, next to the sender, if it fits there; otherwise beside the arrow.
    let words = " \(message.words) "
    let (length, right) = (words.utf8.count, max(start, end, tip) + 1)
    let outside = right + length <= area.maxX ? right : min(start, end) - length
    let x = length + 3 > abs(end - start) ? outside : way > 0 ? start + 2 : start - 1 - length
    grid.write(words, at: Point(x: x, y: y), style: isOver && !isLost ? .plain : style, glyphs: glyphs)
    let head: Unicode.Scalar = way > 0 ? glyphs.pick("▶", ">") : glyphs.pick("◀", "<")
    // If the moving arrowhead would cover the message's label, draw it at the label's far end instead.
    let clear = (x + 1..<x + length - 1).contains(tip) ? (way > 0 ? x + length - 1 : x) : tip
    grid[clear, y] = Cell(isLost ? glyphs.pick("✗", "x") : isOver ? head : glyphs.pick("●", "*"), style)
  }
}
