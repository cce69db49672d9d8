public import Primitives
public import ProgressGraph

/// The nodes that an outage reaches, each list in the order of the file.
public struct OutageRadius: Sendable {
  /// M3.
  public let failing: [NodeID]
  /// M4.
  public let lagging: [NodeID]

  public init(failing: [NodeID], lagging: [NodeID]) {
    self.failing = failing
    self.lagging = lagging
  }
}

/// M3: what fails at once when a node dies.
public struct BlastRadius: CouplingMetric {
  public static let card = MetricCard(
    id: "M3", theme: .runtime, title: "blast radius",
    definition: """
      The node, and every node that fails or keeps its caller waiting while it is down.
      """,
    formula: "B0(v) = {v} + N^-1*(v) + their callers that give up later",
    advice: "If the set is large, replicate the node or put a queue in front of it.",
    source: "the inverse of M1; the word as in operations")

  /// Indexed by node, the node itself included.
  public let sizes: [Int]
  let waiters: NodeReach
  private let measured: [NodeID: OutageRadius]

  init(_ wiring: Wiring, measured: [NodeID: OutageRadius]) {
    let graph = wiring.graph
    let needed = wiring.calls.filter(\.isNeeded)
    waiters = NodeReach(
      graph, arcs: needed.map { ($0.callee, $0.caller) }, ends: Self.unnoticedFailures(wiring, needed: needed))
    self.measured = measured
    sizes = zip(graph.nodeIDs, waiters.sizes()).map { measured[$0]?.failing.count ?? $1 + 1 }
  }

  /// Work after a reply, or in a durable run that nobody waits for, fails without a caller noticing. It does so when
  /// it runs out of retries, or gets the terminal error of a fallback further down.
  private static func unnoticedFailures(_ wiring: Wiring, needed: [WiredCall]) -> [(HandlerID, NodeID)] {
    let graph = wiring.graph
    let callees = Arcs(vertices: graph.handlers.count, needed.map { ($0.caller.index, $0.callee.index) })
    let terminal = needed.filter { graph.givesUpDuringOutage(at: $0.step) && graph.fallsBackToFailure(at: $0.step) }
    return wiring.calls.filter { $0.isMandatory && !$0.isBeforeAnswer }.flatMap { call -> [(HandlerID, NodeID)] in
      guard case .retriedForever = graph.outcome(of: .refused, at: call.step) else { return [(call.callee, call.from)] }
      guard graph.lacksFallback(at: call.step, for: [.failed]) || graph.fallsBackToFailure(at: call.step)
      else { return [] }
      lazy var below = Set(callees.reached(from: [call.callee.index]))
      return terminal.filter { below.contains($0.caller.index) }.map { ($0.callee, call.from) }
    }
  }

  /// In the order of the file, the node among them.
  public func failing(with node: NodeID) -> [NodeID] { measured[node]?.failing ?? waiters.reached(from: [node]) }

  public var most: NodeID? { positionOfMost(in: sizes.map { $0 - 1 }).map { NodeID($0) } }

  public func value(in graph: Graph) -> MetricValue { .sets(in: graph, sizes: sizes) { failing(with: $0) } }

  public func reading(in graph: Graph) -> MetricReading {
    guard let most else { return MetricReading("1", .good, "When a node is down, only its own requests fail.") }
    let others = failing(with: most).filter { $0 != most }
    return MetricReading(
      String(others.count + 1), others.count <= 2 ? .good : others.count <= 4 ? .fair : .bad,
      "When \(graph[most].name) is down, the work of \(graph.listed(others)) fails or waits.")
  }
}
