public import Primitives
public import ProgressGraph

/// M22: whether anybody can answer "where is my order?".
public struct CompletionTracking: CouplingMetric {
  public static let card = MetricCard(
    id: "M22", theme: .progress, title: "completion tracking",
    definition: """
      A node, other than a client or an external, that sees the start and every end of the workflow, by doing it, \
      waiting for it or subscribing to it. The ends are the channels that the core writes but does not read, or else \
      the core's last effect.
      """,
    formula: "exists v that observes the start and all end events",
    advice: """
      Without one, the customer is the first to notice a stalled workflow. An orchestrator tracks this already; \
      choreography needs a tracker with a timeout.
      """,
    source: "process manager as in G. Hohpe and B. Woolf, *Enterprise Integration Patterns* (2003)")

  /// In the order of the file.
  public let observers: [NodeID]
  /// The channels whose records are ends; empty where an effect is the end.
  public let ends: [ChannelID]
  public var isTracked: Bool { !observers.isEmpty }

  init(_ wiring: Wiring) {
    let graph = wiring.graph
    let awaited = Arcs(
      vertices: graph.nodes.count, wiring.calls.filter(\.isAwaited).map { ($0.to.index, $0.from.index) })
    let ends = graph.channelIDs.filter { channel in
      wiring.senders(to: channel).contains { wiring.index.isCore($0) }
        && !wiring.audience(of: channel).contains { wiring.index.isCore($0) }
    }
    self.ends = ends
    /// Who learns that these nodes have done it, or reads what says so.
    func observes(_ doers: [NodeID], _ channels: [ChannelID]) -> [Bool] {
      var learns = Array(repeating: false, count: graph.nodes.count)
      for node in awaited.reached(from: doers.map(\.index)) { learns[node] = true }
      for node in channels.flatMap(wiring.audience) { learns[node.index] = true }
      return learns
    }
    let starts = Self.starts(wiring)
    let lookup = Set(starts)
    let announced = graph.channelIDs.filter { channel in
      wiring.producers[channel.index].contains(where: lookup.contains)
    }
    var learns = [observes(starts, announced)]
    if ends.isEmpty {
      learns += MainPath(wiring).lastDoer.map { [observes([$0], [])] } ?? []
    } else {
      learns += ends.map { observes(wiring.producers[$0.index], [$0]) }
    }
    observers = graph.nodeIDs.filter { node in
      graph[node].kind != .client && graph[node].kind != .external && learns.allSatisfy { $0[node.index] }
    }
  }

  /// The first nodes of the system that the workflow's starts lead to.
  private static func starts(_ wiring: Wiring) -> [NodeID] {
    let graph = wiring.graph
    return graph.workflow.startNodes.flatMap {
      [.client, .external].contains(graph[$0].kind) ? wiring.targets(of: $0) : [$0]
    }
  }

  public func value(in graph: Graph) -> MetricValue {
    .object(["tracked": .flag(isTracked), "by": graph.names(observers)])
  }

  public func reading(in graph: Graph) -> MetricReading {
    isTracked
      ? MetricReading(
        "yes", .good, "\(graph.listed(observers)) \(observers.count == 1 ? "sees" : "see") the workflow start and end.")
      : MetricReading(
        "no", .fair, "No node sees both the start and the end, so only the customer notices a stalled workflow.")
  }
}

/// The core's effects in the order in which an undisturbed run does them.
private struct MainPath {
  /// Who does the last one.
  private(set) var lastDoer: NodeID?

  /// Calls are gone into where they stand; what a channel triggers comes after the work that published it.
  init(_ wiring: Wiring) {
    let graph = wiring.graph
    let steps = graph.handlerIDs.map(wiring.index.forwardSteps)
    var isSeen = Array(repeating: false, count: graph.handlers.count)
    var later = graph.workflow.startNodes.flatMap { graph[$0].handlers }
    var next = 0
    while next < later.count {
      var path = [(handler: later[next], step: 0)]
      next += 1
      while let (handler, position) = path.last {
        guard position < steps[handler.index].count, position > 0 || !isSeen[handler.index] else {
          path.removeLast()
          continue
        }
        isSeen[handler.index] = true
        path[path.count - 1].step += 1
        let id = steps[handler.index][position]
        let node = graph[handler].node
        if wiring.index.isCore(node), graph.effectName(of: id) != nil { lastDoer = node }
        if case .call(let call) = graph[id].verb { path.append((call.handler, 0)) }
        if let channel = graph[id].verb.output { later += wiring.index.recipients(of: channel) }
      }
    }
  }
}
