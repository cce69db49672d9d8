import LabEngine
import ProgressGraph
import Screen
import Stepping
import Testing
import Tracing

@testable import LabUI

/// The screens on which the user picks a person's answer.
@Suite struct AnswerMenuTests {
  private static let design = """
    nodes:
      desk: {kind: client, do: [{call: bot, key: ticket_id}]}
      bot:
        work: durable
        do:
          - {reply: started}
          - wait: {approved: [{do: [{effect: refund, key: ticket_id}], retry: 2, within: 1m}], rejected: []}
            from: outside
            timeout: 1d
    """

  private func state(width: Int, height: Int) throws -> AppState {
    let graph = try #require(Lab.load(Array(Self.design.utf8), file: "bot.yaml").graph)
    var session = LabSession(graph, .calm(of: graph), RunOptions())
    session.go(to: try #require(session.history.decisions.first).step)
    return AppState(
      graph: graph, file: "bot.yaml", seed: 1, history: session.history, moment: session.moment, glyphs: .unicode,
      width: width, height: height)
  }

  @Test(arguments: [(160, 48), (80, 24), (40, 10)])
  func `the first hint leads to the answers`(width: Int, height: Int) throws {
    var state = try state(width: width, height: height)
    let decision = state.history.decisions[0]
    #expect(state.hints.first?.action == .decide)
    #expect(Checkout.press("A", on: &state) == [.go(to: decision.step)])
    #expect(state.text.contains("What does the person tell bot?") && state.text.contains("no answer"))
    #expect(
      decision.options.map(\.name) == ["approved", "rejected", "no answer", "approved too late", "rejected too late"])
    #expect(Checkout.press("3", on: &state) == [.answer(decision, with: decision.options[2])])
  }

  @Test func `the story of a pick leaves the run at the next decision`() throws {
    var state = try state(width: 80, height: 24)
    let explanation = LabSession(state.graph, .calm(of: state.graph), RunOptions()).explainRun()
    #expect(update(&state, .answered("pay")) + update(&state, .docked(explanation)) == [])
    #expect(state.text.contains("A picks the next answer") && state.text.contains("the person answers"))
  }

  @Test(arguments: ["wait for a person", "approved: activity", "retry 2, within 1m", "rejected: go on"])
  func `the map draws arms and blocks`(line: String) throws {
    let screen = try state(width: 160, height: 48).text
    #expect(screen.contains(line), "\(screen)")
  }
}
