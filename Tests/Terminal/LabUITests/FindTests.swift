import LabEngine
import LabUI
import ProgressGraph
import Screen
import Testing

/// Method: the same keys in every pane, with a text that the pane is known to hold.
@Suite struct FindTests {
  @Test(arguments: [
    ("1", "ship"), ("2", "inbox"), ("4", "lease"), ("5", "reserved"), ("6", "stored"), ("7", "orphan"),
    ("8", "stock"),
  ])
  func everyPaneIsSearched(pane: String, text: String) throws {
    var state = try Checkout.state(step: 31, width: 160, height: 48)
    _ = Checkout.press("s\(pane)/\(text)", on: &state)
    #expect(!state.text.contains("  0 match"))
    _ = Checkout.press([.enter], on: &state)
    #expect(state.notice.hasPrefix("match "), "\(pane): \(state.notice)")
    let first = text.prefix(1)
    #expect(state.drawn().cells.contains { $0.style.isReversed && $0.glyph.properties.lowercaseMapping == first })
    _ = Checkout.press([.escape], on: &state)
    #expect(state.find.isEmpty)
  }

  @Test func aNodeIsFoundByItsName() throws {
    var state = try Checkout.state()
    _ = Checkout.press("1/mail", on: &state)
    _ = Checkout.press([.enter], on: &state)
    #expect(state.name(of: state.selection) == "mailer")
  }

  /// Method: events and lanes narrowed to what matches and back again.
  @Test func whatDoesNotMatchIsLeftOut() throws {
    var state = try Checkout.state(step: 40)
    _ = Checkout.press("5z/kind:fault", on: &state)
    _ = Checkout.press([.enter], on: &state)
    _ = Checkout.press("&", on: &state)
    #expect(state.text.contains("pay         crashes") && !state.text.contains("writes reserved"))
    _ = Checkout.press("&", on: &state)
    #expect(state.text.contains("writes reserved"))
    _ = Checkout.press("6/stored", on: &state)
    _ = Checkout.press([.enter], on: &state)
    _ = Checkout.press("&", on: &state)
    let header = state.drawn().lines()[2]
    #expect(header.contains("orders") && header.contains("shop") && !header.contains("stock"), "\(header)")
  }

  /// Method: a log with nine positions on a narrow screen; left shows earlier ones, right goes back.
  @Test func theLogMovesSideways() throws {
    var state = try Checkout.state(width: 60, height: 16)
    _ = Checkout.press("s4", on: &state)
    let end = state.text
    _ = Checkout.press("hhh", on: &state)
    #expect(state.text.contains("3 after") && state.text != end)
    _ = Checkout.press("llll", on: &state)
    #expect(state.text == end)
  }
}
