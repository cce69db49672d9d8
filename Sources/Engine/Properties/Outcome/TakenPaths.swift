import MachineContract
import Primitives
import ProgressGraph

/// Decides why a piece of work did not do a step, from the path that it took.
extension Evidence {
  /// Nil if the work is unfinished, so that the step has the state of its holder.
  func state(of step: StepID, in position: Int, item: ItemPath?) -> Gap.State? {
    let work = record(of: position, item: item)
    if work.rare.outdated.contains(step), graph[step].row?.otherwise == nil { return .superseded }
    // A transaction that is recognised as a whole names its fallback steps too.
    let isReached = catalogue.index[step].role == .forward || work.begun.contains(step)
    if isReached, work.rare.recognised.contains(step), graph[step].verb.callee == nil {
      return isKeyedByWork(step) || isRequestKeyedByWork(work) ? .superseded : .lost
    }
    if work.rare.outdated.contains(step) { return .skipped }
    guard work.isFinished else { return nil }
    let hasFailed = work.begun.contains(step) && !work.ended.contains(step)
    if let catcher = catcher(cuttingOff: step, in: work),
      catcher == step || hasFailed || !isOffPath(step, in: position, item: item)
    {
      if ledger.root(work.unit.root)?.work == position, isOutside(work.unit.handler) { return .told }
      let callees = failedCalls(at: step, in: work).flatMap { ledger.calls[$0].callees }
      if caughtOwnClaim(at: catcher, before: step, in: position, item: item)
        || callees.contains(where: hasFailedAtOwnClaim)
      {
        return .lost
      }
      return state(afterFallbackOf: catcher, in: work)
    }
    if graph[step].verb.output != nil, catalogue.hasEnded(step, in: work) {
      let hasOutbox = catalogue.index[step].transaction != nil || graph[work.unit.node].work == .transactional
      return hasOutbox ? .stuck : .lost
    }
    if case .call(let call) = graph[step].verb, call.cache != nil, work.begun.contains(step),
      failedCalls(at: step, in: work).isEmpty
    {
      return .skipped
    }
    // A rerun also does the steps that the fallback's `stop` left out.
    for stop in stops(of: work, before: step) where catalogue.index[stop].role == .fallback {
      guard let call = graph[stop].parent else { continue }
      if !hasSucceededInRecovery(call, work), state(afterFallbackOf: call, in: work) == .parked { return .parked }
    }
    if isOffPath(step, in: position, item: item) { return .skipped }
    if isRequestKeyedByWork(work), isDecidedByRecognisedTransaction(step, in: position, item: item) {
      return .superseded
    }
    return graph.isLeftBehind(step) ? .handled : .lost
  }

  /// True if the work skipped a transaction as a repeat, and the step is in it or behind a `stop` in it. The path is
  /// then that of the work that committed it, which has its own gaps.
  private func isDecidedByRecognisedTransaction(_ step: StepID, in position: Int, item: ItemPath?) -> Bool {
    let work = record(of: position, item: item)
    let names = catalogue.flow.effects(of: step, hasBegun: true).elements
    if names.contains(where: { isKeyTooCoarse(at: step, for: $0, work.unit.lineage, isSharedOnPurpose: true) }) {
      return false
    }
    let steps = catalogue.index.steps(of: work.unit.handler)
    // An earlier attempt of its own may have committed the transaction, and lost the step.
    let mayHaveCommitted = work.begun.contains(step) && !isRolledBack(step, in: position)
    if mayHaveCommitted || metOwnClaim(before: step, in: position, item: item) { return false }
    if graph[work.unit.node].work == .transactional, work.ended.isEmpty { return true }
    return steps.contains { transaction in
      guard transaction < step, graph[transaction].verb.isTransaction, work.ended.contains(transaction) else {
        return false
      }
      let inner = steps.filter { catalogue.nestings[$0.index].dropFirst().contains(transaction) }
      let decidesStep = inner.contains(step) || inner.contains { graph[$0].verb.isStop }
      return decidesStep && !inner.contains(where: work.ended.contains)
    }
  }

