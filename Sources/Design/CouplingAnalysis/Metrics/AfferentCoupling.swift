import Primitives
public import ProgressGraph
import Text

/// M15: who breaks when a node changes.
public struct AfferentCoupling: WeightedCoupling {
  public static let card = MetricCard(
    id: "M15", theme: .change, title: "afferent coupling",
    definition: "The nodes that call a node, plus half a point for each reader of each channel that it writes.",
    formula: "Ca(v) = |callers of v| + 0.5 |consumers of the channels v writes|",
    advice: "A high figure is fine. It shows where to keep the interface stable, version it and announce changes.",
    source: "afferent coupling as in R. C. Martin, *OO Design Quality Metrics* (1994), for services")

  /// Indexed by node.
  public let interfaces: [Int]
  /// Indexed by node.
  public let schemas: [Int]

  init(_ wiring: Wiring, _ pairs: [CallPair]) {
    let nodes = wiring.graph.nodes.count
    interfaces = tally(pairs.filter { $0.from != $0.to }.map(\.to), of: nodes)
    var readers = Array(repeating: 0, count: nodes)
    for (sources, targets) in zip(wiring.producers, wiring.consumers) {
      for source in sources { readers[source.index] += targets.count }
    }
    schemas = readers
  }

  public func reading(in graph: Graph) -> MetricReading {
    guard let most = heaviest(in: graph) else { return MetricReading("0", .good, "No node depends on another.") }
    return MetricReading(
      weight(of: most).short, .plain,
      "A change to \(graph[most].name) affects \(counted(interfaces[most.index], "caller")) and "
        + "\(counted(schemas[most.index], "reader")) of its records."
    )
  }
}
