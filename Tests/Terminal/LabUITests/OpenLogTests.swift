import LabEngine
import LabTesting
import ProgressGraph
import Results
import Screen
import Stepping
import Testing

@testable import LabUI

/// Method: a real run of a design with two queues, and keys from its map.
@Suite struct OpenLogTests {
  private static let design = """
    channels: {orders: queue, mails: {kind: queue, log: {protocol: kafka}}}
    nodes:
      web: {kind: client, do: [{send: orders}]}
      shop: {trigger: orders, do: [{send: mails}]}
      mailer: {trigger: mails, do: [{effect: email}]}
    """

  private func lab(of text: String = design, selecting name: String, logs: LogChoice = .replicated) throws
    -> (LabSession, AppState)
  {
    let graph = try #require(Lab.load(Array(text.utf8), file: "a.yaml").graph)
    var session = LabSession(graph, .calm(of: graph), RunOptions(logs: logs))
    session.go(to: 3)
    var state = AppState(
      graph: graph, file: "a.yaml", seed: 1, history: session.history, moment: session.moment, glyphs: .unicode,
      width: 120, height: 35)
    state.selection = try #require(state.places.first { state.name(of: $0) == name })
    return (session, state)
  }

  @Test(arguments: ["orders", "mails"]) func `Enter on a queue opens its replicas, as the footer says`(name: String)
    throws
  {
    var (_, state) = try lab(selecting: name)
    #expect(state.drawn().lines().contains { $0.contains("Enter its log") })
    _ = update(&state, .input(.key(.enter)))
    #expect(state.view == .replicas && state.shownLog?.place == state.selection)
  }

  @Test(arguments: [("shop", LogChoice.replicated), ("orders", .ideal)])
  func `Enter inspects what has no replicas`(name: String, logs: LogChoice) throws {
    var (_, state) = try lab(selecting: name, logs: logs)
    _ = update(&state, .input(.key(.enter)))
    #expect(state.view == .run && state.focus == .inspector)
  }

  @Test(arguments: [("order", true), ("web", false)])
  func `the footer names the progress pane beside a workflow`(name: String, isNamed: Bool) throws {
    let text = try #require(TextFile.read(Repository.path("Graphs/checkout/durable-orchestrator.yaml")))
    let (_, state) = try lab(of: text, selecting: name)
    #expect(state.drawn().lines().contains { $0.contains("8 progress") } == isNamed)
  }

  @Test(arguments: ["orders", "mails"], [false, true])
  func `the first fault of a queue or its replicas crashes the leader`(name: String, opensLog: Bool) throws {
    var (session, state) = try lab(selecting: name)
    let log = try #require(state.replicatedLog(of: state.selection))
    let leader = try #require(log.machines.first { $0.isOrderer })
    if opensLog { _ = update(&state, .input(.key(.enter))) }
    _ = Checkout.press("f", on: &state)
    #expect(state.card?.items.first?.label.hasPrefix("crash the leader") == true)
    guard case .intervene(let crash)? = update(&state, .input(.key(.enter))).first else {
      Issue.record("no fault was injected")
      return
    }
    let isInjected = session.intervene(crash)
    try #require(isInjected)
    session.showEffect()
    #expect(session.moment.logs.flatMap(\.machines).filter { $0.health == .crashed }.map(\.id) == [leader.id])
  }
}