  /// True if a transition before the step in its transaction has passed its guard, and was never committed.
  private func isRolledBack(_ step: StepID, in position: Int) -> Bool {
    guard let transaction = catalogue.index[step].transaction else { return false }
    let work = ledger.works[position]
    return work.begun.elements.contains { write in
      guard graph.isLastingTransition(write), catalogue.index[write].transaction == transaction else { return false }
      let isSkipped = work.rare.outdated.contains(write) || work.rare.recognised.contains(write)
      return catalogue.index.precedes(write, step) && !isSkipped && !ledger.rows.hasWritten(position, at: write)
    }
  }

  /// The call or block whose `on_error` let the work go on without this step: the step itself, or one around it.
  func catcher(cuttingOff step: StepID, in work: WorkRecord) -> StepID? {
    if hasHandledFailure(at: step, in: work) { return step }
    guard catalogue.hasControlEvents else { return nil }
    // A message that was handed over before the error is on its way, unless its transaction rolled back.
    let isSent = graph[step].verb.output != nil && work.ended.contains(step)
    if isSent, catalogue.index[step].transaction.map(work.ended.contains) != false { return nil }
    let around = catalogue.nestings[step.index].compactMap(catalogue.index.block(around:)).prefix {
      $0.kind != .compensation
    }
    return around.first { $0.kind != .fallback && hasHandledFailure(at: $0.owner, in: work) }?.owner
  }

  /// True for finished work that has sent to an operator's queue because a call failed.
  func isParkedByFallback(_ position: Int) -> Bool {
    let work = ledger.works[position]
    return work.isFinished
      && catalogue.index.steps(of: work.unit.handler).contains {
        hasHandledFailure(at: $0, in: work) && state(afterFallbackOf: $0, in: work) == .parked
      }
  }

  private func hasSucceededInRecovery(_ call: StepID, _ work: WorkRecord) -> Bool {
    guard let firstRest else { return false }
    if graph[call].verb.isBlock { return !work.hasCaughtError(in: call) }
    return calls(of: work).contains { ledger.calls[$0].step == call && ledger.calls[$0].answeredAt > firstRest.step }
  }

  /// False for a call whose error ended its attempt, even if a later attempt finished without the call.
  func hasHandledFailure(at step: StepID, in work: WorkRecord) -> Bool {
    guard case .call(let call) = graph[step].verb, call.onError != .fail else { return work.hasCaughtError(in: step) }
    let begun = work.begun
    // An `on_error` map may not have caught this error. An entry that has no step for this event leaves no trace.
    var hasSilentEntry: Bool {
      graph.blocks(of: step).contains { $0.kind == .fallback && $0.steps.allSatisfy { graph[$0].when != nil } }
    }
    guard call.catches.isEmpty || hasFallenBack(from: step, begun) || hasSilentEntry
    else { return false }
    // A poisoned call fails before it is made.
    let hasAnswer = work.rare.decisions.contains { $0.choose == step }
    return !failedCalls(at: step, in: work).isEmpty || work.hasCaughtError(in: step) && !hasAnswer
  }

  /// A fallback that only logs or stops leaves no trace of the failure. One that sends to an owner's queue parks it.
  private func state(afterFallbackOf call: StepID, in work: WorkRecord) -> Gap.State {
    let steps = catalogue.index.steps(of: work.unit.handler).filter { step in
      guard work.begun.contains(step),
        let inner = catalogue.nestings[step.index].first(where: { graph[$0].parent == call })
      else { return false }
      let kind = catalogue.index.block(around: inner)?.kind
      return kind == .fallback || kind == .compensation
    }
    let applied = work.effects.map { ledger.effects[$0] }.filter {
      $0.identity.items.agrees(with: work.unit.items.positions)
    }
    let own = applied.map { catalogue.step(in: work, applying: $0) }.filter(steps.contains)
    let queues = own.compactMap { graph[$0].verb.output }
    if queues.contains(where: catalogue.isOperatorQueue) { return .parked }
    let below = calls(of: work).filter { steps.contains(ledger.calls[$0].step) }.flatMap(effects(belowCall:))
    return own.isEmpty && below.isEmpty && !(work.rare.recognised + work.rare.outdated).contains(where: steps.contains)
      ? .ignored : .handled
  }

