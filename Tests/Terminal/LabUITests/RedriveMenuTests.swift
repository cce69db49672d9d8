import LabEngine
import LabUI
import Primitives
import ProgressGraph
import Screen
import Testing

@testable import Stepping

@Suite struct RedriveMenuTests {
  @Test(arguments: [
    ("parcels", 1, nil), ("parcels", 0, "parcels has no dead letters"),
    ("orders", 0, "orders has no dead-letter queue"),
  ])
  func `a channel offers a redrive, or says why there is none`(name: String, parked: Int, refusal: String?) throws {
    let graph = try Checkout.graph()
    let channel = try #require(graph.channel(named: name))
    var moment = Checkout.moment(14, of: graph)
    moment.channels[channel.index].deadLetters = parked
    var state = AppState(
      graph: graph, file: "checkout.yaml", seed: 42, history: Checkout.history(of: graph), moment: moment,
      glyphs: .unicode, width: 160, height: 48)
    state.selection = .channel(channel)
    _ = Checkout.press("f", on: &state)
    guard case .menu(let menu)? = state.layers.last,
      let item = (menu.items + menu.hiddenItems).first(where: { $0.label == "redrive the dead letters of \(name)" }),
      case .intervene(.fault(let fault))? = item.effect
    else {
      Issue.record("the menu has no redrive")
      return
    }
    #expect(item.refusal == refusal)
    #expect(fault.kind == .redrive(channel))
    let loaded = Lab.load(Array(Checkout.text.utf8), file: "checkout.yaml")
    let plan = Lab.plan(loaded, scenario: nil, faults: [fault.text], as: "--fault")
    let isAccepted = if case .plan = plan { true } else { false }
    #expect(isAccepted == (name == "parcels"), "\(fault.text)")
  }
}
