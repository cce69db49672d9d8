import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW306: a promise that the design cannot keep on its best day.
enum UnattainableAvailability: Rule {
  static let guide = RuleGuide(
    code: "HW306", title: "availability under the objective", grade: .error,
    what: "The combined availability of the nodes that a request waits for is below `budgets.availability` (M5).",
    why: """
      A request that needs five services at 99.9 % is only 99.5 % available: 43 minutes of downtime a month become 3.6 \
      hours. Better operations and alarms cannot make up for that.
      """,
    failing: """
      name: shop
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{call: stock}, {write: order, key: order_id}]}
        stock: {do: [{write: reserved, key: order_id}]}
      budgets: {availability: 99.9%}
      expect: {once: [order]}
      """,
    passing: """
      name: shop
      channels: {orders: {kind: topic, dlq: true, redrive: stock}}
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{tx: [{write: order, key: order_id}, {publish: orders}]}]}
        stock: {trigger: orders, do: [{write: reserved, key: order_id}]}
      budgets: {availability: 99.9%}
      expect: {once: [order]}
      """,
    fix: "stop waiting for nodes that the response does not need (a topic, `on_error: ignore`), or lower the budget",
    references: ["Google, The Calculus of Service Availability: https://queue.acm.org/detail.cfm?id=3096459"],
    remedies: [.optional, .event, .queue])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    guard let budget = graph.budgets.first(where: { $0.metric == "availability" }),
      case let availability = design.coupling.availability, let lowest = availability.lowest,
      let weakest = availability.weakest, lowest < budget.limit
    else { return [] }
    let needed = design.coupling.temporal.needed(by: weakest)
    return [
      Finding(
        graph[weakest].name,
        "`\(graph[weakest].name)` waits for \(listed(needed.map { graph[$0].name })): together they miss this budget",
        at: .path(["budgets", "availability"]), names: needed.map { graph[$0].name },
        related: [.init(.node(weakest), "its availability is the product of theirs")])
    ]
  }
}
