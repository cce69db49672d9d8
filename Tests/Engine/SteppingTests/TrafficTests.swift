import EngineTesting
import LabEngine
import ProgressGraph
import Reporting
import Stepping
import Testing
import Tracing

/// Method: runs of one small design whose messages can be counted by hand.
@Suite struct TrafficTests {
  private static let text = """
    name: pair
    channels: {orders: topic}
    nodes:
      web: {kind: client, do: [{call: shop, retry: 2}]}
      shop: {do: [{call: pay}, {publish: orders}]}
      pay: {do: [{effect: charge}]}
      mailer: {trigger: orders, do: [{effect: email}]}
    """

  private func traffic(_ fault: String? = nil) throws -> (traffic: Traffic, graph: Graph) {
    let scenario = fault.map { "\nscenarios: {it: {faults: [\($0)]}}" } ?? ""
    let graph = try graph(Self.text + scenario).graph
    let plan = try #require(Lab.plan(graph, scenario: fault.map { _ in "it" }, faults: []))
    return (LabSession(graph, plan, RunOptions()).history.traffic, graph)
  }

  @Test func aCalmRunHasEveryMessageOnce() throws {
    let (traffic, graph) = try traffic()
    let told = traffic.passages.filter { $0.content != .notice }
      .map { "\(graph.name(of: $0.from)) \(graph.name(of: $0.to)) \($0.words)" }
    #expect(
      told == [
        "web shop call web-1", "shop pay call web-1", "pay shop ok web-1", "shop orders record web-1",
        "orders shop stored", "orders mailer delivery web-1", "shop web ok web-1", "mailer orders ack web-1",
      ])
    #expect(traffic.outages.isEmpty)
    for passage in traffic.passages {
      let end = try #require(passage.ended)
      #expect(passage.sent.number < end.number && passage.sent.time <= end.time)
    }
  }

  @Test func aDroppedMessageIsLostAndADuplicateIsOneMore() throws {
    let lost = try traffic("{drop: shop -> pay}").traffic.passages.filter {
      if case .lost = $0.fate { true } else { false }
    }
    #expect(lost.map(\.words) == ["call web-1"])
    let twice = try traffic("{duplicate: shop -> pay}").traffic.passages.filter(\.isDuplicate)
    #expect(twice.map(\.words) == ["duplicate call web-1"])
  }

  @Test func aCrashIsAnOutageOfItsPlace() throws {
    let (traffic, graph) = try traffic("{crash: pay, after: work}")
    let outage = try #require(traffic.outages.first)
    #expect(graph.name(of: outage.place) == "pay" && traffic.outages.count == 1)
    #expect(try #require(outage.to) > outage.from)
  }
}
