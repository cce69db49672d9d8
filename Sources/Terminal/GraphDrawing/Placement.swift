import Screen

/// Where the columns, the boxes and the lanes of one part are, its upper left corner at 0,0.
struct Placement {
  let part: Part
  let sockets: Sockets
  let bands: Bands
  /// By item, `above` of its frame included.
  private(set) var top: [Int]
  private(set) var width = 0
  private(set) var height = 0
  /// By column: the left edge of its boxes, and how wide they are.
  private(set) var columnX: [Int] = []
  private(set) var columnWidth: [Int] = []
  /// By gap; its rows count from `bandY`.
  private(set) var gaps: [GapRouting] = []
  /// By gap: where the lanes begin.
  private(set) var laneX: [Int] = []
  /// By gap; empty for one that is not cut.
  private var turns: [Turn] = []
  /// By band: its first row, and the first one below its items.
  private var bandY: [Int] = []
  private var bandEnd: [Int] = []

  init(_ part: Part, bands: Bands, sockets: Sockets, labels: [Int], detail: Detail) {
    self.part = part
    self.sockets = sockets
    self.bands = bands
    let coordinates = Coordinates(part, bands: bands, sockets: sockets, detail: detail)
    top = coordinates.top
    for (band, columns) in bands.ranges.enumerated() {
      var height = coordinates.heights[band]
      for gap in columns { route(gap, height: &height) }
      bandY.append(self.height)
      bandEnd.append(self.height + height)
      self.height += height + (turns.last?.count ?? 0)
      // ASCII has one character for the corner of a box and for a line that leaves it: no line may turn just above.
      if band < bands.ranges.count - 1, detail.glyphs == .ascii, detail.borderRows > 0 { self.height += 1 }
    }
    for item in top.indices { top[item] += bandY[bands.band[part.items[item].column]] }
    placeColumns(labels: labels, detail: detail)
  }

  private mutating func route(_ gap: Int, height: inout Int) {
    let wires = part.gaps[gap]
    let turn = bands.isCut(gap) ? Turn(wires.indices.map { wires[$0].right.isEmpty ? nil : left(gap, $0) }) : Turn()
    let requests = wires.indices.map { wire in
      let left = left(gap, wire)
      if wires[wire].right.isEmpty { return GapRouting.Request(left: [left, left + 1], right: []) }
      if bands.isCut(gap) { return GapRouting.Request(left: [left], right: [height + turn.place[wire]]) }
      return GapRouting.Request(left: [left], right: wires[wire].right.indices.map { right(gap, wire, $0) })
    }
    gaps.append(GapRouting(requests, height: height))
    turns.append(turn)
    height = max(height, gaps[gap].height)
  }

  /// - Parameter labels: by gap, the widest one.
  private mutating func placeColumns(labels: [Int], detail: Detail) {
    // All bands begin at the same column, right of the widest margin.
    let margin = turns.map { $0.count == 0 ? 0 : $0.count + 1 }.max() ?? 0
    for columns in bands.ranges {
      var x = margin
      for column in columns {
        columnX.append(x)
        columnWidth.append(part.columns[column].map { sockets.frames[$0].leastWidth }.max() ?? 0)
        x += columnWidth[column]
        // One cell of line before the label and one behind it.
        laneX.append(x + 1 + (labels[column] > 0 ? labels[column] + 1 : 0))
        let isLast = column == columns.upperBound - 1
        if !isLast || !part.gaps[column].isEmpty {
          let lanes = laneX[column] - x + gaps[column].laneCount
          x += isLast ? lanes : max(detail.zoom == 0 ? 2 : 3, lanes + 1)
        }
      }
      width = max(width, x)
    }
  }

  // MARK: Rows and ways

  /// The row on which a wire begins, at the left of its gap.
  func left(_ gap: Int, _ wire: Int) -> Int { top[part.gaps[gap][wire].left] + sockets.left[gap][wire].row }

  /// The row on which a wire ends at one of its items.
  func right(_ gap: Int, _ wire: Int, _ target: Int) -> Int {
    top[part.gaps[gap][wire].right[target]] + sockets.right[gap][wire][target].row
  }

  /// The corners between the first and the last row of a wire.
  func corners(_ gap: Int, _ wire: Int, _ target: Int) -> [Point] {
    let (from, to) = (left(gap, wire), right(gap, wire, target))
    let x = laneX[gap]
    let band = bands.band[gap]
    if bands.isCut(gap) {
      guard case .riser(let lane) = gaps[gap].ways[wire][0] else { return [] }
      let place = turns[gap].place[wire]
      let (row, margin) = (bandEnd[band] + place, columnX[gap + 1] - 1 - turns[gap].count + place)
      return [
        Point(x: x + lane, y: from), Point(x: x + lane, y: row), Point(x: margin, y: row), Point(x: margin, y: to),
      ]
    }
    switch gaps[gap].ways[wire][target] {
    case .straight: return []
    case .riser(let lane): return [Point(x: x + lane, y: from), Point(x: x + lane, y: to)]
    case .detour(let first, let row, let second):
      let y = bandY[band] + row
      return [
        Point(x: x + first, y: from), Point(x: x + first, y: y), Point(x: x + second, y: y),
        Point(x: x + second, y: to),
      ]
    }
  }

  /// What each column needs, for cutting them into bands.
  var columns: [Bands.Column] {
    part.columns.indices.map { column in
      let lines = part.gaps[column].count { !$0.right.isEmpty }
      let loops = part.gaps[column].count - lines
      let label = laneX[column] - columnX[column] - columnWidth[column]
      return Bands.Column(
        x: columnX[column], width: columnWidth[column], tail: lines + loops == 0 ? 0 : label + lines + loops,
        lines: lines)
    }
  }
}
