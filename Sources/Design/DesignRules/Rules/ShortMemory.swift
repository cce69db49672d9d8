import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW208: a receiver that knows every key, for a while.
enum ShortMemory: Rule {
  static let guide = RuleGuide(
    code: "HW208", title: "deduplication window shorter than the redrive horizon", grade: .warning,
    what: """
      A `dedup_window` ends while the work can still be repeated, by a redelivery, a retry or a redrive from a \
      dead-letter queue. This is an error if even the first redelivery is too late, or if each restart reads the \
      topic from its first record. A durable node also has a window \
      for the ids of its starts, which matters if it has effects without a `key`. The `expires` of a row is such a \
      window too, if only that row keeps an effect from being repeated.
      """,
    why: """
      Idempotency keys are costly to store, so they expire: Stripe may prune them after a day, and Amazon SQS after \
      five minutes. Every test passes within the window. Duplicates appear after a long outage, such as when a \
      weekend's dead letters are redriven on Monday.
      """,
    failing: """
      name: payouts
      channels: {payouts: {kind: queue, lease: 10m, retention: 4d, dlq: true, redrive: treasury}}
      nodes:
        web: {kind: client, do: [{send: payouts}]}
        bank: {trigger: payouts, dedup_window: 5m, do: [{effect: payout, key: payout_id}]}
      expect: {once: [payout]}
      """,
    passing: """
      name: payouts
      channels: {payouts: {kind: queue, lease: 10m, retention: 4d, dlq: true, redrive: treasury}}
      nodes:
        web: {kind: client, do: [{send: payouts}]}
        bank: {trigger: payouts, dedup_window: 5d, do: [{effect: payout, key: payout_id}]}
      expect: {once: [payout]}
      """,
    fix: "keep keys for longer than work can be repeated, or check the status of old work before repeating it",
    references: [
      "Stripe documentation, Idempotent requests: https://docs.stripe.com/api/idempotent_requests",
      "Amazon SQS, Exactly-once processing: "
        + "https://docs.aws.amazon.com/AWSSimpleQueueService/latest/SQSDeveloperGuide/"
        + "FIFO-queues-exactly-once-processing.html",
    ],
    cause: .forgottenKey,
    anomalies: [.dup], remedies: [.dedupWindow, .expiry, .key])

  static func findings(in design: Design) -> [Finding] {
    shortWindows(in: design) + design.graph.rows.indices.compactMap { expiringMarker($0, design) }
  }

  private static func expiringMarker(_ row: Int, _ design: Design) -> Finding? {
    let graph = design.graph
    guard let expires = graph.rows[row].expires else { return nil }
    let exposed = graph.stepIDs.filter { step in
      design.guards.expiringRow(guarding: step) == row && design.protection(of: step) == .rowGuard
        && design.coupling.redrive.outlasts(row: row, at: graph[step].handler)
    }
    guard let first = exposed.first(where: { !effects(repeatedBy: $0, design).isEmpty }) else { return nil }
    let handler = graph[first].handler
    let repetition = design.repetitions[handler.index]
    let name = graph[graph.rows[row].name]
    let node = design.node(of: handler).name
    return Finding(
      node,
      "`\(name)` expires after \(expires.words), but the work of `\(node)` can be retried "
        + latest(of: handler, after: expires, design),
      at: .path(["rows", name, "expires"]), names: [name] + exposed.flatMap { effects(repeatedBy: $0, design) },
      related: [.init(.step(first), "only that row keeps this step from being repeated")]
        + (repetition.map { [design.explanation(of: $0, of: handler)] } ?? []),
      grade: isTooLateAtOnce(repetition, expires, graph) || isReread(handler, after: expires, design) ? .error : nil,
      fix: "make `expires` longer than work can be repeated, or give the step a `key`")
  }

  /// The effects that happen twice if the step does.
  private static func effects(repeatedBy step: StepID, _ design: Design) -> [String] {
    let graph = design.graph
    guard let callee = graph[step].verb.callee else {
      return graph[step].writesRow ? [] : [graph[step].effect].compactMap { $0.map { graph[$0] } }
    }
    if graph[callee].steps.isEmpty { return [design.node(of: callee).name] }
    return design.index.steps(of: callee).filter { !design.isRecognised($0) }.compactMap(design.effectName)
  }

  private static func shortWindows(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.nodeIDs.compactMap { id in
      guard let window = graph[id].dedupWindow,
        let handler = graph[id].handlers.first(where: { design.coupling.redrive.outlastsMemory(of: $0) })
      else { return graph[id].handlers.lazy.compactMap { secondRun(of: $0, design) }.first }
      let repetition = design.repetitions[handler.index]
      return Finding(
        graph[id].name,
        "`\(graph[id].name)` remembers keys for \(window.words), but its work can be retried "
          + latest(of: handler, after: window, design),
        at: .node(id, key: "dedup_window"),
        names: design.index.steps(of: handler).compactMap { design.effectName(of: $0) },
        related: repetition.map { [design.explanation(of: $0, of: handler)] } ?? [],
        grade: isTooLateAtOnce(repetition, window, graph) || isReread(handler, after: window, design) ? .error : nil)
    }
  }

  private static func secondRun(of handler: HandlerID, _ design: Design) -> Finding? {
    let graph = design.graph
    let effects = design.effectsKnownByID(in: handler).compactMap(design.effectName)
    guard design.coupling.redrive.outlastsStartMemory(of: handler), !effects.isEmpty,
      let repetition = design.repetitions[handler.index]
    else { return nil }
    // The engine's own start always joins its run.
    if case .retry(let step) = repetition, case .call(let call) = graph[step].verb, call.isReliable { return nil }
    let name = design.node(of: handler).name
    return Finding(
      name, "a retried request starts a second run of `\(name)`, which repeats \(listed(effects))",
      at: .node(graph[handler].node, key: "dedup_window"), names: effects,
      related: [design.explanation(of: repetition, of: handler)],
      fix: "give each effect a `key`, or let the engine remember ids for longer (`dedup_window`)")
  }

  private static func latest(of handler: HandlerID, after window: SimDuration, _ design: Design) -> String {
    guard let horizon = design.coupling.redrive[handler] else { return "at any later time" }
    return horizon > window ? "up to \(horizon.words) later" : "after a restart"
  }

  /// Any later deploy then repeats the work, however short. A search tries no fault after a run has come to rest.
  private static func isReread(_ handler: HandlerID, after window: SimDuration, _ design: Design) -> Bool {
    let graph = design.graph
    let readers = graph.handlerIDs.filter { id in
      graph[id].readers.contains { $0.rereadsAll && graph[$0.channel].retention ?? .forever > window }
    }
    return !readers.isEmpty && design.index.handlers(below: readers.map(\.index)).contains(handler)
  }

  /// The first delivery after a crash comes when the lease has ended.
  private static func isTooLateAtOnce(_ repetition: Repetition?, _ window: SimDuration, _ graph: Graph) -> Bool {
    guard case .delivery(let channel)? = repetition else { return false }
    return graph[channel].lease.finite.map { $0 >= window } ?? false
  }
}
