import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW307: the goal waits for somebody whom it does not need.
enum AwaitedBystander: Rule {
  static let guide = RuleGuide(
    code: "HW307", title: "indirect edge made synchronous", grade: .warning,
    what: """
      A core node awaits a call to a node outside `workflow.core`, and no `on_error` catches its errors. A call in an \
      `undo` or a fallback is exempt, as is one that an engine's server answers.
      """,
    why: """
      If the CRM is down, customers cannot buy, although the purchase does not need it. Each such call lowers the \
      workflow's availability and adds to its latency.
      """,
    failing: """
      name: checkout
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{write: order, key: order_id}, {call: crm}]}
        crm: {do: [{write: contact, key: order_id}]}
      workflow: {start: web, core: [shop]}
      expect: {once: [order]}
      """,
    passing: """
      name: checkout
      channels: {orders: {kind: topic, dlq: true, redrive: sales}}
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{tx: [{write: order, key: order_id}, {publish: orders}]}]}
        crm: {trigger: orders, do: [{write: contact, key: order_id}]}
      workflow: {start: web, core: [shop]}
      expect: {once: [order]}
      """,
    fix: "publish an event for the callee to subscribe to; or add it to `core` if the workflow needs it",
    references: [
      "Gregor Hohpe, Starbucks Does Not Use Two-Phase Commit: "
        + "https://www.enterpriseintegrationpatterns.com/ramblings/18_starbucks.html"
    ],
    anomalies: [.orphan], remedies: [.optional, .event], isAboutNonCoreNodes: true)

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.stepIDs.compactMap { step in
      guard case .call(let call) = graph[step].verb, call.isAwaited,
        graph.lacksFallback(at: step, for: [.refused, .timeout]),
        design.index[step].role == .forward, design.index.isCore(graph[graph[step].handler].node),
        !design.index.isCore(call.target)
      else { return nil }
      let caller = design.node(of: step).name
      let target = graph[call.target].name
      return Finding(
        target, "`\(target)` is not a core node, but `\(caller)` fails when it is down", at: .step(step),
        names: [caller]
      ).exempt(if: graph.serverReply(of: call.handler) != nil)
    }
  }
}
