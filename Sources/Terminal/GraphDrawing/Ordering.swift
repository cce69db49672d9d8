import Primitives
import ProgressGraph

/// The order of the items in each column of a part, and the moves that make fewer lines cross.
struct Ordering {
  /// What no order changes; all by item.
  struct Wiring {
    let left: Arcs
    let right: Arcs
    let column: [Int]
    /// The row in an older arrangement; those that have one keep their order.
    let formerRow: [Int?]
    let hasFormerRows: Bool
  }

  private(set) var columns: [[Int]]
  /// By item: its row in its column.
  private var row: [Int]
  private let wiring: Wiring
  private var sifter = ColumnSifter()

  init(_ part: Part) {
    columns = part.columns
    row = Array(repeating: 0, count: part.items.count)
    var pairs: [(Int, Int)] = []
    for gap in part.gaps {
      for wire in gap {
        for item in wire.right { pairs.append((wire.left, item)) }
      }
    }
    let right = Arcs(vertices: row.count, pairs)
    wiring = Wiring(
      left: right.reversed, right: right, column: part.items.map(\.column), formerRow: part.items.map(\.formerRow),
      hasFormerRows: part.items.contains { $0.formerRow != nil })
    for index in columns.indices { number(index) }
  }

  /// Begins anew, with the items in the order in which a walk along the lines meets them. What belongs together then
  /// lies together, and a tree has no crossing.
  mutating func walk(from root: Int, depthFirst: Bool) {
    for index in columns.indices { columns[index].removeAll(keepingCapacity: true) }
    var isMet = Array(repeating: false, count: row.count)
    var waiting: ArraySlice = [root]
    while let item = depthFirst ? waiting.popLast() : waiting.popFirst() {
      guard !isMet[item] else { continue }
      isMet[item] = true
      columns[wiring.column[item]].append(item)
      for other in wiring.left[item].reversed() where !isMet[other] { waiting.append(other) }
      for other in wiring.right[item].reversed() where !isMet[other] { waiting.append(other) }
    }
    for index in columns.indices {
      keepFormerOrder(index)
      number(index)
    }
  }

  /// Lets every item drift to the mean height of all its neighbours, and sorts by where they come to lie.
  ///
  /// This is a power iteration towards the spectral order. Unlike rows, heights can pass through each other, which
  /// undoes folds and twists that no move of one item does.
  mutating func relax(rounds: Int) {
    var height = row.indices.map { Double(2 * row[$0] + 1 - columns[wiring.column[$0]].count) }
    for round in 0..<rounds {
      for index in sweep(rightwards: round % 2 == 0) {
        var total = 0.0
        for item in columns[index] {
          var (sum, count) = (0.0, 0.0)
          for other in wiring.left[item] { (sum, count) = (sum + height[other], count + 1) }
          for other in wiring.right[item] { (sum, count) = (sum + height[other], count + 1) }
          // Overshooting by half converges sooner.
          height[item] += 1.5 * (sum / count - height[item])
          total += height[item]
        }
        let centre = total / Double(columns[index].count)
        for item in columns[index] { height[item] -= centre }
      }
    }
    for index in columns.indices {
      columns[index].sort { height[$0] < height[$1] }
      keepFormerOrder(index)
      number(index)
    }
  }

  /// Sorts each column by the one before it, and then swaps neighbours.
  mutating func sort(rightwards: Bool, preferringLater: Bool) {
    for index in sweep(rightwards: rightwards).dropFirst() where columns[index].count > 1 {
      sortByBarycentre(index, neighbours: rightwards ? wiring.left : wiring.right, preferringLater: preferringLater)
      reorder(index) { $0.swapNeighbours() }
    }
  }

  /// Sifts each column. Crossings behind the sweep count `bias` sixteenths more than those ahead, so that it drives
  /// them along the lines, to where two cancel or a line ends.
  mutating func sift(rightwards: Bool, bias: Int) {
    let weights = ColumnSifter.Weights(left: rightwards ? 16 + bias : 16, right: rightwards ? 16 : 16 + bias)
    for index in sweep(rightwards: rightwards) where columns[index].count > 1 {
      reorder(index) { $0.sift(weights) }
    }
  }

  /// Pairs of lines that cross between columns, ports and lanes aside. Cost: n log n, by a Fenwick tree over rows.
  func crossings() -> Int {
    var total = 0
    var tree: [Int] = []
    for (column, next) in zip(columns, columns.dropFirst()) {
      tree.removeAll(keepingCapacity: true)
      tree += repeatElement(0, count: next.count + 1)
      for item in column {
        // Rows count from the bottom: a prefix is the earlier lines that end further down.
        for other in wiring.right[item] {
          var index = next.count - row[other] - 1
          while index > 0 {
            total += tree[index]
            index &= index - 1
          }
        }
        for other in wiring.right[item] {
          var index = next.count - row[other]
          while index < tree.count {
            tree[index] += 1
            index += index & -index
          }
        }
      }
    }
    return total
  }

  private func sweep(rightwards: Bool) -> [Int] { rightwards ? Array(columns.indices) : columns.indices.reversed() }

  private mutating func reorder(_ index: Int, _ move: (inout ColumnSifter) -> Void) {
    sifter.load(columns[index], of: wiring, row: row)
    move(&sifter)
    sifter.store(into: &columns[index])
    number(index)
  }

  /// Items without a neighbour on that side keep their row; the others are sorted among the remaining rows.
  private mutating func sortByBarycentre(_ index: Int, neighbours: Arcs, preferringLater: Bool) {
    let column = columns[index]
    var keyed: [(key: Int, tie: Int, item: Int)] = []
    for (place, item) in column.enumerated() where !neighbours[item].isEmpty {
      var sum = 0
      for other in neighbours[item] { sum += row[other] }
      // Scaled, because a mean of integers is rarely one.
      let key = sum * 5_040 / neighbours[item].count
      keyed.append((key, preferringLater ? -place : place, item))
    }
    keyed.sort { ($0.key, $0.tie) < ($1.key, $1.tie) }
    var next = 0
    columns[index] = column.map { item in
      guard !neighbours[item].isEmpty else { return item }
      next += 1
      return keyed[next - 1].item
    }
    keepFormerOrder(index)
  }

  /// Gives the places that known boxes have in a column to the same boxes in their older order.
  private mutating func keepFormerOrder(_ index: Int) {
    guard wiring.hasFormerRows else { return }
    let formerRow = wiring.formerRow
    let places = columns[index].indices.filter { formerRow[columns[index][$0]] != nil }
    let known = places.map { columns[index][$0] }.sorted { (formerRow[$0] ?? 0, $0) < (formerRow[$1] ?? 0, $1) }
    for (place, item) in zip(places, known) { columns[index][place] = item }
  }

  private mutating func number(_ index: Int) {
    for (place, item) in columns[index].enumerated() { row[item] = place }
  }
}
