import LabUI
import ProgressGraph
import Screen
import Testing

/// The overlays of the graph, switched by one key.
@Suite struct OverlayTests {
  private func overlaid(_ keys: String, on name: String) throws -> AppState {
    var state = try Checkout.state(width: 160, height: 48)
    state.selection = .node(try #require(state.graph.node(named: name)))
    state.isInspecting = true
    _ = update(&state, .input(.resized(width: 160, height: 48)))
    _ = Checkout.press(keys, on: &state)
    return state
  }

  /// Whether some line holds both.
  private func says(_ place: String, _ words: String, in state: AppState) -> Bool {
    state.drawn().lines().contains { $0.contains(place) && $0.contains(words) }
  }

  /// Method: the list of places in the coupling of `shop`: the words alone tell who must be up, who fails and who lags.
  @Test func couplingIsToldInWords() throws {
    let state = try overlaid("Oa", on: "shop")
    #expect(says("stock", "must be up", in: state) && says("psp", "must be up", in: state))
    #expect(says("web", "fails too", in: state) && says("mailer", "lags later", in: state))
    #expect(says("shop", "selected", in: state))
  }

  /// Method: another selection is another coupling, without switching anything.
  @Test func theOverlayFollowsTheSelection() throws {
    var state = try overlaid("Oa", on: "shop")
    state.selection = .node(try #require(state.graph.node(named: "stock")))
    #expect(says("shop", "fails too", in: state) && !says("stock", "must be up", in: state))
  }

  /// Method: drawing, list and inspector under each overlay, with colour left out, differ from those without.
  @Test(arguments: ["O", "OO"], ["", "a"]) func overlaysShowWithoutColour(keys: String, view: String) throws {
    let plain = try overlaid(view, on: "shop").drawn().lines()
    #expect(try overlaid(keys + view, on: "shop").drawn().lines() != plain)
    let back = try overlaid("OOO" + view, on: "shop").drawn().lines()
    // The last line says what the key has done.
    #expect(back.dropLast() == plain.dropLast())
  }
}
