import CouplingAnalysis
import Primitives
import ProgressGraph

/// HW202: work that is done again, by a receiver that does not notice.
enum UnprotectedWork: Rule {
  static let guide = RuleGuide(
    code: "HW202", title: "unprotected work behind at-least-once", grade: .error,
    what: """
      A handler can run twice for one trigger, and has a `write` or `effect` that nothing deduplicates: no `key`, \
      `version`, `tx` inbox or `work` (`transactional` covers only writes). This applies to consumers that can get a \
      record again, to scans, to nodes whose call a `retry` or a resumed durable run repeats, to a `cron` trigger in \
      several instances, and to everything they call, except externals (HW204), compensations (HW404) and stream jobs \
      (HW503). A `read` that skips the step when it finds a row deduplicates too, if that row is written before or \
      with the step and cannot race (HW212). With `is`, it must skip the step in each state that the row can have \
      afterwards. So does a claim in a callee, if its refusal ends the caller's work and nothing reopens the row. A \
      `write` with `to` is exempt. So is one that sets a row without reading it, unless `once` or `at_most_once` names \
      it, or `never` has `DUP`. A block with `retry` repeats its steps when a later one fails, also in a durable node. \
      A row in memory does not deduplicate.
      """,
    onPlatform: .init(
      what: """
        Applies without `expect`, also to external nodes that accept no keys, and is reported at the trigger or \
        `Retry` that repeats the work. It includes a retried state that increments a DynamoDB item without a \
        condition, or sends a `POST` or `PATCH` without an `Idempotency-Key`. A finding that depends on a guess is a \
        warning, and is not reported for a function that only schedules, logs or alarms start. A function that can \
        run again and starts a state machine with such an effect gets one warning, unless its call has a `key`, \
        which stands for the name of the execution.
        """,
      why: """
        SQS, streams and asynchronous invocations deliver at least once, and a state's `Retry` calls again after a \
        timeout. A function that fails after its effect repeats that effect. A FIFO queue deduplicates only sends.
        """,
      fix: """
        Pass an idempotency key from the event to the service that is called, or write with a `ConditionExpression`.
        Then name the key in headway.yaml: `nodes: {FUNCTION: {do: [{effect: NAME, key: order_id}]}}`.
        """),
    why: """
      At-least-once delivery does deliver twice. A lost response looks like a lost request, so the request is sent \
      again and the customer is charged twice. Given enough traffic, this is certain to happen.
      """,
    failing: """
      name: payment
      nodes:
        web: {kind: client, do: [{call: pay, retry: 2}]}
        pay: {do: [{effect: charge}]}
      expect: {once: [charge]}
      """,
    passing: """
      name: payment
      nodes:
        web: {kind: client, do: [{call: pay, retry: 2}]}
        pay: {do: [{effect: charge, key: order_id}]}
      expect: {once: [charge]}
      """,
    fix: "give each effect a `key` from its trigger, such as `key: order_id`; a `tx` does the same for writes",
    references: [
      "Chris Richardson, Idempotent consumer: "
        + "https://microservices.io/patterns/communication-style/idempotent-consumer.html",
      "Pat Helland, Idempotence Is Not a Medical Condition: https://queue.acm.org/detail.cfm?id=2187821",
    ],
    cause: .repetition, blame: .repetition, isRefutable: true,
    anomalies: [.dup], remedies: [.key, .version, .storedRow, .transaction, .idempotent])

