import ProgressGraph

/// Paths between boxes, for a drawing of only some of them.
extension Diagram {
  /// The boxes of a shortest path, its ends included; empty if there is none.
  ///
  /// A path on which one end triggers the other is preferred to a shorter one through a box that both merely use, and
  /// one that a story takes to any other.
  public func path(between first: Int, and second: Int) -> [Int] {
    var taken = self
    taken.links.removeAll(where: \.isUntaken)
    return taken.triggerPath(between: first, and: second) ?? triggerPath(between: first, and: second)
      ?? Self.path(from: first, to: second, along: neighbours()) ?? []
  }

  /// Adds a dotted link wherever one kept box triggers another only through the skipped ones.
  public mutating func addShortcuts(among kept: [Int], through skipped: [Int]) {
    let all = successors()
    for from in kept {
      var allowed = Array(repeating: [Int](), count: boxes.count)
      for box in skipped + [from] { allowed[box] = all[box] }
      for to in kept where Self.path(from: from, to: to, along: allowed)?.count ?? 0 > 2 {
        var link = Link(from: from, to: to, kind: .schedule)
        link.isShortcut = true
        links.append(link)
      }
    }
  }

  /// Nil unless one of these boxes triggers the other, also through others.
  func triggerPath(between first: Int, and second: Int) -> [Int]? {
    let successors = successors()
    return Self.path(from: first, to: second, along: successors)
      ?? Self.path(from: second, to: first, along: successors)
  }

  private func successors() -> [[Int]] {
    var successors = Array(repeating: [Int](), count: boxes.count)
    for link in links { successors[link.from].append(link.to) }
    return successors
  }

  private static func path(from start: Int, to end: Int, along successors: [[Int]]) -> [Int]? {
    var previous = Array(repeating: Int?.none, count: successors.count)
    var queue = [start][...]
    while let box = queue.popFirst() {
      if box == end { return Array(sequence(first: end) { previous[$0] }) }
      for next in successors[box] where next != start && previous[next] == nil {
        previous[next] = box
        queue.append(next)
      }
    }
    return nil
  }
}
