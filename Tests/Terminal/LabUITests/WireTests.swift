import Foundation
import GraphDrawing
import LabEngine
import LabGraph
import LabTesting
import Primitives
import ProgressGraph
import Results
import Screen
import Stepping
import Testing

@testable import LabUI

/// Method: the text beside the first cell of each wire is read from the screen, and compared with the wire's end.
@Suite struct WireTests {
  private static let designs = (["checkout/durable-orchestrator.yaml"] + Repository.standaloneDesigns).withoutRepeats

  @Test(arguments: Sweep.table(designs))
  func `a wire ends where its row says`(name: String) throws {
    let text = try #require(TextFile.read(Repository.path("Graphs/" + name)))
    let graph = try #require(Lab.load(Array(text.utf8), file: name).graph)
    var session = LabSession(graph, .calm(of: graph), RunOptions(logs: .ideal))
    for step in [0, 20, 200] {
      session.go(to: step)
      for (width, height) in [(80, 24), (120, 35), (160, 48)] {
        let lab = state(of: session, width: width, height: height)
        let screen = lab.drawn().lines().joined(separator: "\n")
        for (said, reached) in wires(on: lab) {
          let isTrue = said.hasSuffix("…") ? reached.hasPrefix(said.dropLast()) : reached == said
          #expect(isTrue, "step \(step) at \(width)x\(height):\n\(screen)")
        }
      }
    }
  }

  @Test(arguments: [(80, 24), (120, 35)])
  func `the small box of an orchestrator still names what it calls`(width: Int, height: Int) throws {
    let text = try #require(TextFile.read(Repository.path("Graphs/checkout/durable-orchestrator.yaml")))
    let graph = try #require(Lab.load(Array(text.utf8), file: "a.yaml").graph)
    let session = LabSession(graph, .calm(of: graph), RunOptions(logs: .ideal))
    let lab = state(of: session, width: width, height: height)
    #expect(Set(wires(on: lab).map(\.said)).isSuperset(of: ["stock", "pay", "ship"]))
  }

  private func state(of session: LabSession, width: Int, height: Int) -> AppState {
    AppState(
      graph: session.graph, file: "a.yaml", seed: 1, history: session.history, moment: session.moment,
      glyphs: .unicode, width: width, height: height)
  }

  /// The wires whose rows name a target, which may be cut short.
  private func wires(on lab: AppState) -> [(said: String, reached: String)] {
    guard lab.showsDrawing, let drawing = lab.drawing, let canvas = lab.canvas, !drawing.isTopDown else { return [] }
    let screen = lab.drawn()
    return zip(drawing.diagram.links, drawing.routes).compactMap { link, route in
      let (box, target) = (drawing.boxes[link.from], drawing.diagram.boxes[link.to])
      let start = canvas.cell(of: Point(x: box.x, y: route.points[0].y))
      guard target.kind != .group, canvas.viewport.contains(start), start.x + box.width <= canvas.viewport.maxX else {
        return nil
      }
      let row = screen.cropped(to: Rect(x: start.x, y: start.y, width: box.width, height: 1)).lines()[0]
      guard let named = row.firstMatch(of: /(?:[→»] ?| (?:call|send|publish) )([\w-]+…?)/) else { return nil }
      return (String(named.1), link.channel.map { lab.graph[$0].name } ?? target.title)
    }
  }
}
