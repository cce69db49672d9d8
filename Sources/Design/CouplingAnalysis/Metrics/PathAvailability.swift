public import Primitives
public import ProgressGraph

/// M5: how likely a request finds everything up that it needs.
public struct PathAvailability: CouplingMetric {
  public static let card = MetricCard(
    id: "M5", theme: .runtime, title: "availability",
    definition: "A node's availability multiplied by that of every node it needs (M1), each counted once.",
    formula: "A(v) = a(v) * product of a(u) over TC(v); with retries a'(u) = 1 - (1 - a(u))^r",
    advice: """
      Five dependencies at 99.9% leave 99.5%. Retries help with transient errors but not with outages, so treat the \
      figure with retries as a best case.
      """,
    source: "series systems in reliability engineering")

  /// Indexed by node, a share of one.
  public let shares: [Double]
  /// The same if every failure were over by the next attempt.
  public let hopes: [Double]
  /// The lowest of `shares` among the nodes that take triggers from outside; nil where there is none.
  public let lowest: Double?
  /// The node that has it.
  public let weakest: NodeID?

  init(_ wiring: Wiring) {
    let graph = wiring.graph
    let mandatory = wiring.calls.filter(\.isNeeded)
    let reach = wiring.needs
    let own = graph.nodes.map(\.availability)
    let shares = zip(own, reach.products(of: own)).map { $0 * $1 }
    self.shares = shares
    let isRetried = mandatory.contains { $0.attempts != 1 }
    hopes = isRetried ? zip(own, reach.products(of: Self.repeated(own, mandatory))).map { $0 * $1 } : shares
    let weakest = wiring.entries.min { shares[$0.index] < shares[$1.index] }
    self.weakest = weakest
    lowest = weakest.map { shares[$0.index] }
  }

  /// Every node is tried as often as its least patient caller tries it.
  private static func repeated(_ own: [Double], _ calls: [WiredCall]) -> [Double] {
    // Beyond so many attempts nothing is left of a failure that the next attempt does not see.
    let enough = 64
    var attempts = Array(repeating: enough, count: own.count)
    for call in calls { attempts[call.to.index] = min(attempts[call.to.index], call.attempts ?? enough) }
    return zip(own, attempts).map { share, attempts in
      1 - (0..<attempts).reduce(1.0) { failing, _ in failing * (1 - share) }
    }
  }

  public func value(in graph: Graph) -> MetricValue {
    .each(graph.nodeIDs, of: graph) { .number(shares[$0.index]) }
  }

  public func reading(in graph: Graph) -> MetricReading {
    guard let weakest, let lowest else { return MetricReading("-", .plain, "No node receives outside requests.") }
    let hope = hopes[weakest.index]
    let retries = hope > lowest ? ", at best \(percentage(hope, places: 2)) with retries" : ""
    return MetricReading(
      percentage(lowest, places: 2), lowest >= 0.998 ? .good : lowest >= 0.995 ? .fair : .bad,
      "\(graph[weakest].name) is available an estimated \(percentage(lowest, places: 2)) of the time\(retries).")
  }
}
