import GraphDrawing
package import Primitives
package import ProgressGraph
package import Screen
package import Stepping

/// Paints one map of a `StackLayout` at a moment of its run.
package struct StackPainter {
  private let layout: StackLayout
  private let map: StackLayout.Map
  private let design: StackedDesign
  @Boxed private var moment: LabMoment
  private let glyphs: GlyphSet
  package var selection: Edge.End?
  /// The nodes of each responsibility boundary, its owner first.
  package var boundaries: [[NodeID]] = []

  package init(_ layout: StackLayout, side: Int, _ design: StackedDesign, at moment: LabMoment, glyphs: GlyphSet) {
    self.layout = layout
    map = layout.maps[side]
    self.design = design
    self.moment = moment
    self.glyphs = glyphs
  }

  /// - Parameter overlay: replaces the state of the run.
  package func draw(into grid: inout Grid, in area: Rect, overlay: OverlayView?) {
    var page = Grid(width: area.width, height: area.height)
    let isBare = layout.shape == .bare
    let faces = map.boxes.map { place, box in
      overlay.map { StackFace($0.mark(of: place), width: box.width - 2, glyphs: glyphs) }
        ?? StackFace(of: place, in: design, at: moment, width: box.width - 2, rows: isBare ? 1 : 2, glyphs: glyphs)
    }
    for ((place, box), face) in zip(map.boxes, faces) where !isBare {
      let corners = design.name(of: place).isChannel ? glyphs.roundCorners : glyphs.corners
      page.drawBorder(of: box, corners: corners, style: face.border, glyphs: glyphs)
    }
    for nodes in boundaries where layout.room.hasBoundaries { drawBoundary(nodes, on: &page) }
    // A shared trunk looks like its last wire, and a call must not pass for a message.
    let wires = map.wires.sorted { $0.link.kind != .rpc && $1.link.kind == .rpc }.map { link, wire in
      (wire, Style(Style.Role(link.kind), bold: overlay?.isDirect(from: link.from, to: link.to) == true))
    }
    Wire.paint(wires, hasPorts: !isBare, on: &page, glyphs: glyphs)
    if overlay == nil { drawMessages(on: &page) }
    for ((place, box), face) in zip(map.boxes, faces) { write(face, of: place, in: box, on: &page) }
    for y in 0..<area.height {
      for x in 0..<area.width { grid[area.x + x, area.y + y] = page[x, y] }
    }
  }

  private func write(_ face: StackFace, of place: Edge.End, in box: Rect, on page: inout Grid) {
    let name = design.name(of: place)
    let role = face.border.role == .muted ? .plain : face.border.role
    let width = page.write(
      name.text, at: Point(x: box.x + 1, y: box.y), style: Style(role, bold: true, reversed: place == selection),
      limit: box.width - 2, glyphs: glyphs)
    if layout.shape == .bare {
      page[box.x, box.y] = Cell(name.isChannel ? "[" : " ", face.border)
      page[box.x + width + 1, box.y] = Cell(name.isChannel ? "]" : " ", face.border)
    }
    for (line, y) in zip(face.lines.prefix(2), box.y + 1..<box.maxY) {
      page.write(line, at: Point(x: box.x + 1, y: y), limit: box.width - 2, glyphs: glyphs)
    }
  }

  /// A bracket with the owner's name, below each run of neighbours that belong to the boundary.
  private func drawBoundary(_ nodes: [NodeID], on page: inout Grid) {
    guard let owner = nodes.first else { return }
    let members = nodes.map(Edge.End.node)
    let style = Style(.accent)
    for row in map.boxes.grouped(by: \.area.y) {
      for run in row.split(whereSeparator: { !members.contains($0.place) }) {
        guard let first = run.first?.area, let last = run.last?.area else { continue }
        let span = Rect(x: first.x, y: first.maxY, width: last.maxX - first.x, height: 1)
        page.fill(span, with: Cell(glyphs.pick("━", "_"), style))
        page[span.x, span.y] = Cell(glyphs.pick("┗", "\\"), style)
        page[span.maxX - 1, span.y] = Cell(glyphs.pick("┛", "/"), style)
        page.write(
          design.graph[owner].name, at: Point(x: span.x + 1, y: span.y), style: style, limit: span.width - 2,
          glyphs: glyphs)
      }
    }
  }

  /// Marks go just before the head, the one cell that a link does not share with others of its source.
  private func drawMessages(on page: inout Grid) {
    for (link, wire) in map.wires {
      guard let cell = wire.route.cells().dropLast().last else { continue }
      let sites: [FaultMark.Site] = [.link(from: link.from, to: link.to), .link(from: link.to, to: link.from)]
      if let flight = moment.inFlight.last(where: { sites.contains(.link(from: $0.from, to: $0.to)) }) {
        let kind: GraphTokens.Kind = flight.isDuplicate ? .duplicate : flight.isReply ? .reply : .request
        page[cell.x, cell.y] = Cell(kind.glyph(glyphs), kind.style)
      } else if let fault = moment.faults.last(where: { sites.contains($0.site) && $0.length == nil }) {
        page.write(fault.sign(glyphs), at: cell, style: fault.style, glyphs: glyphs)
      }
    }
  }
}

extension StackLayout {
  /// Explains the lines that the maps have.
  package func legend(_ glyphs: GlyphSet) -> StyledLine {
    let meanings: [(kind: Edge.Kind, sample: String, meaning: String)] = [
      (.rpc, glyphs.pick("─▶", "->"), "call"), (.queue, glyphs.pick("═▶", "=>"), "queue"),
      (.topic, glyphs.pick("┄▶", "~>"), "topic"), (.schedule, glyphs.pick("·▶", ".>"), "through hidden parts"),
    ]
    let kinds = maps.flatMap(\.wires).map(\.link.kind)
    var line = StyledLine()
    for (kind, sample, meaning) in meanings where kinds.contains(kind) {
      line.append(sample, Style(Style.Role(kind)))
      line.append(" \(meaning)  ", Style(.muted))
    }
    guard room.hasBoundaries else { return line }
    line.append(glyphs.pick("┗┛", "\\/"), Style(.accent))
    line.append(" boundary", Style(.muted))
    return line
  }
}
