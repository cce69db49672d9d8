import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW102: a durable trigger that is forgotten before its work is done.
enum AcknowledgementBeforeWork: Rule {
  static let guide = RuleGuide(
    code: "HW102", title: "acknowledged before the work", grade: .error,
    what: """
      A node consumes a queue or topic with `ack: before`, `fetch` or `poll`, and then has an effect or makes a call. \
      Durable nodes are exempt, and so is a reader whose lost messages a sweep sends again.
      """,
    why: """
      A queue redelivers only messages that are not acknowledged. If the consumer acknowledges first, a crash loses \
      the rest of the work, and neither a log nor the queue shows that anything is missing. Consumers that commit \
      their offsets on a timer have the same problem.
      """,
    failing: """
      name: meter
      channels: {readings: {kind: topic, dlq: true, redrive: platform}}
      nodes:
        device: {kind: client, do: [{publish: readings}]}
        store: {trigger: readings, ack: before, do: [{write: reading, key: reading_id}]}
      expect: {once: [reading]}
      """,
    passing: """
      name: meter
      channels: {readings: {kind: topic, dlq: true, redrive: platform}}
      nodes:
        device: {kind: client, do: [{publish: readings}]}
        store: {trigger: readings, ack: after, do: [{write: reading, key: reading_id}]}
      expect: {once: [reading]}
      """,
    fix: "use `ack: after` and give each effect a key; waive this if speed matters more than a lost record",
    references: [
      "Apache Kafka documentation, Message delivery semantics: https://kafka.apache.org/documentation/#semantics"
    ],
    cause: .failure, blame: .earlyAck, isRefutable: true,
    anomalies: [.lost, .partial], remedies: [.acknowledgement])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.nodeIDs.compactMap { id in
      let node = graph[id]
      // A durable node has the trigger in its journal by then.
      guard node.acknowledgement.isEarly, node.work != .durable else { return nil }
      return node.handlers.compactMap { handler -> Finding? in
        let channels = graph[handler].channels
        let unswept = channels.first { !design.sweeps.resends($0) }
        guard let channel = unswept ?? channels.first,
          let work = design.index.steps(of: handler).first(where: design.bearsWork)
        else { return nil }
        let hasParts = node.handlers.contains { design.index.steps(of: $0).count(where: design.bearsWork) > 1 }
        return Finding(
          node.name,
          "`\(node.name)` acknowledges `\(graph[channel].name)` first, so a crash loses the remaining work",
          at: .node(id, key: "ack"), names: [graph[channel].name],
          related: [.init(.step(work), "a crash can skip this step, and nothing retries it")]
        ).predicting(hasParts ? [.lost, .partial] : [.lost]).exempt(if: unswept == nil)
      }.firstOpen
    }
  }
}
