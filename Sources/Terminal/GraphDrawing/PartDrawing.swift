import Screen

/// One connected part with all positions, its upper left corner at 0,0.
struct PartDrawing {
  private(set) var boxes: [(box: Int, rect: Rect)] = []
  private(set) var routes: [(link: Int, route: Route)] = []
  private(set) var labels: [Drawing.Label] = []
  var width: Int { lineBreak?.width ?? (isTopDown ? place.height : place.width) }
  var height: Int { lineBreak?.height ?? (isTopDown ? place.width : place.height) }

  private let part: Part
  private let nets: [Net]
  private let sockets: Sockets
  private let place: Placement
  private let isTopDown: Bool
  private var lineBreak: LineBreak?

  init(_ part: Part, arrangement: Arrangement, texts: Labels, detail: Detail) {
    self.part = part
    nets = arrangement.nets
    sockets = Sockets(part, nets: nets, diagram: arrangement.diagram, detail: detail)
    let widths = part.gaps.map { wires in
      wires.filter { part.items[$0.left].box != nil }
        .map { detail.width(texts.shown[$0.net]) }.max() ?? 0
    }
    place = Placement(part, nets: nets, sockets: sockets, labels: widths, detail: detail)
    isTopDown = detail.isTopDown
    placeBoxes()
    placeRoutes()
    placeLabels(texts: texts, detail: detail)
    if detail.savings.contains(.wrapped), let space = detail.space, width > space.width {
      wrap(within: space, padding: arrangement.diagram.boxes.contains(where: \.isOutlined) ? 1 : 0)
    }
  }

  /// Takes the break with the fewest crossing links, and of those the last.
  private mutating func wrap(within space: (width: Int, height: Int), padding: Int) {
    let corners =
      boxes.flatMap { [Point(x: $0.rect.x, y: $0.rect.y), Point(x: $0.rect.x, y: $0.rect.maxY - 1)] }
      + routes.flatMap(\.route.points)
    let gaps = part.gaps.indices.dropLast().filter { gap in
      part.gaps[gap].count <= LineBreak.mostCrossings && !part.gaps[gap].contains { nets[$0.net].isLoop }
    }
    let breaks = gaps.sorted { (part.gaps[$0].count, $1) < (part.gaps[$1].count, $0) }.map { gap in
      LineBreak(
        at: place.columnX[gap] + place.columnWidth[gap], crossings: part.gaps[gap].indices.map { place.left(gap, $0) },
        corners: corners, partWidth: place.width, padding: padding)
    }
    guard let chosen = breaks.first(where: { $0.width <= space.width && $0.height <= space.height }) else { return }
    lineBreak = chosen
    boxes = boxes.map { box, rect in
      let corner = chosen.moved(Point(x: rect.x, y: rect.y))
      return (box, Rect(x: corner.x, y: corner.y, width: rect.width, height: rect.height))
    }
    routes = routes.map { ($0.link, chosen.moved($0.route)) }
    for label in labels.indices { labels[label].position = chosen.moved(labels[label].position) }
  }

  private mutating func placeBoxes() {
    for (index, item) in part.items.enumerated() {
      guard let box = item.box else { continue }
      let (x, y) = (place.columnX[item.column], place.top[index])
      let (width, rows) = (place.columnWidth[item.column], sockets.frames[index].rows)
      boxes.append(
        (box, isTopDown ? Rect(x: y, y: x, width: rows, height: width) : Rect(x: x, y: y, width: width, height: rows)))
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
    let points = [start, Point(x: x, y: row), Point(x: x, y: row + 1), Point(x: start.x, y: row + 1)]
    return route(through: points, isTurned: false)
  }

  /// From the left end of a net to one of its boxes, turned round where the link runs the other way.
  private func route(to box: Int, from first: Int, along wires: [(gap: Int, wire: Int)], isTurned: Bool) -> Route {
    var points: [Point] = []
    for (gap, wire) in wires {
      let item = part.gaps[gap][wire]
      if gap == first { points.append(Point(x: place.columnX[gap] + place.columnWidth[gap], y: place.left(gap, wire))) }
      let arrived = item.right.firstIndex { part.items[$0].box == box }
      guard let target = arrived ?? item.right.firstIndex(where: { part.items[$0].box == nil }) else { break }
      points += place.corners(gap, wire, target)
      if arrived != nil {
        points.append(Point(x: place.columnX[gap + 1] - 1, y: place.right(gap, wire, target)))
        break
      }
    }
    return route(through: points, isTurned: isTurned)
  }

  private func route(through points: [Point], isTurned: Bool) -> Route {
    let points = isTopDown ? points.map { Point(x: $0.y, y: $0.x) } : points
    let side: Direction = isTopDown ? .down : .right
    return isTurned ? Route(points.reversed(), leaves: side.opposite) : Route(points, leaves: side)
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
