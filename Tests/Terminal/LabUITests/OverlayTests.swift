import CouplingRuns
import LabEngine
import ProgressGraph
import Screen
import Testing

@testable import LabUI

/// The overlays of the graph, switched by one key.
@Suite struct OverlayTests {
  private func overlaid(_ keys: String, on name: String) throws -> AppState {
    var state = try Checkout.state(width: 160, height: 48)
    state.selection = .node(try #require(state.graph.node(named: name)))
    state.isInspecting = true
    _ = update(&state, .input(.resized(width: 160, height: 48)))
    _ = Checkout.press(keys, on: &state)
    if let graph = state.unmeasuredGraph {
      _ = update(&state, .measured(CouplingStudy(measuring: graph, RunOptions())))
    }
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
    #expect(says("web", "fails", in: state) && says("mailer", "misses work", in: state))
    #expect(says("shop", "selected", in: state))
  }

  /// Method: another selection is another coupling, without switching anything.
  @Test func theOverlayFollowsTheSelection() throws {
    var state = try overlaid("Oa", on: "shop")
    state.selection = .node(try #require(state.graph.node(named: "stock")))
    #expect(says("shop", "fails", in: state) && !says("stock", "must be up", in: state))
  }

  @Test(arguments: ["O", "OO", "X"]) func `a claim is an estimate until Enter can open its run`(keys: String) throws {
    var estimated = try overlaid("", on: "stock")
    _ = Checkout.press(keys, on: &estimated)
    #expect(says("Estimate", "measuring", in: estimated) && estimated.witness == nil)
    var state = try overlaid(keys, on: "stock")
    let witness = try #require(state.witness)
    #expect(!says("Estimate", "measuring", in: state) && witness.plan.faults[0].text.contains("stock"))
    #expect(update(&state, .input(.key(.enter))) == [.showWitness(witness)] && state.view == .run)
  }

  @Test func `the list of outages steps through who suffers, and shares its cursor with the matrix`() throws {
    var state = try overlaid("X", on: "stock")
    #expect(says("stock", "web and shop fail", in: state) && !says("Row down", "mark", in: state))
    _ = Checkout.press("l", on: &state)
    #expect(state.headline.text == "If stock is down for 10m, shop fails.")
    _ = Checkout.press("a", on: &state)
    #expect(state.headline.text == "If stock is down for 10m, shop fails." && says("Row down", "mark", in: state))
    _ = Checkout.press("a" + String(repeating: "j", count: 30), on: &state)
    #expect(state.headline.text.hasSuffix("is unaffected."))
    #expect(state.witness?.plan.faults[0].text.contains("stock") == false)
  }

  @Test func `the cursor of the matrix reads each cell, and stops at its edges`() throws {
    var state = try overlaid("Xa", on: "stock")
    #expect(state.headline.text == "If stock is down for 10m, web fails.")
    _ = Checkout.press("hhh", on: &state)
    #expect(state.headline.text == "If stock is down for 10s, web fails.")
    _ = Checkout.press(String(repeating: "jl", count: 30), on: &state)
    #expect(says("is down for 10m", "If", in: state))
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
