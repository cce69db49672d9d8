/// Which vertices each vertex leads to. Vertices are positions; what they stand for is the owner's affair.
///
/// Shape: the targets of `vertex` are `targets[starts[vertex]..<starts[vertex + 1]]`, in the order in which the pairs
/// were given. Ten thousand vertices are two arrays, not ten thousand.
public struct Arcs: Sendable {
  private let starts: [Int]
  private let targets: [Int]

  public init(vertices: Int, _ pairs: [(from: Int, to: Int)]) {
    var starts = Array(repeating: 0, count: vertices + 1)
    for pair in pairs { starts[pair.from + 1] += 1 }
    for vertex in 0..<vertices { starts[vertex + 1] += starts[vertex] }
    var free = starts
    var targets = Array(repeating: 0, count: pairs.count)
    for pair in pairs {
      targets[free[pair.from]] = pair.to
      free[pair.from] += 1
    }
    (self.starts, self.targets) = (starts, targets)
  }

  /// - Parameter targets: by vertex, where it leads to.
  public init(_ targets: [[Int]]) {
    self.init(vertices: targets.count, targets.indices.flatMap { vertex in targets[vertex].map { (vertex, $0) } })
  }

  public var count: Int { starts.count - 1 }

  public subscript(_ vertex: Int) -> ArraySlice<Int> { targets[starts[vertex]..<starts[vertex + 1]] }

  public var reversed: Arcs {
    var pairs: [(from: Int, to: Int)] = []
    pairs.reserveCapacity(targets.count)
    for vertex in 0..<count {
      for target in self[vertex] { pairs.append((target, vertex)) }
    }
    return Arcs(vertices: count, pairs)
  }

  /// Everything that can be reached from these vertices, with them, in ascending order.
  public func reached(from starts: [Int]) -> [Int] {
    var isReached = Array(repeating: false, count: count)
    var waiting = starts
    while let vertex = waiting.popLast() {
      guard !isReached[vertex] else { continue }
      isReached[vertex] = true
      for next in self[vertex] where !isReached[next] { waiting.append(next) }
    }
    return isReached.indices.filter { isReached[$0] }
  }
}
