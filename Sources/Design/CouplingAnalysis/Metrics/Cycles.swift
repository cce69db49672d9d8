public import Primitives
public import ProgressGraph

/// M19: circles of nodes, by what holds them together.
public struct Cycles: CouplingMetric {
  public static let card = MetricCard(
    id: "M19", theme: .runtime, title: "cycles",
    definition: """
      Three kinds of cycle: nodes that wait for each other or themselves, nodes whose records come back to them, and \
      nodes that depend on each other's interfaces.
      """,
    formula: "strongly connected components of S, of all edges with a channel among them, and of the design graph "
      + "(M14)",
    advice: """
      A synchronous cycle deadlocks under load, so turn one direction into an event. An event cycle needs an exit \
      condition. Nodes in a dependency cycle must be released together.
      """,
    source: "R. Tarjan (1972) for the components; acyclic dependencies as in R. C. Martin's package principles")

  /// Each in the order of the file.
  public let synchronous: [[NodeID]]
  /// Circles that lead through a channel.
  public let events: [[NodeID]]
  /// By what must change together.
  public let design: [[NodeID]]

  init(_ wiring: Wiring) {
    let graph = wiring.graph
    let nodes = graph.nodes.count
    // A durable node frees its worker while it waits, so a cycle through it is no deadlock.
    let blocking = wiring.calls.filter { $0.isSynchronous && $0.isBeforeAnswer }.map { ($0.from.index, $0.to.index) }
    synchronous = Self.cycles(in: Arcs(vertices: nodes, blocking), of: nodes)
    var pairs = wiring.calls.map { ($0.from.index, $0.to.index) }
    var knowledge = pairs
    for channel in graph.channelIDs where graph[channel].parksFor == nil {
      let place = wiring.place(of: channel)
      for producer in wiring.producers[channel.index] {
        pairs.append((producer.index, place))
        knowledge.append((place, producer.index))
      }
      for consumer in wiring.consumers[channel.index] {
        pairs.append((place, consumer.index))
        knowledge.append((consumer.index, place))
      }
    }
    let places = nodes + graph.channels.count
    events = Self.cycles(in: Arcs(vertices: places, pairs), of: nodes, through: true)
    design = Self.cycles(in: Arcs(vertices: places, knowledge), of: nodes).filter { $0.count > 1 }
  }

  /// - Parameter through: only those with a place that is no node.
  private static func cycles(in arcs: Arcs, of nodes: Int, through: Bool = false) -> [[NodeID]] {
    Components(arcs).cycles.filter { !through || $0.contains { $0 >= nodes } }
      .map { $0.filter { $0 < nodes }.map { NodeID($0) } }.sorted { $0[0] < $1[0] }
  }

  public func value(in graph: Graph) -> MetricValue {
    func lists(_ cycles: [[NodeID]]) -> MetricValue { .rows(cycles.map { $0.map { graph[$0].name } }) }
    return .object(["synchronous": lists(synchronous), "events": lists(events), "design": lists(design)])
  }

  public func reading(in graph: Graph) -> MetricReading {
    if let first = synchronous.first {
      let names = graph.listed(first)
      return MetricReading(
        "deadlock", .bad,
        first.count == 1 ? "\(names) waits for itself." : "\(names) wait for each other in a cycle.")
    }
    if let first = events.first {
      let names =
        first.count == 1
        ? "\(graph[first[0]].name) gets its own records" : "Records come back to \(graph.listed(first))"
      return MetricReading("events", .fair, "\(names): the cycle needs an exit condition.")
    }
    if let first = design.first {
      return MetricReading("design", .fair, "\(graph.listed(first)) depend on each other's interfaces.")
    }
    return MetricReading("none", .good, "No cycle of calls, events or dependencies.")
  }
}
