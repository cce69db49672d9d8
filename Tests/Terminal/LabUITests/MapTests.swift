import GraphDrawing
import LabEngine
import LabGraph
import ProgressGraph
import Results
import Screen
import Stepping
import Testing

@testable import LabUI

/// Method: real runs of small designs are drawn, and the text of the graph's pane is searched.
@Suite struct MapTests {
  private static let shop = """
    channels: {mails: {product: sqs, dlq: true}}
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop: {instances: 2, do: [{call: pay}, {send: mails}]}
      pay: {do: [{effect: charge}]}
      mailer: {trigger: mails, do: [{effect: email}]}
    expect: {once: [charge]}
    """

  private func session(_ faults: [String] = [], of text: String = shop) throws -> LabSession {
    let loaded = Lab.load(Array(text.utf8), file: "shop.yaml")
    let request = Lab.plan(loaded, scenario: nil, faults: faults, as: "--fault")
    let plan: RunPlan? = if case .plan(let plan) = request { plan } else { nil }
    var session = LabSession(try #require(loaded.graph), try #require(plan), RunOptions(seed: 1, logs: .ideal))
    session.go(to: .max)
    return session
  }

  private func state(of session: LabSession, width: Int = 160, height: Int = 48) -> AppState {
    AppState(
      graph: session.graph, file: "shop.yaml", seed: 1, history: session.history, moment: session.moment,
      glyphs: .unicode, width: width, height: height)
  }

  private func map(of state: AppState) throws -> String {
    state.drawn().cropped(to: try #require(LabLayout(state).inside(.graph))).lines().joined(separator: "\n")
  }

  @Test(arguments: [
    ("{crash: pay, at: 500ms}", "restarted"), ("{down: pay, at: 0s, for: 10m}", "was down 10m"),
    ("{pause: pay, at: 0s, for: 2s}", "was paused 2s"), ("{drop: pay -> shop}", "✗ reply lost"),
    ("{duplicate: shop -> pay}", "◆ duplicated"), ("{partition: [shop, pay], at: 0s, for: 5s}", "was cut 5s"),
    ("{poison: mailer/email}", "1 in dlq"),
  ])
  func `a fault leaves a mark in the drawing and in the tree`(fault: String, mark: String) throws {
    var run = try session([fault])
    var end = state(of: run)
    let drawn = try map(of: end)
    #expect(drawn.contains(mark), "\(drawn)")
    _ = Checkout.press("a", on: &end)
    #expect(try map(of: end).contains(mark))
    run.go(to: 0)
    #expect(try !map(of: state(of: run)).contains(mark))
  }

  @Test func `a partition cuts its edge before a message is lost on it`() throws {
    var run = try session(["{partition: [shop, pay], at: 0s, for: 5s}"])
    run.go(to: try #require(run.history.events.first { $0.verb == .severed }).step)
    #expect(try run.moment.lost.isEmpty && map(of: state(of: run)).contains("╳ cut"))
  }

  @Test func `damage stands at its step, above the missing key`() throws {
    let text = try map(of: state(of: try session(["{drop: pay -> shop}"])))
    for part in ["charge ×2", "no key", "shop[2]", "1s, retry 2", "call pay"] {
      #expect(text.contains(part), "\(text)")
    }
  }

  @Test func `selecting, stepping and overlays leave the drawing as it is`() throws {
    var run = try session(["{drop: pay -> shop}"])
    var lab = state(of: run, width: 120, height: 35)
    let before = try #require(lab.drawing)
    for key in ["l", "l", "O", "O", "O", "h"] {
      _ = Checkout.press(key, on: &lab)
      run.go(to: run.moment.step / 2)
      _ = update(&lab, .session(run.history, run.moment))
      #expect(lab.drawing == before, "after \(key)")
    }
  }

  @Test func `the path of an explanation is numbered, and the links between its places are lit`() throws {
    let lab = state(of: try session())
    let (web, pay, drawing) = (lab.places[0], lab.places[2], try #require(lab.drawing))
    let graph = lab.graphState
    graph.path = [pay, web, pay]
    var grid = Grid(width: 126, height: 20)
    GraphPane(graph, drawing: drawing).draw(into: &grid, in: grid.bounds)
    #expect(grid.lines().contains { $0.contains("1,3┐") } && grid.lines().contains { $0.contains("2┐") })
    #expect(StoryPath(graph).isLit == drawing.diagram.links.map { $0.kind == .rpc })
  }

  /// A chain that is too long for any pane; each nine nodes are a team if `hasTeams`.
  private func chain(hasTeams: Bool) -> String {
    let nodes = (0..<45).map { number in
      let step = number < 44 ? "{call: node\(number + 1)}" : "{write: row}"
      return "  node\(number): {\(hasTeams ? "team: team\(number / 9), " : "")do: [\(step)]}\n"
    }
    return "nodes:\n" + nodes.joined()
  }

  @Test func `a graph that is too wide folds teams, and they unfold`() throws {
    var lab = state(of: try session(of: chain(hasTeams: true)), width: 94, height: 35)
    #expect(try map(of: lab).contains("[+]") && !map(of: lab).contains("more") && !map(of: lab).contains("node1"))
    _ = Checkout.press("c", on: &lab)
    #expect(try map(of: lab).contains("node1"))
  }

  @Test func `without teams it scrolls, and counts what is broken out of sight`() throws {
    let run = try session(["{crash: node44, at: 0s}"], of: chain(hasTeams: false))
    #expect(try map(of: state(of: run, width: 120, height: 35)).contains(" more, 1 broken"))
    var small = state(of: run, width: 80, height: 24)
    #expect(try map(of: small).contains("└─node1") && map(of: small).contains(" more, 1 broken"))
    _ = Checkout.press("a", on: &small)
    #expect(try map(of: small).contains("┌node0"))
  }
}
