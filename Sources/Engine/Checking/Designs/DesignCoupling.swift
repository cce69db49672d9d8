import CouplingAnalysis
import Primitives
import ProgressGraph

/// What ties the nodes of a design to each other, counted from its structure.
package struct DesignCoupling: Equatable, Sendable {
  /// Pairs of a caller and its callee. A client's calls only enter the system, and do not count.
  package let calls: Int
  /// Pairs of a channel and a node that reads it.
  package let subscriptions: Int
  /// The most nodes that must be up for one client to get its answers (M1).
  package let nodesToAnswer: Int

  init(of graph: Graph) {
    let wiring = Wiring(graph)
    let inner = wiring.calls.filter { $0.from != $0.to && graph[$0.from].kind != .client }
    calls = Set(inner.map { [$0.from, $0.to] }).count
    subscriptions = wiring.consumers.joined().count
    nodesToAnswer = zip(graph.nodes, TemporalCoupling(wiring).sizes).filter { $0.0.kind == .client }.map(\.1).max() ?? 0
  }
}
