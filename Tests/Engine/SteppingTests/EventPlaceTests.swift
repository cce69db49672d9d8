import EngineTesting
import LabEngine
import Primitives
import ProgressGraph
import Reporting
import Results
import SessionText
import Stepping
import Testing
import Tracing

/// Method: a consumer is called like something else that acts in a trace. Each is told only what happened to it.
@Suite struct EventPlaceTests {
  @Test(arguments: ["network", "outside", "jobs"]) func aNameIsNoPlace(name: String) throws {
    let (loaded, graph) = try graph(
      """
      nodes:
        web: {kind: client, do: [{call: shop, retry: 1}]}
        shop: {do: [{send: jobs}]}
        \(name): {trigger: jobs, do: [{write: row, key: order_id}]}
      scenarios:
        both: {faults: [{drop: web -> shop}, {crash: \(name), after: work}]}
      """)
    let plan = try #require(Lab.plan(graph, scenario: "both", faults: []))
    var session = LabSession(graph, plan, RunOptions(), sources: PlaceSources(loaded))
    session.go(to: session.history.tip)
    let consumer = Edge.End.node(try #require(graph.node(named: name)))
    let queue = Edge.End.channel(try #require(graph.channel(named: "jobs")))
    #expect(session.history.events.filter { $0.kind == .fault }.map(\.place) == [nil, consumer])
    func troubles(_ place: Edge.End) -> [String] {
      session.moment[place].facts.filter { $0.event != nil }.map(\.value)
    }
    #expect(troubles(consumer) == ["crashes"])
    #expect(troubles(queue).isEmpty)
  }

  /// Faults and saved sessions write links and machines with these signs.
  @Test(arguments: ["web -> shop", "jobs/broker"]) func aNameThatReadsAsAnAddressIsRefused(name: String) {
    let loaded = Lab.load(Array("nodes:\n  \"\(name)\": {kind: client, do: [{write: row}]}\n".utf8), file: "a.yaml")
    #expect(loaded.graph == nil && loaded.diagnostics.map(\.code) == ["HW021"])
  }

  private func namesakes() throws -> LabSession {
    let (_, graph) = try graph(
      """
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        jobs: {trigger: jobs, do: [{write: row}]}
      """)
    return LabSession(graph, .calm(of: graph), RunOptions())
  }

  @Test func healingAConsumerLeavesItsQueueBroken() throws {
    var session = try namesakes()
    for target in ["jobs", "jobs/front"] {
      session.act(try fault("{crash: \(target), at: 0s, restart: never}", in: session))
      session.go(to: session.moment.step + 1)
    }
    session.act(.heal(.node("jobs")))
    session.go(to: session.moment.step + 1)
    #expect(session.moment.activeFaults.map(\.text) == ["jobs/broker is crashed"])
    session.act(.heal(HealScope(written: "jobs/front")))
    session.go(to: session.moment.step + 1)
    #expect(session.moment.activeFaults.isEmpty)
  }

  @Test func aWatchFindsTheFactsOfBoth() throws {
    var session = try namesakes()
    try session.watch("jobs.stored + jobs.finished")
    #expect(session.history.watches.first?.value(at: session.history.tip) == "2")
  }

  @Test func aLinkBetweenNamesakesReadsBack() throws {
    let session = try namesakes()
    let queue = FaultText(graph: session.graph).end(.channel(ChannelID(0)))
    let link = FaultLink.link(from: .node(NodeID(1)), to: .channel(ChannelID(0)))
    #expect(try session.fault(written: "{drop: jobs -> \(queue)}").kind == .message(.drop, link))
  }

  @Test(arguments: ["network", "outside", "jobs"]) func aRunBrokenByHandOpensAsThatRun(name: String) throws {
    let (loaded, graph) = try graph(
      """
      nodes:
        web: {kind: client, do: [{send: jobs}]}
        \(name): {trigger: jobs, do: [{effect: mail}]}
      """)
    var mine = LabSession(graph, .calm(of: graph), RunOptions())
    mine.go(to: try #require(mine.history.events.first { $0.verb == .did }).step + 1)
    let acknowledgement = try #require(mine.moment.inFlight.last)
    mine.act(.message(.drop, acknowledgement.code, text: "any words at all"))
    let file = try #require(mine.recorded(of: loaded))
    var theirs = LabSession(graph, .calm(of: graph), RunOptions())
    theirs.start(.calm(of: graph), doing: try #require(file.byHand).interventions)
    #expect(theirs.history.events == mine.history.events && mine.history.events.contains { $0.kind == .anomaly })
  }
}
