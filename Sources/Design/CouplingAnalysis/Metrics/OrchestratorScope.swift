public import Primitives
public import ProgressGraph
import Text

/// M20: how much of what a coordinating node directs is not needed for the goal.
public struct OrchestratorScope: CouplingMetric {
  public static let card = MetricCard(
    id: "M20", theme: .change, title: "orchestrator scope",
    definition: """
      For each core node that calls or commands two or more nodes: the share of them that the goal does not need, and \
      their teams.
      """,
    formula: "OSC(o) = targets of o outside the core / targets of o",
    advice: """
      Above a quarter, or above three teams, this node holds up their releases. Have it publish events that the others \
      subscribe to.
      """,
    source: "J. Vanlightly, *Coordinated Progress* (2025), part 4, on orchestrators that take in ancillary work")

  public struct Orchestrator: Equatable, Sendable {
    public var node: NodeID
    /// In the order of the file.
    public var targets: [NodeID]
    /// Those outside the core.
    public var indirect: [NodeID]
    /// Of the targets, sorted.
    public var teams: [String]
    public var share: Double { Double(indirect.count) / Double(targets.count) }
  }

  /// In the order of the file.
  public let orchestrators: [Orchestrator]
  /// The largest share; nil where nobody directs others.
  public var largest: Double? { orchestrators.map(\.share).max() }

  init(_ wiring: Wiring) {
    let graph = wiring.graph
    var targets: [[NodeID]] = Array(repeating: [], count: graph.nodes.count)
    for call in wiring.calls where call.to != call.from { targets[call.from.index].append(call.to) }
    for channel in graph.channelIDs where graph[channel].kind == .queue {
      for producer in wiring.senders(to: channel) {
        targets[producer.index] += wiring.consumers[channel.index].filter { $0 != producer }
      }
    }
    orchestrators = graph.nodeIDs.compactMap { node in
      guard wiring.index.isCore(node) else { return nil }
      let directed = eachOnce(targets[node.index])
      guard directed.count > 1 else { return nil }
      return Orchestrator(
        node: node, targets: directed, indirect: directed.filter { !wiring.index.isCore($0) },
        teams: Set(directed.map { graph[$0].team }).sorted())
    }
  }

  public func value(in graph: Graph) -> MetricValue {
    .fields(orchestrators.map { .init(name: graph[$0.node].name, value: .number($0.share)) })
  }

  public func reading(in graph: Graph) -> MetricReading {
    guard let largest, let widest = orchestrators.first(where: { $0.share == largest }) else {
      return MetricReading("-", .plain, "No core node orchestrates several others.")
    }
    let teams = orchestrators.map(\.teams.count).max() ?? 0
    let tone: MetricReading.Tone = largest > 0.25 || teams > 3 ? .fair : .good
    guard largest > 0 else {
      return MetricReading(
        "0%", tone,
        "\(graph[widest.node].name) orchestrates only nodes that the goal needs, in \(counted(teams, "team")).")
    }
    return MetricReading(
      percentage(largest), tone,
      "\(graph[widest.node].name) also orchestrates \(graph.listed(widest.indirect)), which the goal does not need.")
  }
}
