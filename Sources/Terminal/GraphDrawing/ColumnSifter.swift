import ProgressGraph

/// Reorders one column of a graph layout to reduce line crossings. Its arrays are reused for the next column.
struct ColumnSifter {
  /// The cost of one line crossing in the gap to the left, and in the gap to the right, of the column.
  struct Weights {
    var left = 1
    var right = 1
  }

  /// The lines on one side of an item. They end on the sorted rows `rows[start..<start + count]`, from `low` to `high`.
  private struct Fan {
    var start: Int32
    var count: Int32
    var low: Int32
    var high: Int32
  }
  private struct Entry {
    var item: Int32
    /// True if the item must keep its order relative to the other pinned items of its column.
    var isPinned: Bool
    var isSifted = false
    var left: Fan
    var right: Fan
  }

  /// The column's items, from top to bottom.
  private var entries: [Entry] = []
  private var rows: [Int32] = []

  /// Loads the items of the column to reorder. `row` holds the current row of every item, indexed by item.
  mutating func load(_ column: [Int], of wiring: Ordering.Wiring, row: [Int]) {
    entries.removeAll(keepingCapacity: true)
    rows.removeAll(keepingCapacity: true)
    for item in column {
      let (left, right) = (fan(of: item, wiring.left, row), fan(of: item, wiring.right, row))
      entries.append(Entry(item: Int32(item), isPinned: wiring.formerRow[item] != nil, left: left, right: right))
    }
  }

  func store(into column: inout [Int]) {
    for place in entries.indices { column[place] = Int(entries[place].item) }
  }

  /// Swaps adjacent items while that saves crossings, in at most four passes.
  mutating func swapNeighbours() {
    for _ in 0..<4 {
      var isImproved = false
      for place in 1..<entries.count {
        guard let cost = cost(of: entries[place - 1], passing: entries[place], Weights()), cost < 0 else { continue }
        entries.swapAt(place - 1, place)
        isImproved = true
      }
      if !isImproved { break }
    }
  }

  /// Moves each item in turn to the row where its crossings cost least. A tie prefers a row other than the current one,
  /// which lets the search leave a plateau.
  mutating func sift(_ weights: Weights) {
    var place = 0
    while place < entries.count {
      guard !entries[place].isSifted else {
        place += 1
        continue
      }
      entries[place].isSifted = true
      let (up, down) = (bestRow(from: place, by: -1, weights), bestRow(from: place, by: 1, weights))
      let goal = up.cost < down.cost || down.row == place ? up.row : down.row
      let (entry, step) = (entries[place], goal < place ? -1 : 1)
      var row = place
      while row != goal {
        entries[row] = entries[row + step]
        row += step
      }
      entries[goal] = entry
    }
  }

  /// Finds the row with the lowest crossing cost for the item at `place`, searching in the direction `step`. To stay
  /// fast in tall columns, it stops when the cost is far above the best so far, or after many ties.
  private func bestRow(from place: Int, by step: Int, _ weights: Weights) -> (row: Int, cost: Int) {
    let entry = entries[place]
    let limit = 2 * (Int(entry.left.count) * weights.left + Int(entry.right.count) * weights.right)
    var best = (row: place, cost: 0)
    var (row, total, ties) = (place + step, 0, 0)
    while row >= 0, row < entries.count, total - best.cost <= limit, ties < 16 {
      guard let cost = cost(of: entry, passing: entries[row], weights) else { break }
      total += step * cost
      if cost == 0 { ties += 1 }
      if total <= best.cost { best = (row, total) }
      row += step
    }
    return best
  }

  /// The change in crossing cost when `upper` moves from just above `lower` to just below it; nil if both are pinned.
  @inline(__always)
  private func cost(of upper: Entry, passing lower: Entry, _ weights: Weights) -> Int? {
    if upper.isPinned, lower.isPinned { return nil }
    return weights.left * balance(upper.left, lower.left) + weights.right * balance(upper.right, lower.right)
  }

  /// The crossings that swapping two items adds on one side: their line pairs that do not cross, minus those that do.
  @inline(__always)
  private func balance(_ upper: Fan, _ lower: Fan) -> Int {
    let pairs = Int(upper.count) * Int(lower.count)
    if pairs <= 1 || upper.high < lower.low || lower.high < upper.low {
      return pairs * Int((lower.low - upper.low).signum())
    }
    return inversions(lower, upper) - inversions(upper, lower)
  }

  private func inversions(_ upper: Fan, _ lower: Fan) -> Int {
    var (count, passed) = (0, 0)
    for position in Int(upper.start)..<Int(upper.start + upper.count) {
      while passed < Int(lower.count), rows[Int(lower.start) + passed] < rows[position] { passed += 1 }
      count += passed
    }
    return count
  }

  @inline(__always)
  private mutating func fan(of item: Int, _ side: Arcs, _ row: [Int]) -> Fan {
    let start = rows.count
    for other in side[item] { rows.append(Int32(row[other])) }
    let count = rows.count - start
    guard count > 0 else { return Fan(start: 0, count: 0, low: 0, high: 0) }
    if count > 1 { rows.withUnsafeMutableBufferPointer { $0[start...].sort() } }
    return Fan(start: Int32(start), count: Int32(count), low: rows[start], high: rows[start + count - 1])
  }
}
