import LabTesting
import Screen
import Testing

@testable import LabUI

/// The lab runs at every size. From 1x1 to 300x100 nothing breaks and nothing is refused, and at 80x24
/// every command can be given.
@Suite struct ScreenSizeTests {
  static let sizes = [
    (1, 1), (2, 1), (1, 9), (3, 3), (7, 2), (12, 4), (20, 5), (39, 9), (40, 10), (59, 16), (60, 16), (79, 24), (80, 24),
    (100, 30), (139, 40), (140, 40), (160, 48), (300, 5), (5, 100), (300, 100),
  ]

  /// Method: every pane, every menu and both prompts at each size, entered at that size and shrunk to from a large one.
  @Test(arguments: Sweep.table(sizes, small: 1))
  func everythingIsDrawn(width: Int, height: Int) throws {
    let keys = ["", ":", "?", "f", "S", "B", "e", "O", "P", "y", "/a", "t1"]
    for (first, last) in [((width, height), (width, height)), ((160, 48), (width, height))] {
      let opened = try Checkout.state(step: 31, width: first.0, height: first.1)
      for pane in Pane.allCases {
        var focused = opened
        focused.focus(on: pane)
        for text in keys {
          var state = focused
          _ = Checkout.press(text, on: &state)
          _ = update(&state, .input(.resized(width: last.0, height: last.1)))
          let grid = state.drawn()
          #expect((grid.width, grid.height) == (width, height))
          #expect(grid.cells.contains { $0.glyph != " " }, "\(pane) after \(text) is empty")
        }
      }
    }
  }

  @Test(arguments: Sweep.table(sizes, small: 6))
  func theGalleryIsDrawn(width: Int, height: Int) {
    for text in ["", "?", "/box"] {
      var state = GalleryTests.state()
      for scalar in text.unicodeScalars { _ = state.handle(.key(.character(scalar))) }
      _ = state.handle(.resized(width: width, height: height))
      #expect(state.drawn().cells.contains { $0.glyph != " " })
    }
  }

  /// Method: types each command's description into the palette; it is the line that Enter runs, and it runs, or says
  /// why it does not.
  @Test func thePaletteGivesEveryCommand() throws {
    let opened = try Checkout.state(step: 20)
    for binding in Sweep.table(KeyMap.standard) where binding.action != .palette {
      var state = opened
      _ = Checkout.press(":" + binding.help, on: &state)
      guard case .menu(let menu)? = state.layers.last, case .action(binding.action)? = menu.selected?.effect else {
        Issue.record("the palette does not find \(binding.action)")
        continue
      }
      let refusal = state.refusal(of: binding.action)
      _ = update(&state, .input(.key(.enter)))
      if let refusal { #expect(state.notice == refusal) } else { #expect(state.recent == [binding.action]) }
    }
  }
}
