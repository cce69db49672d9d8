import Primitives
import ProgressGraph
import Results
import Spans

/// Holds one attempt against the counts, the order and the time limits of its handler (HW601, HW603 to HW605).
struct AttemptCheck {
  let attempt: Attempt
  let node: NodeID
  let design: ObservedDesign
  let tally: Tally
  /// Two libraries may each show the same deviation.
  private var reported: [(Deviation, Certainty)] = []

  static func run(on attempt: Attempt, of node: NodeID, _ design: ObservedDesign, _ tally: Tally) {
    var check = Self(attempt: attempt, node: node, design: design, tally: tally)
    check.run()
  }

  private mutating func run() {
    for tries in attempt.triesByStep where !tries[0].isRequest {
      checkTimeouts(tries)
      // The steps of a batch repeat for each of its messages.
      guard !attempt.isBatch else { continue }
      checkKeys(tries)
      guard tries.count > 1, tries[0].span.role.isDatabase else {
        checkCounts(tries)
        continue
      }
      // One step is often several statements, such as an INSERT and an UPDATE.
      for verb in Set(tries.map(\.span.route)).sorted().prefix(16) {
        checkCounts(tries.filter { $0.span.route == verb })
      }
    }
    if attempt.handler != nil, !attempt.isBatch, attempt.triesByStep.count > 1 { checkOrder() }
    if !attempt.isBatch { checkTransaction() }
    // A batch, and a client that generates load, run their steps many times in one span.
    if attempt.handler != nil, !attempt.isBatch, design.graph[node].kind != .client {
      if design.hasDeadlines { checkDeadlines() }
      if design.hasArms { checkArms() }
    }
    if attempt.isDelivery { checkAcknowledgement() }
    if attempt.isTimed { checkLength() }
  }

  private var isDurable: Bool { design.graph[node].work == .durable }

  private mutating func addOnce(
    _ deviation: Deviation, _ operations: [Operation], doubt: Certainty = [], seen: Int = 0, allowed: Int = 0
  ) {
    let certainty = operations.reduce(doubt) { $0.union($1.certainty) }
    guard !reported.contains(where: { $0 == (deviation, certainty) }) else { return }
    reported.append((deviation, certainty))
    add(deviation, operations, doubt: doubt, seen: seen, allowed: allowed)
  }

  private func add(
    _ deviation: Deviation, _ operations: [Operation], doubt: Certainty = [], seen: Int = 0, allowed: Int = 0
  ) {
    let certainty = operations.reduce(doubt.union([attempt.certainty, attempt.root.certainty])) {
      $0.union($1.certainty)
    }
    tally.add(deviation, certainty, at: (operations.last?.span ?? attempt.span).place, seen: seen, allowed: allowed)
  }

  /// Only counts, and never pairs a retry with its failure: a missing span could join two chains of retries.
  private mutating func checkCounts(_ all: [Operation]) {
    guard all.count > 1 || all[0].callees.count > 1 else { return }
    let tries = all.filter { !$0.isGuessed }
    guard let steps = tries.first?.steps, steps.allSatisfy({ design.graph[$0].isRecorded }) else { return }
    let executions = steps.reduce(0) { $0 + design[$1].executions }
    var (successes, failures) = (0, 0)
    var successfulTries: [UInt64: UInt64] = [:]
    for operation in tries {
      // A library or a proxy that retries by itself shows several server spans below one client span.
      let servers = operation.isCall ? operation.callees.count { hasFailed($0.attempt) } : 0
      failures += operation.hasSucceeded ? min(servers, max(0, operation.callees.count - 1)) : max(1, servers)
      guard operation.hasSucceeded else { continue }
      // A call succeeds even if its activity has timed out, so a later try of that activity is a retry.
      let isRetry = operation.activity.map { successfulTries[$0.id, default: $0.span] != $0.span } ?? false
      if let activity = operation.activity, !isRetry { successfulTries[activity.id] = activity.span }
      if isRetry { failures += 1 } else { successes += 1 }
    }
    // Without spans for its activities, the retries of an engine look like repeats. So do those of a block.
    let isInRetriedBlock = steps.contains { design[$0].passes != 1 }
    if isDurable && tries[0].activity == nil || isInRetriedBlock, successes > executions {
      (failures, successes) = (failures + successes - executions, executions)
    }
    // A client that repeats its steps in one span generates load.
    let isLoad = design.graph[node].kind == .client
    if successes > executions, !isLoad, let doubt = doubt(aboutRepeats: tries, beyond: executions) {
      addOnce(.tooOften(steps[0]), tries, doubt: doubt, seen: successes, allowed: executions)
    }
    var allowed = 0
    for step in steps {
      guard case .times(let retries) = design.graph.retry(of: step), let passes = design[step].passes else { return }
      allowed += Int(min(Double(design[step].executions * (retries + 1)) * Double(passes), 1e12))
    }
    let attempts = failures + min(successes, executions)
    if attempts > allowed { addOnce(.tooManyAttempts(steps[0]), tries, seen: attempts, allowed: allowed) }
  }

