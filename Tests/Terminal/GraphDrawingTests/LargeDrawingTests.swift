import LabTesting
import Primitives
import ProgressGraph
import Screen
import Testing

@testable import GraphDrawing

/// Method: diagrams beyond the size of a screen are drawn, and the crossings of the painted lines are counted.
@Suite struct LargeDrawingTests {
  private func calls(_ pairs: [(Int, Int)], among count: Int) -> Diagram {
    diagram((0..<count).map { "n\($0)" } + pairs.map { "n\($0) rpc n\($1)" })
  }

  private func crossings(_ arrangement: Arrangement) -> Int {
    Drawing(arrangement, zoom: 1, glyphs: .unicode).text().joined().unicodeScalars.count { $0 == "┼" }
  }

  @Test func `a tree and a mesh have no crossing, however the file is ordered`() {
    let tree = (1..<100).map { (($0 - 1) / 3, $0) }
    let mesh = (0..<100).filter { $0 % 10 < 9 }.map { ($0, $0 + 1) } + (0..<90).map { ($0, $0 + 10) }
    for pairs in [tree, mesh] {
      let shuffled = pairs.map { ($0 * 37 % 100, $1 * 37 % 100) }.sorted(by: <)
      #expect(crossings(Arrangement(calls(shuffled, among: 100))) == 0)
    }
  }

  /// The diagram of benchmark P8, in which `dot` has 444.
  @Test func `a grown system has no more crossings than in Graphviz, and routing adds none`() {
    var generator = SeededGenerator(seed: 8)
    let pairs = (0..<400).map { _ in
      let from = Int(generator.next(below: 200))
      return (from, min(199, max(0, from + Int(generator.next(below: 24)) - 4)))
    }
    let arrangement = Arrangement(calls(pairs, among: 200))
    let painted = crossings(arrangement)
    #expect(painted <= 444)
    #expect(painted == arrangement.parts.reduce(0) { $0 + Ordering($1).crossings() })
  }

  @Test(arguments: Sweep.table(0...3)) func `its lines say what was declared`(zoom: Int) {
    var generator = SeededGenerator(seed: UInt64(zoom))
    let lines = (1..<110).map { number in
      let (box, kind) = (number % 70, ["rpc", "queue", "topic"][number % 3])
      return "n\(max(0, box - 1 - Int(generator.next(below: 6))) + (number > 100 ? 5 : 0)) \(kind) n\(box)"
    }
    let older = Arrangement(diagram(lines))
    #expect(older.parts[0].isLarge)
    let newer = Arrangement(diagram(lines + ["n9 rpc new"]), after: older)
    #expect(DrawingChecker.complaints(about: Drawing(older, zoom: zoom, glyphs: .unicode)).isEmpty)
    #expect(DrawingChecker.complaints(about: newer.drawing(zoom: zoom, glyphs: .ascii, within: (150, 900))).isEmpty)
  }

  /// The sum is convex: it is least if no set of boxes can shorten it by moving one column.
  @Test func `no links could be shorter`() {
    var generator = SeededGenerator(seed: 1)
    for _ in 0..<60 {
      let arcs = (0..<12).map { _ in
        let head = 1 + generator.next(below: 7)
        return (tail: Int(generator.next(below: head)), head: Int(head))
      }
      let layer = LinkShortening(Array(0..<8), arcs: arcs).layer
      let sums = (0..<256).map { moved -> Int? in
        func column(_ box: Int) -> Int { layer[box] + (moved >> box) & 1 }
        let lengths = arcs.map { column($0.head) - column($0.tail) }
        return lengths.allSatisfy { $0 > 0 } ? lengths.reduce(0, +) : nil
      }
      #expect(sums[0] != nil && sums[0] == sums.compactMap(\.self).min(), "\(arcs)")
    }
  }
}
