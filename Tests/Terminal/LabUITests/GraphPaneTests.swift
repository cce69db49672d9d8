import LabUI
import Primitives
import ProgressGraph
import Screen
import Testing

@testable import LabEngine
@testable import Stepping
@testable import Tracing

@Suite struct GraphPaneTests {
  private func state(selecting name: String, width: Int = 80, height: Int = 24) throws -> AppState {
    var state = try Checkout.state(width: width, height: height)
    state.selection = .node(try #require(state.graph.node(named: name)))
    return state
  }

  // MARK: Folding

  /// Method: `pay` with the provider that hangs on it alone becomes one box, in the drawing and in the list, and two
  /// again; `shop` with all behind it leaves `web` and one box.
  @Test(arguments: ["", "a"]) func groupsAreFolded(view: String) throws {
    var state = try state(selecting: "pay")
    _ = Checkout.press(view, on: &state)
    let before = state.text
    _ = Checkout.press("c", on: &state)
    #expect(state.text.contains("[+] pay (2)") && !state.text.contains("─psp"))
    _ = Checkout.press("c", on: &state)
    state.notice = ""
    #expect(state.text == before)
    state.selection = .node(try #require(state.graph.node(named: "shop")))
    _ = Checkout.press("c", on: &state)
    #expect(state.text.contains("[+] shop (6)") && !state.text.contains("mailer"))
  }

  /// Method: nothing hangs on `stock`; the key says so and does nothing.
  @Test func aLeafIsNotFolded() throws {
    var state = try state(selecting: "stock")
    let before = state.text
    _ = Checkout.press("c", on: &state)
    #expect(state.notice.contains("stock has no team"))
    state.notice = ""
    #expect(state.text == before)
  }

  /// Method: a team of the file folds together wherever its nodes are.
  @Test func aTeamIsFolded() throws {
    let text = Checkout.text.replacing("stock: {do", with: "stock: {team: goods, do")
      .replacing("shipper: {trigger", with: "shipper: {team: goods, trigger")
    let graph = try #require(Lab.load(Array(text.utf8), file: "checkout.yaml").graph)
    var state = AppState(
      graph: graph, file: "checkout.yaml", seed: 1, history: Checkout.history(of: graph),
      moment: Checkout.moment(1, of: graph),
      glyphs: .unicode, width: 80, height: 24)
    state.selection = .node(try #require(graph.node(named: "stock")))
    _ = Checkout.press("c", on: &state)
    #expect(state.text.contains("[+] goods (2)") && !state.text.contains("shipper"))
  }

  /// Method: the neighbourhood of `mailer` shrinks to what is next to it and grows to the whole graph; a place beyond
  /// it that is selected by other means takes the view along.
  @Test func theNeighbourhoodShrinksAndGrows() throws {
    var state = try state(selecting: "mailer")
    let whole = state.text
    _ = Checkout.press("((", on: &state)
    #expect(state.text.contains("2 of 7 nodes") && state.text.contains("shop") && !state.text.contains("┌web"))
    var moved = state
    moved.selection = .node(try #require(state.graph.node(named: "psp")))
    _ = Checkout.press("1", on: &moved)
    #expect(moved.text.contains("psp") && !moved.text.contains("mailer  "))
    _ = Checkout.press("))", on: &state)
    state.notice = ""
    #expect(state.text == whole)
  }

  /// Method: a chain of 600 nodes opens as at most 60 boxes, says so, and each group unfolds.
  @Test func aHugeGraphOpensFolded() throws {
    let nodes = (0..<600).map { "  n\($0): {do: [\($0 < 599 ? "{call: n\($0 + 1)}" : "{write: x}")]}" }
    let text = "name: huge\nnodes:\n" + nodes.joined(separator: "\n")
    let graph = try #require(Lab.load(Array(text.utf8), file: "huge.yaml").graph)
    let moment = LabMoment(
      step: 0, time: SimInstant(microseconds: 0),
      nodes: Array(repeating: PlaceStatus(), count: graph.nodes.count), channels: [])
    let history = LabHistory(tip: 0, events: [], branches: [BranchSummary(name: "calm", tip: 0)])
    var state = AppState(
      graph: graph, file: "huge.yaml", seed: 1, history: history, moment: moment, glyphs: .unicode, width: 160,
      height: 48)
    #expect(state.notice.contains("600 nodes and channels are folded into"))
    #expect(state.text.contains("groups folded") && state.text.contains("[+] n0 ("))
    let before = state.text
    _ = Checkout.press("c", on: &state)
    #expect(state.text != before && !state.text.contains("[+] n0 ("))
  }

  // MARK: What is off screen

  /// Method: one node calls forty, on a screen with room for fewer: an arrow tells where the rest is, the title how
  /// much; at the other end the arrow points back. A drawing that is all there has none.
  @Test func theRestOfATallGraphIsMarked() throws {
    let nodes = (1...40).map { "  s\($0): {do: [{write: x}]}" }
    let calls = (1...40).map { "{call: s\($0)}" }.joined(separator: ", ")
    let text = "name: tall\nnodes:\n  web: {kind: client, do: [\(calls)]}\n" + nodes.joined(separator: "\n")
    let graph = try #require(Lab.load(Array(text.utf8), file: "tall.yaml").graph)
    let moment = LabMoment(
      step: 0, time: SimInstant(microseconds: 0), nodes: Array(repeating: PlaceStatus(), count: graph.nodes.count),
      channels: [])
    let history = LabHistory(tip: 0, events: [], branches: [BranchSummary(name: "calm", tip: 0)])
    var state = AppState(
      graph: graph, file: "tall.yaml", seed: 1, history: history, moment: moment, glyphs: .unicode, width: 80,
      height: 24)
    _ = Checkout.press("a" + String(repeating: "K", count: 50), on: &state)
    #expect(state.text.contains("↓") && !state.text.contains("↑"))
    #expect(state.text.contains("off screen"))
    _ = Checkout.press(String(repeating: "J", count: 50), on: &state)
    #expect(state.text.contains("↑") && !state.text.contains("↓"))
    var whole = try Checkout.state()
    _ = Checkout.press("z", on: &whole)
    #expect(!whole.text.contains("off screen") && !whole.text.contains("↓"))
  }

  // MARK: The map

  /// Method: the map is refused while everything is visible; at the highest zoom on a small screen it is there, and
  /// moves with the view.
  @Test func theMapShowsTheView() throws {
    var state = try state(selecting: "web")
    _ = Checkout.press("m", on: &state)
    #expect(state.notice.contains("whole graph is visible"))
    _ = Checkout.press("++m", on: &state)
    #expect(state.text.contains("map"))
    let before = state.drawn()
    _ = Checkout.press("L", on: &state)
    #expect(state.drawn() != before)
    _ = Checkout.press("m", on: &state)
    #expect(!state.text.contains("┌map"))
  }

  // MARK: Messages

  /// Method: a made-up crowd on one edge; nine are nine tokens, ten are a count.
  @Test func aCrowdIsACount() throws {
    var state = try Checkout.state(step: 0, width: 160, height: 48)
    let (web, shop) = (state.places[0], state.places[1])
    state.moment.inFlight = (0..<10).map { Flight(from: web, to: shop, code: "0 \($0)") }
    #expect(state.text.contains("●10"))
    state.moment.inFlight.removeLast()
    #expect(!state.text.contains("●9") && state.text.contains("●"))
  }

  /// Method: messages to and from a channel that is only a name on an edge, while time stands and at every step of
  /// their way: the name is whole in every frame.
  @Test(arguments: [1, 3, 12]) func messagesHideNoName(count: Int) throws {
    var state = try Checkout.state(step: 0)
    #expect(state.text.contains("orders"))
    let (shop, orders) = (state.places[1], Edge.End.channel(try #require(state.graph.channel(named: "orders"))))
    for number in 0..<count {
      state.moment.inFlight.append(Flight(from: shop, to: orders, code: "0 \(number)"))
      state.moment.inFlight.append(Flight(from: orders, to: shop, isReply: true, code: "1 \(number)"))
    }
    #expect(state.text.contains("orders"))
    _ = Checkout.press(" ", on: &state)
    for _ in 0..<10 {
      #expect(state.text.contains("orders"))
      _ = update(&state, .tick)
    }
  }

  /// Method: the legend names what is on the screen: nothing in flight, then an answer, then a lost message.
  @Test func theLegendNamesWhatIsThere() throws {
    var state = try Checkout.state(step: 0)
    #expect(!state.text.contains("◦ reply") && !state.text.contains("✗ lost"))
    state.moment.inFlight = [Flight(from: state.places[1], to: state.places[0], isReply: true)]
    #expect(state.text.contains("◦ reply") && !state.text.contains("● request"))
    state.moment.lost = [Flight(from: state.places[1], to: state.places[2])]
    let start = RunStep(0, at: .start)
    state.history.losses = [
      Passage(from: state.places[1], to: state.places[2], content: .call, sent: start, fate: .lost(start, .dropped))
    ]
    #expect(state.text.contains("✗ lost: message from shop to stock"))
    _ = Checkout.press("a", on: &state)
    #expect(state.text.contains("(1 lost)") && state.text.contains("(1 returning)"))
  }

  /// Method: time runs for most of the second half of a step; the one message moves at most one cell a frame, and at
  /// least once. Without animation, and while time stands, nothing moves.
  @Test func messagesMoveOneCellAFrame() throws {
    var state = try Checkout.state(step: 0, width: 160, height: 48)
    state.moment.inFlight = [Flight(from: state.places[0], to: state.places[1], code: "7 1")]
    state.moment.inFlight[0].journey = Journey(sent: 0, ended: 1)
    state.playback.speed = 0
    func column(_ state: AppState) -> Int? {
      let grid = state.drawn()
      return grid.cells.indices.first { grid.cells[$0].glyph == "●" && $0 / grid.width < 30 }
    }
    var still = state
    still.playback.isAnimated = false
    _ = Checkout.press(" ", on: &state)
    var columns = [column(state)]
    for _ in 0..<9 {
      _ = update(&state, .tick)
      columns.append(column(state))
    }
    let moves = zip(columns, columns.dropFirst()).map { ($1 ?? 0) - ($0 ?? 0) }
    #expect(moves.allSatisfy { (0...1).contains($0) } && moves.contains(1), "\(moves)")
    let before = column(still)
    _ = Checkout.press(" ", on: &still)
    #expect(column(still) == before)
    _ = update(&still, .tick)
    #expect(column(still) == before)
  }

  /// Method: the graph unfolds while the inspector has the screen, and then time runs.
  @Test func whatIsOutOfSightMovesNothing() throws {
    var state = try Checkout.state()
    _ = Checkout.press("lc2zc ", on: &state)
    #expect(state.playback.isPlaying)
    for step in 15..<30 {
      _ = update(&state, .tick)
      Checkout.show(step, in: &state)
    }
    _ = Checkout.press(" 1", on: &state)
    #expect(state.text.contains(" Graph"))
  }
}