  /// Nil if the handler only retried a transaction that was rolled back, as after a deadlock.
  private func doubt(aboutRepeats tries: [Operation], beyond executions: Int) -> Certainty? {
    let step = tries[0].steps[0]
    guard tries[0].span.role.isDatabase, design.isTransactional(step) else {
      return tries[0].span.role == .read ? .guessed : .certain
    }
    let ends = tries.filter(\.hasSucceeded).map(attempt.transactionEnd)
    let committed = ends.count { $0?.span.role == .commit && $0?.hasSucceeded == true }
    let unknown = min(ends.count { $0 == nil }, attempt.passes(throughTransactionOf: step, design))
    guard committed + unknown > executions else { return nil }
    return tries[0].span.role == .read ? .guessed : .refutable
  }

  /// A durable callee resumes by itself after a failure.
  private func hasFailed(_ callee: Attempt) -> Bool {
    (callee.result == .failed || callee.result == .timedOut) && callee.node.map { design.graph[$0].work } != .durable
  }

  private func checkKeys(_ tries: [Operation]) {
    let step = tries[0].steps[0]
    guard tries[0].steps.count == 1, design[step].executions == 1, let field = design[step].keyField,
      let key = design.graph[step].verb.identity, !design.graph.isFresh(key)
    else { return }
    var failed: Operation?
    for operation in tries where operation.span.fields[field] != 0 {
      if let failed, failed.span.fields[field] != operation.span.fields[field] {
        return add(.changedKey(step), [failed, operation])
      }
      if !operation.hasSucceeded { failed = operation }
    }
  }

  private func checkTimeouts(_ tries: [Operation]) {
    var (shortest, longest, withRetries) = (SimDuration.forever, SimDuration.zero, SimDuration.zero)
    for step in tries[0].steps {
      guard case .call(let call) = design.graph[step].verb, call.isAwaited, !call.isReliable else { return }
      (shortest, longest) = (min(shortest, call.timeout), max(longest, call.timeout))
      // A deadline or a second start can interrupt the call at any time.
      if design.graph.deadlineOwner(of: step) != nil || design.graph[node].busy == .replace { shortest = .zero }
      guard tries[0].span.flags.contains(.coversRetries) else { continue }
      guard case .times(let retries) = design.graph.retry(of: step), retries < 100 else {
        withRetries = .forever
        continue
      }
      let waits = design.graph.backoff(of: step).total(ofRetries: retries)
      withRetries = max(withRetries, call.timeout * Int64(retries + 1) + waits)
    }
    // The engine times an activity, and does not interrupt its calls.
    for operation in tries where operation.activity == nil && attempt.span.role != .activity {
      let (length, step) = (SimDuration(nanoseconds: operation.span.duration), operation.steps[0])
      let seen = Int(length.microseconds)
      if length > Self.withSlack(max(longest, withRetries)) {
        add(.lateTimeout(step), [operation], seen: seen, allowed: Int(longest.microseconds))
      } else if operation.span.result == .timedOut, length > .zero, Self.withSlack(length) < shortest {
        add(.earlyTimeout(step), [operation], seen: seen, allowed: Int(shortest.microseconds))
      }
    }
  }

  /// The operations of this node that can stand for only one step.
  private var unambiguousTries: [[Operation]] {
    attempt.triesByStep.filter { $0[0].steps.count == 1 && !$0[0].isRequest }
  }

  private func runsOnce(_ step: StepID) -> Bool {
    design[step].executions == 1 && design.graph.blocks(repeating: step).isEmpty && !design.graph.isOutsideJournal(step)
  }

  /// The first span is no earlier than the start of its block, so a missing span can only hide a late step.
  private mutating func checkDeadlines() {
    let graph = design.graph
    let all = unambiguousTries.filter { tries in
      isAwaited(tries[0].steps[0])
        && !graph.bodies(around: tries[0].steps[0]).contains(where: graph.outlivesInterruption)
    }
    func owners(_ tries: [Operation]) -> [StepID] { tries[0].steps + graph.bodies(around: tries[0].steps[0]) }
    for owner in eachOnce(all.flatMap(owners)) where runsOnce(owner) {
      guard let limit = graph[owner].within else { continue }
      // An engine does not interrupt an activity that is in progress.
      let operations = all.filter { owners($0).contains(owner) }.joined().filter {
        $0.span.start > 0 && $0.activity == nil && attempt.span.role != .activity && !$0.isGuessed
      }
      func lastActive(_ operation: Operation) -> UInt64 { operation.isCall ? operation.span.end : operation.span.start }
      for local in operations.grouped(by: \.span.instance) {
        guard let start = local.map(\.span.start).min(), let last = local.max(by: { lastActive($0) < lastActive($1) })
        else { continue }
        let length = SimDuration(nanoseconds: max(start, lastActive(last)) - start)
        guard length > Self.withSlack(limit) else { continue }
        addOnce(
          .pastDeadline(last.steps[0], of: owner), [last], seen: Int(length.microseconds),
          allowed: Int(limit.microseconds))
      }
    }
  }

