import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW504: an agent that thinks again after a crash, and thinks something else.
enum ForgetfulAgent: Rule {
  static let guide = RuleGuide(
    code: "HW504", title: "agent acts without durable steps", grade: .error,
    what: """
      An agent that is not durable has an effect or call inside a `choose` that is not `recorded`, or any agent makes \
      an unkeyed call to a node that does not deduplicate (for externals, see HW204). It is a warning if a decision \
      leads back to itself through a message or one-way call, because no `loop` or timeout limits the iterations. A \
      plain `choose` runs once. A call that changes nothing, such as one to a model, does not count.
      """,
    why: """
      A model can give different answers to the same question. A restarted run makes a new plan and calls other tools, \
      although the first run's effects have already happened. Idempotency keys do not help, because the second plan \
      contradicts the first instead of repeating it.
      """,
    failing: """
      name: support
      channels: {tickets: {kind: queue, dlq: true, redrive: support}}
      nodes:
        portal: {kind: client, do: [{send: tickets}]}
        agent:
          kind: agent
          trigger: tickets
          do: [{choose: {refund: [{effect: refund, key: ticket_id}], replace: [{effect: parcel, key: ticket_id}]}}]
      expect: {exclusive: [[refund, parcel]]}
      """,
    passing: """
      name: support
      channels: {tickets: {kind: queue, dlq: true, redrive: support}}
      nodes:
        portal: {kind: client, do: [{send: tickets}]}
        agent:
          kind: agent
          work: durable
          trigger: tickets
          do: [{choose: {refund: [{effect: refund, key: ticket_id}], replace: [{effect: parcel, key: ticket_id}]}}]
      expect: {exclusive: [[refund, parcel]]}
      """,
    fix: "add `work: durable` to journal the decisions; give each tool call a key; limit iterations with `loop`",
    references: [
      "Temporal documentation, Event history and replay: https://docs.temporal.io/encyclopedia/event-history"
    ],
    anomalies: [.diverge, .dup], remedies: [.key, .durable, .recorded])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.stepIDs.compactMap { step in
      let node = design.node(of: step)
      guard node.kind == .agent else { return nil }
      if case .call(let call) = graph[step].verb { return toolCall(step, call, design) }
      guard case .choose(let choose) = graph[step].verb, node.work != .durable else { return nil }
      // A transaction that rolls back takes its decision with it.
      if choose.isRecorded == true, !graph.isInTransaction(step) { return nil }
      return decision(step, choose, design)
    } + uncountedRounds(in: design)
  }

  private static func decision(_ step: StepID, _ choose: Choose, _ design: Design) -> Finding? {
    guard let acts = firstWork(in: choose.branches.flatMap(\.steps), design) else { return nil }
    let name = design.node(of: step).name
    return Finding(
      name, "`\(name)` does not store its decision: a second run can differ, and both take effect", at: .step(step),
      related: [.init(.step(acts), "already done when the second run picks another branch")]
    ).exempt(if: !design.index.changesState(design.graph.steps(in: step)))
  }

  private static func firstWork(in steps: [StepID], _ design: Design) -> StepID? {
    let graph = design.graph
    for step in graph.withRowBranches(steps) {
      if design.bearsWork(step) { return step }
      guard graph[step].verb.isBlock || !graph[step].verb.arms.isEmpty else { continue }
      if let inner = firstWork(in: graph.inlineBlocks(of: step).flatMap(\.steps), design) { return inner }
    }
    return nil
  }

  private static func toolCall(_ step: StepID, _ call: Call, _ design: Design) -> Finding? {
    let target = design.graph[call.target]
    // What a third party makes of a second request is the question of HW204.
    guard call.key == nil, target.kind != .external,
      let effect = design.index.steps(of: call.handler).first(where: { !design.isRecognised($0) })
    else { return nil }
    let name = design.node(of: step).name
    return Finding(
      name, "`\(name)` calls the tool `\(target.name)` without a key, so a second run repeats its effect",
      at: .step(step), names: [target.name], related: [.init(.step(effect), "nothing deduplicates this step")])
  }

  /// Decisions that lead to themselves. A circle of calls that are all waited for ends with the first time-out, and
  /// belongs to HW302.
  private static func uncountedRounds(in design: Design) -> [Finding] {
    let graph = design.graph
    return Hops(design, where: { _ in true }).circles.compactMap { steps in
      let decision = steps.first { step in
        if case .choose = graph[step].verb { return design.node(of: step).kind == .agent }
        return false
      }
      let hops = steps.filter { graph[$0].isMessage || graph[$0].isCall }
      guard let decision, hops.contains(where: { !design.isWaiting($0) }) else { return nil }
      let name = design.node(of: decision).name
      return Finding(
        name, "`\(name)` can trigger its own decision again, with no limit on the iterations", at: .step(decision),
        names: hops.map { design.node(of: $0).name },
        related: hops.prefix(3).map { .init(.step($0), "this leads back to the decision") }, grade: .warning)
    }
  }
}
