import GraphDrawing
import LabTesting
import Primitives
import Screen
import Testing

/// The drawing never lies: what its lines say when somebody follows them is what was declared, and nothing else.
///
/// Each link is one connected line between its two boxes and passes no third; lines share a cell only where they cross,
/// or where one channel fans out; each label is there once; and the same diagram gives the same cells.
@Suite struct DrawingFidelityTests {
  /// Method: 5,000 seeded random diagrams of up to 40 boxes, every zoom and glyph set in turn, each made for a screen
  /// of a random size, so that some are compact or turned; the checker follows each line of the painted grid and
  /// compares what it finds with what was declared. A failure names its seed.
  @Test func randomGraphs() {
    var (fitted, turned) = (0, 0)
    let seeds = Sweep.seeds(5_000)
    Law.check(seeds, minimumPercent: 100) { seed in
      let index = Int(seed % 500)
      var generator = SeededGenerator(seed: seed)
      // Few large ones: they cost a hundred times as much as small ones and find little more.
      let size = index % 100 == 99 ? 40 : [2, 3, 4, 5, 6, 7, 8, 10, 14][index % 9]
      let arrangement = Arrangement(randomDiagram(using: &generator, boxes: size))
      let (zoom, glyphs) = (index / 2 % 4, index % 2 == 0 ? GlyphSet.unicode : .ascii)
      let space = (width: 20 + Int(generator.next(below: 90)), height: 4 + Int(generator.next(below: 40)))
      let drawing = arrangement.drawing(zoom: zoom, glyphs: glyphs, within: space)
      if drawing != Drawing(arrangement, zoom: zoom, glyphs: glyphs) { fitted += 1 }
      if drawing.isTopDown { turned += 1 }
      let complaints = DrawingChecker.complaints(about: drawing)
      #expect(complaints.isEmpty, "seed \(seed)")
      return .checked
    }
    #expect(fitted > seeds.count / 25 && turned > seeds.count / 100, "too few that had to give something up")
  }

  /// Method: shapes that are known to be drawn wrongly elsewhere are drawn at every zoom in both glyph sets, side by
  /// side and for a narrow screen, and read back by the checker.
  @Test(arguments: Shapes.all) func knownTraps(name: String, lines: [String]) {
    let arrangement = Arrangement(diagram(lines))
    for zoom in 0...3 {
      for glyphs in GlyphSet.allCases {
        for width in [Int.max / 100, 50] {
          let drawing = arrangement.drawing(zoom: zoom, glyphs: glyphs, within: (width, 100))
          let complaints = DrawingChecker.complaints(about: drawing)
          #expect(complaints.isEmpty, "\(name) at zoom \(zoom):\n\(drawing.text().joined(separator: "\n"))")
        }
      }
    }
  }

  /// Method: the same diagram is drawn twice from scratch, and all that can be painted is compared.
  @Test func theSameDiagramGivesTheSameCells() {
    Law.check(Sweep.seeds(50), minimumPercent: 100) { seed in
      var generator = SeededGenerator(seed: seed)
      let diagram = randomDiagram(using: &generator, boxes: 20)
      let (first, second) = (draw(diagram, zoom: 2, glyphs: .unicode), draw(diagram, zoom: 2, glyphs: .unicode))
      #expect(first == second, "seed \(seed)")
      #expect(DrawingChecker.painted(first) == DrawingChecker.painted(second), "seed \(seed)")
      return .checked
    }
  }
}
