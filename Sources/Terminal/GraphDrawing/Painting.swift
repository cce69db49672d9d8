public import ProgressGraph
public import Screen

/// What a box shows at the moment it is painted. Nothing here moves a cell.
public struct Face: Hashable, Sendable {
  /// Below the name; cut to `Drawing.room(of:)`.
  public var lines: [String]
  public var text: Style
  /// By line; one without has that of the text.
  public var lineStyles: [Style] = []
  public var border: Style
  public var isSelected: Bool

  public init(
    lines: [String] = [], text: Style = .plain, border: Style = Style(.muted), isSelected: Bool = false
  ) {
    self.lines = lines
    self.text = text
    self.border = border
    self.isSelected = isSelected
  }
}

extension Drawing {
  /// Paints the part of the drawing that a viewport shows; the viewport is cleared first.
  ///
  /// - Parameters:
  ///   - viewport: where in the grid; nothing is painted outside.
  ///   - scroll: the cell of the drawing that is in the viewport's upper left corner.
  ///   - faces: by box; boxes without one show their steps.
  ///   - linkStyles: by link; without one a link has the style of its kind.
  public func paint(
    into grid: inout Grid, viewport: Rect, scroll: Point = Point(x: 0, y: 0), faces: [Face] = [],
    linkStyles: [Style] = []
  ) {
    let shown = Rect(x: scroll.x, y: scroll.y, width: viewport.width, height: viewport.height)
    let page = page(showing: shown, faces: faces, linkStyles: linkStyles)
    for y in 0..<viewport.height {
      for x in 0..<viewport.width { grid[viewport.x + x, viewport.y + y] = page[x, y] }
    }
  }

  /// A part of the drawing on a grid of its size, which clips all that is painted.
  public func page(showing shown: Rect, faces: [Face] = [], linkStyles: [Style] = []) -> Grid {
    var page = Grid(width: shown.width, height: shown.height)
    let scroll = Point(x: shown.x, y: shown.y)
    paintLines(on: &page, shown: shown, styles: linkStyles)
    for label in labels where shown.contains(row: label.position.y) {
      let style = Style(Style.Role(diagram.links[label.links[0]].kind))
      page.write(label.text, at: label.position - scroll, style: style, limit: label.width, glyphs: glyphs)
    }
    for (box, rect) in boxes.enumerated() where shown.overlaps(rect) {
      paint(box, face: box < faces.count ? faces[box] : restingFace(of: box), on: &page, scroll: scroll)
    }
    if zoom > 0 { paintPorts(on: &page, scroll: scroll, faces: faces) }
    for (row, line) in legend.enumerated() {
      page.write(line, at: Point(x: 0, y: legendRow + row) - scroll, style: Style(.muted), glyphs: glyphs)
    }
    return page
  }

  /// The whole drawing from top to bottom, in pieces that are painted one at a time: thousands of boxes take a hundred
  /// million cells.
  public var strips: [Rect] {
    let rows = max(16, 500_000 / max(1, width))
    return stride(from: 0, to: height, by: rows).map { Rect(x: 0, y: $0, width: width, height: min(rows, height - $0)) }
  }

  /// The whole drawing as lines of text.
  public func text(faces: [Face] = []) -> [String] { strips.flatMap { page(showing: $0, faces: faces).lines() } }

  private func paintLines(on page: inout Grid, shown: Rect, styles: [Style]) {
    var canvas = LineCanvas(area: shown)
    for (link, route) in routes.enumerated() {
      let kind = diagram.links[link].kind
      var style = link < styles.count ? styles[link] : Style(Style.Role(kind))
      // A whole line in reverse is a slab, so only its head shows that.
      style.isReversed = false
      canvas.draw(route, kind, style)
    }
    canvas.paint(on: &page, glyphs: glyphs)
    for (index, route) in routes.enumerated() {
      let link = diagram.links[index]
      let style = index < styles.count ? styles[index] : Style(Style.Role(link.kind))
      let last = route.points[route.points.count - 1]
      page[last.x - shown.x, last.y - shown.y] = Cell(
        Arms.head(route.enters, isOneWay: link.isOneWay, glyphs), style)
    }
  }

