public import Primitives
public import ProgressGraph
import Text

/// M17: readers of records that nobody promised anything about.
public struct SchemaDebt: CouplingMetric {
  public static let card = MetricCard(
    id: "M17", theme: .change, title: "schema risk",
    definition: """
      The readers of each topic or table that has `compat: none`, or neither `schema` nor `compat`. They break when a \
      producer renames a field.
      """,
    formula: "consumers(c) x (1 if compat(c) = none, else 0)",
    advice: "Declare `schema` and `compat`. An unversioned schema with many readers couples them like a monolith.",
    source: "schema compatibility as in M. Kleppmann, *Designing Data-Intensive Applications* (2017), chapter 4")

  /// Topics and tables, in the order of the file, with their readers where no rule protects them, else 0.
  public let channels: [(channel: ChannelID, debt: Int)]

  init(_ wiring: Wiring) {
    let graph = wiring.graph
    channels = graph.channelIDs.filter { graph[$0].kind != .queue }.map { channel in
      (channel, graph.hasContract(channel) ? 0 : wiring.audience(of: channel).count)
    }
  }

  public var total: Int { channels.reduce(0) { $0 + $1.debt } }

  public func value(in graph: Graph) -> MetricValue {
    .fields(channels.map { .init(name: graph[$0.channel].name, value: .count($0.debt)) })
  }

  public func reading(in graph: Graph) -> MetricReading {
    guard !channels.isEmpty else { return MetricReading("-", .plain, "No topic and no table.") }
    let open = channels.filter { $0.debt > 0 }
    guard let worst = open.max(by: { $0.debt < $1.debt }) else {
      return MetricReading("0", .good, "Every topic and table that is read has a compatibility rule.")
    }
    return MetricReading(
      String(total), .fair,
      "\(counted(worst.debt, "reader")) of \(graph[worst.channel].name) would break if a field were renamed.")
  }
}

extension Graph {
  /// True for a channel whose records change only in ways that its readers survive.
  public func hasContract(_ channel: ChannelID) -> Bool {
    guard let rule = self[channel].compatibility else { return self[channel].schema != nil }
    return rule != "none"
  }
}
