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
    if hasHandledFailure(at: step, in: work) {
      if ledger.root(work.unit.root)?.work == position, isOutside(work.unit.handler) { return .told }
      if meetsOwnClaim(at: step, in: position, of: position, item: item) { return .lost }
      return state(afterFallbackOf: step, in: work)
    }
    if graph[step].verb.output != nil, work.ended.contains(step) {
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
    return isOffPath(step, in: position, item: item) ? .skipped : graph.isLeftBehind(step) ? .handled : .lost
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
    return calls(of: work).contains { ledger.calls[$0].step == call && ledger.calls[$0].answeredAt > firstRest.step }
  }

  /// False for a call whose error ended its attempt, even if a later attempt finished without the call.
  private func hasHandledFailure(at step: StepID, in work: WorkRecord) -> Bool {
    guard case .call(let call) = graph[step].verb, call.onError != .fail else { return false }
    let begun = work.begun
    // An `on_error` map may not have caught this error.
    guard call.catches.isEmpty || call.catches.contains(where: \.steps.isEmpty) || hasFallenBack(from: step, begun)
    else { return false }
    // A poisoned call fails before it is made.
    return !failedCalls(at: step, in: work).isEmpty || facts.neverHeals && begun.contains(step)
  }

  /// A fallback that only logs or stops leaves no trace of the failure. One that sends to an owner's queue parks it.
  private func state(afterFallbackOf call: StepID, in work: WorkRecord) -> Gap.State {
    let steps = catalogue.index.steps(of: work.unit.handler).filter {
      $0 != call && work.begun.contains($0) && catalogue.nestings[$0.index].contains(call)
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
    guard case .call(let call) = graph[step].verb, case .steps(let steps) = call.onError else { return false }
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
        return catalogue.index[inner].role != .forward && !hasLeftFallback(at: inner, in: position, item: item)
      }
      if graph[parent].writesRow { return !work.rare.outdated.contains(parent) }
      guard graph[parent].readsRow else {
        return work.rare.decisions.contains { $0.choose == parent && $0.option != branch }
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
          guard let test = graph[inner].parent else { return false }
          if graph[test].row?.missing.contains(inner) != true, isOwnClaim(test) { return true }
          // A test around both the `stop` and the step has not decided between them.
          return isMisleading(test) && !graph.blocks(around: step).contains { $0.steps.contains(inner) }
        }
      }
  }

  /// True if an attempt began the `on_error` around this step, and its own claim then let the call succeed.
  func hasLeftFallback(at step: StepID, in position: Int, item: ItemPath?) -> Bool {
    catalogue.hasRows && catalogue.index[step].role != .forward
      && catalogue.nestings[step.index].contains { inner in
        guard catalogue.index[inner].role == .fallback, let call = graph[inner].parent else { return false }
        let work = record(of: position, item: item)
        return hasFallenBack(from: call, work.begun) && failedCalls(at: call, in: work).isEmpty
          && meetsOwnClaim(at: call, in: position, of: position, item: item)
      }
  }

  /// True if this read, conditional write or call met a row that an earlier attempt of `owner` had written.
  func meetsOwnClaim(at step: StepID, in position: Int, of owner: Int, item: ItemPath? = nil) -> Bool {
    let work = record(of: position, item: item)
    guard let row = graph[step].rowName else {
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
