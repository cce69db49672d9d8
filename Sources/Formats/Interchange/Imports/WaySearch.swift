import ProgressGraph

/// Asks whether something leads back to where it starts, within one strongly connected part.
struct WaySearch {
  private let parts: Components
  /// By vertex: the last search that came by.
  private var seen: [Int]
  private var searches = 0

  init(_ parts: Components) {
    self.parts = parts
    seen = Array(repeating: 0, count: parts.number.count)
  }

  /// For each start whether a way from there to `end` closes no circle.
  ///
  /// Cost: nothing where none of them is in the part of `end`, else one walk through that part.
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
