import Foundation
import GraphDrawing
import Primitives
import ProgressGraph
import Screen

/// P8: a diagram arranged, routed and placed on the grid, against graphviz; all links drawn on both sides.
enum Drawings {
  private enum Family: CaseIterable {
    /// Services that mostly call those a little further on, as in a system that has grown; some call back.
    case grown
    /// As many layers as each has services, and each service calls any two of the next.
    case layers
    /// Teams of 25 with many calls within and few between them.
    case teams
  }

  /// As a multiple of those of `dot`.
  private static let mostCrossings = 1.1

  static func run(rounds: Int) throws -> Bool {
    print("P8  drawing a graph")
    var isMissed = false
    for (boxes, limit) in [(60, 0.05), (500, 1.0)] {
      let diagram = diagram(.grown, boxes: boxes)
      let times = (0..<rounds).map { _ in
        Comparison.Measurement.seconds(processorSeconds { precondition(draw(diagram).routes.count == 2 * boxes) })
      }
      let time = median(times).value
      print(
        "  \(boxes) boxes, \(2 * boxes) links: \(shortened(time * 1_000)) ms; goal ≤ \(shortened(limit * 1_000)) ms "
          + (time <= limit ? "met" : "MISSED"))
      isMissed = isMissed || time > limit
    }
    for family in Family.allCases {
      for boxes in [200, 2_000] {
        isMissed = try compare(family, boxes: boxes, rounds: family == .grown ? rounds : 1) || isMissed
      }
    }
    return isMissed
  }

  /// Returns whether a goal was missed.
  private static func compare(_ family: Family, boxes: Int, rounds: Int) throws -> Bool {
    let diagram = diagram(family, boxes: boxes)
    let file = FileManager.default.temporaryDirectory.appending(path: "headway-\(UUID().uuidString).dot")
    let layout = file.appendingPathExtension("plain")
    try Data(dot(diagram).utf8).write(to: file)
    defer { for made in [file, layout] { try? FileManager.default.removeItem(at: made) } }
    let peer = PeerProgram(
      ".build/peers/dot", ["-Tplain", "-o", layout.path, file.path], missing: "graphviz is not installed")
    let comparison = Comparison(
      "\(family), \(grouped(Double(boxes))) boxes, \(grouped(Double(diagram.links.count))) links", against: "dot",
      goal: .atMost(1),
      ours: { .seconds(processorSeconds { precondition(draw(diagram).routes.count == diagram.links.count) }) },
      peer: peer.measured { .seconds(try $0.start().seconds) })
    let isSlow = try comparison.run(rounds: rounds)
    let ours = crossings(draw(diagram).routes.map { $0.points.map { Line.End(x: Double($0.x), y: Double($0.y)) } })
    guard let plain = try? String(contentsOf: layout, encoding: .utf8) else {
      print("    crossings: \(ours)")
      return isSlow
    }
    let theirs = crossings(splines(in: plain))
    let ratio = Double(ours) / Double(max(1, theirs))
    let verdict = ratio <= mostCrossings ? "met" : "MISSED"
    print("    crossings: \(ours); dot: \(theirs); ratio \(shortened(ratio))×, goal ≤ \(mostCrossings)× \(verdict)")
    return isSlow || ratio > mostCrossings
  }

  private static func draw(_ diagram: Diagram) -> Drawing { GraphDrawing.draw(diagram, zoom: 1, glyphs: .unicode) }

  private static func diagram(_ family: Family, boxes count: Int) -> Diagram {
    var generator = SeededGenerator(seed: 8)
    func pick(_ bound: Int) -> Int { Int(generator.next(below: UInt64(bound))) }
    var links: [Diagram.Link] = []
    func link(_ from: Int, _ to: Int) { if to < count { links.append(Diagram.Link(from: from, to: to, kind: .rpc)) } }
    switch family {
    case .grown:
      for _ in 0..<(2 * count) {
        let from = pick(count)
        link(from, min(count - 1, max(0, from + pick(24) - 4)))
      }
    case .layers:
      let width = Int(Double(count).squareRoot())
      for box in 0..<count {
        for _ in 0..<2 { link(box, (box / width + 1) * width + pick(width)) }
      }
    case .teams:
      for box in 1..<count {
        let place = box % 25
        if place == 0 || pick(30) == 0 { link(pick(box), box) }
        for _ in 0..<(pick(3) == 0 ? 2 : 1) where place > 0 { link(box - 1 - pick(place), box) }
      }
    }
    let boxes = (0..<count).map { Diagram.Box(id: .node(NodeID($0)), title: "node\($0)", kind: .node(.service)) }
    return Diagram(boxes: boxes, links: links)
  }

  private static func dot(_ diagram: Diagram) -> String {
    let links = diagram.links.map { "n\($0.from) -> n\($0.to)" }
    let boxes = diagram.boxes.indices.map { "n\($0) [label=node\($0)]" }
    return "digraph { rankdir=LR; node [shape=box];\n" + (boxes + links).joined(separator: "\n") + "\n}\n"
  }

  // MARK: Crossings

  private struct Line {
    struct End {
      var x: Double
      var y: Double
    }
    var from: End
    var to: End
    var owner: Int

    private func side(of point: End) -> Double {
      (to.x - from.x) * (point.y - from.y) - (to.y - from.y) * (point.x - from.x)
    }

    /// True where each of the two lies on both sides of the other; ends that touch are no crossing.
    func crosses(_ other: Line) -> Bool {
      side(of: other.from) * side(of: other.to) < 0 && other.side(of: from) * other.side(of: to) < 0
    }
  }

  /// Pairs of pieces of different links that cross.
  private static func crossings(_ links: [[Line.End]]) -> Int {
    var lines: [Line] = []
    for (owner, points) in links.enumerated() {
      for (from, to) in zip(points, points.dropFirst()) { lines.append(Line(from: from, to: to, owner: owner)) }
    }
    lines.sort { min($0.from.x, $0.to.x) < min($1.from.x, $1.to.x) }
    var count = 0
    for (place, line) in lines.enumerated() {
      let right = max(line.from.x, line.to.x)
      for other in lines[(place + 1)...] {
        if min(other.from.x, other.to.x) > right { break }
        if other.owner != line.owner, line.crosses(other) { count += 1 }
      }
    }
    return count
  }

  /// The curves of `dot -Tplain`, as the lines between their control points.
  private static func splines(in plain: String) -> [[Line.End]] {
    plain.split(separator: "\n").filter { $0.hasPrefix("edge ") }.map { line in
      let words = line.split(separator: " ")
      let count = Int(words[3]) ?? 0
      return (0..<count).map { Line.End(x: Double(words[4 + 2 * $0]) ?? 0, y: Double(words[5 + 2 * $0]) ?? 0) }
    }
  }
}
