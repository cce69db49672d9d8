public import Screen

/// A diagram with all positions, in cells from its upper left corner. Painting it needs no more decisions.
public struct Drawing: Equatable, Sendable {
  /// A text on a line of its own links; it replaces cells of that line.
  public struct Label: Hashable, Sendable {
    /// One link, or all links of a trunk.
    public var links: [Int]
    /// As painted: whole, cut, or the number of a legend line.
    public var text: String
    public var position: Point
    public var width: Int
  }

  /// Where a link leaves the side of its box.
  public struct Exit: Hashable, Sendable {
    /// In the room of the box; -1 is its top border.
    public let row: Int
    /// As in `Diagram.Link`.
    public let step: Int?
  }

  public let diagram: Diagram
  /// 0...3.
  public let zoom: Int
  public let glyphs: GlyphSet
  public let width: Int
  public let height: Int
  /// By box.
  public let boxes: [Rect]
  /// By box: what it shows of the design, one line a row below its name.
  public let lines: [[BoxLine]]
  /// True if links run from top to bottom instead of from left to right.
  public let isTopDown: Bool
  /// False if the labels of links were left out.
  public let hasLabels: Bool
  /// By link.
  public let routes: [Route]
  /// By box; empty if links run from top to bottom.
  public let exits: [[Exit]]
  /// Each label of the diagram once per link or trunk; none at zoom 0.
  public let labels: [Label]
  /// The labels that only have a number in the drawing: painted below it, one a row.
  public let legend: [String]

  /// - Parameter zoom: 0 dots, 1 names and states, 2 steps in short form, 3 steps in full.
  public init(_ arrangement: Arrangement, zoom: Int, glyphs: GlyphSet) {
    self.init(arrangement, Detail(zoom: zoom, glyphs: glyphs))
  }

  init(_ arrangement: Arrangement, _ detail: Detail) {
    let texts = Labels(arrangement.nets, diagram: arrangement.diagram, detail: detail)
    let parts = arrangement.parts(for: detail).map {
      PartDrawing($0, arrangement: arrangement, texts: texts, detail: detail)
    }
    let sheet = Sheet(parts.map { ($0.width, $0.height) }, detail: detail)
    var boxes = Array(repeating: Rect(x: 0, y: 0, width: 0, height: 0), count: arrangement.diagram.boxes.count)
    var routes = Array(repeating: Route?.none, count: arrangement.diagram.links.count)
    var labels: [Label] = []
    for (part, origin) in zip(parts, sheet.origins) {
      for (box, rect) in part.boxes {
        boxes[box] = Rect(x: rect.x + origin.x, y: rect.y + origin.y, width: rect.width, height: rect.height)
      }
      for (link, route) in part.routes { routes[link] = route.moved(byX: origin.x, y: origin.y) }
      for var label in part.labels {
        label.position.x += origin.x
        label.position.y += origin.y
        labels.append(label)
      }
    }
    diagram = arrangement.diagram
    zoom = detail.zoom
    glyphs = detail.glyphs
    self.boxes = boxes
    lines = zip(arrangement.diagram.boxes, boxes).map { box, rect in
      detail.lines(of: box).map {
        $0.fitted(to: rect.width - 2 * detail.margin - BoxLine.gutter, glyphs: detail.glyphs)
      }
    }
    (isTopDown, hasLabels) = (detail.isTopDown, detail.labelLimit > 0)
    self.routes = routes.compactMap { $0 }
    precondition(self.routes.count == diagram.links.count, "a link without a route")
    var exits = Array(repeating: [Exit](), count: boxes.count)
    for (link, route) in zip(diagram.links, self.routes) where !detail.isTopDown {
      exits[link.from].append(Exit(row: route.points[0].y - boxes[link.from].y - 1, step: link.step))
    }
    self.exits = exits
    self.labels = labels
    legend = texts.legend
    width = max(sheet.width, legend.map { TextWidth.of($0, glyphs: detail.glyphs) }.max() ?? 0)
    height = sheet.height + legend.count
  }

  /// The row of the first legend line.
  var legendRow: Int { height - legend.count }

  /// Where the name of a box begins, in its top border.
  public func titlePlace(in box: Rect) -> Point { Point(x: box.x + (zoom == 0 ? 0 : margin), y: box.y) }

  /// The cells of a box in which the lines of its `Face` are written; empty for a dot. The last row is the bottom
  /// border, unless links leave through it.
  public func room(of box: Int) -> Rect {
    let rect = boxes[box]
    let rows = zoom == 0 ? 0 : rect.height - (isTopDown ? 2 : 1)
    return Rect(x: rect.x + margin, y: rect.y + 1, width: rect.width - 2 * margin, height: rows)
  }

  /// The name of a box as its top border shows it. The number of instances goes before the name is cut.
  public func title(of box: Int) -> String {
    let (heading, width) = (diagram.boxes[box].heading, min(Detail.longestText, room(of: box).width))
    let fits = TextWidth.of(heading, glyphs: glyphs) + diagram.boxes[box].numbersWidth <= width
    return fits ? heading : TextWidth.cut(diagram.boxes[box].title, to: width, glyphs: glyphs)
  }

  private var margin: Int { Detail(zoom: zoom, glyphs: glyphs).margin }

  /// The box that contains a point, nil beside them all.
  public func box(at point: Point) -> Int? { boxes.firstIndex { $0.contains(point) } }

  /// The link whose line passes through a point, nil where there is none. Of two that cross, the first.
  public func link(at point: Point) -> Int? {
    routes.indices.first { passes($0, through: point) }
  }

  public func passes(_ link: Int, through point: Point) -> Bool {
    zip(routes[link].points, routes[link].points.dropFirst()).contains { start, end in
      point.x >= min(start.x, end.x) && point.x <= max(start.x, end.x) && point.y >= min(start.y, end.y)
        && point.y <= max(start.y, end.y)
    }
  }

  /// The cells of a link that show its line and its head, in order, and no label: for what travels along it. All cells
  /// where there are no such.
  public func lineCells(of link: Int) -> [Point] {
    let cells = routes[link].cells()
    let free = cells.filter { cell in
      !labels.contains { $0.position.y == cell.y && ($0.position.x..<$0.position.x + $0.width).contains(cell.x) }
    }
    return free.isEmpty ? cells : free
  }

  /// The nearest box in a direction: the least distance along it, with distance across counted double. Rows count
  /// double, because a cell is about twice as high as wide. Nil where nothing lies that way.
  public func box(_ direction: Direction, of box: Int) -> Int? {
    let start = centre(of: box)
    var best: (cost: Int, box: Int)?
    for other in boxes.indices where other != box {
      let end = centre(of: other)
      let (along, across) =
        switch direction {
        case .up: (start.y - end.y, abs(start.x - end.x))
        case .down: (end.y - start.y, abs(start.x - end.x))
        case .left: (start.x - end.x, abs(start.y - end.y))
        case .right: (end.x - start.x, abs(start.y - end.y))
        }
      let cost = along + 2 * across
      if along > 0, cost < best?.cost ?? .max { best = (cost, other) }
    }
    return best?.box
  }

  /// In half columns and, for rows, doubled again: distances compare as they look.
  private func centre(of box: Int) -> Point {
    let rect = boxes[box]
    return Point(x: 2 * rect.x + rect.width, y: 4 * rect.y + 2 * rect.height)
  }
}