  private func restingFace(of box: Int) -> Face {
    Face(lines: lines[box].prefix(max(0, boxes[box].height - 2)).map(\.text))
  }

  private func paint(_ box: Int, face: Face, on page: inout Grid, scroll: Point) {
    var titleStyle = face.text
    if face.isSelected { titleStyle.isReversed = true }
    let (rect, frame) = (boxes[box], BoxGlyphs(diagram.boxes[box].kind, glyphs))
    let corner = Point(x: rect.x, y: rect.y) - scroll
    guard zoom > 0 else {
      for row in 0..<rect.height {
        page[corner.x, corner.y + row] = Cell(row == 0 ? frame.dot : frame.tail, titleStyle)
      }
      return
    }
    frame.paintBorder(Rect(x: corner.x, y: corner.y, width: rect.width, height: rect.height), face, on: &page)
    let room = room(of: box)
    func write(_ text: String, y: Int, _ style: Style) {
      let place = Point(x: room.x, y: y) - scroll
      let width = page.write(text, at: place, style: style, limit: room.width, glyphs: glyphs)
      // The margin also sets a text apart from the border that it stands in.
      guard zoom == 3, width > 0, y == rect.y || y == rect.maxY - 1 else { return }
      (page[place.x - 1, place.y], page[place.x + width, place.y]) = (.blank, .blank)
    }
    titleStyle.isBold = true
    write(title(of: box), y: rect.y, titleStyle)
    for (row, line) in face.lines.prefix(room.height).enumerated() {
      write(line, y: room.y + row, row < face.lineStyles.count ? face.lineStyles[row] : face.text)
    }
  }

  /// The cell of a border where a link leaves shows its kind.
  private func paintPorts(on page: inout Grid, scroll: Point, faces: [Face]) {
    for (link, route) in routes.enumerated() {
      let box = diagram.links[link].from
      let port = route.points[0].stepping(route.leaves.opposite) - scroll
      let border = box < faces.count ? faces[box].border : Face().border
      var glyph = Arms.port(route.leaves, diagram.links[link].kind, glyphs)
      // At a corner, the link continues the top or the bottom border.
      if !isTopDown, route.points[0].y == boxes[box].y { glyph = Arms.port(.down, .rpc, glyphs) }
      if !isTopDown, route.points[0].y == boxes[box].maxY - 1 { glyph = Arms.port(.up, .rpc, glyphs) }
      page[port.x, port.y] = Cell(glyph, border)
    }
  }
}

/// The characters of a box: channels have round corners, so that they are told from nodes without colour.
private struct BoxGlyphs {
  let dot, tail: Unicode.Scalar
  let corners: GlyphSet.Corners
  let glyphs: GlyphSet

  init(_ kind: Diagram.Box.Kind, _ set: GlyphSet) {
    let isChannel =
      switch kind {
      case .channel: true
      case .node, .group: false
      }
    dot = isChannel ? set.pick("○", "o") : set.pick("●", "O")
    tail = set.pick("┃", "I")
    corners = isChannel ? set.roundCorners : set.corners
    glyphs = set
  }

  func paintBorder(_ rect: Rect, _ face: Face, on page: inout Grid) {
    var style = face.border
    // A colour that tells something stays.
    if face.isSelected { style = Style(style.role == .muted ? .selection : style.role, bold: true) }
    page.drawBorder(of: rect, corners: corners, style: style, glyphs: glyphs)
  }
}

extension Style.Role {
  public init(_ kind: Edge.Kind) {
    switch kind {
    case .rpc: self = .rpc
    case .queue: self = .queue
    case .topic: self = .topic
    case .schedule: self = .muted
    }
  }
}

extension Rect {
  fileprivate func contains(row: Int) -> Bool { row >= y && row < maxY }
  fileprivate func overlaps(_ other: Rect) -> Bool {
    other.x < maxX && other.maxX > x && other.y < maxY && other.maxY > y
  }
}
