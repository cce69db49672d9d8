import ProgressGraph
import Screen

/// Routes the links of one stacked design on a coarse grid, by the cheapest path for each.
///
/// A column of the grid is `tracks` cells for vertical lines, one for arrowheads and one for boxes. A row is one cell
/// for boxes and `lanes` for lines that pass below them. Tracks and lanes that stay unused take no room on the screen.
/// Links share a cell only if they have one source or one target, or cross in it, so no line suggests a false link.
struct StackRouter {
  static let tracks = 6
  static let lanes = 3
  static let pitch = Point(x: tracks + 2, y: lanes + 1)
  private static let moves = [Point(x: 1, y: 0), Point(x: 0, y: 1), Point(x: -1, y: 0), Point(x: 0, y: -1)]

  /// By link: every cell from the one behind its source to its head.
  private(set) var paths: [[Point]]
  private let links: [Edge]
  private let width: Int
  private let height: Int
  /// Row-major. The axis is 0 for a horizontal line, 1 for a vertical one, and nil where none may cross.
  private var users: [[(link: Int, axis: Int?)]]
  private var isBox: [Bool]

  /// Nil if a link finds no way.
  init?(_ side: StackColumns.Side, columns: Int) {
    links = side.links
    paths = links.map { _ in [] }
    width = columns * Self.pitch.x + Self.tracks
    height = side.rows * Self.pitch.y
    users = Array(repeating: [], count: width * height)
    isBox = Array(repeating: false, count: width * height)
    let width = width
    func cell(_ place: Edge.End) -> Int {
      side.slots[place].map { $0.y * Self.pitch.y * width + ($0.x + 1) * Self.pitch.x - 1 } ?? 0
    }
    for place in side.places { isBox[cell(place)] = true }
    let ends = links.map { (start: cell($0.from) + 1, head: cell($0.to) - 1) }
    for (link, end) in ends.enumerated() {
      for reserved in [end.start, end.head - 1, end.head] { users[reserved].append((link, nil)) }
    }
    let spans = ends.map { ends -> Int in
      let across = ends.head % width - ends.start % width
      return (across < 0 ? width - across : across) + abs(ends.head / width - ends.start / width)
    }
    for link in links.indices.sorted(by: { spans[$0] < spans[$1] }) {
      guard let states = search(link, from: ends[link].start, to: ends[link].head) else { return nil }
      for (state, next) in zip(states, states.dropFirst()) {
        users[state / 4].append((link, state % 4 == next % 4 ? state % 2 : nil))
      }
      paths[link] = states.map { Point(x: $0 / 4 % width, y: $0 / 4 / width) }
    }
  }

  /// The tracks with a vertical line in the gap before a column, ascending.
  func usedTracks(before column: Int) -> [Int] {
    let vertical = paths.flatMap { zip($0, $0.dropFirst()).filter { $0.x == $1.x }.map(\.0.x) }
    return Set(vertical.filter { $0 / Self.pitch.x == column }).sorted()
  }

  /// The lanes with a horizontal line, ascending.
  var usedLanes: [Int] {
    let horizontal = paths.flatMap { zip($0, $0.dropFirst()).filter { $0.y == $1.y }.map(\.0.y) }
    return Set(horizontal.filter { !$0.isMultiple(of: Self.pitch.y) }).sorted()
  }

  /// Dijkstra's search with a bucket for each cost. A state is four times a cell, plus the move that entered it.
  private func search(_ link: Int, from start: Int, to head: Int) -> [Int]? {
    var previous = [Int?](repeating: nil, count: 4 * users.count)
    var buckets = [[(state: 4 * start, from: 4 * start)]]
    var cost = 0
    while cost < buckets.count {
      for (state, from) in buckets[cost] where previous[state] == nil {
        previous[state] = from
        if state == 4 * head { return sequence(first: state) { previous[$0] == $0 ? nil : previous[$0] }.reversed() }
        for move in 0..<4 {
          guard let (next, price) = step(link, from: state, by: move), previous[next] == nil else { continue }
          while buckets.count <= cost + price { buckets.append([]) }
          buckets[cost + price].append((next, state))
        }
      }
      cost += 1
    }
    return nil
  }

  private func step(_ link: Int, from state: Int, by move: Int) -> (state: Int, price: Int)? {
    let x = state / 4 % width + Self.moves[move].x
    let y = state / 4 / width + Self.moves[move].y
    let axis = move % 2
    let turns = move != state % 4
    guard (0..<width).contains(x), (0..<height).contains(y), axis == 0 || x % Self.pitch.x < Self.tracks,
      !turns || axis != state % 2 && canJoin(link, at: state / 4)
    else { return nil }
    let cell = y * width + x
    let joins = canJoin(link, at: cell)
    guard !isBox[cell], joins || users[cell].allSatisfy({ $0.axis == 1 - axis }) else { return nil }
    // Turning early keeps the lines on few tracks.
    let bend = turns ? 6 + state / 4 % width % Self.pitch.x : 0
    return (4 * cell + move, bend + (users[cell].isEmpty ? 3 : joins ? 2 : 12))
  }

  private func canJoin(_ link: Int, at cell: Int) -> Bool {
    users[cell].allSatisfy { links[$0.link].from == links[link].from }
      || users[cell].allSatisfy { links[$0.link].to == links[link].to }
  }
}
