public import Primitives
public import ProgressGraph

/// M4: what falls behind when a node dies, without failing.
public struct DelayedBlastRadius: CouplingMetric {
  public static let card = MetricCard(
    id: "M4", theme: .runtime, title: "delayed blast radius",
    definition: """
      The nodes outside the blast radius (M3) that fall behind or miss work.
      """,
    formula: "B1(v) = nodes reachable from B0(v) over stored edges, or waiting for it later, without B0(v)",
    advice: """
      Monitor their lag, not their errors. The damage comes later, when retention expires or a decision uses stale \
      data.
      """,
    source: "M3 with edges that store")

  /// Indexed by node.
  public let sizes: [Int]
  private let waiters: NodeReach
  private let stored: Arcs
  private let measured: [NodeID: OutageRadius]

  init(_ wiring: Wiring, _ blast: BlastRadius, measured: [NodeID: OutageRadius]) {
    waiters = blast.waiters
    let forward = wiring.paths(over: wiring.calls.filter { $0.isStored && !$0.isSynchronous })
    var targets = (0..<forward.count).map { Array(forward[$0]) }
    // Work that no caller waits for falls behind with its callee.
    for call in wiring.calls where call.isMandatory && !call.isBeforeAnswer {
      targets[call.to.index].append(call.from.index)
    }
    stored = Arcs(targets)
    self.measured = measured
    sizes = zip(wiring.graph.nodeIDs, Self.sizes(waiters, stored: Reach(stored))).map {
      measured[$0]?.lagging.count ?? $1
    }
  }

  /// In the order of the file.
  public func lagging(behind node: NodeID) -> [NodeID] {
    measured[node]?.lagging ?? lagging(behind: waiters.reached(from: [node]).map(\.index))
  }

  func lagging(behind places: [Int]) -> [NodeID] {
    let failing = Set(places)
    return stored.reached(from: places).filter { $0 < waiters.count && !failing.contains($0) }.map { NodeID($0) }
  }

  public var most: NodeID? { positionOfMost(in: sizes).map { NodeID($0) } }

  /// A band holds columns of nodes alone: who fails, and, against the same arrows, what lies behind their stored edges.
  private static func sizes(_ blast: NodeReach, stored: Reach) -> [Int] {
    let waiters = blast.reach
    let nodes = blast.count
    let components = waiters.components
    var sizes = Array(repeating: 0, count: components.count)
    for first in Reach.bands(over: nodes) {
      let failing = waiters.closed(from: first, columns: nodes)
      let downstream = stored.closed(from: first, columns: nodes)
      var lagging = Reach.Band(first: first, rows: components.count)
      for node in 0..<nodes {
        lagging.unite(row: components.number[node], with: stored.components.number[node], of: downstream)
      }
      waiters.close(&lagging)
      for component in 0..<components.count {
        for (late, lost) in zip(lagging[component], failing[component]) {
          sizes[component] += (late & ~lost).nonzeroBitCount
        }
      }
    }
    return (0..<nodes).map { sizes[blast.row(from: $0)] }
  }

  public func value(in graph: Graph) -> MetricValue { .sets(in: graph, sizes: sizes) { lagging(behind: $0) } }

  public func reading(in graph: Graph) -> MetricReading {
    guard let most else { return MetricReading("0", .plain, "No outage delays a node outside its blast radius.") }
    return MetricReading(
      String(sizes[most.index]), .plain,
      "When \(graph[most].name) is down, \(graph.listed(lagging(behind: most))) will fall behind or miss work.")
  }
}
