import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW203: an idempotency key that is new each time.
enum KeyPerAttempt: Rule {
  static let guide = RuleGuide(
    code: "HW203", title: "key made for each attempt", grade: .error,
    what: """
      A step's `key` is `uuid`, `now`, `random`, `attempt`, the call of a generator such as `uuid.uuid4()`, or the \
      result of an unjournaled `compute` in the same handler. A `version` that is made in this way rejects nothing.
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
    cause: .repetition,
    anomalies: [.dup], remedies: [.key])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.handlerIDs.flatMap { handler -> [Finding] in
      let node = design.node(of: handler)
      var computed: [String: StepID] = [:]
      return design.index.steps(of: handler).compactMap { step in
        if case .compute = graph[step].verb, node.work != .durable || graph.isOutsideJournal(step) {
          computed[graph[step].label] = step
        }
        guard let key = graph[step].verb.key else { return nil }
        let origin = computed[graph[key]]
        guard graph.isFresh(key) || origin != nil else { return nil }
        return Finding(
          node.name, "`\(graph[key])` changes with every attempt, so the receiver cannot deduplicate a retry",
          at: .step(step, key: "key"), names: [design.effectName(of: step)].compactMap { $0 },
          related: origin.map { [.init(.step($0), "generated here, in every run")] } ?? [])
      }
    }
  }
}
