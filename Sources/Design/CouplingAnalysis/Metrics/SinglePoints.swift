import Primitives
public import ProgressGraph
import Text

/// M21: what every path to an expected effect leads through, and which of it exists once.
public struct SinglePoints: CouplingMetric {
  public static let card = MetricCard(
    id: "M21", theme: .runtime, title: "critical components",
    definition: """
      The nodes and channels that are on every path from the start to some expected effect, except the start \
      itself. Those with one copy are single points of failure, unless they are external or `managed`.
      """,
    formula: "dominators of the nodes that perform an effect named in `expect`, from the start",
    advice: "Start with these when you add instances, replicas or alerts.",
    source: "dominators as in K. Cooper, T. Harvey and K. Kennedy, *A simple, fast dominance algorithm* (2001)")

  /// Nodes, then channels, each in the order of the file, without the starts and without clients.
  public let needed: [Edge.End]
  /// Those with one instance, or with a log on one machine.
  public let single: [Edge.End]

  init(_ wiring: Wiring) {
    let graph = wiring.graph
    let paths = wiring.paths(over: wiring.calls)
    // One more vertex stands for the outside, and leads to every start.
    let arcs = Arcs((0..<paths.count).map { Array(paths[$0]) } + [graph.workflow.startNodes.map(\.index)])
    let dominators = Dominators(arcs, from: paths.count)
    var isNeeded = Array(repeating: false, count: dominators.parents.count)
    let expected = graph.expectations
    let effects = graph.steps(withEffects: expected.once + expected.eventually + expected.allOrNone.joined())
    for node in wiring.index.nodes(of: effects) {
      var place: Int? = node.index
      while let current = place, !isNeeded[current], dominators.isReached(current) {
        isNeeded[current] = true
        place = dominators.parents[current]
      }
    }
    let nodes = graph.nodeIDs.filter { isNeeded[$0.index] && !wiring.starts.contains($0) && graph[$0].kind != .client }
    let channels = graph.channelIDs.filter { isNeeded[wiring.place(of: $0)] }
    needed = nodes.map(Edge.End.node) + channels.map(Edge.End.channel)
    single = needed.filter(graph.isSingle)
  }

  public func value(in graph: Graph) -> MetricValue {
    .object(["needed": .words(needed.map { graph.name(of: $0) }), "single": .words(single.map { graph.name(of: $0) })])
  }

  public func reading(in graph: Graph) -> MetricReading {
    guard !needed.isEmpty else {
      return MetricReading("0", .plain, "No node or channel is on every path to an expected effect.")
    }
    let names = enumerated(needed.map { graph.name(of: $0) }, limit: 6)
    let alone = enumerated(single.map { graph.name(of: $0) }, limit: 6)
    return MetricReading(
      "\(single.count) of \(needed.count)", single.isEmpty ? .good : .fair,
      single.isEmpty
        ? "Expected effects depend on \(names); each is replicated."
        : "One crash of \(alone) holds up expected effects: add instances or replicas.")
  }
}

extension Graph {
  fileprivate func isSingle(_ place: Edge.End) -> Bool {
    switch place {
    case .node(let node): self[node].instances == 1 && self[node].kind != .external && !self[node].isManaged
    case .channel(let channel): self[channel].log?.sizes.first.map { $0.value == 1 } ?? false
    }
  }
}
