import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW508: a table that can never be as fresh as its reader asks.
enum StaleDecision: Rule {
  static let guide = RuleGuide(
    code: "HW508", title: "decision on a table that is too old", grade: .error,
    what: """
      A `read` has a `max_age` shorter than the table's normal lag: its commit interval plus the longest checkpoint \
      interval of an `exactly_once` job that publishes to its topic.
      """,
    why: """
      A purchase at noon is based on last night's stock. No component is broken: the two intervals are incompatible, \
      and are usually configured by different teams.
      """,
    failing: """
      name: purchasing
      channels:
        sales: {kind: topic, schema: sale.v1, dlq: true, redrive: data}
        stock: {kind: table, from: sales, every: 24h, schema: stock.v1}
      nodes:
        shop: {trigger: every 1h, do: [{publish: sales}]}
        buyer: {trigger: every 6h, do: [{read: stock, max_age: 5m}, {effect: purchase, key: day}]}
      expect: {never: [STALE]}
      """,
    passing: """
      name: purchasing
      channels:
        sales: {kind: topic, schema: sale.v1, dlq: true, redrive: data}
        stock: {kind: table, from: sales, every: 1m, schema: stock.v1}
      nodes:
        shop: {trigger: every 1h, do: [{publish: sales}]}
        buyer: {trigger: every 6h, do: [{read: stock, max_age: 5m}, {effect: purchase, key: day}]}
      expect: {never: [STALE]}
      """,
    fix: "commit more often (`every: 1m`), raise `max_age`, or query the owner of the data instead of a copy",
    references: [
      "Martin Kleppmann, Turning the database inside-out: "
        + "https://martin.kleppmann.com/2015/11/05/database-inside-out-at-strange-loop.html"
    ],
    cause: .lag,
    anomalies: [.stale], remedies: [.freshness])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.stepIDs.compactMap { step in
      guard case .read(_, let table?, let limit?) = graph[step].verb else { return nil }
      guard lag(of: table, design) > limit else { return nil }
      let node = design.node(of: step).name
      return Finding(
        node, "the normal lag of `\(graph[table].name)` exceeds the `max_age` that `\(node)` requires",
        at: .step(step, key: "max_age"), names: [graph[table].name],
        related: [.init(.channel(table, key: "every"), "the commit interval")])
    }
  }

  /// Commit interval, and the longest checkpoint of a job that writes the table's source.
  private static func lag(of table: ChannelID, _ design: Design) -> SimDuration {
    let graph = design.graph
    let jobs = design.index.publishers(to: table)
    let checkpoints = jobs.map { design.node(of: $0) }.filter { $0.kind == .stream }.map(\.outputDelay)
    return graph[table].commitInterval + (checkpoints.max() ?? .zero)
  }
}
