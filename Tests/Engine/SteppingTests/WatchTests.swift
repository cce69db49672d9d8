import EngineTesting
import LabEngine
import Primitives
import ProgressGraph
import Reporting
import SessionText
import Stepping
import Testing

/// Method: values watched over a run with an injected fault, compared with what the moment of each step shows.
@Suite struct WatchTests {
  private func session() throws -> LabSession {
    let text = """
      name: pair
      channels: {orders: topic}
      nodes:
        web: {kind: client, do: [{call: shop, retry: 2}]}
        shop: {do: [{write: order}, {publish: orders}]}
        mailer: {trigger: orders, do: [{effect: email}]}
      """
    let graph = try graph(text).graph
    return LabSession(graph, .calm(of: graph), RunOptions())
  }

  @Test func aWatchIsWhatEveryStepShows() throws {
    var session = try session()
    session.go(to: session.history.tip / 2)
    let mailer = try #require(session.graph.node(named: "mailer"))
    let crash = Fault(
      kind: .crash(.node(mailer), restart: .seconds(1), disk: .keep), point: .at(session.moment.time),
      text: "{crash: mailer, at: now}")
    session.intervene(.fault(crash))
    for expression in ["mailer.state", "orders.waiting", "mailer.waits-on"] { try session.watch(expression) }
    let orders = try #require(session.graph.channel(named: "orders"))
    for step in 0...session.history.tip {
      session.go(to: step)
      func fact(_ label: String, _ place: Edge.End) -> String {
        session.moment[place].facts.first { $0.label == label }?.value ?? "-"
      }
      let values = session.history.watches.map { $0.value(at: step) }
      #expect(
        values == [fact("state", .node(mailer)), fact("waiting", .channel(orders)), fact("waits on", .node(mailer))],
        "step \(step)")
    }
    #expect(session.history.watches[0].changes.count >= 3)
  }

  @Test func numbersAreAddedAndASecondTimeEndsIt() throws {
    var session = try session()
    try session.watch("orders.stored - orders.done")
    let watch = try #require(session.history.watches.first)
    #expect(watch.value(at: 0) == "0" && watch.value(at: session.history.tip) == "0" && watch.changes.count == 3)
    try session.watch("orders.stored - orders.done")
    #expect(session.history.watches.isEmpty)
  }

  @Test(arguments: [
    ("ordrs.waiting", "no node or channel `ordrs`"), ("orders", "write orders.state"), ("orders.depth", "waiting"),
    ("", "PLACE.FACT"), ("orders.waiting *", "PLACE.FACT"), ("orders.waiting +", "PLACE.FACT"),
  ])
  func mistakesSayWhatToWrite(text: String, hint: String) throws {
    var session = try session()
    let mistake = #expect(throws: WatchMistake.self) { try session.watch(text) }
    #expect(mistake?.message.contains(hint) == true, "\(mistake?.message ?? "")")
  }
}
