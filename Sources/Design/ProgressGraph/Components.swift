import Primitives

/// The strongly connected components of a graph, numbered so that arcs between two of them lead from the higher number
/// to the lower: whoever goes through them in ascending order has seen every successor.
///
/// Source: R. Tarjan, *Depth-first search and linear graph algorithms* (1972), with the recursion unrolled, because a
/// file may hold a chain of tens of thousands of calls.
public struct Components: Sendable {
  /// Indexed by vertex.
  public private(set) var number: [Int]
  /// Vertices, those of one component side by side; each component in ascending order.
  private var vertices: [Int] = []
  /// Where the vertices of each component begin, and one past the last.
  private var starts: [Int] = [0]
  /// Indexed by component: some arc stays inside it.
  public private(set) var isCyclic: [Bool] = []

  public var count: Int { starts.count - 1 }

  public subscript(_ component: Int) -> ArraySlice<Int> { vertices[starts[component]..<starts[component + 1]] }

  /// All vertices, each component behind those that lead to it.
  public var sourcesFirst: [Int] { (0..<count).reversed().flatMap { self[$0] } }

  /// The vertices of each cyclic component.
  public var cycles: [ArraySlice<Int>] { (0..<count).filter { isCyclic[$0] }.map { self[$0] } }

  public init(_ arcs: Arcs) {
    number = Array(repeating: -1, count: arcs.count)
    vertices.reserveCapacity(arcs.count)
    var search = Search(vertices: arcs.count)
    for root in 0..<arcs.count where search.order[root] == 0 { explore(root, arcs, &search) }
    for component in 0..<count {
      let isLoop = self[component].contains { vertex in arcs[vertex].contains(vertex) }
      isCyclic.append(self[component].count > 1 || isLoop)
    }
  }

  private struct Search {
    /// Indexed by vertex: when it was found, from 1; 0 for not yet.
    var order: [Int]
    /// Indexed by vertex: the earliest found vertex of its component that is known so far.
    var low: [Int]
    var found = 0
    /// Vertices whose component is not complete.
    var open: [Int] = []

    init(vertices: Int) {
      order = Array(repeating: 0, count: vertices)
      low = order
    }

    mutating func enter(_ vertex: Int) {
      found += 1
      order[vertex] = found
      low[vertex] = found
      open.append(vertex)
    }
  }

  private mutating func explore(_ root: Int, _ arcs: Arcs, _ search: inout Search) {
    search.enter(root)
    var path = [(vertex: root, next: arcs[root].startIndex)]
    while let (vertex, next) = path.last {
      let targets = arcs[vertex]
      guard next < targets.endIndex else {
        path.removeLast()
        if let caller = path.last?.vertex { search.low[caller] = min(search.low[caller], search.low[vertex]) }
        if search.low[vertex] == search.order[vertex] { close(at: vertex, &search) }
        continue
      }
      path[path.count - 1].next += 1
      let target = targets[next]
      if search.order[target] == 0 {
        search.enter(target)
        path.append((target, arcs[target].startIndex))
      } else if number[target] < 0 {
        search.low[vertex] = min(search.low[vertex], search.order[target])
      }
    }
  }

  private mutating func close(at vertex: Int, _ search: inout Search) {
    var members: [Int] = []
    while let member = search.open.popLast() {
      number[member] = count
      members.append(member)
      if member == vertex { break }
    }
    vertices += members.sorted()
    starts.append(vertices.count)
  }
}
