import LabEngine
import LabUI
import ProgressGraph
import Screen
import Testing

/// A table has a machine, the job that makes it; what can be done to that is the same in a file and in the lab.
@Suite struct TableFaultTests {
  /// Method: every fault of the menu is given to the reader of files, those that the menu refuses as well.
  @Test func theMenuOffersWhatAFileAccepts() throws {
    let table = "  view: {kind: table, from: orders}\n"
    let text = Checkout.text.replacing("  orders: topic\n", with: "  orders: topic\n" + table)
    let loaded = Lab.load(Array(text.utf8), file: "checkout.yaml")
    let graph = try #require(loaded.graph)
    var state = AppState(
      graph: graph, file: "checkout.yaml", seed: 42, history: Checkout.history(of: graph),
      moment: Checkout.moment(14, of: graph), glyphs: .unicode, width: 160, height: 48)
    state.selection = .channel(try #require(graph.channel(named: "view")))
    _ = Checkout.press("f", on: &state)
    guard case .menu(let menu)? = state.layers.last else {
      Issue.record("no menu")
      return
    }
    var offered: [String] = []
    for item in menu.items {
      guard case .intervene(.fault(let fault))? = item.effect else { continue }
      let plan = Lab.plan(loaded, scenario: nil, faults: [fault.text], as: "--fault")
      let isAccepted = if case .plan = plan { true } else { false }
      #expect(isAccepted == (item.refusal == nil), "\(fault.text): \(item.refusal ?? "offered")")
      if isAccepted { offered.append(item.label) }
    }
    #expect(offered.contains("crash the table's job, back after 1s"))
    #expect(offered.contains("pause the table's job for 5s"))
  }
}
