import LabEngine
import ProgressGraph
import Remedies
import Results
import Screen
import Stepping
import Synchronization
import Testing

@testable import LabUI

/// Method: the partial results of a real load search go through the lab's update.
@Suite struct LoadMenuTests {
  private static let design = """
    nodes:
      web: {kind: client, do: [{call: api, timeout: 1s, retry: 2}]}
      api: {concurrency: 1, latency: 100ms, do: [{read: row}]}
    """

  @Test func `the menu grows with the search, and stays closed until its end`() throws {
    let loaded = Lab.load(Array(Self.design.utf8), file: "a.yaml")
    var question = LoadQuestion(RunOptions())
    question.at = LoadQuestion.rate("4/s")
    let reported = Mutex<[LoadStudy]>([])
    let final = Lab.study(loaded, question, onResult: { study in reported.withLock { $0.append(study) } })
    let partial = reported.withLock { $0 }
    try #require(partial.map(\.findings.count) == Array(0...final.findings.count) && partial.count > 2)

    let graph = try #require(loaded.graph)
    let session = LabSession(graph, .calm(of: graph), RunOptions())
    var state = AppState(
      graph: graph, file: "a.yaml", seed: 1, history: session.history, moment: session.moment, glyphs: .unicode,
      width: 80, height: 24)
    func menus(after event: AppEvent) -> [Menu] {
      _ = update(&state, event)
      return state.layers.compactMap { if case .menu(let menu) = $0 { menu } else { nil } }
    }
    let first = try #require(menus(after: .studied(partial[0])).first)
    #expect(first.items.map(\.label) == ["sustains 4/s without a fault"])
    #expect(menus(after: .studyGrew(partial[1])).map(\.cursor) == [0])
    _ = Checkout.press([.down], on: &state)
    let grown = menus(after: .studyGrew(partial[2]))
    #expect(grown.map(\.items.count) == [3] && grown.first?.selected?.label == first.selected?.label)
    #expect(menus(after: .studied(final)).count == 1)
    state.layers = []
    #expect(menus(after: .studyGrew(partial[2])).isEmpty)
    #expect(menus(after: .studied(final)).count == 1)
  }
}
