public import Primitives
public import ProgressGraph

/// M26: how old a table can be when it is read.
public struct Freshness: CouplingMetric {
  public static let card = MetricCard(
    id: "M26", theme: .data, title: "table staleness",
    definition: """
      The longest time for a record to reach a table when nothing fails: the table's commit interval plus the \
      checkpoint intervals of the `exactly_once` jobs on its slowest path.
      """,
    formula: "F(t) = every(t) + sum of checkpoint(j) over the stream jobs j upstream, on the longest path",
    advice: "Compare it with each read's `max_age`. A smaller limit is violated even in normal operation.",
    source: "log-to-table materialisation as in J. Vanlightly on composable data platforms (2025)")

  public struct Late: Equatable, Sendable {
    public var step: StepID
    public var table: ChannelID
    public var maxAge: SimDuration
  }

  /// Tables, in the order of the file; nil where jobs feed each other in a circle.
  public let tables: [(table: ChannelID, age: SimDuration?)]
  /// Reads whose bound is below the table's age, in the order of the file.
  public let late: [Late]

  init(_ wiring: Wiring) {
    let graph = wiring.graph
    let ages = StreamDelays(wiring)
    tables = graph.channelIDs.filter { graph[$0].kind == .table }.map { table in
      (
        table,
        graph[table].source.map { source in ages.delay(of: source).map { $0 + graph[table].commitInterval } } ?? .zero
      )
    }
    var known: [SimDuration?] = Array(repeating: .zero, count: graph.channels.count)
    for (table, age) in tables { known[table.index] = age }
    late = graph.stepIDs.compactMap { id in
      guard case .read(_, let table?, let bound?) = graph[id].verb else { return nil }
      return known[table.index].map { $0 > bound } ?? true ? Late(step: id, table: table, maxAge: bound) : nil
    }
  }

  public func value(in graph: Graph) -> MetricValue {
    .fields(
      tables.map { .init(name: graph[$0.table].name, value: $0.age.map { .number($0.milliseconds) } ?? .nothing) })
  }

  public func reading(in graph: Graph) -> MetricReading {
    guard !tables.isEmpty else { return MetricReading("-", .plain, "No table.") }
    let oldest = tables.contains { $0.age == nil } ? nil : tables.compactMap(\.age).max()
    let figure = oldest?.words ?? "unbounded"
    guard let first = late.first else {
      return MetricReading(figure, .good, "Every table is fresh enough for its readers.")
    }
    let age = tables.first { $0.table == first.table }?.age?.words ?? "unbounded"
    return MetricReading(
      figure, .bad,
      "\(graph[graph[graph[first.step].handler].node].name) needs \(graph[first.table].name) at most "
        + "\(first.maxAge.words) old, but its age can be \(age)."
    )
  }
}

extension Node {
  /// How long a stream job holds back what it publishes: only `exactly_once` waits for the checkpoint.
  public var outputDelay: SimDuration { guarantee == .exactlyOnce ? checkpointInterval : .zero }
}

/// What stream jobs add to the way of a record into each channel.
private struct StreamDelays {
  /// Indexed by place; nil in and behind a circle.
  private var delays: [SimDuration?]
  private let nodes: Int

  init(_ wiring: Wiring) {
    let graph = wiring.graph
    nodes = graph.nodes.count
    var pairs: [(from: Int, to: Int)] = []
    for channel in graph.channelIDs {
      for producer in wiring.producers[channel.index] where graph[producer].kind == .stream {
        pairs.append((wiring.place(of: channel), producer.index))
      }
      for consumer in wiring.consumers[channel.index] where graph[consumer].kind == .stream {
        pairs.append((consumer.index, wiring.place(of: channel)))
      }
    }
    // Arcs lead upstream, so that upstream is known first.
    let arcs = Arcs(vertices: nodes + graph.channels.count, pairs)
    let components = Components(arcs)
    delays = Array(repeating: .zero, count: arcs.count)
    for component in 0..<components.count {
      for place in components[component] {
        let own = place < nodes ? graph.nodes[place].outputDelay : .zero
        let above = arcs[place].map { delays[$0] }
        let isEndless = components.isCyclic[component] || above.contains(nil)
        delays[place] = isEndless ? nil : own + (above.compactMap { $0 }.max() ?? .zero)
      }
    }
  }

  func delay(of channel: ChannelID) -> SimDuration? { delays[nodes + channel.index] }
}