  private func hasFallenBack(from step: StepID, _ begun: IdentifierSet<StepID>) -> Bool {
    guard case .steps(let steps) = graph[step].verb.onError else { return false }
    return steps.contains { catalogue.hasBegun($0, begun) }
  }

  /// True for a client or an external system, whose own failures the design cannot fix.
  func isOutside(_ handler: HandlerID) -> Bool { [.client, .external].contains(graph[graph[handler].node].kind) }

  /// Each `stop` on the way to the step that the work has come to. One in another branch is not on the way.
  func stops(of work: WorkRecord, before step: StepID) -> [StepID] {
    catalogue.index.steps(of: work.unit.handler).filter {
      $0 < step && graph[$0].verb.isStop && work.begun.contains($0) && !catalogue.index.areAlternatives($0, step)
    }
  }

  /// True if the work took another branch, or stopped before the step, and not because of its own claim.
  func isOffPath(_ step: StepID, in position: Int, item: ItemPath? = nil) -> Bool {
    let work = record(of: position, item: item)
    var isPassedOver = !stops(of: work, before: step).isEmpty
    for inner in catalogue.nestings[step.index] {
      guard let parent = graph[inner].parent else { continue }
      guard let branch = catalogue.index[inner].branch else {
        // Steps of a fallback that ran are on the path, and the error of a block around them can cut them off.
        if work.begun.contains(inner), catalogue.catchingBlock(around: step, in: work) != nil { continue }
        if catalogue.index[inner].role != .forward, !hasLeftFallback(at: inner, in: position, item: item) {
          return true
        }
        continue
      }
      if graph[parent].writesRow {
        if !work.rare.outdated.contains(parent) { return true }
      } else if work.rare.forks.contains(where: { $0.branch.step == parent && $0.branch.option != branch })
        || decisions(at: parent, before: step, in: work).contains(where: { $0.option != branch })
      {
        isPassedOver = true
      }
    }
    return isPassedOver && !metOwnClaim(before: step, in: position, item: item)
  }

  /// The decisions that can have led the work past the step. Attempts can overlap, so any may be that of the one that
  /// finished. But an error that cut the step off followed the last, and unfinished work goes by its last one.
  private func decisions(at decider: StepID, before step: StepID, in work: WorkRecord) -> [Decision] {
    let all = work.rare.decisions.filter { $0.choose == decider }
    guard all.count > 1, catalogue.hasControlEvents else { return all }
    let isLastKnown =
      work.isFinished ? catcher(cuttingOff: step, in: work) != nil : graph[decider].verb.iterations == nil
    return isLastKnown ? all.grouped(by: \.strand).compactMap(\.last) : all
  }

  /// True if an attempt began the `on_error` around this step, and its own claim then let the call succeed.
  func hasLeftFallback(at step: StepID, in position: Int, item: ItemPath?) -> Bool {
    catalogue.hasRows && catalogue.index[step].role != .forward
      && catalogue.nestings[step.index].contains { inner in
        guard catalogue.index[inner].role == .fallback, let call = graph[inner].parent else { return false }
        let work = record(of: position, item: item)
        return hasFallenBack(from: call, work.begun) && failedCalls(at: call, in: work).isEmpty
          && !work.hasCaughtError(in: call) && metOwnClaim(before: inner, in: position, item: item)
      }
  }

  private func failedCalls(at step: StepID, in work: WorkRecord) -> [Int] {
    calls(of: work).filter { ledger.calls[$0].step == step && ledger.calls[$0].hasFailed }
  }
}
