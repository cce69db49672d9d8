import ProgressGraph

/// For every vertex the last one that all paths from the root to it lead through.
///
/// Source: K. Cooper, T. Harvey and K. Kennedy, *A simple, fast dominance algorithm* (2001).
struct Dominators: Sendable {
  /// Indexed by vertex; nil for the root and for what it does not reach.
  private(set) var parents: [Int?]
  private let root: Int
  /// Indexed by vertex: its place in reverse postorder, from 0; -1 where the root does not reach it.
  private var order: [Int]

  func isReached(_ vertex: Int) -> Bool { order[vertex] >= 0 }

  init(_ arcs: Arcs, from root: Int) {
    self.root = root
    parents = Array(repeating: nil, count: arcs.count)
    order = Array(repeating: -1, count: arcs.count)
    let sequence = Self.reversePostorder(arcs, from: root)
    for (position, vertex) in sequence.enumerated() { order[vertex] = position }
    let sources = arcs.reversed
    var hasChanged = true
    while hasChanged {
      hasChanged = false
      for vertex in sequence.dropFirst() {
        var common: Int?
        for source in sources[vertex] where source == root || parents[source] != nil {
          common = common.map { meeting($0, source) } ?? source
        }
        if parents[vertex] != common { (parents[vertex], hasChanged) = (common, true) }
      }
    }
  }

  /// Where the ways up from two vertices meet.
  private func meeting(_ left: Int, _ right: Int) -> Int {
    var (left, right) = (left, right)
    while left != right {
      if order[left] > order[right] { left = parents[left] ?? root } else { right = parents[right] ?? root }
    }
    return left
  }

  private static func reversePostorder(_ arcs: Arcs, from root: Int) -> [Int] {
    var isSeen = Array(repeating: false, count: arcs.count)
    isSeen[root] = true
    var path = [(vertex: root, next: arcs[root].startIndex)]
    var finished: [Int] = []
    while let (vertex, next) = path.last {
      guard next < arcs[vertex].endIndex else {
        finished.append(vertex)
        path.removeLast()
        continue
      }
      path[path.count - 1].next += 1
      let target = arcs[vertex][next]
      if !isSeen[target] {
        isSeen[target] = true
        path.append((target, arcs[target].startIndex))
      }
    }
    return finished.reversed()
  }
}
