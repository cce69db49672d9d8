public import ProgressGraph

/// M28: where a design stands between choreography and orchestration, and between memory and logs.
public struct PlanePosition: CouplingMetric {
  public static let card = MetricCard(
    id: "M28", theme: .progress, title: "commands vs. storage",
    definition: """
      Two shares of the direct edges: those that are calls or commands rather than events, and those that are stored.
      """,
    formula: "x = |direct calls and commands| / |direct|; y = |durable direct edges| / |direct|",
    advice: """
      No position is wrong. Designs that are far apart fail in different ways, so compare them under the same faults.
      """,
    source: "J. Vanlightly, *Coordinated Progress* (2025), part 4: coordination and durability as two axes")

  /// 0 is choreography, 1 orchestration; nil without a direct edge.
  public let coordination: Double?
  /// 0 lives in memory, 1 is stored at every hop.
  public let durability: Double?

  init(_ edges: EdgeTally) {
    coordination = edges.direct == 0 ? nil : Double(edges.directAddressed) / Double(edges.direct)
    durability = edges.direct == 0 ? nil : Double(edges.directDurable) / Double(edges.direct)
  }

  public func value(in graph: Graph) -> MetricValue {
    .object(["x": .share(coordination), "y": .share(durability)])
  }

  public func reading(in graph: Graph) -> MetricReading {
    guard let coordination, let durability else {
      return MetricReading("-", .plain, "The core path has no edges.")
    }
    return MetricReading(
      "\(decimal(coordination, places: 2)),\(decimal(durability, places: 2))", .plain,
      "\(percentage(coordination)) of core edges are calls or commands; \(percentage(durability)) are stored.")
  }
}
