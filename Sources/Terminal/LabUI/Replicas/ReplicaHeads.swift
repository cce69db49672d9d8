import LabGraph
import LogPictures
import LogStories
import Primitives
import Reporting
import Screen
import Stepping

/// The machines of a log above their lanes: what each is for, its state and its last entries.
struct ReplicaHeads {
  let machines: [LogStatus.Machine]
  let rows: [LogPicture.Row]
  let selected: MachineID?
  let lostEntries: [String]
  let ordersPointers: Bool
  let glyphs: GlyphSet

  /// - Parameter area: one column of equal width for each machine.
  func draw(into grid: inout Grid, in area: Rect) {
    let pitch = area.width / machines.count
    let (titles, boxes) = area.cut(top: area.height > 3 ? 1 : 0)
    var first = 0
    for group in machines.grouped(by: \.part) where !titles.isEmpty {
      draw(group[0].part, at: Point(x: area.x + first * pitch, y: area.y), width: group.count * pitch - 1, into: &grid)
      first += group.count
    }
    for (position, machine) in machines.enumerated() {
      draw(machine, in: Rect(x: area.x + position * pitch, y: boxes.y, width: pitch - 1, height: boxes.height), &grid)
    }
  }

  /// One line for a screen without room for lanes.
  var line: StyledLine { StyledLine(pieces: machines.flatMap { [title(of: $0), .init(" ", .plain)] }) }

  private func draw(_ part: LogPart, at point: Point, width: Int, into grid: inout Grid) {
    let shorter: [LogPart: [String]] = [
      .uses: ["uses"], .ordersAndStores: ["copies"], .keepsMetadata: ["metadata", "meta"],
    ]
    let names = [part.words] + shorter[part, default: []]
    let name = names.first { $0.count <= width } ?? names[names.count - 1]
    let rule = String(repeating: String(glyphs.horizontal), count: max(0, width - name.count - 1))
    grid.write(
      name + " " + rule, at: point, style: Style(.muted), limit: width + (rule.isEmpty ? 1 : 0), glyphs: glyphs)
  }

  private func title(of machine: LogStatus.Machine) -> StyledLine.Piece {
    let status = machine.health != .up ? machine.health.glyph(glyphs) : machine.isOrderer ? glyphs.pick("★", "*") : ""
    let mark = (machine.isIsolated ? "/" : "") + status
    var style = machine.health == .up ? machine.style : machine.health.style
    (style.isBold, style.isReversed) = (true, machine.id == selected)
    // Without colours or attributes, the brackets still show the selection.
    return .init(machine.id == selected ? "[\(mark)\(machine.name)]" : mark + machine.name, style)
  }

  private func draw(_ machine: LogStatus.Machine, in box: Rect, _ grid: inout Grid) {
    let hasBorder = box.height >= 5 && box.width >= 13
    let inner = hasBorder ? box.inset(by: 1) : box.cut(top: 1).1
    if hasBorder {
      let style = machine.isOrderer ? machine.style : Style(.muted)
      grid.drawBorder(of: box, corners: glyphs.corners, style: style, glyphs: glyphs)
    }
    func write(_ line: StyledLine, x: Int, y: Int, limit: Int) {
      grid.write(line, at: Point(x: x, y: y), limit: limit, glyphs: glyphs)
    }
    let title = title(of: machine)
    write(
      StyledLine(fitted(title.text, to: inner.width), title.style), x: inner.x, y: box.y,
      limit: inner.width + (hasBorder ? 0 : 1))
    let entries = entries(of: machine, width: inner.width)
    var lines = state(of: machine, width: inner.width)
    if !entries.text.isEmpty, inner.height > 1 {
      lines = (lines + Array(repeating: StyledLine(), count: inner.height)).prefix(inner.height - 1) + [entries]
    }
    for (y, line) in zip(inner.y..<inner.maxY, lines) { write(line, x: inner.x, y: y, limit: inner.width) }
    guard hasBorder, machine.health == .up, let timeout = machine.timeouts.first,
      let text = ["\(timeout.name) \(timeout.dueIn.rough)", "timeout \(timeout.dueIn.rough)"]
        .first(where: { $0.count <= inner.width })
    else { return }
    write(StyledLine(text, Style(.muted)), x: inner.x, y: box.maxY - 1, limit: inner.width)
  }

  /// The role, then as many details on each line as fit.
  private func state(of machine: LogStatus.Machine, width: Int) -> [StyledLine] {
    guard machine.health != .crashed else { return [StyledLine(machine.health.word, machine.health.style)] }
    guard let state = machine.state else { return [] }
    var lines = [StyledLine(machine.health == .up ? fitted(state.role, to: width) : machine.health.word, machine.style)]
    for detail in state.details.map({ fitted($0, to: width) }) where detail.count <= width {
      if lines[lines.count - 1].text.count + detail.count + 2 <= width {
        lines[lines.count - 1].append(", " + detail)
      } else {
        lines.append(StyledLine(detail))
      }
    }
    return lines
  }

  private static let shortWords = [
    ("high watermark", "watermark"), ("watermark", "HW"), ("configuration", "config"), ("controller", "ctrl"),
    ("safekeeper", "keeper"), ("pageserver", "pages"), ("compute ", "c"), ("app server", "app"), ("sequencer", "seq"),
    ("layout store", "layout"), ("metadata service", "service"), ("object store", "store"), ("metadata", "meta"),
    ("starts at", "from"), ("recovering", "recover"), ("proposer", "leader"), ("LogServer", "server"),
  ]

  private func fitted(_ text: String, to width: Int) -> String {
    Self.shortWords.reduce(text) { $0.count <= width ? $0 : $0.replacing($1.0, with: $1.1) }
  }

  /// The last ones that fit. A record of a design is named by its number alone.
  private func entries(of machine: LogStatus.Machine, width: Int) -> StyledLine {
    var pieces: [StyledLine.Piece] = []
    var used = 0
    for entry in rows.filter({ $0.machine == machine.id }).flatMap(\.cells).reversed() {
      let ending = entry.text.split(separator: "-").last ?? ""
      let name = ending.count <= 2 && !entry.isNoOp ? String(ending) : ""
      var piece = StyledLine.Piece(name, Style(Style.Role(epoch: entry.epoch)))
      switch entry.state {
      case _ where lostEntries.contains(name): piece = .init(glyphs.pick("✗", "x") + name, Style(.bad, bold: true))
      case .committed where ordersPointers && machine.part == .orders: piece.text = glyphs.pick("↗", "^") + name
      case .committed: piece.text = glyphs.pick("■", "#") + name
      case .stored: piece.text = (entry.isDurable ? glyphs.pick("□", "o") : "~") + name
      case .garbage, .hole: piece = .init("-" + (entry.state == .hole ? "" : name), Style(.muted))
      }
      used += piece.text.count
      guard used <= width else { break }
      pieces.append(piece)
    }
    return StyledLine(pieces: pieces.reversed())
  }
}
