import Screen

/// Breaks a part that is too wide like a line of text: its later columns move below the earlier ones.
///
/// The links that cross the break run back to the left edge between the two halves.
struct LineBreak {
  /// The first cell of the gap at which it breaks.
  private let x: Int
  /// The rows at which links cross the break, ascending.
  private let crossings: [Int]
  /// The rows that each half has before it moves.
  private let upper: Range<Int>
  private let lower: Range<Int>
  let width: Int
  var height: Int { upper.count + crossings.count + lower.count }

  /// More lines than this are hard to follow around two bends.
  static let mostCrossings = 2

  /// - Parameters:
  ///   - corners: of all boxes and routes of the part.
  ///   - padding: the free rows on both sides of the links that run back.
  init(at x: Int, crossings: [Int], corners: [Point], partWidth: Int, padding: Int) {
    func rows(of half: [Point], above: Int = 0, below: Int = 0) -> Range<Int> {
      let rows = half.map(\.y) + crossings
      return (rows.min() ?? 0) - above..<(rows.max() ?? 0) + 1 + below
    }
    self.x = x
    self.crossings = crossings.sorted()
    upper = rows(of: corners.filter { $0.x < x }, below: padding)
    lower = rows(of: corners.filter { $0.x >= x }, above: padding)
    width = max(x + 1, partWidth - x) + crossings.count
  }

  func moved(_ point: Point) -> Point {
    point.x < x
      ? Point(x: point.x, y: point.y - upper.lowerBound)
      : Point(x: point.x - x + crossings.count, y: point.y - lower.lowerBound + upper.count + crossings.count)
  }

  func moved(_ route: Route) -> Route {
    let isTurned = route.leaves == .left
    let points = isTurned ? route.points.reversed() : route.points
    guard points[0].x <= x, let beyond = points.firstIndex(where: { $0.x > x }) else {
      return Route(route.points.map(moved), leaves: route.leaves)
    }
    let row = points[beyond].y
    // The upper link takes the outer lane at the right and the inner one at the left, so that none cross.
    let lane = crossings.count { $0 > row }
    let start = Point(x: x, y: row - upper.lowerBound)
    let bends = [
      start, Point(x: x + 1 + lane, y: start.y), Point(x: x + 1 + lane, y: upper.count + lane),
      Point(x: lane, y: upper.count + lane), Point(x: lane, y: moved(points[beyond]).y),
    ]
    let whole: [Point] = points.filter { $0.x < x }.map(moved) + bends + points[beyond...].map(moved)
    return Route(isTurned ? whole.reversed() : whole, leaves: route.leaves)
  }
}
