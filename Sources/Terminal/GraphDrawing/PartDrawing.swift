import Screen

/// One connected part with all positions, its upper left corner at 0,0.
struct PartDrawing {
  private(set) var boxes: [(box: Int, rect: Rect)] = []
  private(set) var routes: [(link: Int, route: Route)] = []
  private(set) var labels: [Drawing.Label] = []
  var width: Int { place.width }
  var height: Int { place.height }

  private let part: Part
  private let nets: [Net]
  private let sockets: Sockets
  private let place: Placement

  init(_ part: Part, arrangement: Arrangement, texts: Labels, detail: Detail) {
    self.part = part
    nets = arrangement.nets
    sockets = Sockets(part, nets: nets, diagram: arrangement.diagram, detail: detail)
    let widths = part.gaps.map { wires in
      wires.filter { part.items[$0.left].box != nil }
        .map { TextWidth.of(texts.shown[$0.net], glyphs: detail.glyphs) }.reduce(
          wires.isEmpty ? 0 : detail.leastLabel, max)
    }
    let wide = Placement(
      part, bands: Bands(columns: part.columns.count), sockets: sockets, labels: widths, detail: detail)
    if let widest = detail.widest, wide.width > widest, let bands = Bands(wide.columns, within: widest) {
      place = Placement(part, bands: bands, sockets: sockets, labels: widths, detail: detail)
    } else {
      place = wide
    }
    placeBoxes()
    placeRoutes()
    placeLabels(texts: texts, detail: detail)
  }

  private mutating func placeBoxes() {
    for (index, item) in part.items.enumerated() {
      guard let box = item.box else { continue }
      let frame = sockets.frames[index]
      boxes.append(
        (
          box,
          Rect(
            x: place.columnX[item.column], y: place.top[index] + frame.above, width: place.columnWidth[item.column],
            height: frame.height)
        ))
    }
  }

  private mutating func placeRoutes() {
    var wiresOfNet: [Int: [(gap: Int, wire: Int)]] = [:]
    for (gap, wires) in part.gaps.enumerated() {
      for (index, wire) in wires.enumerated() { wiresOfNet[wire.net, default: []].append((gap, index)) }
    }
    // In the order of the wires, so that nothing depends on the order of a dictionary.
    for (gap, wires) in part.gaps.enumerated() {
      for wire in wires where part.items[wire.left].box != nil {
        let own = wiresOfNet[wire.net] ?? []
        if nets[wire.net].isLoop {
          routes.append((nets[wire.net].links[0], loop(own[0])))
          continue
        }
        for (position, link) in nets[wire.net].links.enumerated() {
          let box = nets[wire.net].targets[position]
          routes.append((link, route(to: box, from: gap, along: own, isTurned: nets[wire.net].isTurned)))
        }
      }
    }
  }

  private func loop(_ wire: (gap: Int, wire: Int)) -> Route {
    let row = place.left(wire.gap, wire.wire)
    let start = Point(x: place.columnX[wire.gap] + place.columnWidth[wire.gap], y: row)
    var x = place.laneX[wire.gap]
    if case .riser(let lane) = place.gaps[wire.gap].ways[wire.wire][0] { x += lane }
    return Route(
      [start, Point(x: x, y: row), Point(x: x, y: row + 1), Point(x: start.x, y: row + 1)], leaves: .right)
  }

  /// From the left end of a net to one of its boxes, turned round where the link runs the other way.
  private func route(to box: Int, from first: Int, along wires: [(gap: Int, wire: Int)], isTurned: Bool) -> Route {
    var points: [Point] = []
    var start = Direction.right
    var end = Direction.left
    for (gap, wire) in wires {
      let item = part.gaps[gap][wire]
      if gap == first { start = leave(item.left, sockets.left[gap][wire], into: &points) }
      let arrived = item.right.firstIndex { part.items[$0].box == box }
      guard let target = arrived ?? item.right.firstIndex(where: { part.items[$0].box == nil }) else { break }
      points += place.corners(gap, wire, target)
      if arrived != nil {
        end = arrive(item.right[target], sockets.right[gap][wire][target], into: &points)
        break
      }
    }
    return isTurned ? Route(points.reversed(), leaves: end) : Route(points, leaves: start)
  }

  /// The cells from a box to the row of its wire; returns the side of the box.
  private func leave(_ item: Int, _ socket: Socket, into points: inout [Point]) -> Direction {
    let column = part.items[item].column
    let frame = sockets.frames[item]
    let right = place.columnX[column] + place.columnWidth[column]
    let row = place.top[item] + socket.row
    switch socket.side {
    case .right, .left, .passing:
      points.append(Point(x: right, y: row))
      return .right
    case .top:
      points.append(Point(x: right + socket.column, y: place.top[item] + frame.above - 1))
      points.append(Point(x: right + socket.column, y: row))
      return .up
    case .bottom:
      points.append(Point(x: right + socket.column, y: place.top[item] + frame.above + frame.height))
      points.append(Point(x: right + socket.column, y: row))
      return .down
    }
  }

  /// The cells from the row of a wire to a box; returns the side of the box.
  private func arrive(_ item: Int, _ socket: Socket, into points: inout [Point]) -> Direction {
    let x = place.columnX[part.items[item].column]
    let row = place.top[item] + socket.row
    switch socket.side {
    case .left, .right, .passing, .bottom:
      points.append(Point(x: x - 1, y: row))
      return .left
    case .top:
      points.append(Point(x: x + socket.column, y: row))
      points.append(Point(x: x + socket.column, y: place.top[item] + sockets.frames[item].above - 1))
      return .up
    }
  }

  private mutating func placeLabels(texts: Labels, detail: Detail) {
    for (gap, wires) in part.gaps.enumerated() {
      for (index, wire) in wires.enumerated() where part.items[wire.left].box != nil {
        let text = texts.shown[wire.net]
        if text.isEmpty { continue }
        let start = Point(x: place.columnX[gap] + place.columnWidth[gap] + 1, y: place.left(gap, index))
        labels.append(
          Drawing.Label(
            links: nets[wire.net].links, text: text, position: start,
            width: TextWidth.of(text, glyphs: detail.glyphs)))
      }
    }
  }
}
