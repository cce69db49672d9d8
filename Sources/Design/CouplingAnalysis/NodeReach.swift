import Primitives
import ProgressGraph

/// Which nodes each node reaches over arcs between handlers. A path does not go from one handler of a node to another.
///
/// The first vertices are the nodes. Most have one handler, which shares that vertex.
struct NodeReach: Sendable {
  let reach: Reach
  /// Indexed by node: the vertex that leads to all its handlers.
  private let sources: [Int]

  /// - Parameter ends: arcs that reach a node, and do not go on from there.
  init(_ graph: Graph, arcs: [(HandlerID, HandlerID)], ends: [(HandlerID, NodeID)] = []) {
    let ended = Set(ends.map(\.1))
    var vertices = graph.handlers.map(\.node.index)
    var sources = Array(graph.nodes.indices)
    var count = sources.count
    var pairs: [(Int, Int)] = []
    for node in graph.nodeIDs where graph[node].handlers.count > 1 || ended.contains(node) {
      sources[node.index] = count
      for (vertex, handler) in zip((count + 1)..., graph[node].handlers) {
        vertices[handler.index] = vertex
        pairs += [(count, vertex), (vertex, node.index)]
      }
      count += 1 + graph[node].handlers.count
    }
    pairs += arcs.map { (vertices[$0.index], vertices[$1.index]) } + ends.map { (vertices[$0.index], $1.index) }
    reach = Reach(Arcs(vertices: count, pairs))
    self.sources = sources
  }

  var count: Int { sources.count }

  /// The row of a band that has what the node reaches.
  func row(from node: Int) -> Int { reach.components.number[sources[node]] }

  /// In the order of the file, with the nodes themselves.
  func reached(from nodes: [NodeID]) -> [NodeID] {
    reach.arcs.reached(from: nodes.map { sources[$0.index] }).filter { $0 < count }.map { NodeID($0) }
  }

  /// Indexed by node: how many others it reaches.
  func sizes() -> [Int] {
    let all = reach.sizes(columns: count)
    return sources.map { all[$0] }
  }

  /// Indexed by node: the product of the weights of the others that it reaches.
  func products(of weights: [Double]) -> [Double] { reach.products(of: weights, from: sources) }
}
