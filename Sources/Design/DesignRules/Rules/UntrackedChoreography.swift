import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW402: a workflow of which nobody knows where it is.
enum UntrackedChoreography: Rule {
  private static let least = 3

  static let guide = RuleGuide(
    code: "HW402", title: "completion is not tracked", grade: .warning,
    what: """
      The core has \(least) or more nodes besides clients and externals, no durable orchestrator, and no node that \
      sees both the start and the end (M22).
      """,
    why: """
      Each service did its part, and each log is clean. No service is responsible for an order that got stuck between \
      two of them, and finding its status means searching five databases.
      """,
    failing: """
      name: parcels
      channels:
        orders: {kind: topic, dlq: true, redrive: stock}
        reservations: {kind: topic, dlq: true, redrive: shipping}
      nodes:
        web: {kind: client, do: [{call: shop, retry: 3}]}
        shop: {do: [{tx: [{write: order, key: order_id}, {publish: orders}]}]}
        stock: {trigger: orders, do: [{tx: [{write: reserved, key: order_id}, {publish: reservations}]}]}
        shipping: {trigger: reservations, do: [{effect: parcel, key: order_id}]}
      workflow: {start: web, core: [shop, stock, shipping]}
      expect: {once: [parcel]}
      """,
    passing: """
      name: parcels
      channels:
        orders: {kind: topic, dlq: true, redrive: stock}
        reservations: {kind: topic, dlq: true, redrive: shipping}
        parcels: {kind: topic, dlq: true, redrive: support}
      nodes:
        web: {kind: client, do: [{call: shop, retry: 3}]}
        shop: {do: [{tx: [{write: order, key: order_id}, {publish: orders}]}]}
        stock: {trigger: orders, do: [{tx: [{write: reserved, key: order_id}, {publish: reservations}]}]}
        shipping: {trigger: reservations, do: [{tx: [{write: parcel, key: order_id}, {publish: parcels}]}]}
        tracker:
          work: durable
          handlers:
            orders: [{wait: shipped, timeout: 2d, else: [{effect: alarm, key: order_id}]}]
            parcels: [{signal: shipped, key: order_id}]
      workflow: {start: web, core: [shop, stock, shipping]}
      expect: {once: [parcel]}
      """,
    fix: "add a node that subscribes to the first and the last event and raises an alarm when the last one is late",
    references: [
      "Enterprise Integration Patterns, Process Manager: "
        + "https://www.enterpriseintegrationpatterns.com/patterns/messaging/ProcessManager.html"
    ],
    anomalies: [.stuck, .saga])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    let core = graph.workflow.core.filter { graph[$0].kind != .external && graph[$0].kind != .client }
    let orchestrators = design.coupling.orchestrators.orchestrators.map(\.node)
    guard core.count >= least, !orchestrators.contains(where: { graph[$0].work == .durable }),
      !design.coupling.tracking.isTracked, let start = graph.workflow.start
    else { return [] }
    return [
      Finding(
        graph[core[0]].name,
        "\(listed(core.map { graph[$0].name })) pass the work along, and no node sees both its start and its end",
        at: .node(core[0]), names: core.map { graph[$0].name },
        related: [.init(.node(start), "the workflow starts here")])
    ]
  }
}