  static func findings(in design: Design) -> [Finding] {
    let tolerances = Tolerances(design)
    return design.graph.handlerIDs.compactMap { handler in
      let node = design.node(of: handler)
      switch node.kind {
      // An overlay says what they do, and HW204 waits for its `expect`.
      case .external where design.graph.isOnPlatform && !node.acceptsKeys: break
      // What others do with a second request is theirs: HW204 asks whether to send one. What leaves a stream job is the
      // subject of HW503.
      case .external, .client, .stream: return nil
      case .service, .function, .agent: break
      }
      if isCompensation(handler, design) { return nil }
      let ofHandler = design.repetitions[handler.index]
      let steps = design.index.steps(of: handler).filter { ofHandler != nil || design.repetitionByBlock(of: $0) != nil }
      let exposed = steps.filter { !design.isRecognised($0) && !design.index.isUnreachable($0) }
      // Earlier releases reported the effects behind `is`, so a design may have a waiver for them.
      let hasCases = steps.contains { design.graph[$0].row?.cases.isEmpty == false }
      let guarded = steps.filter { step in
        design.graph[step].verb.ownEffect != nil
          && (hasCases && design.guards[step] != nil || design.claimInCallee(before: step) != nil)
      }
      let isExempt = exposed.isEmpty
      let effects = isExempt ? guarded : exposed
      // Beside an effect that must not repeat, those that may are left out of the text.
      let untolerated = effects.filter { tolerances?.reason(toAccept: .dup, at: $0) == nil }
      let shown = untolerated.isEmpty ? effects : untolerated
      guard let first = shown.first else { return formerFinding(about: handler, design) }
      let ofBlock = design.repetitionByBlock(of: first)
      guard let repetition = ofBlock ?? ofHandler else { return nil }
      let repeated = ofBlock == nil ? "`\(node.name)`" : "a block of `\(node.name)`"
      func names(of steps: [StepID]) -> [String] {
        steps.compactMap { design.graph[$0].verb.ownEffect.map { design.graph[$0] } }
      }
      let marker = design.markerInMemory(before: first).map {
        [Finding.Related(.step($0), "a restart forgets this row, and no other instance sees it")]
      }
      return Finding(
        node.name, "\(listed(names(of: shown))) can happen twice: \(repeated) can run again, and does not deduplicate",
        at: .step(first), names: names(of: effects),
        related: shown.dropFirst().prefix(3).map { .init(.step($0), "also this step") }
          + (marker ?? []) + [design.explanation(of: repetition, of: handler)],
        // A bounded counter may be there to count the attempts.
        grade: effects.allSatisfy { design.graph[$0].isTransition && design.graph[$0].row?.isGuarded == true }
          ? .warning : nil
      ).exempt(if: isExempt)
    }
  }

  /// Up to 0.6.0, a handler had this finding although a guard keeps its caller from calling again. Its waiver must not
  /// become a finding.
  private static func formerFinding(about handler: HandlerID, _ design: Design) -> Finding? {
    let isGuarded = design.index.callers(of: handler).contains { call in
      design.claimInCallee(before: call) != nil
        || design.isMarked(call)
          && design.index.steps(of: design.graph[call].handler).contains {
            design.graph[$0].row?.cases.isEmpty == false
          }
    }
    guard isGuarded else { return nil }
    let names = design.index.steps(of: handler).compactMap { design.graph[$0].verb.ownEffect.map { design.graph[$0] } }
    return Finding(design.node(of: handler).name, "a guard protects its call", at: .handler(handler), names: names)
      .exempt(if: true)
  }

  static func findings(onPlatform imported: ImportedDesign) -> [Finding] {
    let direct = findings(in: imported.design).compactMap { finding -> Finding? in
      guard case .step(let step, _) = finding.place, let cause = finding.related.last else { return finding }
      let handler = imported.graph[step].handler
      // The note on its guessed steps remains.
      if imported.isGuess(finding.place), imported.isScheduledJob(handler) { return nil }
      var moved = imported.moving(finding, from: step, to: imported.firstMapping(of: handler) ?? cause.place)
      moved.related.removeLast()
      // A guessed effect may be named after its function, which the usual message would then name twice.
      if finding.names == [finding.subject] {
        moved.message = "`\(finding.subject)` can do its work twice: \(cause.message)"
      }
      moved.fix = "let the code pass an idempotency key, and name it as the step's `key` in headway.yaml"
      return moved
    }
    return direct + imported.repeatedStarts(besides: direct.filter { !$0.isExempt })
  }

  /// True for a handler that only takes back. HW404 is about those.
  private static func isCompensation(_ handler: HandlerID, _ design: Design) -> Bool {
    let callers = design.index.callers(of: handler)
    return !callers.isEmpty && callers.allSatisfy { design.index[$0].role == .compensating }
  }
}
