import LabGraph
import Screen
import Stepping
import Testing

@testable import LabUI

/// Method: presses as a terminal reports them, at cells that the drawn screen tells.
@Suite struct MouseTests {
  private func cell(of text: String, in state: AppState) throws -> Point {
    let lines = state.drawn().lines()
    let row = try #require(lines.firstIndex { $0.contains(text) })
    let start = try #require(lines[row].firstRange(of: text)).lowerBound
    return Point(x: lines[row].distance(from: lines[row].startIndex, to: start), y: row)
  }

  private func press(_ button: MousePress.Button, at point: Point, on state: inout AppState) -> [Command] {
    update(&state, .input(.mouse(MousePress(button, at: point))))
  }

  @Test func aMenuIsClicked() throws {
    var state = try Checkout.state()
    _ = Checkout.press("S", on: &state)
    #expect(press(.left, at: try cell(of: "payment-dies", in: state), on: &state) == [.startScenario(0)])
    _ = Checkout.press("S", on: &state)
    #expect(press(.left, at: Point(x: 0, y: 0), on: &state).isEmpty)
    #expect(state.layers.isEmpty)
  }

  @Test func aDoubleClickAndControlZoom() throws {
    var state = try Checkout.state(width: 160, height: 48)
    let node = try cell(of: "stock", in: state)
    var wheel = MousePress(.wheelDown, at: node)
    wheel.isControlHeld = true
    _ = update(&state, .input(.mouse(wheel)))
    #expect(state.text.contains("zoom 2/3"))
    var second = MousePress(.left, at: node)
    second.isDouble = true
    _ = update(&state, .input(.mouse(second)))
    #expect(state.text.contains("zoom 3/3"))
  }

  @Test func `a drag moves along the timeline, or resizes the dock`() throws {
    var state = try Checkout.state(width: 160, height: 48)
    let time = try #require(LabLayout(state)[.time]).y
    _ = press(.left, at: Point(x: 60, y: time), on: &state)
    #expect(press(.release, at: Point(x: 8, y: time - 2), on: &state) == [.go(to: 0)])
    _ = press(.left, at: Point(x: 150, y: time + 1), on: &state)
    _ = press(.release, at: Point(x: 150, y: time - 4), on: &state)
    #expect(LabLayout(state).dock?.y == time - 4)
    #expect(press(.wheelDown, at: Point(x: 5, y: 5), on: &state) == [.go(to: state.moment.step + 1)])
  }

  /// Method: takes hold of a drawing that is larger than its pane, and lets go eight columns to the left.
  @Test func draggingPans() throws {
    var state = try Checkout.state()
    _ = Checkout.press("++", on: &state)
    state.map.look.pan = Point(x: 0, y: 0)
    let start = Point(x: 30, y: 6)
    _ = press(.left, at: start, on: &state)
    _ = press(.release, at: Point(x: 22, y: 6), on: &state)
    #expect(state.look.pan.x == 8)
  }
}
