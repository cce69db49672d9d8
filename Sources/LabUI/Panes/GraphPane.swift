import GraphDrawing
import LabEngine
import LogPictures
import Primitives
import ProgressGraph
import Reporting
import Screen

/// The graph as a drawing, with the state of each box and the messages on their way.
struct GraphPane {
  private let state: AppState
  private let drawing: Drawing
  private let glyphs: GlyphSet
  /// Nil where the boxes tell their state.
  private let overlay: OverlayView?

  init(_ state: AppState, drawing: Drawing) {
    self.state = state
    overlay = state.overlay
    self.drawing = drawing
    glyphs = state.glyphs
  }

  func draw(into grid: inout Grid, in area: Rect) {
    let hasLegend = area.height >= 10
    let (below, space) = area.cut(bottom: hasLegend ? 1 : 0)
    let canvas = GraphCanvas(drawing: drawing, area: space, pan: state.look.pan)
    drawing.paint(
      into: &grid, viewport: canvas.viewport, scroll: canvas.scroll, faces: faces(on: canvas), linkStyles: linkStyles)
    markFailures(into: &grid, on: canvas)
    markChanges(into: &grid, on: canvas)
    let tokens = GraphTokens(state, drawing: drawing)
    tokens.draw(into: &grid, on: canvas, places: state.playback.isPlaying ? state.movingTokens : [:])
    canvas.markRest(of: drawing, in: space, into: &grid, glyphs: glyphs)
    if state.look.hasMap {
      GraphMap(drawing: drawing, canvas: canvas, selected: selectedBox, glyphs: glyphs).draw(into: &grid)
    }
    if hasLegend { drawLegend(of: tokens.kinds, into: &grid, in: below) }
  }

  private var selectedBox: Int? { state.scene.box(of: state.selection) }

  // MARK: Boxes and links

  private func faces(on canvas: GraphCanvas) -> [Face] {
    drawing.diagram.boxes.indices.map { box in
      guard canvas.shows(drawing.boxes[box]) else { return Face() }
      if let overlay { return overlay.face(of: drawing.diagram.boxes[box].id) }
      let status = status(of: box)
      let isDimmed = !isNear(box)
      var text = status.health == .up ? status.pressure?.style ?? Style(.plain) : status.health.style
      var border = status.health == .up ? status.pressure?.style ?? Style(.muted) : status.health.style
      if isDimmed { (text, border) = (Style(.muted, dim: true), Style(.muted, dim: true)) }
      return Face(lines: lines(of: box, status), text: text, border: border, isSelected: box == selectedBox)
    }
  }

  /// Of a group that of its worst member.
  private func status(of box: Int) -> PlaceStatus {
    let places = state.scene.places(in: box)
    let broken = places.filter { state.moment[$0].health != .up }
    var status = state.moment[broken.first ?? places[0]]
    if places.count > 1 { status.note = broken.isEmpty ? "" : "\(broken.count) of \(places.count)" }
    return status
  }

  /// The state, what waits, and the log; where there is none, what the place is.
  private func lines(of box: Int, _ status: PlaceStatus) -> [String] {
    let mark = status.health == .up ? "" : status.health.glyph(glyphs) + " "
    let word = status.health == .up && !status.note.isEmpty ? status.note : status.health.word
    guard !state.scene.folding.isGroup(box) else {
      return [mark + word, status.health == .up ? "folded group" : status.note]
    }
    guard drawing.zoom >= 2 else { return [] }
    if let lines = status.pressure?.lines, !lines.isEmpty {
      return Array(((status.health == .up ? [] : [mark + word]) + lines).prefix(3))
    }
    let id = drawing.diagram.boxes[box].id
    // A channel's note says already what waits in it.
    let depth = status[.inbox].flatMap { $0.count == 0 ? nil : "inbox \($0.value)" }
    let known = [depth, log(of: id), control(of: id), kind(of: id)].compactMap { $0 }
    return [mark + word] + known.prefix(2)
  }

  /// The replicas of a place's log, each as high as its log is long: one that lags is lower.
  private func log(of place: Edge.End) -> String? {
    guard let picture = state.moment.logs.first(where: { $0.place == place })?.picture, !picture.rows.isEmpty
    else { return nil }
    let lengths = picture.rows.map { Int($0.firstPosition) - 1 + $0.cells.count }
    let longest = max(1, lengths.max() ?? 1)
    if glyphs == .ascii { return "log " + lengths.map(String.init).joined(separator: " ") }
    let bars = lengths.map { String(Self.bars[$0 * (Self.bars.count - 1) / longest]) }.joined()
    return "log \(bars) \(longest)"
  }
  private static let bars: [Unicode.Scalar] = ["▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"]

