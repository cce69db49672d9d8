import LabEngine
import ProgressGraph
import Testing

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
      session.moment[place].facts.filter { $0.label.hasPrefix("at s") }.map(\.value)
    }
    #expect(troubles(consumer) == ["crashes"])
    #expect(troubles(queue).isEmpty)
  }
}
