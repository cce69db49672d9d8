import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW309: teams that are coupled by a format nobody promised.
enum UnversionedContract: Rule {
  static let guide = RuleGuide(
    code: "HW309", title: "event between teams without a contract", grade: .warning,
    what: "A topic or table is written and read by different teams, and has no `schema` or has `compat: none`.",
    why: """
      The producer renames a field, and its own tests pass. Another team's job then fails, or worse, continues with \
      empty values. Events decouple services in time, but their schema still couples them.
      """,
    failing: """
      name: orders
      channels: {orders: {kind: topic, dlq: true, redrive: finance}}
      nodes:
        shop: {team: orders, trigger: every 1h, do: [{publish: orders}]}
        ledger: {team: finance, trigger: orders, do: [{write: row, key: order_id}]}
      expect: {once: [row]}
      """,
    passing: """
      name: orders
      channels: {orders: {kind: topic, schema: order.v1, dlq: true, redrive: finance}}
      nodes:
        shop: {team: orders, trigger: every 1h, do: [{publish: orders}]}
        ledger: {team: finance, trigger: orders, do: [{write: row, key: order_id}]}
      expect: {once: [row]}
      """,
    fix: "name the schema (`schema: order.v1`) and let a registry reject breaking changes (`compat: backward`)",
    references: [
      "Confluent documentation, Schema evolution and compatibility: "
        + "https://docs.confluent.io/platform/current/schema-registry/fundamentals/schema-evolution.html"
    ],
    anomalies: [.stuck], remedies: [.contract])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.channelIDs.compactMap { id in
      let channel = graph[id]
      let hasContract = channel.schema != nil && channel.compatibility != "none"
      guard channel.kind != .queue, !hasContract else { return nil }
      let readers = design.coupling.wiring.audience(of: id)
      let crossings = design.index.publishers(to: id).compactMap { writer in
        readers.first { graph[$0].team != design.node(of: writer).team }.map { (writer, $0) }
      }
      guard let (writer, reader) = crossings.first else { return nil }
      let teams = (design.node(of: writer).team, graph[reader].team)
      return Finding(
        channel.name, "`\(channel.name)` goes from team \(teams.0) to team \(teams.1) without an enforced schema",
        at: channel.schema == nil ? .channel(id) : .channel(id, key: "compat"),
        names: [graph[reader].name] + (channel.source.map { [graph[$0].name] } ?? []),
        related: [.init(.step(writer), "written here"), .init(.node(reader), "read here")])
    }
  }
}
