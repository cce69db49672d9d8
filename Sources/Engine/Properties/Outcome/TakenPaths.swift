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
      if meetsOwnClaim(at: catcher, in: position, of: position, item: item) { return .lost }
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
    for stop in catalogue.index.steps(of: work.unit.handler)
    where stop < step && catalogue.index[stop].role == .fallback {
      guard graph[stop].verb.isStop, work.begun.contains(stop), let call = graph[stop].parent else { continue }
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
    if mayHaveCommitted || steps.contains(where: { meetsOwnClaim(at: $0, in: position, of: position) }) {
      return false
    }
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
      return catalogue.index.precedes(write, step) && !isSkipped && !ledger.rows.has(position, write, .wrote)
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
  private func hasHandledFailure(at step: StepID, in work: WorkRecord) -> Bool {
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
    return !failedCalls(at: step, in: work).isEmpty || facts.neverHeals && begun.contains(step) && !hasAnswer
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

  /// True if the work took another branch, or stopped before the step, and not because of a misleading row.
  ///
  /// - Parameter isMisleading: for a test of a row, whether it misleads in another way than by the work's own claim.
  func isOffPath(
    _ step: StepID, in position: Int, item: ItemPath? = nil, unless isMisleading: (StepID) -> Bool = { _ in false }
  ) -> Bool {
    let work = record(of: position, item: item)
    func isOwnClaim(_ test: StepID) -> Bool { meetsOwnClaim(at: test, in: position, of: position, item: item) }
    let isDeclined = catalogue.nestings[step.index].contains { inner in
      guard let parent = graph[inner].parent else { return false }
      guard let branch = catalogue.index[inner].branch else {
        // Steps of a fallback that ran are on the path, and the error of a block around them can cut them off.
        if work.begun.contains(inner), catalogue.catchingBlock(around: step, in: work) != nil { return false }
        return catalogue.index[inner].role != .forward && !hasLeftFallback(at: inner, in: position, item: item)
      }
      if graph[parent].writesRow { return !work.rare.outdated.contains(parent) }
      guard graph[parent].readsRow else {
        return decisions(at: parent, before: step, in: work).contains { decision in
          guard decision.option != branch else { return false }
          guard graph[parent].verb.callee != nil, catalogue.canFollowClaim(arm: branch, of: parent) else { return true }
          return catalogue.canFollowClaim(arm: decision.option, of: parent)
            || !isOwnClaim(parent) && !isMisleading(parent)
        }
      }
      let branches = graph[parent].row?.branches.indices ?? 0..<0
      return branches.contains { other in
        other != branch && hasTaken(branch: other, at: parent, in: position, item: item)
          && (other == 1 || !isOwnClaim(parent)) && !isMisleading(parent)
      }
    }
    return isDeclined
      || catalogue.index.steps(of: work.unit.handler).contains { stop in
        guard stop < step, graph[stop].verb.isStop, work.begun.contains(stop) else { return false }
        return !catalogue.nestings[stop.index].contains { inner in
          guard let test = graph[inner].parent, catalogue.index.block(around: inner)?.kind != .body else {
            return false
          }
          if let arm = catalogue.index[inner].branch, catalogue.canFollowClaim(arm: arm, of: test) { return false }
          if graph[test].row?.missing.contains(inner) != true, isOwnClaim(test) { return true }
          // A test around both the `stop` and the step has not decided between them.
          return isMisleading(test) && !graph.blocks(around: step).contains { $0.steps.contains(inner) }
        }
      }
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
          && !work.hasCaughtError(in: call)
          && meetsOwnClaim(at: call, in: position, of: position, item: item)
      }
  }

  /// True if this read, conditional write, call or block met a row that an earlier attempt of `owner` had written.
  func meetsOwnClaim(at step: StepID, in position: Int, of owner: Int, item: ItemPath? = nil) -> Bool {
    let work = record(of: position, item: item)
    guard let row = graph[step].rowName else {
      if graph[step].verb.isBlock {
        return catalogue.hasRows
          && work.begun.elements.contains {
            graph.bodies(around: $0).first == step && meetsOwnClaim(at: $0, in: position, of: owner, item: item)
          }
      }
      guard graph[step].verb.callee != nil else { return false }
      return calls(of: work).flatMap { ledger.calls[$0].step == step ? ledger.calls[$0].callees : PositionList() }
        .contains {
          callee in
          callee > position && catalogue.hasRows
            && catalogue.index.steps(of: ledger.works[callee].unit.handler).contains {
              meetsOwnClaim(at: $0, in: callee, of: owner)
            }
        }
    }
    if let declared = graph[step].row?.declared {
      return isMisledByOwnClaim(at: step, in: position, on: declared, item: work.unit.items)
    }
    let isRead = graph[step].readsRow
    guard isRead ? ledger.rows.has(position, step, .found) : work.rare.outdated.contains(step) else {
      return false
    }
    let handler = ledger.works[owner].unit.handler
    let claims = effects(named: row, under: work.unit.root).filter { claim in
      let write = ledger.effects[claim]
      return graph[write.step].rowName == row && !graph.areSiblings(write.identity.items, work.unit.items.positions)
    }
    // A retry that another call or record carries is new work, and the attempt that it replaces has failed.
    let isRetry = claims.flatMap { ledger.effects[$0].works }.flatMap(callers).contains { other in
      let earlier = ledger.works[other]
      return other != owner && earlier.unit.handler == handler && !isUnfinishedRun(earlier)
        && (!earlier.isFinished || earlier.calls.contains { ledger.calls[$0].hasFailed })
    }
    guard !isRead || ledger.rows.has(position, step, .missing) else { return isRetry }
    // A message may have carried the claim.
    return isRetry || isRead && !claims.isEmpty && catalogue.reaches(handler, row)
      || effects(below: owner).contains(where: claims.contains)
  }

  private func failedCalls(at step: StepID, in work: WorkRecord) -> [Int] {
    calls(of: work).filter { ledger.calls[$0].step == step && ledger.calls[$0].hasFailed }
  }
}

extension EffectCatalogue {
  /// True if the callee can give the reply of this arm in an attempt that writes its row. Any other reply that it gives
  /// on finding that row turns the caller away.
  ///
  /// - Parameter arm: beyond the arms for the replies that have none.
  fileprivate func canFollowClaim(arm: Int, of call: StepID) -> Bool {
    guard hasRows, let callee = graph[call].verb.callee else { return false }
    let steps = index.forwardSteps(of: callee)
    let writes = steps.filter { graph[$0].writesRow }
    let given = steps.compactMap { reply -> String? in
      guard case .reply(let name) = graph[reply].verb else { return nil }
      let isRefusal = writes.contains(where: nestings[reply.index].contains)
      let canFollow = index[reply].isCertain || writes.contains { !index.excludes($0, reply) }
      return canFollow && !isRefusal ? graph[name] : nil
    }
    let arms = branchNames[call.index]
    return (given.isEmpty ? [NamedAnswer.implicitReply] : given).contains {
      arms.firstIndex(of: $0) ?? arms.count == arm
    }
  }
}
