import Primitives
import ProgressGraph

/// HW503: a stream job rewinds, and what it sent does not.
enum EffectOutsideCheckpoint: Rule {
  static let guide = RuleGuide(
    code: "HW503", title: "stream side effect outside the checkpoint", grade: .error,
    what: """
      A stream job has a `call`, an `effect`, or a `send` outside a `tx`, with no `key`. With `state: kept`, a `write` \
      counts too, unless a `version`, a `tx` or `work` deduplicates the record, or it only sets a row. A marker in \
      the job's state protects later steps only with `state: kept`, because a checkpoint takes it back.
      """,
    why: """
      "Exactly once" covers the job's own state and its input offsets, because one checkpoint stores both. After a \
      crash the job restores the last checkpoint and reads its input again, so it repeats every call since then.
      """,
    failing: """
      name: fraud
      channels: {payments: {kind: topic, dlq: true, redrive: fraud}}
      nodes:
        shop: {kind: client, do: [{publish: payments}]}
        detector: {kind: stream, trigger: payments, do: [{write: window}, {effect: card_blocked}]}
      expect: {once: [card_blocked]}
      """,
    passing: """
      name: fraud
      channels: {payments: {kind: topic, dlq: true, redrive: fraud}, blocks: {kind: topic, dlq: true, redrive: cards}}
      nodes:
        shop: {kind: client, do: [{publish: payments}]}
        detector: {kind: stream, trigger: payments, do: [{write: window}, {publish: blocks}]}
        cards: {trigger: blocks, do: [{effect: card_blocked, key: payment_id}]}
      expect: {once: [card_blocked]}
      """,
    fix: "publish the decision to a topic, which the checkpoint covers, and let an idempotent consumer act on it",
    references: [
      "Apache Flink documentation, Fault tolerance: "
        + "https://nightlies.apache.org/flink/flink-docs-stable/docs/learn-flink/fault_tolerance/"
    ],
    cause: .repetition, blame: .replay, isRefutable: true,
    anomalies: [.dup, .state], remedies: [.key, .exactlyOnce])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.stepIDs.compactMap { step in
      let node = design.node(of: step)
      guard node.kind == .stream, let target = target(of: step, design) else { return nil }
      if graph[step].isTransition { return repeatedCount(step, of: target, design) }
      let keyed = "give it a `key`: without `exactly_once` a topic also receives duplicates"
      let rewound = "restore the state from the checkpoint (`\(rewindingSetting(of: node))`), or add a `version`"
      return Finding(
        node.name,
        "a job that restarts from its checkpoint repeats `\(target)`, and nothing deduplicates it",
        at: .step(step), names: [target],
        fix: design.isWrite(step) ? rewound : node.guarantee == .exactlyOnce ? nil : keyed
      ).predicting([.dup])
    }
  }

  private static func rewindingSetting(of job: Node) -> String {
    job.guarantee == .exactlyOnce ? "state: rewound" : "guarantee: exactly_once"
  }

  private static func repeatedCount(_ step: StepID, of row: String, _ design: Design) -> Finding {
    let setting = rewindingSetting(of: design.node(of: step))
    return Finding(
      design.node(of: step).name, "a job that restarts keeps `\(row)`, and counts its latest records again",
      at: .step(step), names: [row],
      // A bounded counter may be there to count the attempts.
      grade: design.graph[step].row?.isGuarded == true ? .warning : nil,
      fix: "commit the state with the offsets (`\(setting)`), and drop repeats with `work: idempotent`"
    ).predicting([.state])
  }

  private static func target(of step: StepID, _ design: Design) -> String? {
    let graph = design.graph
    let verb = graph[step].verb
    guard !design.isMarked(step), !graph.usesMemory(step), !design.onlySetsRow(step) else { return nil }
    if case .write(let name, _, nil) = verb {
      let isCovered = !design.protection(of: step).isDisjoint(with: [.checkpoint, .inbox, .key])
      return isCovered || design.node(of: step).work != .none ? nil : graph[name]
    }
    // A key that is new in each attempt has its own rule.
    guard verb.key == nil else { return nil }
    if case .call(let call) = verb { return graph[call.target].name }
    if case .effect(let name, _) = verb { return graph[name] }
    if case .send(let send) = verb, design.index[step].transaction == nil { return graph[send.channel].name }
    return nil
  }
}
