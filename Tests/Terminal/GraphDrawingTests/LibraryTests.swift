import Foundation
import GraphDrawing
import GraphFile
import LabTesting
import Primitives
import ProgressGraph
import Screen
import Testing

@Suite struct LibraryTests {
  /// Method: every graph of the library is decoded and drawn at every zoom; the checker reads the drawings back.
  @Test func theLibraryReadsBack() throws {
    let folder = URL(filePath: Repository.path("Graphs"))
    let names = Repository.standaloneDesigns
    try #require(!names.isEmpty)
    for name in Sweep.table(names.sorted()) {
      let text = try String(contentsOf: folder.appending(path: name), encoding: .utf8)
      let graph = try #require(GraphReader.decode(text, file: name).graph)
      let diagram = Diagram(graph)
      for node in graph.nodes { #expect(diagram.boxes.contains { $0.title == node.name }, "\(name): \(node.name)") }
      let arrangement = Arrangement(diagram)
      for zoom in 0...3 {
        let drawing = Drawing(arrangement, zoom: zoom, glyphs: zoom % 2 == 0 ? .unicode : .ascii)
        let complaints = DrawingChecker.complaints(about: drawing)
        #expect(complaints.isEmpty, "\(name) at zoom \(zoom)")
      }
      let map = fit(Arrangement(Diagram(mapOf: graph)), width: 126, height: 30, glyphs: .unicode)
      #expect(map.fits((126, 30)) && DrawingChecker.complaints(about: map).isEmpty, "the map of \(name)")
      let linked = graph.channelIDs.filter { channel in map.diagram.links.contains { $0.channel == channel } }
      let boxed = Arrangement(map.diagram.adding(channels: linked.map { Diagram.Box($0, in: graph) }))
      // Low panes make chains wrap.
      let drawings = [(58, 11), (78, 8), (118, 17)].compactMap { boxed.whole(in: $0, glyphs: .unicode) }
      if graph.nodes.count + graph.channels.count <= 4 { #expect(!drawings.isEmpty, "\(name) is small enough to fit") }
      for drawing in drawings {
        let text = drawing.text().joined(separator: "\n")
        #expect(DrawingChecker.complaints(about: drawing) == [], "\(name) with boxes for channels:\n\(text)")
      }
    }
  }
}
