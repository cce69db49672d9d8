public import Primitives
public import ProgressGraph

/// M1: everything that must be up at this moment for a node to answer.
public struct TemporalCoupling: CouplingMetric {
  public static let card = MetricCard(
    id: "M1", theme: .runtime, title: "up at once",
    definition: "The nodes that must be up for a node to reply: everything it waits for, directly or indirectly.",
    formula: "TC(v) = S*(v)",
    advice: """
      A service with up to two can be operated on its own. Where a reply is not needed right away, use a queue or a \
      topic.
      """,
    source: "temporal coupling as in J. Vanlightly, *Coordinated Progress* (2025), part 3")

  /// Indexed by node: how many it needs.
  public let sizes: [Int]
  private let waits: Arcs

  init(_ wiring: Wiring) {
    waits = wiring.waits
    sizes = Reach(waits).sizes()
  }

  /// In the order of the file. Found by a search from the node: cheap for one, and no square is kept for all.
  public func needed(by node: NodeID) -> [NodeID] {
    waits.reached(from: [node.index]).map { NodeID($0) }.filter { $0 != node }
  }

  /// The node that needs most, the first in the file of several.
  public var most: NodeID? { positionOfMost(in: sizes).map { NodeID($0) } }

  public func value(in graph: Graph) -> MetricValue {
    .sets(in: graph, sizes: sizes) { needed(by: $0) }
  }

  public func reading(in graph: Graph) -> MetricReading {
    guard let most else { return MetricReading("0", .good, "No node waits for another.") }
    let size = sizes[most.index]
    return MetricReading(
      String(size), size <= 2 ? .good : size <= 4 ? .fair : .bad,
      "\(graph[most].name) answers only while \(graph.listed(needed(by: most))) \(size == 1 ? "is" : "are all") up.")
  }
}

/// The first of the largest; nil where all are 0.
func positionOfMost(in sizes: [Int]) -> Int? {
  guard let largest = sizes.max(), largest > 0 else { return nil }
  return sizes.firstIndex(of: largest)
}

extension MetricValue {
  /// Names in all sets together beyond which a report would be nothing but them.
  private static let mostNames = 1_000_000

  /// A set of nodes for each node; nothing where they are too many to list.
  static func sets(in graph: Graph, sizes: [Int], _ members: (NodeID) -> [NodeID]) -> MetricValue {
    guard sizes.reduce(0, +) <= mostNames else { return .nothing }
    return each(graph.nodeIDs, of: graph) { node in sizes[node.index] == 0 ? .words([]) : graph.names(members(node)) }
  }
}
