import Primitives
import ProgressGraph

/// HW209: a key that takes two orders for one.
enum CoarseKey: Rule {
  static let guide = RuleGuide(
    code: "HW209", title: "key coarser than the trigger", grade: .error,
    what: """
      An `effect`, or a `write` without `version`, has a `key` that several triggers share: a field used in `ordered`, \
      `serial` or a scenario's `same`. A field by which `once` or `at_most_once` counts this effect, or whose row has \
      `found` or `missing`, is exempt. So is the `by` of a row with states. The field of an item, or one in \
      `unique`, is exempt if no scenario shares it. Stream jobs are not checked. A `serial` counts only with \
      `busy: wait`.
      """,
    why: """
      The receiver skips every key that it has seen. If the key is the customer's id, that customer's second order \
      looks like a duplicate and is dropped without an error.
      """,
    failing: """
      name: parcels
      channels: {orders: {kind: topic, key: customer_id, dlq: true, redrive: shipping}}
      nodes:
        web: {kind: client, do: [{publish: orders}]}
        shipping: {trigger: orders, do: [{effect: parcel, key: customer_id}]}
      expect: {once: [parcel]}
      scenarios:
        two-orders-of-one-customer: {load: {count: 2, every: 1s, same: [customer_id]}}
      """,
    passing: """
      name: parcels
      channels: {orders: {kind: topic, key: customer_id, dlq: true, redrive: shipping}}
      nodes:
        web: {kind: client, do: [{publish: orders}]}
        shipping: {trigger: orders, do: [{effect: parcel, key: order_id}]}
      expect: {once: [parcel]}
      scenarios:
        two-orders-of-one-customer: {load: {count: 2, every: 1s, same: [customer_id]}}
      """,
    fix: "use a field that identifies one trigger, such as `order_id`; to keep the latest value, add `version`",
    references: ["Pat Helland, Idempotence Is Not a Medical Condition: https://queue.acm.org/detail.cfm?id=2187821"],
    cause: .sharedKey,
    anomalies: [.lost], remedies: [.key, .version])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    var sharedBy: [NameID: String] = [:]
    for ordering in graph.expectations.ordered { sharedBy[ordering.field] = "`ordered` implies that triggers share it" }
    // The other policies take a second trigger with the value for a repeat, or for a cancellation.
    for node in graph.nodes where node.busy == .wait {
      if let field = node.serial { sharedBy[field] = "`\(node.name)` serializes triggers that share it" }
    }
    for field in graph.workflow.unique + graph.itemFields.map(\.name) { sharedBy[field] = nil }
    for scenario in graph.scenarios {
      for field in scenario.load.same { sharedBy[field] = "scenario `\(scenario.name)` gives it to all triggers" }
    }
    // Triggers that share such a field ask for one piece of work, so its key is meant to skip all but the first.
    for step in graph.steps where step.readsRow {
      if let access = step.row, !access.branches.isEmpty { sharedBy[access.field] = nil }
    }
    return graph.stepIDs.compactMap { step in
      let node = design.node(of: step)
      // The key of a stream job's state names a row that every record of it updates.
      guard node.kind != .stream, let name = design.effectName(of: step), let key = coarseKey(of: step, graph),
        graph[step].effect.flatMap(graph.expectations.countingField) != key,
        let reason = sharedBy[key], !graph.rows.contains(where: { $0.field == key && $0.range == nil })
      else { return nil }
      return Finding(
        node.name, "`\(name)` happens once per `\(graph[key])`, not once per trigger: \(reason)",
        at: .step(step, key: "key"), names: [name])
    }
  }

  private static func coarseKey(of step: StepID, _ graph: Graph) -> NameID? {
    let verb = graph[step].verb
    return verb.category == .effect && verb.version == nil ? verb.key : nil
  }
}
