import Primitives
import ProgressGraph

/// HW406: events that answer each other until somebody looks at the bill.
enum EndlessEvents: Rule {
  static let guide = RuleGuide(
    code: "HW406", title: "event loop without an end", grade: .warning,
    what: """
      Events form a cycle with no exit: each makes its consumer publish the next, and no hop is in a branch (such as \
      `choose`, `is`, `else` or `on_error`), or after a `stop`.
      """,
    why: """
      No call blocks and no error is logged. The topic stores the events, so the loop survives every restart and keeps \
      costing money.
      """,
    failing: """
      name: notes
      horizon: 30s
      channels: {notes: {kind: topic, dlq: true, redrive: agents}}
      nodes:
        user: {kind: client, do: [{publish: notes, event: Question}]}
        writer: {trigger: notes, do: [{when: Question, publish: notes, event: Draft}, {when: Critique, publish: notes, event: Draft}]}
        critic: {trigger: notes, do: [{when: Draft, publish: notes, event: Critique}]}
      expect: {never: [STUCK]}
      """,
    passing: """
      name: notes
      horizon: 30s
      channels: {notes: {kind: topic, dlq: true, redrive: agents}}
      nodes:
        user: {kind: client, do: [{publish: notes, event: Question}]}
        writer: {trigger: notes, do: [{when: Question, publish: notes, event: Draft}, {when: Critique, publish: notes, event: Draft}]}
        critic: {trigger: notes, do: [{when: Draft, choose: {good: [{compute: rest}], bad: [{publish: notes, event: Critique}]}}]}
      expect: {never: [STUCK]}
      """, fix: "give one hop an exit (`choose`), and count the iterations in the event",
    references: [
      "Martin Fowler, What do you mean by \"Event-Driven\"?: https://martinfowler.com/articles/201701-event-driven.html"
    ],
    anomalies: [.stuck, .dup])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    let certain = Hops(design) { step in
      (graph[step].isMessage || graph[step].isCall) && design.index[step].isCertain && !design.index[step].isSkippable
    }
    return certain.circles.compactMap { hops in
      // A circle of calls alone is a deadlock, and has a rule of its own.
      guard let first = hops.first(where: { graph[$0].isMessage }) else { return nil }
      let node = design.node(of: first).name
      return Finding(
        node, "this message from `\(node)` triggers itself again, in an endless loop", at: .step(first),
        names: hops.map { design.node(of: $0).name },
        related: hops.filter { $0 != first }.prefix(3).map { .init(.step($0), "part of the same loop") })
    }
  }
}
