package import GraphDrawing
import LabEngine
import Primitives
import ProgressGraph
import Results
package import Screen
import Stepping
import Text
import Tracing

/// The graph as a drawing, with the state of each box and the messages on their way.
package struct GraphPane {
  private let state: GraphState
  private let drawing: Drawing
  private let glyphs: GlyphSet
  /// Nil where the boxes tell their state.
  private let overlay: OverlayView?
  /// Places of which there may be something to say although they are out of sight. For look-up.
  private let troubled: Set<Edge.End>
  private let selectedBox: Int?
  private let path: StoryPath
  private let faults: [LinkFault]

  package init(_ state: GraphState, drawing: Drawing) {
    self.state = state
    overlay = state.overlay
    self.drawing = drawing
    glyphs = state.glyphs
    troubled = state.moment.troubledPlaces
    selectedBox = state.scene.box(of: state.selection)
    (path, faults) = (StoryPath(state), state.linkFaults)
  }

  package func draw(into grid: inout Grid, in area: Rect) {
    let (below, space) = area.cut(bottom: 1)
    let canvas = GraphCanvas(drawing: drawing, area: space, pan: state.look.pan)
    let stories = drawing.boxes.indices.map { box -> PlaceStory? in
      let (places, queues) = (state.scene.places(in: box), drawing.diagram.boxes[box].deadLetters)
      guard canvas.shows(drawing.boxes[box]) || places.contains(where: troubled.contains) else { return nil }
      return PlaceStory(of: places, parkingIn: queues, in: state)
    }
    let texts = stories.enumerated().map { box, story in
      overlay == nil && canvas.shows(drawing.boxes[box]) ? story.map { BoxText(of: box, in: drawing, $0, state) } : nil
    }
    let faces = stories.indices.map { face(of: $0, stories[$0], texts[$0]) }
    drawing.paint(into: &grid, viewport: canvas.viewport, scroll: canvas.scroll, faces: faces, linkStyles: linkStyles)
    BoundaryOutlines(state, drawing: drawing, canvas: canvas).draw(into: &grid, in: space)
    markDots(into: &grid, on: canvas)
    markEdits(into: &grid, on: canvas)
    var marks = GraphMarks(state: state, drawing: drawing, canvas: canvas, space: space)
    let tokens = GraphTokens(state, drawing: drawing)
    tokens.draw(into: &grid, on: canvas)
    for fault in faults { marks.mark(fault, into: &grid) }
    if overlay == nil { mark(stories, texts, with: &marks, into: &grid) }
    numberPath(with: marks, into: &grid)
    canvas.markRest(of: drawing, in: space, into: &grid, glyphs: glyphs)
    if state.look.hasMap {
      GraphMap(drawing: drawing, canvas: canvas, selected: selectedBox, glyphs: glyphs).draw(into: &grid)
    }
    let rest = OutOfSight.notes(of: drawing, on: canvas) { stories[$0]?.alarms.isEmpty == false }
    let (right, left) = below.cut(right: min(below.width, TextWidth.of(rest.text, glyphs: glyphs)))
    guard !below.isEmpty else { return }
    drawLegend(of: tokens, behind: marks.unplaced, into: &grid, in: left)
    grid.write(rest, at: Point(x: right.x, y: right.y), limit: right.width, glyphs: glyphs)
  }

  private func mark(_ stories: [PlaceStory?], _ texts: [BoxText?], with marks: inout GraphMarks, into grid: inout Grid)
  {
    for case (let box, let story?) in stories.enumerated() {
      marks.mark(box: box, story, alarms: texts[box]?.unplaced ?? story.alarms, into: &grid)
    }
    for (link, channel) in channelLinks {
      let story = PlaceStory(of: [.channel(channel)], in: state)
      marks.mark(link: link, of: channel, story, into: &grid)
    }
  }

  private func numberPath(with marks: GraphMarks, into grid: inout Grid) {
    guard !state.path.isEmpty else { return }
    for box in drawing.boxes.indices {
      let numbers = path.numbers(at: state.scene.places(in: box), besides: drawing.diagram.boxes[box])
      if !numbers.isEmpty { marks.number(box: box, numbers, into: &grid) }
      marks.numberSteps(of: box, into: &grid)
    }
    for (link, channel) in channelLinks {
      let numbers = path.numbers(at: [.channel(channel)])
      if !numbers.isEmpty { marks.number(link: link, numbers, into: &grid) }
    }
  }

  /// The channels that have no box, each with its first link.
  private var channelLinks: [(link: Int, channel: ChannelID)] {
    var seen: Set<ChannelID> = []
    return drawing.diagram.links.enumerated().compactMap { position, link in
      link.channel.flatMap { seen.insert($0).inserted ? (position, $0) : nil }
    }
  }

  // MARK: Boxes and links

  private func face(of box: Int, _ story: PlaceStory?, _ text: BoxText?) -> Face {
    guard let story else { return Face() }
    let place = drawing.diagram.boxes[box].id
    if let overlay { return overlay.face(of: place, width: drawing.room(of: box).width) }
    let isNear = isNear(box)
    let tone = isNear ? story.alarms.first?.style ?? state.moment[place].pressure?.style : Style(.muted, dim: true)
    let rows = text?.rows ?? []
    var face = Face(
      lines: rows.map { $0?.text ?? "" }, text: tone ?? .plain,
      border: tone ?? Style(story.isWorking ? .accent : .muted), isSelected: box == selectedBox)
    if isNear { face.lineStyles = rows.map { $0?.style ?? .plain } }
    return face
  }

  /// A dot has no room for its state, so a glyph replaces it: colour alone must not be the signal.
  private func markDots(into grid: inout Grid, on canvas: GraphCanvas) {
    guard drawing.zoom == 0 else { return }
    for (box, area) in zip(drawing.diagram.boxes, drawing.boxes) {
      let corner = Point(x: area.x, y: area.y)
      if let mark = overlay?.mark(of: box.id), let glyph = mark.glyph.unicodeScalars.first {
        canvas.put(glyph, at: corner, mark.style, into: &grid)
      } else if let pressure = state.moment[box.id].pressure, let mark = pressure.mark(glyphs),
        let style = pressure.style
      {
        canvas.put(mark, at: corner, style, into: &grid)
      }
    }
  }

  private func markEdits(into grid: inout Grid, on canvas: GraphCanvas) {
    for box in state.edited.compactMap(state.scene.box) where drawing.boxes.indices.contains(box) {
      canvas.put("+", at: Point(x: drawing.boxes[box].x, y: drawing.boxes[box].y), Self.editStyle, into: &grid)
    }
  }

  private static let editStyle = Style(.good, bold: true)

  private var linkStyles: [Style] {
    let edge = state.selectedEdge.map { state.scene.links(of: $0) } ?? []
    let (boxes, links) = (drawing.diagram.boxes, drawing.diagram.links)
    return links.indices.map { position in
      let link = links[position]
      let isSelected =
        state.selectedEdge == nil
        ? link.channel.map { .channel($0) == state.selection } ?? false : edge.contains(position)
      if isSelected { return Style(.selection, bold: true, reversed: true) }
      if faults.contains(where: { $0.isCut && $0.link == position }) { return Style(.bad, bold: true) }
      if overlay == nil, !state.path.isEmpty {
        return path.isLit[position] ? Style(.accent, bold: true) : Style(.muted, dim: true)
      }
      if let isDirect = overlay?.isDirect(from: boxes[link.from].id, to: boxes[link.to].id) {
        return isDirect ? Style(Style.Role(link.kind), bold: true) : Style(.muted, dim: true)
      }
      if let channel = link.channel, state.edited.contains(.channel(channel)) { return Self.editStyle }
      let isDimmed = state.look.dimsOthers && link.from != selectedBox && link.to != selectedBox
      if let channel = link.channel, troubled.contains(.channel(channel)),
        let alarm = PlaceStory(of: [.channel(channel)], in: state).alarms.first
      {
        return alarm.style
      }
      let pressure = state.moment[link.channel.map(Edge.End.channel) ?? boxes[link.to].id].pressure
      return isDimmed ? Style(.muted, dim: true) : pressure?.style ?? Style(Style.Role(link.kind))
    }
  }

  /// True for everything unless the others are to be dimmed.
  private func isNear(_ box: Int) -> Bool {
    if !state.path.isEmpty, box != selectedBox { return path.boxes.contains(box) }
    guard state.look.dimsOthers, box != selectedBox else { return true }
    return drawing.diagram.links.contains { link in
      (link.from, link.to) == (box, selectedBox) || (link.to, link.from) == (box, selectedBox)
    }
  }

  // MARK: The legend

  /// Explains what is there, and nothing else.
  private func drawLegend(
    of tokens: GraphTokens, behind alarms: [StyledLine.Piece], into grid: inout Grid, in area: Rect
  ) {
    if let overlay { return grid.write(note: overlay.legend, in: area, glyphs: glyphs) }
    var line = StyledLine(pieces: (alarms + tokens.losses + hiddenWork).map { .init($0.text + "   ", $0.style) })
    line.pieces += sharedRows
    line.pieces += rowStates(within: area.width - 1 - TextWidth.of(line.text, glyphs: glyphs)).pieces
    if !state.boundaries.isEmpty {
      line.append("\(BoundaryOutlines.stroke(glyphs)) responsibility boundary  ", Style(.good))
    }
    if !state.edited.isEmpty { line.append("+ edited  ", Self.editStyle) }
    if drawing.diagram.links.contains(where: \.isShortcut) {
      line.append("\(glyphs.pick("··", "..") as String) through others  ", Style(.muted))
    }
    if showsRecords { line.append("\(glyphs.stored) message  ", Style(.accent)) }
    for mark in usedMarks {
      line.append("\(mark.glyph(glyphs)) \(mark.rawValue)  ", Style(mark.style.role))
    }
    let kinds: [(Edge.Kind, String)] =
      glyphs == .unicode
      ? [(.rpc, "─"), (.queue, "═"), (.topic, "┄"), (.schedule, "··")]
      : [(.rpc, "--"), (.queue, "=="), (.topic, "~~"), (.schedule, "..")]
    let links = drawing.diagram.links
    for (kind, glyph) in kinds where links.contains(where: { $0.kind == kind && $0.isEdge }) {
      line.append("\(glyph) \(kind == .rpc ? "call" : kind.rawValue)  ", Style(Style.Role(kind)))
    }
    if links.contains(where: \.isOneWay) {
      line.append(glyphs == .unicode ? "▷ one-way  " : ") one-way  ", Style(.muted))
    }
    for token in tokens.kinds {
      line.append("\(token.glyph(glyphs)) \(token.rawValue)  ", Style(token.style.role))
    }
    for hint in stepHints where TextWidth.of(line.text + hint, glyphs: glyphs) < area.width {
      line.append(hint + "  ", Style(.muted))
    }
    // Whole entries go, from the end: `?` has them all.
    while line.pieces.count > 1, TextWidth.of(line.text, glyphs: glyphs) >= area.width { line.pieces.removeLast() }
    grid.write(line, at: Point(x: area.x + 1, y: area.y), limit: area.width - 1, glyphs: glyphs)
  }

  /// Names the rows at which nodes meet, since a link may have no room for its label.
  private var sharedRows: [StyledLine.Piece] {
    let names = drawing.diagram.links.filter(\.isSharedRow).map(\.label).withoutRepeats
    guard !names.isEmpty else { return [] }
    let words = "\(glyphs.pick("··", "..") as String) meet at \(enumerated(names, limit: 2))   "
    return [.init(words, Style(Style.Role(Edge.Kind.schedule)))]
  }

  /// The states of the declared rows with the current ones marked, or only those where all would not fit.
  private func rowStates(within width: Int) -> StyledLine {
    func line(showsAll: Bool) -> StyledLine {
      var line = StyledLine(pieces: [])
      for row in state.legendRows {
        let owner = row.owner.flatMap { showsAll ? " in \(state.graph[$0].name)" : nil } ?? ""
        line.append("\(row.name)\(owner):", .plain)
        for name in showsAll ? row.states : [row.current] {
          let isCurrent = name == row.current
          line.append(isCurrent ? " [\(name)]" : " \(name)", isCurrent ? Style(.accent, bold: true) : Style(.muted))
        }
        line.append((showsAll ? row.suffix : "") + row.remark + "   ", Style(.muted))
      }
      return line
    }
    let full = line(showsAll: true)
    return TextWidth.of(full.text, glyphs: glyphs) <= width ? full : line(showsAll: false)
  }

  /// Names a place that is busy outside of a story's part of the map, so that playback does not seem to stand still.
  private var hiddenWork: [StyledLine.Piece] {
    guard state.scene.followsStory, let spinner = state.spinner else { return [] }
    let moment = state.moment
    let places = state.graph.nodeIDs.map(Edge.End.node) + state.graph.channelIDs.map(Edge.End.channel)
    var busy = places.filter { moment[$0].inHand > 0 }
    busy += moment.inFlight.flatMap { [$0.to, $0.from] }
    busy += moment.logs.filter(\.isReplicating).compactMap(\.place)
    guard let place = busy.first(where: { state.scene.box(of: $0) == nil }) else { return [] }
    return [.init("\(spinner) \(state.graph.name(of: place)) is working", Style(.muted))]
  }

  private var showsRecords: Bool {
    drawing.zoom > 0
      && drawing.diagram.boxes.contains { box in
        if case .channel(let channel) = box.id { state.gauge(of: channel) != nil } else { false }
      }
  }

  private var usedMarks: [StepMark] {
    guard let request = state.request, drawing.zoom > 0 else { return [] }
    let ofRows = state.rows.filter { $0.owner != nil }.map { RowWords(row: $0, glyphs: glyphs).mark }
    return StepMark.allCases.filter { mark in
      ofRows.contains(mark) || mark != .notReached && state.graph.stepIDs.contains { request.marks[$0] == mark }
    }
  }

  /// What the short form of steps leaves unsaid.
  private var stepHints: [String] {
    guard drawing.zoom == 2 else { return [] }
    let boxes = drawing.diagram.boxes
    let usual = boxes.lazy.flatMap(\.steps).first { $0.kind == .call && $0.isUsual && !$0.policy.isEmpty }
    let sends = boxes.contains { $0.steps.contains { $0.kind == .message } }
    return [
      usual.map { "\(glyphs.pick("→", ">") as String) call (default: \($0.policy), no retry)" },
      sends ? "\(glyphs.pick("»", ">>") as String) send" : nil,
    ].compactMap { $0 }
  }
}
