/// Reorders the items in each column of a graph layout to reduce line crossings, keeping the first best order found.
///
/// The effort depends on the graph's size, never on a clock, because the result must not depend on the machine.
struct CrossingReduction {
  /// A strategy for the initial order of items. Later passes improve it only locally, so each kind of graph needs its
  /// own: traversals suit trees and long, narrow graphs, while relaxation suits meshes and hubs.
  private struct Start {
    var isFromLeft: Bool
    var isDepthFirst: Bool
    var relaxations: Int
    var sorts: Int
  }

  private static let starts = [
    Start(isFromLeft: true, isDepthFirst: true, relaxations: 30, sorts: 0),
    Start(isFromLeft: true, isDepthFirst: false, relaxations: 0, sorts: 4),
    Start(isFromLeft: false, isDepthFirst: false, relaxations: 20, sorts: 0),
    Start(isFromLeft: false, isDepthFirst: true, relaxations: 6, sorts: 2),
    Start(isFromLeft: false, isDepthFirst: false, relaxations: 2, sorts: 4),
    Start(isFromLeft: true, isDepthFirst: false, relaxations: 6, sorts: 2),
  ]
  /// How strongly the first reordering sweeps favour one side of a column. The last sweeps have almost no bias.
  private static let bias = 20

  private var best: Ordering
  private var fewest: Int

  var columns: [[Int]] { best.columns }

  init(_ part: Part) {
    best = Ordering(part)
    fewest = best.crossings()
    let size = part.items.count
    if part.isLarge {
      for start in Self.starts.prefix(size > 50_000 ? 1 : size > 2_000 ? 3 : 6) where fewest > 0 { attempt(start) }
      polish(sweeps: size > 50_000 ? 4 : 10)
    } else {
      sortDeclaredOrder(sweeps: size > 20_000 ? 6 : size > 4_000 ? 10 : 24)
    }
  }

  /// Reduces crossings starting from the file's order, which the author of a small design expects to see drawn.
  private mutating func sortDeclaredOrder(sweeps: Int) {
    var ordering = best
    for sweep in 0..<sweeps where fewest > 0 {
      ordering.sort(rightwards: sweep % 2 == 0, preferringLater: sweep % 4 >= 2)
      keepIfBetter(ordering)
    }
  }

  private mutating func attempt(_ start: Start) {
    var ordering = best
    ordering.walk(from: columns[start.isFromLeft ? 0 : columns.count - 1][0], depthFirst: start.isDepthFirst)
    keepIfBetter(ordering)
    guard fewest > 0 else { return }
    if start.relaxations > 0 { ordering.relax(rounds: start.relaxations) }
    for sweep in 0..<start.sorts {
      ordering.sort(rightwards: (sweep % 2 == 0) == start.isFromLeft, preferringLater: sweep >= 2)
    }
    ordering.sift(rightwards: start.isFromLeft, bias: Self.bias)
    ordering.sift(rightwards: !start.isFromLeft, bias: Self.bias)
    keepIfBetter(ordering)
  }

  private mutating func polish(sweeps: Int) {
    var ordering = best
    for sweep in 1...sweeps where fewest > 0 {
      ordering.sift(rightwards: sweep % 2 == 1, bias: 1 + Self.bias * (sweeps - sweep) / sweeps)
      if sweep % 2 == 0 { keepIfBetter(ordering) }
    }
  }

  private mutating func keepIfBetter(_ ordering: Ordering) {
    let count = ordering.crossings()
    if count < fewest { (best, fewest) = (ordering, count) }
  }
}
