import CouplingAnalysis
import GraphFile
import Primitives
import ProgressGraph

/// HW308: two readers of one queue, each of whom sees half of it.
enum SharedQueue: Rule {
  static let guide = RuleGuide(
    code: "HW308", title: "queue shared by different consumers", grade: .error,
    what: "A queue triggers more than one node. Several instances of one node are fine.",
    onPlatform: .init(
      what: "An error even without `expect`, and even if the consumers have different filters.",
      why: """
        Each event source mapping polls the queue on its own. Lambda deletes a message that does not match the \
        mapping's filter, so the other function never gets it.
        """,
      fix: "Give each function its own queue, and subscribe both queues to an SNS topic or an EventBridge rule."),
    why: """
      A queue delivers each message to one consumer. With two different consumers, some orders are shipped and never \
      invoiced, and the rest are invoiced and never shipped, depending on which consumer was faster.
      """,
    failing: """
      name: orders
      channels: {orders: {kind: queue, dlq: true, redrive: shop}}
      nodes:
        web: {kind: client, do: [{send: orders}]}
        shipping: {trigger: orders, do: [{effect: parcel, key: order_id}]}
        invoicing: {trigger: orders, do: [{effect: invoice, key: order_id}]}
      expect: {once: [parcel, invoice]}
      """,
    passing: """
      name: orders
      channels: {orders: {kind: topic, dlq: true, redrive: shop}}
      nodes:
        web: {kind: client, do: [{publish: orders}]}
        shipping: {trigger: orders, do: [{effect: parcel, key: order_id}]}
        invoicing: {trigger: orders, do: [{effect: invoice, key: order_id}]}
      expect: {once: [parcel, invoice]}
      """,
    fix: "publish to a topic, where every subscriber gets every record; or give each consumer its own queue",
    references: [
      "Enterprise Integration Patterns, Competing Consumers: "
        + "https://www.enterpriseintegrationpatterns.com/patterns/messaging/CompetingConsumers.html"
    ])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.channelIDs.compactMap { id in
      let readers = design.index.consumingNodes(of: id)
      guard graph[id].kind == .queue, readers.count > 1 else { return nil }
      let (first, second) = (readers[0], readers[1])
      return Finding(
        graph[id].name,
        "`\(graph[first].name)` and `\(graph[second].name)` each get only some messages of `\(graph[id].name)`",
        at: .channel(id), names: [first, second].map { graph[$0].name },
        related: [.init(.node(first), "one consumer"), .init(.node(second), "another consumer")])
    }
  }

  static func findings(onPlatform imported: ImportedDesign) -> [Finding] {
    imported.graph.channelIDs.compactMap { id in
      let readers = imported.index.consumptions(of: id)
      guard let first = readers.first, first.channel.kind == .queue,
        let second = readers.first(where: { $0.node.name != first.node.name })
      else { return nil }
      let mappings = [first, second].map { imported.mapping(of: $0) }
      let isInOrder = imported.sources.span(of: mappings[0]) < imported.sources.span(of: mappings[1])
      return Finding(
        first.channel.name,
        "`\(first.node.name)` and `\(second.node.name)` both read `\(first.channel.name)`: each message reaches only "
          + "one of them, whatever their filters say",
        at: mappings[isInOrder ? 1 : 0], names: [first.node.name, second.node.name],
        related: [.init(mappings[isInOrder ? 0 : 1], "the other consumer")],
        fix: "give each its own queue, behind a topic")
    }
  }
}
