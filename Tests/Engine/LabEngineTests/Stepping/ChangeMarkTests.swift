import LabEngine
import LabTesting
import ProgressGraph
import Results
import Stepping
import Testing

/// Method: a moment reads the facts of those places alone that its step has touched. Random designs are stepped
/// through with their faults, and the mark of every place is compared with all of its facts.
@Suite struct ChangeMarkTests {
  private func compareMarks(in session: inout LabSession) {
    for step in 0...min(session.history.tip, 150) {
      session.go(to: step)
      for status in session.moment.nodes + session.moment.channels where !status.hasChanged {
        #expect(status.facts.filter { $0.before != nil } == [], "step \(step)")
      }
    }
  }

  @Test(arguments: 0..<UInt64(Sweep.count(12))) func `every place that changed is marked`(seed: UInt64) throws {
    var random = RandomGraph(seed: seed)
    let graph = try graph(seed % 2 == 0 ? random.text() : RandomSystem.text(seed: seed)).graph
    let plan = try #require(Lab.plan(graph, scenario: graph.scenarios.last?.name, faults: []))
    var session = LabSession(graph, plan, RunOptions(logs: seed % 4 < 2 ? .ideal : .replicated))
    compareMarks(in: &session)
  }

  @Test(arguments: [
    "{slow: pay, by: 5ms, at: 0s, for: 40ms}", "{crash: pay, after: work}", "{pause: pay, at: 0s, for: 1s}",
  ])
  func `so is what was broken by hand`(text: String) throws {
    let graph = try graph(
      "nodes:\n  web: {kind: client, do: [{call: pay}, {wait: 1s}]}\n  pay: {instances: 2, do: [{effect: charge}]}"
    ).graph
    var session = LabSession(graph, .calm(of: graph), RunOptions())
    session.go(to: 2)
    session.act(try fault(text, in: session))
    compareMarks(in: &session)
  }
}
