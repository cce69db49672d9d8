import LabEngine
import ProgressGraph
import Results
import Screen
import Stepping
import Testing

@testable import LabUI

/// Method: a consumer crashes behind a topic. Every request is answered and done, and no view may say otherwise.
@Suite struct BacklogWordsTests {
  private static let design = """
    channels: {orders: {kind: topic, log: {protocol: raft}}}
    nodes:
      web: {kind: client, do: [{publish: orders}]}
      pay: {trigger: orders, do: [{effect: charge, key: id}]}
    scenarios:
      outage: {load: 2/s for 1m, faults: [{crash: pay, at: 5s, restart: 15s}]}
    """

  private func state(_ view: LabView) throws -> AppState {
    let graph = try #require(Lab.load(Array(Self.design.utf8), file: "design.yaml").graph)
    let plan = try #require(Lab.plan(graph, scenario: "outage", faults: []))
    let session = LabSession(graph, plan, RunOptions(logs: .ideal))
    var state = AppState(
      graph: graph, file: "design.yaml", seed: 1, history: session.history, moment: session.moment, glyphs: .unicode,
      width: 160, height: 48)
    state.switchView(to: view)
    return state
  }

  @Test func theLoadViewNamesTheBacklogAndNoRecoveryOfAnswers() throws {
    let headline = try state(.load).headline.text
    #expect(headline.contains(/100% of 120 requests are answered\. \d+ wait in orders/), "\(headline)")
  }

  @Test func aFailedDeliveryIsNotCalledLost() throws {
    let notes = try #require(state(.requests).waterfall).rows.flatMap(\.notes).map(\.text)
    #expect(notes.contains("a delivery failed") && !notes.contains { $0.contains("lost") }, "\(notes)")
  }

  @Test func theHelpOfALogExplainsItsOwnSquares() throws {
    let labels = try state(.replicas).help().items.map(\.label).filter { $0.hasPrefix("□") }
    #expect(labels == ["□    not committed"])
  }
}
