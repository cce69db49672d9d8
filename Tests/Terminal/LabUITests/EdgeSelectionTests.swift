import LabGraph
import ProgressGraph
import Screen
import Testing

@testable import LabUI

@Suite struct EdgeSelectionTests {
  private func edge(_ state: AppState) -> String? {
    guard case .edge(let edge) = state.selected else { return nil }
    return "\(state.name(of: edge.from)) -> \(state.name(of: edge.to))"
  }

  /// Method: the edges of `shop` one after the other, those that leave first, and behind the last one `shop` again.
  @Test(arguments: [false, true]) func keysGoRoundTheEdges(isList: Bool) throws {
    var state = try Checkout.state()
    state.map.look.isList = isList
    let shop = try #require(state.graph.node(named: "shop"))
    state.selection = .node(shop)
    var seen: [String] = []
    for _ in 0..<20 {
      _ = Checkout.press(";", on: &state)
      guard let edge = edge(state) else { break }
      #expect(state.selection == .node(shop))
      seen.append(edge)
    }
    #expect(seen == ["shop -> stock", "shop -> pay", "shop -> mailer", "shop -> shipper", "web -> shop"])
    #expect(state.selected == .place(.node(shop)))
  }

  /// Method: with `shop -> mailer` selected the arrows go to its ends, and Escape gives it up.
  @Test func arrowsGoToTheEnds() throws {
    var state = try Checkout.state()
    let shop = try #require(state.graph.node(named: "shop"))
    let mailer = try #require(state.graph.node(named: "mailer"))
    state.selection = .node(shop)
    _ = Checkout.press(";;;", on: &state)
    #expect(edge(state) == "shop -> mailer")
    var moved = state
    _ = Checkout.press([.right], on: &moved)
    #expect(moved.selected == .place(.node(mailer)))
    _ = Checkout.press([.left], on: &state)
    #expect(state.selected == .place(.node(shop)))
    _ = Checkout.press([.character(";"), .escape], on: &state)
    #expect(state.selected == .place(.node(shop)))
  }

  /// Method: every other cell of the graph is clicked; each edge of the drawing is found by some click, and the screen
  /// then shows which.
  @Test func clicksFindEveryEdge() throws {
    let state = try Checkout.state()
    var found: Set<DrawnEdge> = []
    for y in 2..<12 {
      for x in 0..<39 {
        var clicked = state
        _ = update(&clicked, .input(.mouse(MousePress(.left, at: Point(x: 2 * x, y: y)))))
        guard case .edge(let edge) = clicked.selected, found.insert(edge).inserted else { continue }
        #expect(clicked.drawn().cells != state.drawn().cells)
      }
    }
    #expect(found.count == 6)
  }
}