  private mutating func checkArms() {
    let graph = design.graph
    var taken: [(arm: Block, operation: Operation)] = []
    for operation in unambiguousTries.map({ $0[0] }) {
      for arm in graph.blocks(around: operation.steps[0])
      where arm.kind != .compensation && !graph[arm.owner].verb.arms.isEmpty && runsOnce(arm.owner) {
        if let other = taken.first(where: { $0.arm.owner == arm.owner && $0.arm != arm })?.operation {
          addOnce(.twoAnswers(operation.steps[0], and: other.steps[0]), [other, operation])
        }
        taken.append((arm, operation))
      }
    }
  }

  /// A timer fires late, and a span also covers connecting and decoding.
  private static func withSlack(_ limit: SimDuration) -> SimDuration {
    limit + .microseconds(limit.microseconds / 10) + .milliseconds(100)
  }

  private mutating func checkOrder() {
    guard design.graph[node].kind != .client else { return }
    for second in attempt.triesByStep where second[0].steps.count == 1 && !second[0].isRequest {
      guard let done = second.first(where: \.hasSucceeded) else { continue }
      for first in attempt.triesByStep where first[0].steps.count == 1 && !first[0].isRequest {
        // A try that its engine has given up may come at any time, and so may a further statement on a table.
        let mayRecur = isDurable || first[0].span.role.isDatabase || design[first[0].steps[0]].passes != 1
        guard let begun = mayRecur ? first.first : first.last, isOver(done.span, before: begun.span),
          design.expectsOrder(begun.steps[0], done.steps[0])
        else { continue }
        let doubt: Certainty = mayRecur ? .refutable : []
        addOnce(.wrongOrder(done.steps[0], before: begun.steps[0]), [begun, done], doubt: doubt)
      }
    }
  }

  /// Times compare only within one instance.
  private func isOver(_ first: SpanRecord, before second: SpanRecord) -> Bool {
    first.instance == second.instance && first.start > 0 && first.start < second.start && first.end <= second.start
  }

  private func checkTransaction() {
    guard let commit = attempt.operations.first(where: { $0.span.role == .commit }) else { return }
    for send in attempt.operations where send.span.role == .send && send.hasSucceeded && send.steps.count == 1 {
      let step = send.steps[0]
      guard let transaction = design.index[step].transaction, isOver(send.span, before: commit.span) else { continue }
      // With several commits in an attempt, that of the send's own transaction may be missing.
      let isOnlyCommit = design.index.steps(of: design.graph[step].handler).allSatisfy { other in
        design.graph[other].verb.ownEffect == nil || design.index[other].transaction == transaction
      }
      let doubt: Certainty = isOnlyCommit && design[step].executions == 1 ? [] : .refutable
      tally.add(.earlySend(step), attempt.certainty.union(send.certainty).union(doubt), at: send.span.place)
    }
  }

  private func checkAcknowledgement() {
    // A durable node acknowledges once the start is in its journal.
    guard design.graph[node].acknowledgement == .after, !isDurable, !attempt.isBatch,
      design.graph[node].kind != .stream,
      let time = attempt.operations.first(where: { $0.span.role == .ack })?.span.end
        ?? (attempt.span.flags.contains(.endsWithAck) && attempt.result == .succeeded ? attempt.span.end : nil)
    else { return }
    // Some clocks have a resolution of a millisecond.
    let deadline = time &+ 2_000_000
    if attempt.workEnd > deadline, design.stepsOfNode[node.index].allSatisfy(isAwaited) {
      return tally.add(.earlyAck(node), attempt.certainty, at: attempt.span.place)
    }
    let later = attempt.operations.filter { operation in
      operation.span.end > deadline && operation.span.instance == attempt.span.instance
        && !operation.isRequest && !operation.steps.isEmpty && operation.steps.allSatisfy(isAwaited)
    }
    if let work = later.first(where: \.certainty.isEmpty) ?? later.first { add(.earlyAck(node), [work]) }
  }

  private func isAwaited(_ step: StepID) -> Bool {
    if case .call(let call) = design.graph[step].verb, !call.isAwaited { return false }
    return !design.graph.isLeftBehind(step) && (design.graph[step].verb.output == nil || !design.isTransactional(step))
  }

  private func checkLength() {
    let length = SimDuration(nanoseconds: attempt.ownEnd - attempt.span.start)
    let seen = Int(length.microseconds)
    guard !isDurable else { return }
    if let limit = design.graph[node].maxRuntime, length > Self.withSlack(limit) {
      add(.ranTooLong(node), [], seen: seen, allowed: Int(limit.microseconds))
    }
    if let channel = attempt.channel, design.graph[node].acknowledgement == .after, length > design.graph[channel].hold
    {
      add(.heldTooLong(node, channel), [], seen: seen, allowed: Int(design.graph[channel].hold.microseconds))
    }
  }
}
