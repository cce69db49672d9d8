import Foundation
import GraphDrawing
import LabEngine
import LabGraph
import LabTesting
import Primitives
import ProgressGraph
import Properties
import Results
import Screen
import Testing
import Tracing

@testable import LabUI
@testable import Stepping

/// Method: every step of the library's scenarios without a load. The crash line is compared with the branch that the
/// fault menu opens, the drawn map with the drawn Progress pane, and both with the judge's ledger.
@Suite struct ScreenAgreementTests {
  private static let designs: [String] = {
    let sample = [
      "job-table/claim-and-watchdog", "fraud-detection/stream-with-side-call", "research-agent/durable-steps",
      "video-transcode/durable-join",
    ]
    return Sweep.isComplete ? Repository.designs : Sweep.table(sample).map { $0 + ".yaml" }
  }()

  @Test(arguments: designs)
  func `the screen agrees with itself, and with a real crash`(name: String) throws {
    let text = try #require(TextFile.read(Repository.path("Graphs/" + name)))
    let graph = try #require(Lab.load(Array(text.utf8), file: name).graph)
    for scenario in graph.scenarios {
      let plan = try #require(Lab.plan(graph, scenario: scenario.name, faults: []))
      guard !plan.load.isCharted else { continue }
      var session = LabSession(graph, plan, RunOptions(logs: .ideal))
      var state = AppState(
        graph: graph, file: name, seed: 1, history: session.history, moment: session.moment, glyphs: .unicode,
        width: graph.nodes.count < 12 ? 180 : 260, height: graph.nodes.count < 12 ? 60 : 90)
      // A longer run is an endless retry, which soon repeats itself.
      for step in 0...(session.history.tip > 1_000 ? 150 : session.history.tip) {
        session.go(to: step)
        _ = update(&state, .session(session.history, session.moment))
        try compareCrash(state, session, "\(scenario.name), step \(step)")
        try compareProgress(state, "\(scenario.name), step \(step)")
      }
    }
  }

  private func compareCrash(_ original: AppState, _ session: LabSession, _ place: Comment) throws {
    var (state, crashed) = (original, session)
    guard let node = state.missingPreview else { return }
    state.previewCrash(in: session)
    let line = try #require(state.crashLines.first, place).text
    state.selection = .node(node)
    for case .intervene(let crash) in Checkout.press("fc", on: &state) { crashed.intervene(crash) }
    try #require(crashed.point.branch != session.point.branch, place)
    crashed.go(to: .max)
    guard let ending = state.crashPreview?.ending else { return #expect(crashed.history.isCut, place) }
    let real = crashed.anomalies.filter { $0.account?.reason != .sentTwice }.map(\.failure)
    let breaks = crashed.moment.properties.contains { $0.verdict == .violated }
    #expect(ending.failures.isEmpty != breaks, place)
    #expect(
      real.allSatisfy((ending.failures + ending.anomalies).contains) && ending.anomalies.allSatisfy(real.contains),
      place)
    #expect(!line.contains("it recovers") || real.isEmpty && !breaks, place)
    #expect(!line.contains("no expectation is broken") || !breaks, place)
  }

  private func compareProgress(_ state: AppState, _ place: Comment) throws {
    let workflows = state.moment.progress
    guard let workflow = workflows.first(where: { $0.trigger == state.requestProgress?.name }), !workflow.isCut else {
      return
    }
    func all(below works: [WorkReport]) -> [WorkReport] {
      works + works.flatMap { all(below: $0.steps.flatMap(\.below)) }
    }
    let (graph, works) = (state.graph, all(below: workflow.works))
    let (drawing, canvas) = (try #require(state.drawing), try #require(state.canvas))
    let frame = state.frame()
    let pane = ProgressPane(state).lines().map(\.text)
    for box in drawing.boxes.indices where drawing.zoom > 1 {
      for (row, line) in drawing.lines[box].enumerated() where line.role == .step {
        guard let id = drawing.diagram.boxes[box].steps[line.step].id else { continue }
        let handler = graph[graph[id].handler]
        let steps = works.filter { $0.node == graph[handler.node].name && $0.handler == handler.name }.flatMap(\.steps)
          .filter { $0.step == graph.rowWords(of: id) }
        let room = drawing.room(of: box)
        let cell = canvas.cell(of: Point(x: room.x, y: room.y + row))
        let drawn = String(String.UnicodeScalarView((0..<room.width).map { frame[cell.x + $0, cell.y].glyph }))
        // A warning can cover the row.
        guard !steps.isEmpty, drawn.dropFirst(BoxLine.gutter).hasPrefix(line.text) else { continue }
        let same = steps.filter { $0.mark?.glyph(.unicode) == String(drawn.prefix(1)) }
        try #require(!same.isEmpty, "\(drawn): \(pane); \(place)")
        #expect(same.contains { $0.mark != .saved || $0.state == .done }, "\(drawn): \(place)")
        if graph[id].verb.callee == nil, same[0].step != graph[handler.node].name, same[0].below.isEmpty {
          #expect(pane.contains { $0.contains("\(drawn.prefix(1)) \(same[0].step)  ") }, "\(drawn): \(pane); \(place)")
        }
      }
    }
  }
}
