public import Primitives
public import ProgressGraph

/// M7: the longest chain of nodes that wait for each other.
public struct SynchronousDepth: CouplingMetric {
  public static let card = MetricCard(
    id: "M7", theme: .runtime, title: "synchronous depth",
    definition: "The number of calls in the longest synchronous chain.",
    formula: "edges of the longest path in S; unbounded on a cycle",
    advice: """
      Keep it to three, because latencies add up and availabilities multiply. Cut the chain at the first call whose \
      result the reply does not need.
      """,
    source: "call depth in studies of microservice outages")

  /// Nil where a cycle makes it unbounded.
  public let depth: Int?
  /// The longest path, from its first node to its last; empty where nothing waits, and where a cycle does.
  public let path: [NodeID]

  init(_ wiring: Wiring, _ cycles: Cycles) {
    let handlers = wiring.graph.handlers
    let waits = Arcs(
      vertices: handlers.count, wiring.calls.filter(\.isBeforeAnswer).map { ($0.caller.index, $0.callee.index) })
    let components = Components(waits)
    // Indexed by handler; nil where the path from there runs into a cycle.
    var depths: [Int?] = Array(repeating: 0, count: waits.count)
    var next: [Int?] = Array(repeating: nil, count: waits.count)
    for component in 0..<components.count {
      for vertex in components[component] {
        if components.isCyclic[component] { depths[vertex] = nil }
        for target in waits[vertex] {
          guard let known = depths[vertex] else { break }
          let below = depths[target].map { $0 + 1 }
          if below.map({ $0 > known }) ?? true { (depths[vertex], next[vertex]) = (below, target) }
        }
      }
    }
    let isUnbounded = depths.contains(nil) || !cycles.synchronous.isEmpty
    guard !isUnbounded, let deepest = positionOfMost(in: depths.map { $0 ?? 0 }) else {
      (depth, path) = (isUnbounded ? nil : 0, [])
      return
    }
    depth = depths[deepest]
    path = sequence(first: deepest) { next[$0] }.map { handlers[$0].node }
  }

  public func value(in graph: Graph) -> MetricValue { .optional(depth) }

  public func reading(in graph: Graph) -> MetricReading {
    guard let depth else { return MetricReading("unbounded", .bad, "Nodes wait for each other in a cycle (M19).") }
    guard depth > 0 else { return MetricReading("0", .good, "No node waits for another.") }
    let names = path.map { graph[$0].name }
    let shown = names.prefix(7).dropFirst().joined(separator: ", which waits for ")
    let rest = names.count > 7 ? ", and \(names.count - 7) more below" : ""
    return MetricReading(
      String(depth), depth <= 3 ? .good : depth <= 5 ? .fair : .bad, "\(names[0]) waits for \(shown)\(rest).")
  }
}
