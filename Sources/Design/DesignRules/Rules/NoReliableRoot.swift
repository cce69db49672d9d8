import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW101: work that must be finished, and nobody who would ask for it again.
enum NoReliableRoot: Rule {
  static let guide = RuleGuide(
    code: "HW101", title: "no reliable root", grade: .error,
    what: """
      The workflow has `must_complete`, but a core effect has no reliable trigger (M11), such as a queue, a topic, a \
      durable node or an `every` timer, and its handler does not commit its work together with a message. That is \
      asked of each path through the handler's branches: it changes nothing, or has one such commit before any \
      `reply`. A call counts as what its callee does. Client retries do not count, because the client can go away. Nor \
      does a node with `on_restart: abandon`, a reader that acknowledges first or skips a record when its call fails, \
      or a trigger before a one-way call. A row whose message a sweep sends again is as good as that message, and a \
      reliable trigger for its reader.
      """,
    why: """
      If the process crashes, the request existed only in its memory, and the user may have closed the page. Nothing \
      has a record of the order, so nothing finishes it and no alarm fires.
      """,
    failing: """
      name: checkout
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{effect: charge, key: order_id}, {effect: parcel, key: order_id}]}
      workflow: {start: web, core: [shop], must_complete: true}
      expect: {once: [charge, parcel]}
      """,
    passing: """
      name: checkout
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {work: durable, do: [{effect: charge, key: order_id}, {effect: parcel, key: order_id}]}
      workflow: {start: web, core: [shop], must_complete: true}
      expect: {once: [charge, parcel]}
      """,
    fix: "put a queue or a topic at the entry, or set `work: durable` on the first node",
    references: [
      "Jack Vanlightly, Coordinated Progress (2025): https://jack-vanlightly.com"
    ],
    cause: .failure,
    anomalies: [.lost, .partial, .saga], remedies: [.retryInPlace, .durable, .queue])

  static func findings(in design: Design) -> [Finding] {
    design.graph.workflow.mustComplete ? openFindings(in: design) + findingsOfRelease6(in: design) : []
  }

  private static func openFindings(in design: Design) -> [Finding] {
    let uncovered = design.coupling.roots.uncovered
    guard let first = uncovered.first else { return formerFindings(in: design) }
    let nodes = uncovered.map { design.node(of: $0.step).name }
    let forgetful = design.index.consumptions().first { !$0.returnsAfterCrash && nodes.contains($0.node.name) }
    func leadsToFirst(_ handlers: [HandlerID]) -> Bool {
      design.index.handlers(below: handlers.map(\.index)).contains(design.graph[first.step].handler)
    }
    let abandoning = design.graph.nodes.first { $0.abandonsRuns && leadsToFirst($0.handlers) }
    let skipping = design.index.consumptions().first {
      design.coupling.wiring.skipsDuringOutage($0.handler, reading: $0.reader.channel) && leadsToFirst([$0.handler])
    }
    let retrying = skipping.map { "let `\($0.node.name)` retry a record whose call fails (`on_error: retry`)" }
    let fix = forgetful.map {
      "let `\($0.channel.name)` redeliver after a crash: `ack: after`, and a finite `lease`"
    }
    return [
      Finding(
        nodes[0], "\(listed(uncovered.map(\.name))) must happen, but nothing retries the work after a crash",
        at: .step(first.step), names: nodes + uncovered.map(\.name),
        related: uncovered.dropFirst().prefix(3).map { .init(.step($0.step), "also this step") },
        fix: abandoning?.adviceToResume ?? fix ?? retrying)
    ]
  }

  /// Up to 0.6.0, the rule saw no sweep, and no commit behind a branch or beside a call. Those waivers must not become
  /// findings.
  private static func findingsOfRelease6(in design: Design) -> [Finding] {
    let graph = design.graph
    return design.coupling.roots.effects.filter { effect in
      if case .channel(let channel) = effect.root { return design.sweeps.resends(channel) }
      guard case .atomicAcceptance(let handler) = effect.root else { return false }
      let steps = graph.withRowBranches(graph[handler].steps)
      return steps.count { graph[$0].verb.hasSideEffect || graph[$0].verb.isGroup } > 1
        || design.index.steps(of: handler).contains {
          graph[$0].isCall || graph[$0].verb.isGroup && !graph[$0].verb.isTransaction
        }
    }
    .map { effect in
      Finding(
        design.node(of: effect.step).name, "it has a reliable trigger", at: .step(effect.step), names: [effect.name]
      )
      .exempt(if: true)
    }
  }

  /// Up to 0.3.0, a design that only channels or timers start had this finding. Its waiver must not become one.
  private static func formerFindings(in design: Design) -> [Finding] {
    let graph = design.graph
    guard let start = graph.workflow.start, !graph.handlers.contains(where: { $0.triggers.contains(.start) }) else {
      return []
    }
    let names = graph.nodes.map(\.name) + graph.names
    return [
      Finding(graph[start].name, "all work has a reliable trigger", at: .node(start), names: names).exempt(if: true)
    ]
  }
}
