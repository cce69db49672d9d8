import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW510: an effect that is not journaled, and so repeats at every replay.
enum UnrecordedEffect: Rule {
  static let guide = RuleGuide(
    code: "HW510", title: "effect outside the journal", grade: .error,
    what: """
      A step of a durable node has `recorded: false` and sends a message, or changes something without a `key` or \
      `version`. It is an error if a `wait` follows, because then it is repeated without any fault; otherwise a \
      warning.
      """,
    why: """
      A durable run resumes by replaying its code from the first line. Recorded steps return their stored result. \
      Everything else happens again, once for every wait and every restart.
      """,
    failing: """
      name: restock
      nodes:
        web: {kind: client, do: [{call: buyer, timeout: 1h}]}
        buyer:
          work: durable
          do: [{effect: purchase, recorded: false}, {wait: 10m}, {write: stock, key: order_id}]
      expect: {once: [purchase]}
      """,
    passing: """
      name: restock
      nodes:
        web: {kind: client, do: [{call: buyer, timeout: 1h}]}
        buyer:
          work: durable
          do: [{effect: purchase, key: order_id}, {wait: 10m}, {write: stock, key: order_id}]
      expect: {once: [purchase]}
      """,
    fix: "give it a `key`, and journal it: remove `recorded: false`, or put a `checkpoint` between it and the wait",
    references: [
      "Temporal documentation, Deterministic constraints: "
        + "https://docs.temporal.io/workflow-definition#deterministic-constraints"
    ],
    cause: .repetition, isRefutable: true,
    anomalies: [.dup], remedies: [.recorded, .key])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.stepIDs.compactMap { step in
      guard graph.isOutsideJournal(step), graph[step].verb.identity == nil, let name = change(by: step, design)
      else { return nil }
      let wait = design.index.steps(of: graph[step].handler).first { later in
        if case .wait = graph[later].verb { later > step && design.canBothRun(step, later) } else { false }
      }
      return Finding(
        design.node(of: step).name,
        "`\(name)` is not in the journal, and happens again after each \(wait == nil ? "restart" : "wait")",
        at: .step(step, key: "recorded"), names: [name],
        related: wait.map { [.init(.step($0), "the run is replayed after this")] } ?? [],
        grade: wait == nil ? .warning : nil)
    }
  }

  /// The name of the step's effect or callee; nil if the step changes nothing, or calls only idempotent effects.
  private static func change(by step: StepID, _ design: Design) -> String? {
    guard let callee = design.graph[step].verb.callee else { return design.effectName(of: step) }
    let steps = design.index.steps(of: callee)
    let acts = steps.isEmpty || steps.contains { design.bearsWork($0) && design.graph[$0].verb.identity == nil }
    return acts ? design.node(of: callee).name : nil
  }
}
