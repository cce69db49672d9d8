import Primitives
import ProgressGraph

/// HW214: one idempotency key for all items of an `each`, or all turns of a loop.
enum SharedItemKey: Rule {
  static let guide = RuleGuide(
    code: "HW214", title: "one key for several items or turns", grade: .warning,
    what: """
      An effect, a write or a deduplicated call runs for each item of an `each` or each turn of a loop, but has a \
      `key` that is not that step's `by`. This includes the unconditional steps of handlers that the items call or \
      send to. An effect that `once` counts by its key is exempt. So are a write with `version` or in a stream job, \
      and a branch that ends the handler from a loop.
      """,
    why: """
      The receiver skips every key that it has seen. With the order's id as the key of each part, only the first part \
      is charged, and nothing fails. Without `by`, `check` does not know that each part owes an effect, so no run \
      shows the loss.
      """,
    failing: example(each: "{each: 2, do: [{effect: charge, key: order_id}]}"),
    passing: example(each: "{each: 2, by: part_id, do: [{effect: charge, key: part_id}]}"),
    fix: "add `by: FIELD` and make that the key; if one effect for all is meant, write `once: [{EFFECT: KEY}]`",
    references: ["Stripe documentation, Idempotent requests: https://docs.stripe.com/api/idempotent_requests"],
    cause: .sharedKey,
    anomalies: [.lost], remedies: [.key])

  static func findings(in design: Design) -> [Finding] {
    let groups = design.graph.stepIDs.filter { design.graph[$0].verb.iterations ?? 1 > 1 }
    guard !groups.isEmpty else { return [] }
    let flow = design.index.flow { isUnconditional($0, design) }
    var reported: Set<StepID> = []
    return groups.flatMap { group -> [Finding] in
      let steps = repeatedSteps(of: group, flow: flow, design)
      // Without a `by` on the group, even the items nested in it are the same each time.
      let ownFields = design.graph[group].itemField.map { [$0] + steps.compactMap { design.graph[$0].itemField } } ?? []
      return steps.compactMap { step in
        guard let key = design.graph[step].verb.key else { return nil }
        let differs = design.graph.isFresh(key) || ownFields.contains(key) || isTurnInside(steps, key, design.graph)
        guard !differs else { return nil }
        let skipped = work(deduplicatedAt: step, design).filter { !isCounted($0, by: key, design) }
        guard !skipped.isEmpty, reported.insert(step).inserted else { return nil }
        return finding(at: step, key: key, in: group, skipping: skipped, design)
      }
    }
  }

  /// The steps that several items or turns can run: the nested ones, and those that these always lead to.
  private static func repeatedSteps(of group: StepID, flow: Arcs, _ design: Design) -> [StepID] {
    let graph = design.graph
    func nested(in owner: StepID) -> [StepID] {
      let blocks = graph.inlineBlocks(of: owner).filter { graph[group].verb.forks || !graph.ends($0.steps) }
      return blocks.filter { $0.kind != .fallback }.flatMap(\.steps).flatMap { [$0] + nested(in: $0) }
    }
    let own = nested(in: group)
    let handlers = design.index.handlers(below: own.compactMap(design.index.vertex(after:)), in: flow)
    let further = handlers.filter { $0 != graph[group].handler }.flatMap(design.index.steps(of:))
    return own + further.filter { isUnconditional($0, design) }
  }

  /// A step behind a decision may be meant to run once for all items, like the last step of a join.
  private static func isUnconditional(_ step: StepID, _ design: Design) -> Bool {
    design.index[step].isCertain && !design.index[step].isSkippable
  }

  /// Each decision gets a new value, whatever is around its loop.
  private static func isTurnInside(_ steps: [StepID], _ key: NameID, _ graph: Graph) -> Bool {
    graph.itemField(key)?.steps.contains { !graph[$0].verb.forks && steps.contains($0) } ?? false
  }

  /// The steps that do nothing when this step comes again with the same key.
  private static func work(deduplicatedAt step: StepID, _ design: Design) -> [StepID] {
    let graph = design.graph
    guard case .call(let call) = graph[step].verb else {
      // The key of a stream job's state, or of a versioned write, only names the row.
      let namesRow = design.isWrite(step) && (design.node(of: step).kind == .stream || graph[step].verb.version != nil)
      return graph[step].verb.ownEffect != nil && !namesRow ? [step] : []
    }
    let target = graph[call.target]
    if graph[call.handler].steps.isEmpty { return target.acceptsKeys ? [step] : [] }
    let sharesRun = target.work == .durable && target.startMemory != .none
    return design.index.forwardSteps(of: call.handler).filter { inner in
      let isKnownByRequest = !design.protection(of: inner).isDisjoint(with: [.requestID, .inbox, .providerKey])
      return sharesRun ? design.bearsWork(inner) : design.effectName(of: inner) != nil && isKnownByRequest
    }
  }

  private static func names(of step: StepID, _ design: Design) -> [String] {
    design.graph[step].verb.callee.map { [design.node(of: $0).name] } ?? design.names(of: step)
  }

  /// True if the design expects one effect of this step for each value of the key.
  private static func isCounted(_ step: StepID, by key: NameID, _ design: Design) -> Bool {
    let effects = names(of: step, design).compactMap(design.index.name(spelled:))
    return effects.contains { design.graph.expectations.countingField(of: $0) == key }
  }

  private static func finding(at step: StepID, key: NameID, in group: StepID, skipping: [StepID], _ design: Design)
    -> Finding
  {
    let graph = design.graph
    let noun = graph[group].verb.forks ? "item" : "turn"
    let effects = skipping.flatMap { names(of: $0, design) }.withoutRepeats
    let groupName = graph[group].verb.forks ? "`each`" : "loop"
    let ownKey =
      graph[group].itemField.map { "write `key: \(graph[$0])`" }
      ?? "add `by: \(noun)_id` to the \(groupName), and make that the key"
    let countedOnce = effects.first.map { "; if one for all is meant, write `once: [{\($0): \(graph[key])}]`" }
    return Finding(
      design.node(of: step).name,
      "every \(noun) has the same `\(graph[key])`, so `\(graph[step].label)` takes effect only for the first",
      at: .step(step, key: "key"), names: effects + [design.node(of: group).name],
      related: [.init(.step(group), "the \(noun)s begin here")], fix: ownKey + (countedOnce ?? ""))
  }

  private static func example(each: String) -> String {
    """
    name: parts
    nodes:
      web: {kind: client, do: [{call: order, key: order_id, retry: 3}]}
      order:
        work: durable
        do:
          - {reply: started}
          - \(each)
    expect: {once: [charge]}
    """
  }
}
