import Primitives
import ProgressGraph

/// HW507: a journal that does not know how the coin fell.
enum UnrecordedChance: Rule {
  static let guide = RuleGuide(
    code: "HW507", title: "non-determinism outside a recorded step", grade: .error,
    what: """
      A durable node has a `choose` with `recorded: false`, or a `compute` named `now`, `random` or `uuid` outside an \
      activity. It is a warning if a block with `retry` has a `choose` that leads to work and lacks `recorded: true`.
      """,
    why: """
      A durable run recovers by replaying its code with the results from its journal. Anything that is not journaled \
      is evaluated again: the clock is now past midnight, so the run takes the other branch, after the effects of the \
      first one.
      """,
    failing: """
      name: offer
      nodes:
        web: {kind: client, do: [{call: offers, retry: 3}]}
        offers:
          work: durable
          do: [{choose: {a: [{effect: discount, key: user_id}], b: [{effect: gift, key: user_id}]}, recorded: false}]
      expect: {exclusive: [[discount, gift]]}
      """,
    passing: """
      name: offer
      nodes:
        web: {kind: client, do: [{call: offers, retry: 3}]}
        offers:
          work: durable
          do: [{choose: {a: [{effect: discount, key: user_id}], b: [{effect: gift, key: user_id}]}}]
      expect: {exclusive: [[discount, gift]]}
      """,
    fix: "journal it: remove `recorded: false`, and take times and ids from the engine or the trigger",
    references: [
      "Temporal documentation, Deterministic constraints: "
        + "https://docs.temporal.io/workflow-definition#deterministic-constraints"
    ],
    cause: .repetition,
    anomalies: [.diverge], remedies: [.recorded])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.stepIDs.compactMap { step in
      let node = design.node(of: step)
      guard node.work == .durable else { return repeatedDecision(step, design) }
      if case .choose(let choose) = graph[step].verb, choose.isRecorded == false {
        return Finding(
          node.name, "`\(node.name)` can pick another branch in a replay, after the first one had effects",
          at: .step(step, key: "recorded"))
      }
      if graph.activity(around: step) != nil { return repeatedDecision(step, design) }
      guard case .compute = graph[step].verb, ["now", "random", "uuid"].contains(graph[step].label) else { return nil }
      return Finding(node.name, "`\(graph[step].label)` changes in a replay, unless it is journaled", at: .step(step))
    }
  }

  /// Only a warning, because a second decision does no harm if the branches have the same keyed effects.
  private static func repeatedDecision(_ step: StepID, _ design: Design) -> Finding? {
    let graph = design.graph
    guard case .choose(let choose) = graph[step].verb, choose.isRecorded != true,
      let block = graph.blocks(repeating: step).first
    else { return nil }
    let node = design.node(of: step)
    let work = design.graph.steps(in: step).filter(design.bearsWork)
    guard design.index.changesState(work),
      work.contains(where: { node.work == .durable || design.repetitionByBlock(of: $0) != nil })
    else { return nil }
    return Finding(
      node.name, "`\(node.name)` can pick another branch when its block runs again, after the first one had effects",
      at: .step(step), related: [.init(.step(block, key: "retry"), "this block starts from its top")], grade: .warning,
      fix: "add `recorded: true`, or decide before the block")
  }
}
