import LabEngine
import ProgressGraph
import Results
import Screen
import Stepping
import Testing
import Tracing

@testable import LabUI

/// Menus are about the highlighted thing, show what can be used, and have a key for each line.
@Suite struct MenuLayoutTests {
  private func menu(of state: AppState) throws -> Menu {
    let menu: Menu? = if case .menu(let menu)? = state.layers.last { menu } else { nil }
    return try #require(menu)
  }

  @Test func theFaultMenuOfALogsHeadingIsThatOfItsChannel() throws {
    var state = try Checkout.state(width: 160, height: 48)
    state.selection = .node(try #require(state.graph.node(named: "shop")))
    _ = Checkout.press("4f", on: &state)
    let menu = try menu(of: state)
    #expect(menu.title.hasPrefix("Break orders at"))
    #expect(!state.text.contains("only for nodes"))
    #expect(Checkout.press("s", on: &state).isEmpty && state.notice == "only for nodes")
  }

  /// Method: each line of the help is looked for on the screen, and a click in the last column finds its line.
  @Test(arguments: [(160, 48), (120, 35)])
  func theHelpShowsEveryKeyAtOnce(width: Int, height: Int) throws {
    var state = try Checkout.state(step: 31, width: width, height: height)
    _ = Checkout.press("?", on: &state)
    let (menu, text) = (try menu(of: state), state.text)
    for item in menu.items { #expect(text.contains(item.label), "\(item.label) is not in\n\(text)") }
    #expect(!menu.items.contains { $0.keyName == "none" })
    let (popup, screen) = (menu.popup(glyphs: .unicode), Rect(x: 0, y: 0, width: width, height: height))
    let found = (0..<width).flatMap { x in
      (0..<height).compactMap { popup.line(at: Point(x: x, y: $0), in: screen, glyphs: .unicode) }
    }
    #expect(Set(found) == Set(menu.items.indices))
  }

  @Test(arguments: [(80, 24), (60, 12), (40, 10)])
  func theHelpOfASmallScreenScrollsToItsEnd(width: Int, height: Int) throws {
    var state = try Checkout.state(width: width, height: height)
    _ = Checkout.press([.character("?"), .end], on: &state)
    #expect(state.text.contains(try #require(try menu(of: state).items.last).label.prefix(10)), "\(state.text)")
  }

  @Test func linesAfterTheNinthHaveKeys() throws {
    var state = try Checkout.state(width: 160, height: 48)
    state.history.bookmarks = (1...12).map { LabPoint(branch: state.history.current, step: $0) }
    #expect(Checkout.press("'C", on: &state) == [.go(to: 12)])
  }
}
