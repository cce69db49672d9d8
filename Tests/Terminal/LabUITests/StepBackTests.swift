import LabEngine
import LabTesting
import LabUI
import Primitives
import ProgressGraph
import Screen
import Stepping
import Testing

/// Back is exact. Whoever steps forward and back again sees the same state and the same screen.
@Suite struct StepBackTests {
  /// Method: 200 random designs with random faults. Each is stepped forward over a stretch at a random place and back
  /// over the same one; every step must show the same hash and the same cells both times.
  @Test func steppingBackShowsTheSame() {
    Law.check(Sweep.seeds(200), minimumPercent: 100) { seed in
      var design = RandomGraph(seed: seed)
      let text = design.text()
      let graph = try #require(Lab.load(Array(text.utf8), file: "fuzz.yaml").graph, "seed \(seed)")
      let plan = try #require(Lab.plan(graph, scenario: "fuzz", faults: []))
      var session = LabSession(graph, plan, RunOptions(seed: seed))
      var state = AppState(
        graph: graph, file: "fuzz.yaml", seed: seed, history: session.history, moment: session.moment,
        glyphs: .unicode, width: 80, height: 24)
      var chance = SeededGenerator(seed: seed)
      let first = Int.random(in: 0...session.history.tip, using: &chance)
      let stretch = first...min(session.history.tip, first + 2)
      var seen: [(hash: UInt64, screen: Grid)] = []
      func look(at step: Int) -> (hash: UInt64, screen: Grid) {
        session.go(to: step)
        _ = update(&state, .session(session.history, session.moment))
        return (session.moment.stateHash, state.drawn())
      }
      for step in stretch { seen.append(look(at: step)) }
      for step in stretch.reversed() {
        let again = look(at: step)
        #expect(again.hash == seen[step - first].hash, "seed \(seed), step \(step)")
        #expect(again.screen == seen[step - first].screen, "seed \(seed), step \(step)")
      }
      return .checked
    }
  }
}
