import Screen

/// Where the columns, the boxes and the lanes of one part are, its upper left corner at 0,0.
///
/// Always from left to right; `PartDrawing` exchanges the axes for a drawing from top to bottom.
struct Placement {
  let part: Part
  let sockets: Sockets
  /// By item.
  let top: [Int]
  private(set) var width = 0
  private(set) var height: Int
  /// By column: the left edge of its boxes, and how wide they are.
  private(set) var columnX: [Int] = []
  private(set) var columnWidth: [Int] = []
  /// By gap.
  private(set) var gaps: [GapRouting] = []
  /// By gap: where the lanes begin.
  private(set) var laneX: [Int] = []

  /// By gap: true if a loop or a turned link runs there.
  private let hasHeadAtLeft: [Bool]

  /// Spare width lengthens each link by up to this much, so that messages can be seen to travel.
  private static let longestStretch = 5

  /// - Parameter labels: by gap, the widest one.
  init(_ part: Part, nets: [Net], sockets: Sockets, labels: [Int], detail: Detail) {
    hasHeadAtLeft = part.gaps.map { $0.contains { nets[$0.net].isLoop || nets[$0.net].isTurned } }
    self.part = part
    self.sockets = sockets
    var coordinates = Coordinates(part, sockets: sockets, detail: detail, limit: nil)
    if let limit = detail.isTopDown ? detail.space?.width : detail.space?.height, coordinates.height > limit,
      !part.isLarge
    {
      coordinates = Coordinates(part, sockets: sockets, detail: detail, limit: limit)
    }
    (top, height) = (coordinates.top, coordinates.height)
    for gap in part.gaps.indices { route(gap) }
    placeColumns(labels: labels, detail: detail)
  }

  private mutating func route(_ gap: Int) {
    let wires = part.gaps[gap]
    let requests = wires.indices.map { wire in
      let left = left(gap, wire)
      if wires[wire].right.isEmpty { return GapRouting.Request(left: [left, left + 1], right: []) }
      return GapRouting.Request(left: [left], right: wires[wire].right.indices.map { right(gap, wire, $0) })
    }
    gaps.append(GapRouting(requests, height: height))
    height = max(height, gaps[gap].height)
  }

  private mutating func placeColumns(labels: [Int], detail: Detail) {
    let last = part.columns.count - 1
    func gapWidths(_ leads: [Int]) -> [Int] {
      part.columns.indices.map { column in
        let lanes = leads[column] + gaps[column].laneCount
        return column < last ? max(detail.leastGap, lanes + 1) : part.gaps[column].isEmpty ? 0 : lanes
      }
    }
    let limit = detail.isTopDown || detail.zoom == 0 || detail.savings.contains(.wrapped) ? nil : detail.space?.width
    // One cell of line before the label and one behind it.
    var leads = labels.map { $0 > 0 ? $0 + 2 : 1 }
    // Rather than cut a text, lines turn right at their box. ASCII could not show which of them starts there.
    if let limit, detail.glyphs == .unicode, (gapWidths(leads) + widest(\.needed)).reduce(0, +) > limit {
      for gap in leads.indices where leads[gap] == 1 && !hasHeadAtLeft[gap] { leads[gap] = 0 }
    }
    let spans = gapWidths(leads)
    let room = limit.map { $0 - spans.reduce(0, +) }
    columnWidth = widths(within: room)
    let spare = max(0, (room ?? 0) - columnWidth.reduce(0, +))
    let stretch = min(Self.longestStretch, spare / max(1, last))
    for column in part.columns.indices {
      columnX.append(width)
      width += columnWidth[column]
      laneX.append(width + leads[column] + (column < last ? stretch / 2 : 0))
      width += spans[column] + (column < last ? stretch : 0)
    }
  }

  private func widest(_ width: (Detail.Widths) -> Int) -> [Int] {
    part.columns.map { column in column.map { width(sockets.frames[$0].widths) }.max() ?? 0 }
  }

  /// The widest columns give up their spare cells first, and then the ends of their texts. Nothing is cut in vain.
  private func widths(within room: Int?) -> [Int] {
    let (needed, least) = (widest(\.needed), widest(\.least))
    guard let room, least.reduce(0, +) <= room else { return needed }
    var widths = widest(\.wished)
    var excess = widths.reduce(0, +) - room
    for floor in [needed, least] {
      while excess > 0,
        let column = widths.indices.filter({ widths[$0] > floor[$0] }).max(by: { widths[$0] < widths[$1] })
      {
        widths[column] -= 1
        excess -= 1
      }
    }
    return widths
  }

  // MARK: Rows and ways

  /// The row on which a wire begins, at the left of its gap.
  func left(_ gap: Int, _ wire: Int) -> Int { top[part.gaps[gap][wire].left] + sockets.left[gap][wire] }

  /// The row on which a wire ends at one of its items.
  func right(_ gap: Int, _ wire: Int, _ target: Int) -> Int {
    top[part.gaps[gap][wire].right[target]] + sockets.right[gap][wire][target]
  }

  /// The corners between the first and the last row of a wire.
  func corners(_ gap: Int, _ wire: Int, _ target: Int) -> [Point] {
    let (from, to) = (left(gap, wire), right(gap, wire, target))
    let x = laneX[gap]
    switch gaps[gap].ways[wire][target] {
    case .straight: return []
    case .riser(let lane): return [Point(x: x + lane, y: from), Point(x: x + lane, y: to)]
    case .detour(let first, let y, let second):
      return [
        Point(x: x + first, y: from), Point(x: x + first, y: y), Point(x: x + second, y: y),
        Point(x: x + second, y: to),
      ]
    }
  }
}