  private func kind(of place: Edge.End) -> String {
    switch place {
    case .node(let node): state.graph[node].kind.rawValue
    case .channel(let channel): state.graph[channel].product ?? state.graph[channel].kind.rawValue
    }
  }

  /// How a node's work is controlled; nil where it is not.
  private func control(of place: Edge.End) -> String? {
    guard case .node(let node) = place, state.graph[node].work != .none else { return nil }
    return state.graph[node].work.rawValue
  }

  /// Where a box has no room for its state, a glyph at its left end tells it: colour alone must not.
  private func markFailures(into grid: inout Grid, on canvas: GraphCanvas) {
    guard drawing.zoom < 2 else { return }
    for (box, area) in drawing.boxes.enumerated() {
      let corner = Point(x: area.x, y: drawing.titlePlace(in: area).y)
      let mark = overlay?.mark(of: drawing.diagram.boxes[box].id)
      if let mark, let glyph = mark.glyph.unicodeScalars.first {
        canvas.put(glyph, at: corner, mark.style, into: &grid)
        continue
      }
      if let pressure = status(of: box).pressure, let mark = pressure.mark(glyphs), let style = pressure.style {
        canvas.put(mark, at: corner, style, into: &grid)
      }
      let health = status(of: box).health
      guard health != .up, let glyph = health.glyph(glyphs).unicodeScalars.first else { continue }
      canvas.put(glyph, at: corner, health.style, into: &grid)
    }
  }

  /// At the right end of a box that the last step changed; a box of one cell has no room for it.
  private func markChanges(into grid: inout Grid, on canvas: GraphCanvas) {
    guard let mark = LogTable.changeMark.unicodeScalars.first else { return }
    for (box, area) in drawing.boxes.enumerated() where area.width > 2 && canvas.shows(area) {
      guard state.scene.places(in: box).contains(where: { state.moment[$0].hasChanged }) else { continue }
      let corner = Point(x: area.maxX - 1, y: drawing.titlePlace(in: area).y)
      canvas.put(mark, at: corner, Style(.accent, bold: true), into: &grid)
    }
  }

  private var linkStyles: [Style] {
    let edge = state.selectedEdge.flatMap { state.scene.link(of: $0) }
    return drawing.diagram.links.enumerated().map { position, link in
      let isSelected =
        state.selectedEdge == nil
        ? link.channel.map { .channel($0) == state.selection } ?? false : position == edge
      if isSelected { return Style(Style.Role(link.kind), bold: true, reversed: true) }
      let ends = [link.from, link.to].map { drawing.diagram.boxes[$0].id }
      if let isDirect = overlay?.isDirect(from: ends[0], to: ends[1]) {
        return isDirect ? Style(Style.Role(link.kind), bold: true) : Style(.muted, dim: true)
      }
      let isDimmed = state.look.dimsOthers && link.from != selectedBox && link.to != selectedBox
      let pressure = state.moment[link.channel.map(Edge.End.channel) ?? ends[1]].pressure
      return isDimmed ? Style(.muted, dim: true) : pressure?.style ?? Style(Style.Role(link.kind))
    }
  }

  /// True for everything unless the others are to be dimmed.
  private func isNear(_ box: Int) -> Bool {
    guard state.look.dimsOthers, box != selectedBox else { return true }
    return drawing.diagram.links.contains { link in
      (link.from, link.to) == (box, selectedBox) || (link.to, link.from) == (box, selectedBox)
    }
  }

  // MARK: The legend

  /// Explains what is there, and nothing else.
  private func drawLegend(of tokens: [GraphTokens.Kind], into grid: inout Grid, in area: Rect) {
    if let overlay {
      let place = Point(x: area.x + 1, y: area.y)
      grid.write(overlay.legend, at: place, style: Style(.muted), limit: area.width - 1, glyphs: glyphs)
      return
    }
    var line = StyledLine()
    let kinds: [(Edge.Kind, String)] =
      glyphs == .unicode
      ? [(.rpc, "─"), (.queue, "═"), (.topic, "┄"), (.schedule, "··")]
      : [(.rpc, "--"), (.queue, "=="), (.topic, "~~"), (.schedule, "..")]
    let links = drawing.diagram.links
    for (kind, glyph) in kinds where links.contains(where: { $0.kind == kind }) {
      line.append("\(glyph) \(kind.rawValue)  ", Style(Style.Role(kind)))
    }
    if links.contains(where: \.isOneWay) {
      line.append(glyphs == .unicode ? "▷ one-way  " : ") one-way  ", Style(.muted))
    }
    for token in tokens {
      line.append(String(token.glyph(glyphs)), token.style)
      line.append(" \(token.word)  ", Style(.muted))
    }
    grid.write(line, at: Point(x: area.x + 1, y: area.y), limit: area.width - 1, glyphs: glyphs)
  }
}
