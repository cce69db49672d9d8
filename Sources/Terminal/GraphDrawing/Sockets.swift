import Primitives

/// The size of an item in its column. In a drawing from top to bottom, rows and widths are exchanged.
struct Frame: Sendable {
  /// A passing line is one row.
  var rows = 1
  var widths = Detail.Widths()
}

/// The rows at which the wires of a part touch its items, counted from the top of each item.
///
/// Wires end at the left and the right of a box. A link starts at the row of its step where the box shows that step.
struct Sockets: Sendable {
  /// By item.
  private(set) var frames: [Frame]
  /// By gap and wire.
  private(set) var left: [[Int]]
  /// By gap, wire and position in `Wire.right`.
  private(set) var right: [[[Int]]]

  /// One end that waits for its row: in gap `gap`, of wire `wire`, at `Wire.right[target]` or at the left.
  private struct End {
    var gap: Int
    var wire: Int
    var target: Int?
    /// The mean row of what is at the other end: ends in that order do not cross.
    var key: Int
    var rows = 1
    var step: Int?
    var isTurned = false
  }
  private struct Ends {
    var left: [End] = []
    var right: [End] = []
  }

  init(_ part: Part, nets: [Net], diagram: Diagram, detail: Detail) {
    frames = Array(repeating: Frame(), count: part.items.count)
    left = part.gaps.map { Array(repeating: 0, count: $0.count) }
    right = part.gaps.map { gap in gap.map { Array(repeating: 0, count: $0.right.count) } }
    for (item, ends) in Self.collectEnds(of: part, nets: nets).enumerated() {
      guard let box = part.items[item].box.map({ diagram.boxes[$0] }) else { continue }
      let ends = Ends(left: ordered(ends.left), right: ordered(ends.right))
      frames[item] = detail.isTopDown ? placeAlongBorders(ends, of: box, detail) : placeAtSides(ends, of: box, detail)
    }
  }

  private static func collectEnds(of part: Part, nets: [Net]) -> [Ends] {
    var row = Array(repeating: 0, count: part.items.count)
    for column in part.columns {
      for (place, item) in column.enumerated() { row[item] = place }
    }
    var ends = Array(repeating: Ends(), count: part.items.count)
    for (gap, wires) in part.gaps.enumerated() {
      for (index, wire) in wires.enumerated() {
        let net = nets[wire.net]
        let sum = wire.right.reduce(0) { $0 + row[$1] }
        let key = net.isLoop ? .max : sum * 5_040 / wire.right.count
        ends[wire.left].right.append(End(gap: gap, wire: index, key: key, rows: net.isLoop ? 2 : 1, step: net.step))
        for (target, item) in wire.right.enumerated() {
          let key = row[wire.left] * 1_024 + (net.step ?? 0)
          ends[item].left.append(End(gap: gap, wire: index, target: target, key: key, isTurned: net.isTurned))
        }
      }
    }
    return ends
  }

  private mutating func placeAtSides(_ ends: Ends, of box: Diagram.Box, _ detail: Detail) -> Frame {
    let lines = detail.lines(of: box)
    let top = detail.borderRows
    var taken: [Int] = []
    var free: [End] = []
    for end in ends.right {
      if detail.zoom > 1, let line = lines.firstIndex(where: { $0.step == end.step }), !taken.contains(line) {
        taken.append(line)
        set(end, top + line)
      } else {
        free.append(end)
      }
    }
    let height = detail.height(of: box, lines: lines.count)
    // A flat box that lists its calls starts their links beside them, and not at its corner.
    let first = height > 2 ? 1 : top
    let rightEnd = place(free, from: first + (taken.max().map { $0 + 1 } ?? 0), apart: 0)
    let leftEnd = place(ends.left, from: top, apart: 0)
    let rows = max(height, max(leftEnd, rightEnd) + top)
    return Frame(rows: rows, widths: detail.widths(of: box, lines: lines))
  }

  private mutating func placeAlongBorders(_ ends: Ends, of box: Diagram.Box, _ detail: Detail) -> Frame {
    let lines = detail.lines(of: box)
    let needed = detail.widths(of: box, lines: lines).needed
    let spans = [ends.left, ends.right].map { $0.reduce(0) { $0 + $1.rows + 1 } }
    // A link that leaves through the top border must not overwrite the name.
    let behindName = ends.left.contains(where: \.isTurned) ? needed - 1 : nil
    let width = max(needed, (behindName ?? 1) + spans[0], 1 + spans[1])
    _ = place(ends.left, from: behindName ?? (width - spans[0] + 1) / 2, apart: 1)
    _ = place(ends.right, from: (width - spans[1] + 1) / 2, apart: 1)
    let height = detail.height(of: box, lines: lines.count)
    return Frame(rows: width, widths: Detail.Widths(wished: height, needed: height, least: height))
  }

  /// Returns the first row that is still free.
  private mutating func place(_ ends: [End], from start: Int, apart: Int) -> Int {
    var row = start
    for end in ends {
      set(end, row)
      row += end.rows + apart
    }
    return row
  }

  private func ordered(_ ends: [End]) -> [End] {
    ends.sorted { ($0.key, $0.gap, $0.wire) < ($1.key, $1.gap, $1.wire) }
  }

  private mutating func set(_ end: End, _ row: Int) {
    if let target = end.target {
      right[end.gap][end.wire][target] = row
    } else {
      left[end.gap][end.wire] = row
    }
  }
}
