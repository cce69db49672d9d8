import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW501: an order that is expected, and that nothing keeps.
enum UnorderedWork: Rule {
  static let guide = RuleGuide(
    code: "HW501", title: "order needed and not provided", grade: .error,
    what: """
      A channel or node in `expect.ordered` does not keep that order: its `key` is different or missing, a queue lacks \
      `fifo`, a topic has `fifo: false`, or records with the same value run concurrently without `serial`. Ordered \
      channels wait for each acknowledgement, whatever the `concurrency`, but `work: durable` and `ack: before`, \
      `fetch` or `poll` acknowledge before the work is done. A handler that writes only with a `version` is exempt, \
      with its other effects. With `on_error: later`, a record that fails is overtaken.
      """,
    why: """
      Two workers each take one of two changes to the same customer, and either can finish last. Then "cancelled" is \
      overwritten by "paid", and both logs look correct.
      """,
    failing: """
      name: profile
      channels: {changes: {kind: topic, dlq: true, redrive: profile}}
      nodes:
        web: {kind: client, do: [{publish: changes}]}
        profile: {trigger: changes, do: [{write: address, key: change_id}]}
      expect: {ordered: [{changes: customer_id}]}
      """,
    passing: """
      name: profile
      channels: {changes: {kind: topic, key: customer_id, dlq: true, redrive: profile}}
      nodes:
        web: {kind: client, do: [{publish: changes}]}
        profile: {trigger: changes, do: [{write: address, key: change_id}]}
      expect: {ordered: [{changes: customer_id}]}
      """,
    fix: "key the channel by that field and process one record at a time (`serial`); or write with a `version`",
    references: [
      "Apache Kafka documentation, Main concepts: https://kafka.apache.org/documentation/#intro_concepts_and_terms"
    ],
    cause: .reordering,
    anomalies: [.ooo], remedies: [.retryInPlace, .order, .version])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    var seen: Set<Place> = []
    return graph.expectations.ordered.flatMap { ordering -> [Finding] in
      switch ordering.place {
      case .channel(let channel):
        let readers = design.index.consumers(of: channel).filter { needsOrder($0, design) }
        return (readers.isEmpty ? [] : disorder(in: channel, ordering.field, design))
          + readers.compactMap { overtaking(in: channel, at: $0, design) }
          + readers.compactMap { race(at: graph[$0].node, for: .channel(channel), ordering.field, graph) }
      case .node(let node):
        let handlers = graph[node].handlers.filter { needsOrder($0, design) }
        return handlers.flatMap { graph[$0].channels }.flatMap { disorder(in: $0, ordering.field, design) }
          + handlers.flatMap { id in graph[id].channels.compactMap { overtaking(in: $0, at: id, design) } }
          + handlers.flatMap { graph[$0].triggers }.compactMap { race(at: node, for: $0, ordering.field, graph) }
      }
    }.filter { seen.insert($0.place).inserted }
  }

  /// False where nothing can come over anything: the handler has no effect, or its writes tell by their version which
  /// of two is the newer one.
  private static func needsOrder(_ handler: HandlerID, _ design: Design) -> Bool {
    var hasEffects = false
    var hasVersions = false
    for step in design.index.steps(of: handler) where !design.graph.usesMemory(step) {
      // Its `from` rejects what comes too late, and additions commute.
      if design.graph[step].isTransition, design.graph[step].row?.isAtomic == true { continue }
      if case .write(_, _, let version) = design.graph[step].verb {
        if version == nil { return true }
        hasVersions = true
      } else if design.bearsWork(step) {
        hasEffects = true
      }
    }
    return hasEffects && !hasVersions
  }

  private static func disorder(in id: ChannelID, _ field: NameID, _ design: Design) -> [Finding] {
    let graph = design.graph
    let channel = graph[id]
    let name = graph[field]
    if let topic = channel.subscriptions.first(where: { !graph[$0].isOrdered }), channel.isFifo {
      return disorder(in: topic, field, design)
    }
    if channel.kind != .table, !channel.isOrdered {
      return [
        Finding(
          channel.name, "`\(channel.name)` delivers to any free consumer, so the order per `\(name)` is lost",
          at: .channel(id),
          fix: channel.kind == .topic
            ? "set `fifo: key` and key the topic by that field; or write with a `version`" : nil)
      ]
    }
    return design.index.publishers(to: id).filter { graph[$0].verb.key != field }.prefix(1).map { writer in
      let isOwn = graph[writer].verb.key != channel.key
      let key = graph[writer].verb.key.map { "by `\(graph[$0])`" } ?? "to any partition"
      return Finding(
        channel.name, "`\(channel.name)` spreads its records \(key), so those of one `\(name)` can overtake each other",
        at: isOwn ? .step(writer, key: "key") : .channel(id, key: "key"))
    }
  }

  private static func overtaking(in channel: ChannelID, at handler: HandlerID, _ design: Design) -> Finding? {
    let reading = Consumption(of: channel, by: handler, in: design.graph)
    guard reading.channel.isOrdered, reading.returnsAfterFailure, !reading.blocksOnFailure else { return nil }
    return Finding(
      reading.node.name,
      "later records of `\(reading.channel.name)` overtake one on which `\(reading.node.name)` fails",
      at: design.trigger(of: handler), names: [reading.channel.name],
      fix: "retry the record in place (`on_error: retry`); or write with a `version`")
  }

  /// Two triggers of one value that the node works on at the same time.
  private static func race(at id: NodeID, for trigger: Trigger, _ field: NameID, _ graph: Graph) -> Finding? {
    let node = graph[id]
    guard node.serial != field, !node.hasOneLock else { return nil }
    if node.acknowledgement == .end, comesInTurn(trigger, graph) { return nil }
    if node.work == .durable {
      return Finding(
        node.name,
        "`\(node.name)` starts its runs concurrently, so two with the same `\(graph[field])` can race",
        at: .node(id, key: "work"))
    }
    let own: Int? = if case .channel(let channel) = trigger { graph.reader(id, of: channel).concurrency } else { nil }
    let places = (own ?? node.concurrency) * node.instances
    guard places > 1, node.acknowledgement.isEarly || !comesInTurn(trigger, graph) else { return nil }
    return Finding(
      node.name, "`\(node.name)` has a concurrency of \(places), so two triggers with one `\(graph[field])` can race",
      at: .node(id, key: node.concurrency > 1 ? "concurrency" : "instances"))
  }

  /// True for what is handed out only when the one before it is acknowledged.
  private static func comesInTurn(_ trigger: Trigger, _ graph: Graph) -> Bool {
    switch trigger {
    case .channel(let channel): graph[channel].isOrdered
    case .rpc, .every, .cron, .start, .boot, .scan: false
    }
  }
}
