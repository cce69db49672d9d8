public import Primitives
public import ProgressGraph

/// M25: where work is put aside when it keeps failing, and who looks there.
public struct ParkingPlaces: CouplingMetric {
  public static let card = MetricCard(
    id: "M25", theme: .progress, title: "parked work's owners",
    definition: "For each channel with a dead-letter queue: the nodes that consume it, or the owner in `redrive`.",
    formula: "owners(c) = consumers(c.dlq) + redrive(c)",
    advice: "Parked work without an owner never gets done. Name an owner, and give them a way to requeue it.",
    source: "dead letter channel as in G. Hohpe and B. Woolf, *Enterprise Integration Patterns* (2003)")

  /// Channels that park, in the order of the file, with the names of the owners.
  public let places: [(channel: ChannelID, owners: [String])]
  public var orphaned: [ChannelID] { places.filter { $0.owners.isEmpty }.map(\.channel) }

  init(_ wiring: Wiring) {
    let graph = wiring.graph
    places = graph.channelIDs.compactMap { channel in
      guard let dead = graph[channel].deadLetters else { return nil }
      let readers = wiring.consumers[dead.index].map { graph[$0].name }
      return (channel, readers + [graph[channel].redrive].compactMap { $0 })
    }
  }

  public func value(in graph: Graph) -> MetricValue {
    .fields(places.map { .init(name: graph[$0.channel].name, value: .words($0.owners)) })
  }

  public func reading(in graph: Graph) -> MetricReading {
    guard !places.isEmpty else {
      return MetricReading("-", .plain, "Nothing is parked: what fails every time blocks or is dropped.")
    }
    guard let first = orphaned.first else { return MetricReading("all", .good, "Somebody owns all parked work.") }
    return MetricReading("\(orphaned.count) open", .bad, "Nobody looks at what \(graph[first].name) parks.")
  }
}
