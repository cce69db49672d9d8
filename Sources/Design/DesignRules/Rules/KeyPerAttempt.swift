import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW203: an idempotency key that is new each time.
enum KeyPerAttempt: Rule {
  static let guide = RuleGuide(
    code: "HW203", title: "key made for each attempt", grade: .error,
    what: """
      A step's `key` is `uuid`, `now`, `random`, `attempt`, the call of a generator such as `uuid.uuid4()`, or the \
      result of an unjournaled `compute` in the same handler. A `version` that is made in this way rejects nothing. It \
      is a warning if the key is the `by` of a loop that can run again, and does not record its decisions.
      """,
    why: """
      An idempotency key tells the receiver that a request is a retry. A key that is generated with each request \
      differs on every retry. The code looks idempotent, passes review, and charges twice.
      """,
    failing: """
      name: payment
      nodes:
        web: {kind: client, do: [{call: pay, retry: 2}]}
        pay: {do: [{effect: charge, key: uuid}]}
      expect: {once: [charge]}
      """,
    passing: """
      name: payment
      nodes:
        web: {kind: client, do: [{call: pay, retry: 2}]}
        pay: {do: [{effect: charge, key: order_id}]}
      expect: {once: [charge]}
      """,
    fix: "take the key from the trigger or from business data, such as the order id",
    references: ["Stripe documentation, Idempotent requests: https://docs.stripe.com/api/idempotent_requests"],
    cause: .repetition, blame: .repetition,
    anomalies: [.dup], remedies: [.key, .recorded])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.handlerIDs.flatMap { handler -> [Finding] in
      let node = design.node(of: handler)
      var computed: [String: StepID] = [:]
      return design.index.steps(of: handler).compactMap { step in
        if case .compute = graph[step].verb,
          node.work != .durable || graph.isOutsideJournal(step) || graph.activity(around: step) != nil
        {
          computed[graph[step].label] = step
        }
        guard let key = graph[step].verb.key else { return nil }
        let origin = computed[graph[key]].flatMap { isJournaled($0, before: step, design) ? nil : $0 }
        guard graph.isFresh(key) || origin != nil else { return renewedTurn(at: step, key: key, design) }
        return Finding(
          node.name, "`\(graph[key])` changes with every attempt, so the receiver cannot deduplicate a retry",
          at: .step(step, key: "key"), names: [design.effectName(of: step)].compactMap { $0 },
          related: origin.map { [.init(.step($0), "generated here, in every run")] } ?? [])
      }
    }
  }

  /// True if a durable run has stored the result, because the activity that computes it has ended before `step`.
  private static func isJournaled(_ compute: StepID, before step: StepID, _ design: Design) -> Bool {
    let graph = design.graph
    return design.node(of: step).work == .durable && !graph.isOutsideJournal(compute)
      && !graph.blocks(repeating: compute).contains(where: graph.bodies(around: step).contains)
  }

  /// Such a key still protects against the retry of a single call, so it is only a warning.
  private static func renewedTurn(at step: StepID, key: NameID, _ design: Design) -> Finding? {
    let graph = design.graph
    let loop = graph.loops(renewing: key).first {
      design.node(of: $0).work == .durable || design.repetitions[graph[$0].handler.index] != nil
        || !graph.blocks(repeating: $0).isEmpty
    }
    guard let loop, [.effect, .call].contains(graph[step].verb.category),
      design.protection(of: step).isDisjoint(with: [.inbox, .rowGuard])
    else { return nil }
    let decider = design.node(of: loop).name
    return Finding(
      design.node(of: step).name,
      "`\(graph[key])` changes when `\(decider)` decides again, so the receiver cannot deduplicate that attempt",
      at: .step(step, key: "key"), names: design.names(of: step) + [decider],
      related: [.init(.step(loop, key: "by"), "this decision is not recorded")], grade: .warning,
      fix: "add `recorded: true` to the loop, outside of any `tx`")
  }
}
