import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW310: the one node without a second copy, on every way to the goal.
enum OnlyCopy: Rule {
  static let guide = RuleGuide(
    code: "HW310", title: "single replica on every path", grade: .warning,
    what: """
      A core node with one instance is on every path from the start to an expected effect (M21). The start, clients, \
      externals and `managed` nodes are exempt. This applies only if other nodes have several `instances`.
      """,
    why: """
      Three instances of the shop do not help while the only gateway in front of them is being deployed. Teams add \
      instances where the load is, but availability needs them on every node that has no alternative.
      """,
    failing: """
      name: shop
      nodes:
        web: {kind: client, do: [{call: gateway, timeout: 3s}]}
        gateway: {do: [{call: shop}]}
        shop: {instances: 3, do: [{write: order, key: order_id}]}
      workflow: {start: web, core: [gateway, shop]}
      expect: {once: [order]}
      """,
    passing: """
      name: shop
      nodes:
        web: {kind: client, do: [{call: gateway, timeout: 3s}]}
        gateway: {instances: 2, do: [{call: shop}]}
        shop: {instances: 3, do: [{write: order, key: order_id}]}
      workflow: {start: web, core: [gateway, shop]}
      expect: {once: [order]}
      """,
    fix: "give it a second instance, or add an alternative path",
    references: [
      "Michael T. Nygard, Release It!, on single points of failure: "
        + "https://pragprog.com/titles/mnee2/release-it-second-edition/"
    ],
    anomalies: [.lost, .orphan], remedies: [.instances])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    // A design that says nothing about copies is not about them.
    guard graph.nodes.contains(where: { $0.instances > 1 }) else { return [] }
    return design.coupling.singlePoints.single.compactMap { place in
      guard case .node(let node) = place, design.index.isCore(node) else { return nil }
      return Finding(
        graph[node].name, "`\(graph[node].name)` is on every path and has only one instance", at: .node(node))
    }
  }
}

extension RemedyKind {
  public static let instances = Self("instances", "a second instance", to: "run a second instance")
}
