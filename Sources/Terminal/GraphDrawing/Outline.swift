/// The least room that a drawing can take, found without routing a line: what cannot fit is not drawn in vain.
struct Outline {
  /// By part and column: the widest box, and the rows of all that is stacked there.
  private let parts: [[(width: Int, height: Int)]]

  init(_ arrangement: Arrangement, _ detail: Detail) {
    parts = arrangement.parts.map { part in
      let sockets = Sockets(part, nets: arrangement.nets, diagram: arrangement.diagram, detail: detail)
      return part.columns.map { column in
        let rows = column.reduce(0) { $0 + sockets.frames[$1].rows }
        let boxes = column.count { part.items[$0].box != nil }
        let width = column.map { sockets.frames[$0].leastWidth }.max() ?? 0
        return (width, rows + max(0, boxes - 1) * detail.rowsBetweenBoxes)
      }
    }
  }

  /// - Parameter isCut: whether columns may go on below.
  func mayFit(_ space: (width: Int, height: Int), isCut: Bool) -> Bool {
    var area = 0
    for columns in parts {
      let width = columns.reduce(0) { $0 + $1.width }
      let height = isCut ? leastHeight(columns, within: space.width) : columns.map(\.height).max() ?? 0
      if height > space.height || !isCut && width > space.width { return false }
      area += columns.reduce(0) { $0 + $1.width * $1.height }
    }
    return area <= space.width * space.height
  }

  /// The least sum of the heights of bands, over all ways to cut.
  private func leastHeight(_ columns: [(width: Int, height: Int)], within widest: Int) -> Int {
    // By column: of everything left of it.
    var least = [0]
    for end in columns.indices {
      var (width, height, best) = (0, 0, Int.max / 2)
      for start in stride(from: end, through: 0, by: -1) {
        width += columns[start].width
        height = max(height, columns[start].height)
        if width > widest { break }
        best = min(best, least[start] + height)
      }
      least.append(best)
    }
    return least[columns.count]
  }
}
