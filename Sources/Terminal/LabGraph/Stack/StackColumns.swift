import ProgressGraph
import Screen

/// Gives some places of two designs a column and a row. Equal names have the same column.
struct StackColumns {
  struct Side {
    let places: [Edge.End]
    let links: [Edge]
    /// The column and the row of each place. For lookup only.
    fileprivate(set) var slots: [Edge.End: Point] = [:]
    fileprivate(set) var rows = 0
  }

  private(set) var sides: [Side]
  /// Indexed like the names.
  let columns: [Int]

  /// - Parameter names: the most important first, which gets the upper row.
  init(_ names: [StackedDesign.Name], of designs: [StackedDesign]) {
    let positions = Dictionary(uniqueKeysWithValues: zip(names, names.indices))
    var targets: [[Int]] = names.map { _ in [] }
    sides = designs.map { design in
      let places = names.compactMap(design.place)
      let links = design.links(among: places)
      for link in links {
        guard let from = positions[design.name(of: link.from)], let to = positions[design.name(of: link.to)] else {
          continue
        }
        targets[from].append(to)
      }
      return Side(places: places, links: links)
    }
    let starts = designs.flatMap { design in design.places.compactMap { positions[design.name(of: $0)] } }
    let columns = Self.columns(targets, from: starts + names.indices)
    self.columns = columns
    for (position, design) in designs.enumerated() {
      sides[position].assignRows { columns[positions[design.name(of: $0)] ?? 0] }
    }
  }

  var count: Int { (columns.max() ?? -1) + 1 }

  /// Longest paths, without the links that close a cycle.
  private static func columns(_ targets: [[Int]], from starts: [Int]) -> [Int] {
    var isSeen = targets.map { _ in false }
    var finished: [Int] = []
    var forward: [[Int]] = targets.map { _ in [] }
    func visit(_ vertex: Int) {
      guard !isSeen[vertex] else { return }
      isSeen[vertex] = true
      targets[vertex].forEach(visit)
      forward[vertex] = targets[vertex].filter(finished.contains)
      finished.append(vertex)
    }
    starts.forEach(visit)
    var columns = targets.map { _ in 0 }
    for vertex in finished.reversed() {
      for target in forward[vertex] { columns[target] = max(columns[target], columns[vertex] + 1) }
    }
    // A second trigger stands next to what it starts.
    for vertex in finished where columns[vertex] == 0 {
      columns[vertex] = forward[vertex].map { columns[$0] - 1 }.min() ?? 0
    }
    return columns
  }
}

extension StackColumns.Side {
  /// Each place goes as near to the row of its first source as the fullest column allows.
  fileprivate mutating func assignRows(column: (Edge.End) -> Int) {
    let byColumn = Dictionary(grouping: places, by: column)
    let columns = byColumn.sorted { $0.key < $1.key }
    rows = columns.map(\.value.count).max() ?? 0
    for (x, members) in columns {
      let wishes = members.map { place in
        (place: place, row: links.filter { $0.to == place }.compactMap { slots[$0.from]?.y }.min() ?? rows)
      }
      var free = 0
      for (rank, wish) in wishes.sorted(by: { $0.row < $1.row }).enumerated() {
        let y = wish.row == rows ? free : min(max(free, wish.row), rows - members.count + rank)
        slots[wish.place] = Point(x: x, y: y)
        free = y + 1
      }
    }
  }
}
