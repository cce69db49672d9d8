import LabEngine
import LabTesting
import Reporting
import Results
import Screen
import Stepping
import Testing

@testable import LabUI

/// In everything that is drawn with the ASCII set, no cell holds anything else, whatever names a file
/// has. `LabTerminalTests` looks at the bytes of the real program.
@Suite struct AsciiScreenTests {
  @Test(arguments: Sweep.table(ScreenSizeTests.sizes, small: 1))
  func everyScreenIsAscii(width: Int, height: Int) throws {
    var opened = try Checkout.state(step: 31, width: width, height: height, glyphs: .ascii)
    opened.history.events[0].key = "schläft ☾ 眠"
    for pane in Pane.allCases {
      var focused = opened
      focused.focus(on: pane)
      for text in ["", ":", "?", "f", "S", "B", "e", "O", "P", "y", "/é", "t1"] {
        var state = focused
        _ = Checkout.press(text, on: &state)
        expectAscii(state.drawn(), "\(pane) after \(text)")
      }
    }
    for text in ["", "?", "/é"] {
      var state = GalleryTests.state(width: width, height: height, glyphs: .ascii)
      for scalar in text.unicodeScalars { _ = state.handle(.key(.character(scalar))) }
      expectAscii(state.drawn(), "the gallery after \(text)")
    }
  }

  private func expectAscii(_ grid: Grid, _ what: String) {
    let other = grid.cells.first { !$0.glyph.isASCII }
    #expect(other == nil, "\(what) draws \(other?.glyph.description ?? "")")
  }
}
