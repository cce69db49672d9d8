public import Primitives
public import ProgressGraph
import Text

/// M12: what each reliable trigger is responsible for, all of which runs again when any of it fails.
public struct ResponsibilityBoundary: CouplingMetric {
  public static let card = MetricCard(
    id: "M12", theme: .progress, title: "retry scope",
    definition: """
      For each node with a reliable trigger: the node and everything it calls, up to the next reliable trigger. A \
      failure anywhere inside this boundary can repeat all of it.
      """,
    formula: "R(t) = nodes reachable from t over calls that nothing stores",
    advice: """
      Make every node inside safe to repeat. A boundary with one node is cheap to repeat and easy to reason about.
      """,
    source: "J. Vanlightly on responsibility boundaries (2025)")

  /// The nodes that a reliable trigger strikes, in the order of the file.
  public let owners: [NodeID]
  /// Indexed by node; 0 for one without a boundary of its own.
  public let sizes: [Int]
  private let calls: Arcs

  init(_ wiring: Wiring, _ triggers: TriggerPaths) {
    let graph = wiring.graph
    let owners = graph.nodeIDs.filter { triggers.isResponsible[$0.index] }
    // A durable node stores what it accepts: there another boundary begins.
    let inner = wiring.calls.filter { !$0.isStored && !graph[$0.to].resumesRuns }
    calls = Arcs(vertices: graph.nodes.count, inner.map { ($0.from.index, $0.to.index) })
    self.owners = owners
    sizes = zip(triggers.isResponsible, Reach(calls).sizes(columns: calls.count)).map { $0 ? $1 + 1 : 0 }
  }

  /// What runs again when the trigger of this node fires again, the node among it; nothing where none strikes it.
  public func members(of owner: NodeID) -> [NodeID] {
    sizes[owner.index] == 0 ? [] : calls.reached(from: [owner.index]).map { NodeID($0) }
  }

  /// Every node that some reliable trigger can run again, in the order of the file.
  public var repeated: [NodeID] { repeated(from: owners) }

  func repeated(from starts: [NodeID]) -> [NodeID] { calls.reached(from: starts.map(\.index)).map { NodeID($0) } }

  public func value(in graph: Graph) -> MetricValue {
    .each(owners, of: graph) { graph.names(members(of: $0)) }
  }

  public func reading(in graph: Graph) -> MetricReading {
    guard let largest = positionOfMost(in: sizes).map({ NodeID($0) }) else {
      return MetricReading("none", .fair, "No reliable trigger: no work restarts by itself.")
    }
    let size = sizes[largest.index]
    guard size > 1 else {
      return MetricReading(
        "1", .good, "\(counted(owners.count, "reliable trigger")); a retry repeats only one node.")
    }
    return MetricReading(
      String(size), size <= 3 ? .good : .fair,
      "A failure below \(graph[largest].name) repeats the work of \(graph.listed(members(of: largest))).")
  }
}

extension CouplingReport {
  /// The nodes for whose work each channel, timer or journal is responsible, its owner first. Unlike in M12, the
  /// callees of a durable node belong to it: they are not rerun together, but only its journal reruns them.
  public var responsibilities: [[NodeID]] {
    let inner = wiring.calls.filter { !graph[$0.to].resumesRuns }
    let calls = Arcs(vertices: graph.nodes.count, inner.map { ($0.from.index, $0.to.index) })
    let callees = Set(inner.filter { graph[$0.from].resumesRuns }.map(\.to))
    return boundary.owners.filter { !callees.contains($0) }.map { owner in
      [owner] + calls.reached(from: [owner.index]).map { NodeID($0) }.filter { $0 != owner }
    }
  }
}
