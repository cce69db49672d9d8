public import Primitives
public import ProgressGraph

/// M1: everything that must be up at this moment for a node to answer.
public struct TemporalCoupling: CouplingMetric {
  public static let card = MetricCard(
    id: "M1", theme: .runtime, title: "temporal coupling",
    definition: "The nodes that must be up for a node to reply: all that it waits for and cannot do without.",
    formula: "TC(v) = N*(v)",
    advice: """
      A service with up to two can be operated on its own. Where a reply is not needed right away, use a queue or a \
      topic.
      """,
    source: "temporal coupling as in J. Vanlightly, *Coordinated Progress* (2025), part 3")

  /// Indexed by node: how many it needs.
  public let sizes: [Int]
  private let waits: NodeReach

  public init(_ wiring: Wiring) {
    waits = wiring.needs
    sizes = waits.sizes()
  }

  /// In the order of the file. Found by a search from the node: cheap for one, and no square is kept for all.
  public func needed(by node: NodeID) -> [NodeID] {
    waits.reached(from: [node]).filter { $0 != node }
  }

  /// For each node, what it needs here and not in another version: how many, and the first ones of the file. All sets
  /// are compared at once, as bits: in a long chain they hold millions of nodes together.
  ///
  /// - Parameters:
  ///   - other: the other version.
  ///   - counterparts: indexed by node: the same node there. A node without one gets nothing.
  ///   - limit: the most that are named for one node.
  public func needs(
    beyond other: TemporalCoupling, counterparts: [NodeID?], naming limit: Int
  ) -> [(count: Int, first: [NodeID])] {
    let (here, there) = (waits.reach, other.waits.reach)
    var needs = Array(repeating: (count: 0, first: [NodeID]()), count: waits.count)
    let shared = counterparts.enumerated().compactMap { node, counterpart in
      counterpart.map { (node: node, counterpart: $0.index) }
    }
    for first in Reach.bands(over: waits.count) {
      let ours = here.closed(from: first, columns: waits.count)
      var theirs = Reach.Band(first: first, rows: there.components.count)
      for (node, counterpart) in shared { theirs.insert(node, row: there.components.number[counterpart]) }
      there.close(&theirs)
      for (node, counterpart) in shared {
        let row = other.waits.row(from: counterpart)
        for (word, (our, their)) in zip(ours[waits.row(from: node)], theirs[row]).enumerated() {
          var bits = our & ~their
          needs[node].count += bits.nonzeroBitCount
          while bits != 0, needs[node].first.count < limit {
            needs[node].first.append(NodeID(first + 64 * word + bits.trailingZeroBitCount))
            bits &= bits - 1
          }
        }
      }
    }
    return needs
  }

  /// The node that needs most, the first in the file of several.
  public var most: NodeID? { positionOfMost(in: sizes).map { NodeID($0) } }

  public func value(in graph: Graph) -> MetricValue {
    .sets(in: graph, sizes: sizes) { needed(by: $0) }
  }

  public func reading(in graph: Graph) -> MetricReading {
    guard let most else { return MetricReading("0", .good, "No node needs another to reply.") }
    let size = sizes[most.index]
    return MetricReading(
      String(size), size <= 2 ? .good : size <= 4 ? .fair : .bad,
      "\(graph[most].name) can reply only while \(graph.listed(needed(by: most))) \(size == 1 ? "is" : "are all") up.")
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
