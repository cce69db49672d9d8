import LabTesting
import Primitives
import ProgressGraph
import Reporting
import SessionText
import Testing

@testable import LabEngine
@testable import Stepping
@testable import Tracing

/// A session that was saved is the session that goes on: the same branches, the same place, the same states.
@Suite struct SavedSessionTests {
  private func loaded() -> LoadedGraph {
    let text = """
      name: shop
      nodes:
        web: {kind: client, do: [{call: shop, retry: 2}]}
        shop: {do: [{call: pay}, {publish: orders}]}
        pay: {do: [{effect: charge}]}
        mailer: {trigger: orders, do: [{effect: email}]}
      scenarios:
        payment-dies: {load: 2, faults: [{crash: pay, after: work}]}
      """
    return Lab.load(Array(text.utf8), file: "shop.yaml")
  }

  /// Does something a person could do, drawn by chance.
  private func act(on session: inout LabSession, _ chance: inout SeededGenerator) throws {
    let branch = Int.random(in: 0..<session.history.branches.count, using: &chance)
    switch Int.random(in: 0..<13, using: &chance) {
    case 0:
      let node = NodeID(Int.random(in: 0..<session.graph.nodes.count, using: &chance))
      let kind = [
        FaultKind.crash(.node(node), restart: .seconds(1), disk: .keep), .pause(.node(node), for: .seconds(5)),
        .down(node, for: .seconds(10)),
      ].randomElement(using: &chance)
      let name = session.graph[node].name
      let text =
        switch kind {
        case .crash: "{crash: \(name), at: 1ms}"
        case .pause: "{pause: \(name), at: 1ms, for: 5s}"
        default: "{down: \(name), at: 1ms, for: 10s}"
        }
      session.intervene(.fault(Fault(kind: try #require(kind), point: .at(session.moment.time), text: text)))
    case 1: session.start(try #require(Lab.plan(session.graph, scenario: "payment-dies", faults: [])))
    case 2: _ = session.rename(branch, to: "try \(UInt8.random(in: 0...9, using: &chance))")
    case 3: _ = session.delete(branch)
    case 4: session.toggleBookmark()
    case 5: session.undo()
    case 6: session.redo()
    case 7: session.switchBranch(to: branch)
    case 8, 9:
      let offers = [.next, .inputs, .faults].flatMap { session.offers($0).prefix(3) }.compactMap(\.intervention)
      if let intervention = offers.randomElement(using: &chance) { session.intervene(intervention) }
    case 10:
      if let flight = session.moment.inFlight.last { session.intervene(.message(.drop, flight.code, text: "drop it")) }
    default: session.go(to: Int.random(in: 0...session.history.tip, using: &chance))
    }
  }

  /// Method: random sessions; each is saved, made anew from what was saved, and compared in everything there is to see.
  /// Both then undo everything, and must still agree.
  @Test func aSavedSessionGoesOn() {
    Law.check(Sweep.seeds(12, from: 1), minimumPercent: 100) { seed in
      let loaded = loaded()
      let graph = try #require(loaded.graph)
      var chance = SeededGenerator(seed: seed)
      var session = LabSession(graph, .calm(of: graph), RunOptions(seed: seed))
      for _ in 0..<16 { try act(on: &session, &chance) }
      let saved = session.saved(of: loaded, screen: ["focus=5"])
      var again = try LabSession(resuming: saved, of: graph)
      #expect(again.history == session.history)
      #expect(again.moment == session.moment)
      #expect(again.saved(of: loaded, screen: ["focus=5"]) == saved)
      while session.history.canUndo {
        session.undo()
        again.undo()
        #expect(again.moment == session.moment)
      }
      #expect(again.history == session.history)
      return .checked
    }
  }

  /// Method: what was saved is changed in one place each; no session may come of it.
  @Test func whatIsDamagedIsRefused() throws {
    let loaded = loaded()
    let graph = try #require(loaded.graph)
    var session = LabSession(graph, .calm(of: graph), RunOptions())
    session.go(to: 5)
    session.toggleBookmark()
    let saved = session.saved(of: loaded)
    let changes: [(inout SavedSession) -> Void] = [
      { $0.point.branch = 7 }, { $0.bookmarks = ["9:1"] }, { $0.done = ["nonsense"] },
      { $0.branches[0].beginning = .fork(LabPoint(branch: 0, step: 1), SavedIntervention(code: "quiet")) },
      { $0.branches[0].beginning = .run(.single, faults: ["fault - {crash: nobody, at: 1s}"], choices: .none) },
    ]
    for change in changes {
      var changed = saved
      change(&changed)
      #expect(throws: SavedSession.Damage.self) { try LabSession(resuming: changed, of: graph) }
    }
    _ = try LabSession(resuming: saved, of: graph)
  }

  @Test(arguments: ["0:12", "0:12 name 1 first try", "0:12 deleted 1 no", "3:4 bookmarks", "0:12 bookmarks 0:3 1:5"])
  func deedsReadBack(code: String) {
    #expect(LabDeed(code: code)?.code == code)
  }

  @Test(arguments: ["", "12", "0:12 name", "0:-1", "0:1 deleted 1 perhaps", "0:1 bookmarks 3", "0:1 fly 1 2"])
  func whatIsNoDeedIsRefused(code: String) {
    #expect(LabDeed(code: code) == nil)
  }
}
