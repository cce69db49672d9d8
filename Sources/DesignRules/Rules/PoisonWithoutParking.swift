import Primitives
import ProgressGraph

/// HW103: one record that always fails holds up all that come behind it.
enum PoisonWithoutParking: Rule {
  static let guide = RuleGuide(
    code: "HW103", title: "no way out for a record that always fails", grade: .warning,
    what: """
      A queue or topic has no `dlq`, so a consumer retries a failing record forever. This is an error if it blocks \
      records that the goal needs: in a FIFO queue, or in a topic that a core node reads.
      """,
    why: """
      Sooner or later a record cannot be processed: a field is missing, a customer was deleted. It is delivered again \
      and again. In a topic everything behind it in its partition waits; in a queue it eats the capacity of the \
      others. The alarm that goes off says "lag", not "this record".
      """,
    failing: """
      name: shipping
      channels: {orders: {kind: topic, key: customer_id}}
      nodes:
        web: {kind: client, do: [{publish: orders}]}
        shipping: {trigger: orders, do: [{effect: parcel, key: order_id}]}
      workflow: {start: web, core: [shipping]}
      expect: {once: [parcel]}
      """,
    passing: """
      name: shipping
      channels: {orders: {kind: topic, key: customer_id, dlq: true, redrive: shipping}}
      nodes:
        web: {kind: client, do: [{publish: orders}]}
        shipping: {trigger: orders, do: [{effect: parcel, key: order_id}]}
      workflow: {start: web, core: [shipping]}
      expect: {once: [parcel]}
      """,
    fix: "add `dlq: true` with a `redrive` owner; where order matters more, accept records into a `work: durable` node",
    references: [
      "Amazon SQS, Dead-letter queues: "
        + "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/sqs-dead-letter-queues.html"
    ],
    anomalies: [.stuck])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.channelIDs.compactMap { id in
      let channel = graph[id]
      guard channel.kind != .table, channel.deadLetters == nil, channel.parksFor == nil else { return nil }
      let blocked = design.index.consumers(of: id).filter { isHeldUp(by: design.node(of: $0)) }
      let tables = graph.channelIDs.filter { graph[$0].source == id }
      guard let place = blocked.first.map({ Place.node(graph[$0].node) }) ?? tables.first.map({ .channel($0) })
      else { return nil }
      let isOnCore = blocked.contains { design.index.isCore(graph[$0].node) }
      let isInLine = channel.kind == .topic || channel.isFifo
      let what =
        isInLine ? "one record that always fails stops all behind it" : "a message that always fails never leaves"
      return Finding(
        channel.name, "`\(channel.name)` has no `dlq`: \(what)", at: .channel(id),
        names: blocked.map { design.node(of: $0).name },
        related: [.init(place, "this reader tries it again for ever")], grade: isInLine && isOnCore ? .error : .warning)
    }
  }

  /// A durable node takes a record into its journal, and only that one run gets stuck.
  private static func isHeldUp(by node: Node) -> Bool {
    node.work != .durable && node.acknowledgement == .after && (node.poisonPolicy ?? .block) == .block
  }
}
