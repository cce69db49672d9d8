import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW305: a caller that never gives up, and holds a thread for it.
enum UnboundedRetry: Rule {
  static let guide = RuleGuide(
    code: "HW305", title: "unbounded retry on a synchronous path", grade: .error,
    what: """
      A node that is not durable awaits a call that has `retry: forever` and is not `reliable`. A handler that only \
      channels trigger is exempt: nobody waits for it, and its backlog stays in the channel. The `retry` of a block \
      around the call counts too, and a `within` is a limit.
      """,
    why: """
      While the callee is down, every request keeps its thread and its connection, and its own caller waits too. The \
      outage spreads upstream, and when the callee recovers, all requests arrive at once.
      """,
    failing: """
      name: stock
      nodes:
        web: {kind: client, do: [{call: shop, timeout: 5s}]}
        shop: {do: [{call: stock, retry: forever}]}
        stock: {do: [{write: reserved, key: order_id}]}
      expect: {once: [reserved]}
      """,
    passing: """
      name: stock
      nodes:
        web: {kind: client, do: [{call: shop, timeout: 5s}]}
        shop: {do: [{call: stock, retry: 2}]}
        stock: {do: [{write: reserved, key: order_id}]}
      expect: {once: [reserved]}
      """,
    fix: "limit the retries (`retry: 2`); put work that must happen behind a queue or into a durable node",
    references: [
      "Google, Site Reliability Engineering, Addressing Cascading Failures: "
        + "https://sre.google/sre-book/addressing-cascading-failures/"
    ],
    anomalies: [.stuck, .orphan], remedies: [.fewerRetries])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.stepIDs.compactMap { step in
      let node = design.node(of: step)
      guard case .call(let call) = graph[step].verb, call.isAwaited, !call.isReliable,
        node.work != .durable, let owner = endlessRetry(of: step, graph)
      else { return nil }
      let handler = graph[graph[step].handler]
      return Finding(
        node.name, "while `\(graph[call.target].name)` is down, `\(node.name)` blocks a thread for every request",
        at: .step(owner, key: "retry"), names: [graph[call.target].name]
      )
      .exempt(if: !handler.channels.isEmpty && handler.channels.count == handler.triggers.count)
    }
  }

  /// The call itself, or a block around it, if that retries the call's errors with no limit and no deadline.
  private static func endlessRetry(of call: StepID, _ graph: Graph) -> StepID? {
    for kind in ErrorKind.allCases {
      if case .retriedForever(let owner) = graph.outcome(of: kind, at: call) { return owner }
    }
    return nil
  }
}
