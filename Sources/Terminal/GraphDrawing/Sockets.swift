import Primitives

/// The size of an item in its column. In a drawing from top to bottom, rows and widths are exchanged.
struct Frame: Sendable {
  /// A passing line is one row.
  var rows = 1
  var widths = Detail.Widths()
}

/// The row of each step that a box shows, counted from its top.
private struct StepRows {
  private var rows: [Int: Int] = [:]
  /// The rows of calls and messages. Another link that started there would seem to be theirs.
  private(set) var namingTargets: Set<Int> = []

  init(_ lines: [BoxLine], of box: Diagram.Box, from first: Int) {
    for (row, line) in zip(first..., lines) where line.role == .step {
      rows[line.step] = row
      if [.call, .message].contains(box.steps[line.step].kind) { namingTargets.insert(row) }
    }
    // The link of a step that is left out must not seem to belong to a handler that is shown.
    if box.isNarrowed { namingTargets.formUnion(first..<first + lines.count) }
  }

  subscript(step: Int?) -> Int? { step.flatMap { rows[$0] } }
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
    /// The step at which the link starts, if it starts at this end.
    var step: Int?
    /// True if the link starts at this end.
    var isStart = false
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
    for (item, ends) in Self.collectEnds(of: part, nets: nets, links: diagram.links).enumerated() {
      guard let box = part.items[item].box.map({ diagram.boxes[$0] }) else { continue }
      let ends = Ends(left: ordered(ends.left), right: ordered(ends.right))
      frames[item] = detail.isTopDown ? placeAlongBorders(ends, of: box, detail) : placeAtSides(ends, of: box, detail)
    }
  }

  private static func collectEnds(of part: Part, nets: [Net], links: [Diagram.Link]) -> [Ends] {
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
        ends[wire.left].right.append(
          End(gap: gap, wire: index, key: key, rows: net.isLoop ? 2 : 1, step: net.step, isStart: !net.isTurned))
        for (target, item) in wire.right.enumerated() {
          var end = End(gap: gap, wire: index, target: target, key: row[wire.left] * 1_024 + (net.step ?? 0))
          if net.isTurned { (end.step, end.isStart, end.isTurned) = (links[net.links[0]].step, true, true) }
          ends[item].left.append(end)
        }
      }
    }
    return ends
  }

  private mutating func placeAtSides(_ ends: Ends, of box: Diagram.Box, _ detail: Detail) -> Frame {
    let lines = detail.lines(of: box)
    let height = detail.height(of: box, lines: lines.count)
    let linked = Set((ends.left + ends.right).compactMap(\.step))
    let shown = detail.zoom > 1 || box.isNarrowed ? lines : Self.lines(lines, linked: linked, fitting: height - 2)
    // A flat box without lines starts its links at its corner.
    let first = height > 2 ? 1 : detail.borderRows
    let rows = StepRows(shown, of: box, from: first)
    let lastStep = ends.right.compactMap { rows[$0.step] }.max()
    let rightEnd = place(ends.right, at: rows, othersFrom: lastStep.map { $0 + 1 } ?? first)
    let leftEnd = place(ends.left, at: rows, othersFrom: detail.borderRows)
    let needed = max(height, shown.isEmpty ? 0 : shown.count + 2, max(leftEnd, rightEnd) + detail.borderRows)
    return Frame(rows: needed, widths: detail.widths(of: box, lines: lines))
  }

  /// The lines that a small box has rows for: those with links, and between them as many others as fit, effects first.
  ///
  /// The lab fills the rows without links anew at each step of a run.
  private static func lines(_ lines: [BoxLine], linked: Set<Int>, fitting rows: Int) -> [BoxLine] {
    guard rows > 0 else { return [] }
    let own = lines.indices.filter { lines[$0].role == .step && linked.contains(lines[$0].step) }
    let rest = lines.indices.filter { !own.contains($0) }
    let work = rest.filter { lines[$0].effect != nil || lines[$0].role != .step }
    // A box with several links stands beside a taller column, so a row for its own work costs no space.
    let others = max(rows - own.count, own.count > 1 ? min(1, work.count) : 0)
    return (own + (work + rest).withoutRepeats.prefix(others)).sorted().map { lines[$0] }
  }

  /// Places the ends of one side, and returns the row below them all.
  private mutating func place(_ ends: [End], at rows: StepRows, othersFrom start: Int) -> Int {
    var taken: Set<Int> = []
    var others: [End] = []
    for end in ends {
      if let row = rows[end.step], taken.insert(row).inserted { set(end, row) } else { others.append(end) }
    }
    var row = start
    for end in others {
      while taken.contains(row) || end.isStart && rows.namingTargets.contains(row) { row += 1 }
      set(end, row)
      row += end.rows
    }
    return max(row, taken.max().map { $0 + 1 } ?? 0)
  }

  private mutating func placeAlongBorders(_ ends: Ends, of box: Diagram.Box, _ detail: Detail) -> Frame {
    let lines = detail.lines(of: box)
    let needed = detail.widths(of: box, lines: lines).needed
    let spans = [ends.left, ends.right].map { $0.reduce(0) { $0 + $1.rows + 1 } }
    // A link that leaves through the top border must not overwrite the name.
    let behindName = ends.left.contains(where: \.isTurned) ? needed - 1 : nil
    let width = max(needed, (behindName ?? 1) + spans[0], 1 + spans[1])
    spread(ends.left, from: behindName ?? (width - spans[0] + 1) / 2)
    spread(ends.right, from: (width - spans[1] + 1) / 2)
    let height = detail.height(of: box, lines: lines.count)
    return Frame(rows: width, widths: Detail.Widths(wished: height, needed: height, least: height))
  }

  /// Leaves a cell between two ends.
  private mutating func spread(_ ends: [End], from start: Int) {
    var row = start
    for end in ends {
      set(end, row)
      row += end.rows + 1
    }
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
