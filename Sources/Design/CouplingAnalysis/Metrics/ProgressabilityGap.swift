public import Primitives
public import ProgressGraph

/// M13: nodes that will run again and do not bear it.
public struct ProgressabilityGap: CouplingMetric {
  public static let card = MetricCard(
    id: "M13", theme: .progress, title: "not safe to repeat",
    definition: """
      The nodes inside a retry scope (M12) that repeat an effect if they run again, themselves or through a call.
      """,
    formula: "{v in R(t) : v, or a node that it calls, has no work and leads to an effect without key}",
    advice: """
      Keep this empty wherever duplicates matter. Give each effect a key from its trigger, or set `work` on the node.
      """,
    source: "the second half of reliable progress: see M11")

  /// In the order of the file.
  public let nodes: [NodeID]
  /// Those that a caller's retries run again, beside them: nobody is responsible there, and the duplicate is the same.
  public let retried: [NodeID]
  /// Indexed by node, whether a trigger repeats it or not.
  private let isSafe: [Bool]
  /// `nodes` and `retried`, for lookup.
  private let repeated: Set<NodeID>

  /// True for a node whose work may run again.
  public func isProgressable(_ node: NodeID) -> Bool { isSafe[node.index] }

  /// True for a node that is not safe to repeat, and that a trigger or a caller does repeat.
  public func isRepeated(_ node: NodeID) -> Bool { repeated.contains(node) }

  init(_ wiring: Wiring, _ boundary: ResponsibilityBoundary) {
    let graph = wiring.graph
    var isSafe = Array(repeating: true, count: graph.nodes.count)
    for handler in Self.exposedHandlers(wiring) { isSafe[graph.handlers[handler].node.index] = false }
    self.isSafe = isSafe
    let nodes = boundary.repeated.filter { !isSafe[$0.index] }
    self.nodes = nodes
    let owned = Set(nodes)
    let retrying = wiring.calls.filter { $0.attempts != 1 }.map(\.to)
    retried = boundary.repeated(from: retrying).filter { !isSafe[$0.index] && !owned.contains($0) }
    repeated = owned.union(retried)
  }

  /// The handlers that repeat an effect if they run again, themselves or through a call.
  private static func exposedHandlers(_ wiring: Wiring) -> [Int] {
    let graph = wiring.graph
    func callers(of handlers: [HandlerID], over calls: [WiredCall]) -> [Int] {
      Arcs(vertices: graph.handlers.count, calls.map { ($0.callee.index, $0.caller.index) }).reached(
        from: handlers.map(\.index))
    }
    // The state of a stream job goes back with its checkpoint.
    func isProtected(_ handler: HandlerID) -> Bool {
      let node = graph[graph[handler].node]
      return node.work != .none || node.kind == .stream || node.acceptsKeys
    }
    func isUnkeyed(_ step: StepID) -> Bool {
      graph[step].verb.identity == nil && !wiring.guards.preventsRepeat(of: step)
    }
    let effects = graph.stepIDs.filter { graph[$0].effect != nil && isUnkeyed($0) }
    let externals = graph.handlerIDs.filter { graph[$0].steps.isEmpty && graph[graph[$0].node].kind == .external }
    // `work` deduplicates by request id, and each attempt of an unprotected caller has a new one.
    let unkeyed = callers(
      of: effects.map { graph[$0].handler } + externals, over: wiring.calls.filter { isUnkeyed($0.step) })
    let exposed =
      unkeyed.map { HandlerID($0) }.filter { !isProtected($0) }
      + effects.filter(graph.isOutsideJournal).map { graph[$0].handler }
    return callers(of: exposed, over: wiring.calls.filter { !wiring.guards.preventsRepeat(of: $0.step) })
  }

  public func value(in graph: Graph) -> MetricValue { graph.names(nodes) }

  public func reading(in graph: Graph) -> MetricReading {
    if !nodes.isEmpty {
      return MetricReading(
        String(nodes.count), .bad,
        "\(graph.listed(nodes)) can run again, and then \(nodes.count == 1 ? "repeats its" : "repeat their") effects.")
    }
    guard retried.isEmpty else {
      return MetricReading("by retries", .bad, "A caller's retry repeats the effects of \(graph.listed(retried)).")
    }
    return MetricReading("0", .good, "Every node that can be retried is safe to repeat.")
  }
}
