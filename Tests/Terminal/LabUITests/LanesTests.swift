import LabEngine
import Primitives
import ProgressGraph
import Screen
import Stepping
import Testing

@testable import LabUI

/// Method: the made-up run's messages, whose steps are known, as the enlarged pane draws them.
@Suite struct LanesTests {
  private func lanes(step: Int = 40, width: Int = 320, height: Int = 48) throws -> AppState {
    var state = try Checkout.state(step: step, width: width, height: height)
    _ = Checkout.press("6z", on: &state)
    return state
  }

  /// The drawn line whose first number is this step.
  private func line(_ step: Int, _ state: AppState) -> String? {
    state.text.split(separator: "\n").first { $0.split { !$0.isNumber }.first == "\(step)"[...] }.map(String.init)
  }

  @Test func aMessageGoesFromItsSenderToItsReceiver() throws {
    let state = try lanes()
    #expect(try #require(line(3, state)).contains(/├─+call order-1─+┐/))
    #expect(try #require(line(5, state)).contains("└▶│"))
    #expect(try #require(line(10, state)).contains("│◀┘"))
  }

  @Test func whatIsLostSaysSo() throws {
    let lost = try #require(line(15, try lanes()))
    #expect(lost.contains("lost ✗") && !lost.contains("▶│"))
  }

  /// Method: the lane of a place is another glyph exactly while the place is down.
  @Test func aLaneShowsWhenItsPlaceIsDown() throws {
    let state = try lanes()
    for (step, isDown) in [(11, false), (15, true), (20, true), (25, false)] {
      #expect(try #require(line(step, state)).contains("┊") == isDown, "step \(step)")
    }
  }

  /// Method: two answers whose ways cross each arrive in a row of their own.
  @Test func overtakingIsSeen() throws {
    let state = try lanes()
    #expect(try #require(line(27, state)).contains("duplicate ok order-1"))
    #expect(try #require(line(31, state)).contains("◀"))
    #expect(try #require(line(33, state)).contains("◀"))
  }

  @Test func enterGoesToTheStepOfTheRow() throws {
    var state = try lanes(step: 5)
    #expect(Checkout.press([.down, .enter], on: &state) == [.go(to: 6)])
    #expect(state.moment.step == 6 && state.panes.lanes.row == nil)
  }

  /// Method: on a screen for two lanes, going right to the last lane keeps the selected name in view all the way.
  @Test func theSelectionsLaneStaysVisible() throws {
    var state = try lanes(width: 40, height: 10)
    for _ in state.places {
      _ = Checkout.press("l", on: &state)
      let header = state.drawn().lines()[1]
      #expect(header.contains(state.name(of: state.selection)), "\(header)")
    }
  }
}
