import Primitives
import ProgressGraph

/// HW509: a table made from a table, one more lag and one more owner away from the truth.
enum CopyOfACopy: Rule {
  static let guide = RuleGuide(
    code: "HW509", title: "copy of a copy", grade: .warning,
    what: "A table's source is written by a handler that only reads another table and forwards it.",
    why: """
      Each copy adds its own lag, has its own owner, and can drift. A correction at the source arrives hours later or \
      never, so two reports show different numbers.
      """,
    failing: """
      name: reports
      channels:
        orders: {kind: topic, schema: order.v1, dlq: true, redrive: data}
        orders_table: {kind: table, from: orders}
        rows: {kind: topic, schema: row.v1, dlq: true, redrive: data}
        finance_table: {kind: table, from: rows}
      nodes:
        shop: {trigger: every 1h, do: [{publish: orders}]}
        exporter: {trigger: every 1h, do: [{read: orders_table}, {publish: rows}]}
        books: {trigger: every 24h, do: [{read: finance_table}, {write: balance, key: day}]}
      expect: {once: [balance]}
      """,
    passing: """
      name: reports
      channels:
        orders: {kind: topic, schema: order.v1, dlq: true, redrive: data}
        orders_table: {kind: table, from: orders}
      nodes:
        shop: {trigger: every 1h, do: [{publish: orders}]}
        books: {trigger: every 24h, do: [{read: orders_table}, {write: balance, key: day}]}
      expect: {once: [balance]}
      """,
    fix: "let all consumers read the first table, and give it a schema",
    references: [
      "Zhamak Dehghani, Data Mesh Principles and Logical Architecture: "
        + "https://martinfowler.com/articles/data-mesh-principles.html"
    ])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.channelIDs.compactMap { id in
      guard let source = graph[id].source else { return nil }
      for writer in design.index.publishers(to: source) {
        guard let (read, original) = copiedTable(in: graph[writer].handler, design) else { continue }
        return Finding(
          graph[id].name, "`\(graph[id].name)` is a copy of `\(graph[original].name)`, which is itself a copy",
          at: .channel(id), names: [design.node(of: writer).name, graph[original].name],
          related: [.init(.step(read), "read here"), .init(.step(writer), "and forwarded here")])
      }
      return nil
    }
  }

  /// The table that a handler reads, where passing it on is all that it does.
  private static func copiedTable(in handler: HandlerID, _ design: Design) -> (StepID, ChannelID)? {
    var found: (StepID, ChannelID)?
    for step in design.index.steps(of: handler) {
      let verb = design.graph[step].verb
      if case .read(_, let table?, _) = verb { found = found ?? (step, table) }
      if case .publish = verb { continue }
      guard verb.category == .query || verb.isTransaction || verb.forks || verb.isBlock else { return nil }
    }
    return found
  }
}
