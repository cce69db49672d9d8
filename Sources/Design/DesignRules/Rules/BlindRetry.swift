import Primitives
import ProgressGraph

/// HW204: asking a third party again that cannot know that it is the second time.
enum BlindRetry: Rule {
  static let guide = RuleGuide(
    code: "HW204", title: "blind retry to a third party", grade: .error,
    what: """
      A call to an external node with `idempotency: false` can be repeated, by its `retry` or because its caller runs \
      again, without a status check or a row that skips the call. The node has no steps, or one that nothing \
      deduplicates. A status check is an earlier `read` without `row`, named after the called node or its effect. It \
      must run before every attempt, so it does not count if the call has `retry` or a journal replays the `read`. A \
      block with `retry` repeats the call too, and must contain the `read`.
      """,
    why: """
      After a timeout, the caller cannot know whether the request succeeded. Without an idempotency key the provider \
      treats the retry as a new order, and you have to ask for a refund.
      """,
    failing: """
      name: bank
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{call: bank, timeout: 500ms, retry: 2}]}
        bank: {kind: external, do: [{effect: charge}]}
      expect: {once: [charge]}
      """,
    passing: """
      name: bank
      nodes:
        web: {kind: client, do: [{call: shop}]}
        shop: {do: [{call: bank, timeout: 500ms, retry: 2, key: order_id}]}
        bank: {kind: external, idempotency: true, do: [{effect: charge}]}
      expect: {once: [charge]}
      """,
    fix: "send a key if the provider accepts one (`idempotency: true`); else `read` the status first, with `retry: 0`",
    references: [
      "AWS Builders' Library, Making retries safe with idempotent APIs: "
        + "https://aws.amazon.com/builders-library/making-retries-safe-with-idempotent-APIs/"
    ],
    cause: .repetition, blame: .repetition, isRefutable: true,
    anomalies: [.dup], remedies: [.providerKeys, .fewerRetries])

  static func findings(in design: Design) -> [Finding] {
    let graph = design.graph
    return graph.stepIDs.compactMap { step in
      guard case .call(let call) = graph[step].verb, hasEffectPerRequest(call, design) else { return nil }
      let handler = graph[step].handler
      let target = graph[call.target].name
      let cause: Finding.Related
      if design.isRetried(step) {
        cause = .init(.step(step, key: "retry"), "retried after \(design.causeOfRetry(step)), outcome unknown")
      } else if let repetition = design.repetitionByBlock(of: step), !isLookedUp(call, before: step, design) {
        cause = design.explanation(of: repetition, of: handler)
      } else if let repetition = design.repetitions[handler.index], !design.isMarked(step),
        !isLookedUp(call, before: step, design)
      {
        cause = design.explanation(of: repetition, of: handler)
      } else {
        return nil
      }
      return Finding(
        target, "`\(target)` accepts no idempotency key, so a retry repeats its work", at: .step(step),
        names: [design.node(of: handler).name] + effects(of: call, design), related: [cause])
    }
  }

  /// True where each run first asks what the one before it has come to: the weather would be no answer to that.
  private static func isLookedUp(_ call: Call, before step: StepID, _ design: Design) -> Bool {
    let graph = design.graph
    // A run that goes on from its journal is told once more what it read before the first attempt.
    let block = graph.blocks(repeating: step).first
    guard design.node(of: step).work != .durable || block != nil else { return false }
    let subjects = [graph[call.target].name] + effects(of: call, design)
    return design.index.steps(of: graph[step].handler).prefix { $0 < step }.contains { earlier in
      // A row knows only what this node has written.
      guard case .read(let name, _, _) = graph[earlier].verb, graph[earlier].row == nil else { return false }
      let isInEveryAttempt = block.map(graph.bodies(around: earlier).contains) ?? true
      return isInEveryAttempt && subjects.contains(graph[name]) && design.canBothRun(earlier, step)
    }
  }

  /// True for a third party that does something on each request. One without steps is a single effect.
  private static func hasEffectPerRequest(_ call: Call, _ design: Design) -> Bool {
    let target = design.graph[call.target]
    guard target.kind == .external, !target.acceptsKeys else { return false }
    return design.graph[call.handler].steps.isEmpty
      || design.index.steps(of: call.handler).contains { !design.isRecognised($0) }
  }

  private static func effects(of call: Call, _ design: Design) -> [String] {
    design.index.steps(of: call.handler).compactMap { design.effectName(of: $0) }
  }
}
