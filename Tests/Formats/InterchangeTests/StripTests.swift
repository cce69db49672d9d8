import GraphDrawing
import Screen
import Testing

@testable import Interchange

/// Method: a drawing with links that run back is turned into SVG whole, and one row at a time.
@Suite struct StripTests {
  @Test func `a picture made in strips has no seams`() throws {
    let graph = try Designs.graph(
      "nodes:\n  web: {kind: client, do: [{call: a}]}\n  a: {do: [{call: b}, {send: q}]}\n"
        + "  b: {do: [{call: a}]}\n  c: {trigger: q, do: [{call: a}]}")
    let drawing = draw(Diagram(graph), zoom: 2, glyphs: .unicode)
    #expect(drawing.text().joined().contains("◀"))
    var picture = GridSVG(width: drawing.width, height: drawing.height, title: "", description: "")
    for y in 0..<drawing.height {
      let page = drawing.page(showing: Rect(x: 0, y: y - 1, width: drawing.width, height: 3))
      picture.add(rows: y..<y + 1, of: page, top: y - 1)
    }
    let whole = drawing.page(showing: Rect(x: 0, y: 0, width: drawing.width, height: drawing.height))
    #expect(picture.bytes == GridSVG(whole, title: "", description: "").bytes)
  }
}
