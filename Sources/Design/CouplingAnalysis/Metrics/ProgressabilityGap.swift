public import Primitives
public import ProgressGraph

/// M13: the nodes whose retry repeats an effect.
public struct ProgressabilityGap: CouplingMetric {
  public static let card = MetricCard(
    id: "M13", theme: .progress, title: "not safe to repeat",
    definition: """
      The nodes inside a retry scope (M12) that repeat an effect if they run again, their own or one \
      downstream.
      """,
    formula: "{v in R(t) : a run in which v is retried repeats an effect}",
    advice: """
      Keep this empty wherever duplicates matter. Give each effect a key from its trigger, or set `work` on the node.
      """,
    source: "the second half of reliable progress: see M11")

  /// In the order of the file.
  public let nodes: [NodeID]
  /// The nodes outside every retry scope whose effects a caller's retry repeats.
  public let retried: [NodeID]
  private let repeats: Repeats

  init(_ graph: Graph, _ boundary: ResponsibilityBoundary, _ repeats: Repeats) {
    let scopes = Set(boundary.repeated)
    let repeating = graph.nodeIDs.filter { graph[$0].kind != .client && repeats.verdict(on: $0) == .repeats }
    nodes = repeating.filter(scopes.contains)
    retried = repeating.filter { !scopes.contains($0) }
    self.repeats = repeats
  }

  public func value(in graph: Graph) -> MetricValue { graph.names(nodes) }

  public func reading(in graph: Graph) -> MetricReading {
    if !nodes.isEmpty {
      let harm = nodes.count == 1 ? "repeats its effects" : "repeat their effects"
      let sentence = "\(graph.listed(nodes)) can run again, and then \(harm)\(caveat(on: nodes, in: graph))."
      return MetricReading(String(nodes.count), .bad, sentence)
    }
    if !retried.isEmpty {
      let sentence =
        "A caller's retry repeats the effects of \(graph.listed(retried))\(caveat(on: retried, in: graph))."
      return MetricReading("by retries", .bad, sentence)
    }
    let unsafe = graph.nodeIDs.filter { repeats.verdict(on: $0) == .unsafe }
    if !unsafe.isEmpty {
      let sentence = "Only a duplicate repeats the effects of \(graph.listed(unsafe))\(caveat(on: unsafe, in: graph))."
      return MetricReading("0", .plain, sentence)
    }
    let doubtful = graph.nodeIDs.filter(repeats.isDoubtful)
    if !doubtful.isEmpty {
      return MetricReading(
        "0", .plain,
        "One retry is safe, but a late, concurrent or compensating one of \(graph.listed(doubtful)) may not be.")
    }
    return MetricReading("0", .good, "Every node that can be retried is safe to repeat\(repeats.caveat).")
  }

  private func caveat(on nodes: [NodeID], in graph: Graph) -> String {
    let estimated = nodes.filter { !repeats.isMeasured($0) }
    if estimated.isEmpty { return "" }
    return estimated == nodes ? " (estimate)" : " (estimate for \(graph.listed(estimated)))"
  }
}
