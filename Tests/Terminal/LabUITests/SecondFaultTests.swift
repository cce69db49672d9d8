import LabEngine
import ProgressGraph
import Results
import Screen
import Stepping
import Testing
import Tracing

@testable import LabUI

/// A second fault asks whether it replaces the first, and the name of its branch has both.
@Suite struct SecondFaultTests {
  private func session(_ faults: [String]) throws -> LabSession {
    let graph = try Checkout.graph()
    var session = LabSession(graph, .calm(of: graph), RunOptions(logs: .ideal))
    for fault in faults { session.intervene(.fault(try session.fault(written: fault))) }
    return session
  }

  private let first = "{crash: pay, after: work}"
  private let second = "{crash: shop, after: work}"

  @Test func insteadIsTheRunOfTheSecondFaultAlone() throws {
    #expect(try session([first]).addedFault == nil)
    var both = try session([first, second])
    let (name, point) = (both.history.branches[both.point.branch].name, both.point)
    #expect(name == "crash-pay+crash-shop")
    let isDone = both.keepLastFault()
    #expect(isDone && both.history.branches[both.point.branch].name == "crash-shop")
    #expect(both.history.events == (try session([second]).history.events))
    both.undo()
    #expect(both.point == point)
  }

  @Test func theQuestionTakesNoKeyThatHadAMeaning() throws {
    var state = try Checkout.state(width: 120, height: 35)
    _ = update(&state, .addedFault(try #require(try session([first, second]).addedFault)))
    #expect(state.text.contains("Crash shop: instead, or as well?") && state.text.contains("instead of crash pay"))
    var answered = state
    #expect(Checkout.press("I", on: &answered) == [.keepLastFault])
    #expect(Checkout.press("G", on: &state) == [.go(to: state.history.tip)] && state.layers.isEmpty)
  }
}
