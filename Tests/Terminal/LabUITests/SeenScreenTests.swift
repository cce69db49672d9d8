import Checking
import LabEngine
import LabUI
import Primitives
import ProgressGraph
import Results
import Screen
import SpanChecking
import Stepping
import Testing
import Tracing

/// Method: a trace of one span is fitted to a design, and the panes of its run are read.
@Suite struct SeenScreenTests {
  @Test(arguments: [(160, 48), (80, 24), (40, 10)])
  func `a seen event has a mark, and its span is in the inspector`(width: Int, height: Int) throws {
    let design = "nodes: {web: {kind: client, do: [{call: pay}]}, pay: {do: [{effect: charge}]}}"
    let loaded = Lab.load(Array(design.utf8), file: "design.yaml")
    let graph = try #require(loaded.graph)
    var seen = SeenTrace()
    seen.events = [SeenTrace.Event(.step([StepID(1)]), .succeeded, parent: nil)]
    seen.events[0].spanID = "00f067aa0ba902b7"
    let found = Lab.fit(seen, showing: nil, in: loaded, RunOptions(), triesPairs: false) { .goOn }
    let view = try #require(found.run?.view)
    var session = LabSession(graph, .calm(of: graph), RunOptions())
    session.mark(try #require(found.run?.seen))
    session.go(to: view.step)
    var state = AppState(
      graph: graph, file: "design.yaml", seed: 1, history: session.history, moment: session.moment, glyphs: .unicode,
      width: width, height: height)
    state.recall(view.screen)
    _ = update(&state, .input(.key(.character("2"))))
    #expect(state.text.contains("00f067aa0ba902b7"))
    state.recall(["focus=5", "bottom=5", "enlarged"])
    #expect(state.text.ranges(of: width < 60 ? " s " : " seen ").count == 1)
  }
}
