import Checking
import LabEngine
import ProgressGraph
import Screen
import Stepping
import Testing
import Tracing

@testable import LabUI

/// Method: a real check and session, shown through the lab's own update and view.
@Suite struct RunListTests {
  private static let design = """
    nodes:
      web: {kind: client, do: [{call: pay, retry: 2}]}
      pay: {do: [{effect: charge}]}
    scenarios:
      early: {faults: [{crash: pay, before: work}]}
      the-same: {faults: [{crash: pay, before: work}]}
    """

  private func open() throws -> (LabSession, AppState) {
    let loaded = Lab.load(Array(Self.design.utf8), file: "design.yaml")
    let graph = try #require(loaded.graph)
    var session = LabSession(graph, .calm(of: graph), RunOptions())
    session.intervene(.fault(try session.fault(written: "{crash: pay, after: work}")))
    var state = AppState(
      graph: graph, file: "design.yaml", seed: 1, history: session.history, moment: session.moment, glyphs: .unicode,
      width: 80, height: 24)
    _ = update(&state, .listed(Lab.check(loaded, CheckOptions())))
    state.openStory(of: nil)
    return (session, state)
  }

  @Test func `one list has the problems, the scenarios and the user's runs`() throws {
    let rows = [
      "Problems (1)", "✗ charge happens twice", "Scenarios", "✓ no fault", "✓ early", "✓ the-same", "Your runs",
    ]
    #expect(RunList(try open().1).rows.map(\.text) == rows + ["✗ crash-pay"])
  }

  @Test func `the arrows pass through every run, also through two that are equal`() throws {
    var (session, state) = try open()
    var visited: [RunID] = []
    for _ in 0..<4 {
      for case .showScenario(let position) in Checkout.press("k", on: &state) {
        let name = position.map { session.graph.scenarios[$0].name }
        session.start(try #require(Lab.plan(session.graph, scenario: name, faults: [])))
        _ = update(&state, .session(session.history, session.moment))
      }
      visited.append(state.selectedRun)
    }
    #expect(visited == [.scenario(1), .scenario(0), .scenario(nil), .problem(0)])
  }

  @Test func `a list that can still change says so`() throws {
    var (_, state) = try open()
    _ = update(&state, .checking(.running("checking"), found: nil))
    #expect(RunList(state).rows.first?.text == "Problems so far (1)")
  }

  @Test(arguments: [("S0", Command.startScenario(nil)), ("S2", .startScenario(1)), ("Bd", .deleteBranch(1))])
  func `the keys of a section choose in that list`(keys: String, command: Command) throws {
    var (_, state) = try open()
    #expect(Checkout.press(keys, on: &state) == [command])
  }

  @Test(arguments: [("DUP-charge", true), ("DUP-charge-2", true), ("DUP-charge-before", false), ("LOST-reply", false)])
  func `a name that the user has given is not taken for that of a problem`(name: String, isProblem: Bool) throws {
    #expect(try open().0.graph.namesProblem(run: name) == isProblem)
  }

  @Test func `a run that its user has named like a problem stays theirs`() throws {
    var (session, state) = try open()
    _ = session.rename(0, to: "DUP-charge")
    state.history = session.history
    #expect(state.isOwnRun(0))
    state.history.renamedBranches = []
    #expect(!state.isOwnRun(0))
  }

  @Test func `the footer names stepping, playing, breaking and coupling`() throws {
    let text = try open().1.text
    for hint in ["←→ step", "Space play", "f break", "V coupling", "= compare", "S scenarios", "? help", "q quit"] {
      #expect(text.contains(hint), "\(text)")
    }
  }
}
