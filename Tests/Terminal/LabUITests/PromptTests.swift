import LabUI
import Screen
import Testing

/// A line that is typed: it is edited as in a shell, and takes what is pasted.
@Suite struct PromptTests {
  private func typed(_ state: AppState) -> String? {
    guard case .prompt(let prompt)? = state.layers.last else { return nil }
    return prompt.text
  }

  /// Method: `pay down` in the line of `/`, then the keys, then an `X` that shows where the cursor is.
  @Test(arguments: [
    ([], "pay downX"), ([.home], "Xpay down"), ([.control("a")], "Xpay down"), ([.home, .end], "pay downX"),
    ([.home, .control("e")], "pay downX"), ([.left, .left], "pay doXwn"), ([.left, .right, .right], "pay downX"),
    ([.home, .delete], "Xay down"), ([.left, .backspace], "pay doXn"), ([.control("w")], "pay X"),
    ([.control("w"), .control("w")], "X"), ([.left, .left, .control("u")], "Xwn"),
    ([.left, .left, .control("k")], "pay doX"), ([.tab, .control("t")], "pay downX"),
  ] as [([Key], String)])
  func keysEditTheLine(keys: [Key], text: String) throws {
    var state = try Checkout.state()
    _ = Checkout.press("/pay down", on: &state)
    _ = Checkout.press(keys + [.character("X")], on: &state)
    #expect(typed(state) == text)
    #expect(state.text.contains("/" + text))
  }

  /// Method: the name of a branch is proposed. A letter takes its place, any other key begins to edit it.
  @Test func aProposalIsReplacedByWhatIsTyped() throws {
    var state = try Checkout.state()
    _ = Checkout.press("Br", on: &state)
    #expect(typed(state) == "crash-pay")
    var edited = state
    #expect(Checkout.press([.character("x"), .character("y"), .enter], on: &state) == [.renameBranch(1, to: "xy")])
    #expect(Checkout.press([.end, .character("2"), .enter], on: &edited) == [.renameBranch(1, to: "crash-pay2")])
  }

  /// Method: a fact alone is one of the selection, one with its place is not.
  @Test func whatIsWatchedNeedsNoPlace() throws {
    var state = try Checkout.state()
    _ = Checkout.press("w", on: &state)
    #expect(typed(state) == "")
    _ = Checkout.press("inbox + pay.inbox", on: &state)
    #expect(Checkout.press([.enter], on: &state) == [.watch("web.inbox + pay.inbox")])
  }

  /// Method: more than the row has room for; what was typed last and the cursor stay in sight.
  @Test func aLongLineShowsItsEnd() throws {
    var state = try Checkout.state(width: 40, height: 10)
    _ = Checkout.press("t" + String(repeating: "1", count: 60) + "END", on: &state)
    let row = try #require(state.drawn().lines().last)
    #expect(row.contains("…1") && row.hasSuffix("END"), "\(row)")
    _ = Checkout.press([.left, .left, .left], on: &state)
    #expect(state.drawn().lines().last?.hasSuffix("1E…") == true)
  }

  // MARK: Pasting

  /// Method: two lines with a control character, pasted into an open line: one line, at the cursor, nothing carried
  /// out.
  @Test func pastedTextGoesWhereTextIsTyped() throws {
    var state = try Checkout.state()
    _ = Checkout.press("/ab", on: &state)
    _ = Checkout.press([.left], on: &state)
    #expect(update(&state, .input(.pasted("fc\u{1B}\r\nq\r"))).isEmpty)
    #expect(typed(state) == "afc qb")
    _ = Checkout.press([.escape, .character(":")], on: &state)
    _ = update(&state, .input(.pasted("go to\n")))
    #expect(state.text.contains("Commands: go to_"))
  }

  /// Method: a paste with the keys of a crash in it, over the graph and over a menu: nothing happens but a message.
  @Test(arguments: ["", "f", "?"]) func pastedTextIsNoCommand(keys: String) throws {
    var state = try Checkout.state()
    _ = Checkout.press(keys, on: &state)
    let layers = state.layers.count
    #expect(update(&state, .input(.pasted("fcfcQ"))).isEmpty)
    #expect(state.layers.count == layers && state.notice.contains("the pasted text was ignored"))
  }
}
