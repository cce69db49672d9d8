/// Where the columns of a part are cut into bands, one below the other, as a text is into lines.
///
/// Most graphs are long and low, and most screens are not: a chain of five boxes fits a small screen in two bands and
/// in no other way.
struct Bands: Sendable {
  /// What a column needs while all are in one band.
  struct Column {
    var x: Int
    var width: Int
    /// Columns to the right of its boxes that a band needs if it ends here: labels and lanes.
    var tail: Int
    /// The lines that would go on below, each of which takes a lane there.
    var lines: Int
  }

  /// The columns of each band, from top to bottom.
  let ranges: [Range<Int>]
  /// By column: its band.
  let band: [Int]

  private init(_ ranges: [Range<Int>]) {
    self.ranges = ranges
    band = ranges.enumerated().flatMap { band, range in Array(repeating: band, count: range.count) }
  }

  /// All columns side by side.
  init(columns: Int) { self.init([0..<columns]) }

  /// As few bands as it takes, filled as evenly as possible; nil where one column alone is too wide.
  init?(_ columns: [Column], within widest: Int) {
    /// Fills each band with all that it holds.
    func fill(_ width: Int) -> [Range<Int>]? {
      var ranges: [Range<Int>] = []
      var first = 0
      for (index, column) in columns.enumerated() {
        let margin = first > 0 ? columns[first - 1].lines + 1 : 0
        if margin + column.x + column.width - columns[first].x + column.tail <= width { continue }
        if index == first { return nil }
        ranges.append(first..<index)
        first = index
        if columns[index - 1].lines + 1 + column.width + column.tail > width { return nil }
      }
      return ranges + [first..<columns.count]
    }
    guard var best = fill(widest) else { return nil }
    var width = widest - 1
    while let even = fill(width), even.count == best.count {
      best = even
      width -= 1
    }
    self.init(best)
  }

  /// True for a gap whose lines go on in the next band.
  func isCut(_ gap: Int) -> Bool { gap + 1 < band.count && band[gap] != band[gap + 1] }
}

/// The lines of a cut gap: each goes down at the right, back below its band, and down again at the left to the boxes it
/// is for. Their order from top to bottom stays the same, so that they do not cross on the way.
struct Turn: Sendable {
  /// By wire: the row it takes below its band, and the lane it takes left of the next one, both from 0.
  private(set) var place: [Int]
  private(set) var count: Int

  /// - Parameter rows: by wire the row on which it leaves its box; nil for one that does not go on.
  init(_ rows: [Int?] = []) {
    place = Array(repeating: 0, count: rows.count)
    let order = rows.indices.filter { rows[$0] != nil }
      .sorted { (rows[$0] ?? 0, $0) > (rows[$1] ?? 0, $1) }
    for (rank, wire) in order.enumerated() { place[wire] = rank }
    count = order.count
  }
}
