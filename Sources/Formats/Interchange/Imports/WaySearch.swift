import ProgressGraph

/// Tests whether new edges would create a cycle, searching within one strongly connected component.
struct WaySearch {
  private let parts: Components
  /// The number of the last search that visited each vertex.
  private var seen: [Int]
  private var searches = 0

  init(_ parts: Components) {
    self.parts = parts
    seen = Array(repeating: 0, count: parts.number.count)
  }

  /// For each vertex in `starts`, true if an edge from it to `end` would create no cycle.
  ///
  /// Cost: no search if no start is in the component of `end`, else one traversal of that component.
  mutating func free(_ starts: [Int], from end: Int, in ways: [[Int]]) -> [Bool] {
    let part = parts.number[end]
    guard starts.contains(where: { parts.number[$0] == part }) else { return starts.map { _ in true } }
    searches += 1
    var open = [end]
    seen[end] = searches
    while let vertex = open.popLast() {
      for next in ways[vertex] where parts.number[next] == part && seen[next] != searches {
        seen[next] = searches
        open.append(next)
      }
    }
    return starts.map { seen[$0] != searches }
  }
}
