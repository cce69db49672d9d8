import Primitives

/// Reorders the columns of a small part for links that start at the rows of their steps.
///
/// `CrossingReduction` assumes that the links of a box can leave it in any order. Here the order of the steps counts.
struct StepOrder {
  private(set) var columns: [[Int]]
  private let part: Part
  private let nets: [Net]
  /// By item: its row in its column.
  private var row: [Int]

  init(_ part: Part, nets: [Net]) {
    (self.part, self.nets, columns) = (part, nets, part.columns)
    row = Array(repeating: 0, count: part.items.count)
    for column in columns.indices { number(column) }
    swapNeighbours()
    var sorted = self
    for column in columns.indices.dropFirst() { sorted.sortBySource(column) }
    sorted.swapNeighbours()
    if sorted.crossings < crossings { columns = sorted.columns }
  }

  private var crossings: Int { columns.indices.reduce(0) { $0 + crossings(in: $1) } }

  /// Where each line of a gap starts, as a number that grows downwards, and the item at which it ends.
  private func lines(in gap: Int) -> [(start: Int, item: Int)] {
    var lines: [(start: Int, item: Int)] = []
    for wire in part.gaps[gap] {
      let step = part.items[wire.left].box == nil ? 0 : min(63, nets[wire.net].step ?? 63)
      for item in wire.right { lines.append((row[wire.left] * 64 + step, item)) }
    }
    return lines
  }

  private func crossings(in gap: Int) -> Int {
    let lines = lines(in: gap)
    var count = 0
    for upper in lines {
      for lower in lines where upper.start < lower.start && row[upper.item] > row[lower.item] { count += 1 }
    }
    return count
  }

  private mutating func sortBySource(_ column: Int) {
    let lines = lines(in: column - 1)
    let keyed = columns[column].enumerated().map { place, item in
      let starts = lines.filter { $0.item == item }.map(\.start)
      return (key: starts.isEmpty ? Int.max : starts.reduce(0, +) / starts.count, place: place, item: item)
    }
    columns[column] = keyed.sorted { ($0.key, $0.place) < ($1.key, $1.place) }.map(\.item)
    number(column)
  }

  private mutating func swapNeighbours() {
    for _ in 0..<4 {
      var isImproved = false
      for column in columns.indices {
        var fewest = crossings(around: column)
        for place in columns[column].indices.dropFirst() where fewest > 0 {
          swap(place, in: column)
          let count = crossings(around: column)
          if count < fewest { (fewest, isImproved) = (count, true) } else { swap(place, in: column) }
        }
      }
      if !isImproved { break }
    }
  }

  private func crossings(around column: Int) -> Int {
    crossings(in: column) + (column > 0 ? crossings(in: column - 1) : 0)
  }

  private mutating func swap(_ place: Int, in column: Int) {
    columns[column].swapAt(place - 1, place)
    number(column)
  }

  private mutating func number(_ column: Int) {
    for (place, item) in columns[column].enumerated() { row[item] = place }
  }
}
