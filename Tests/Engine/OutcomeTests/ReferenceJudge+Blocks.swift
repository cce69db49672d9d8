import MachineContract
import Primitives
import ProgressGraph

/// Caught errors and displaced work (Tests/Engine/OutcomeTests/README.md#blocks and #a-second-start).
extension ReferenceJudge {
  /// The innermost call or block whose caught error has cut the step off.
  func catcher(cuttingOff step: StepID, in key: Key) -> StepID? {
    let work = table[key]
    let hasStopped = work.finishedPath.contains { $0 < step && graph[$0].verb.isStop }
    let isOffPath = hasStopped || isDeclined(step, by: work) || isInOtherRowBranch(step, of: work)
    guard !isOffPath || work.begun.contains(step) else { return nil }
    return graph.blocks(around: step).prefix { $0.kind != .compensation }.first { block in
      block.kind == .body && work.caughtBlocks.contains(block.owner)
        || block.kind == .alternative && work.finishedPath.contains(block.owner)
          && hasCaughtError(ofCall: block.owner, in: work)
    }?.owner
  }

  func hasCaughtError(ofCall step: StepID, in work: OutcomeTable.Work) -> Bool {
    guard case .call(let call) = graph[step].verb, call.onError != .fail, !work.uncaught.contains(step) else {
      return false
    }
    // A poisoned call fails before it is made.
    let isPoisoned = faults.contains { $0.kind == .poison(step) } && work.begun.contains(step)
    return work.results[step] == .callFailed || isPoisoned && work.results[step] == nil
  }

  func state(afterErrorCaughtBy catcher: StepID, in key: Key) -> Gap.State {
    if isOutside(key) { return .told }
    let claims =
      graph[catcher].verb.callee.map { table[Key(root: key.root, handler: $0)].ownClaims }
      ?? table[key].ownClaims.filter { graph.bodies(around: $0).contains(catcher) }
    guard claims.isEmpty else { return .lost }
    let hasFallback = works(of: key.root).flatMap { table[$0].begun }.contains { step in
      graph[step].verb.ownEffect != nil
        && lineage(step).flatMap(graph.blocks(around:)).contains { $0.owner == catcher && $0.kind == .fallback }
    }
    return hasFallback ? .handled : .ignored
  }

  /// Nil unless `busy` has displaced the work.
  func state(ofDisplaced key: Key) -> Gap.State? {
    let work = table[key]
    let isUndoing = work.failure == .replaced && work.isJournaled && !work.isAborted
    let hasRecord = work.records.values.contains { $0 == .stored || $0 == .parked }
    guard work.isDisplaced, !isUndoing, !hasRecord else { return nil }
    return parts.flatMap { $0.remaining(key.root) }.contains { leads(key, to: $0.step) } ? .gaveUp : .superseded
  }

  /// Joined work loses an effect for which the open run has another value.
  func isLostByJoin(_ step: StepID, _ gap: Gap) -> Bool {
    guard table[gap.holder].hasJoined, state(ofDisplaced: gap.holder) != nil else { return false }
    return (countingField(of: step) ?? graph[step].verb.key).map { !sharedFields.contains($0) } ?? false
  }

  /// True if the way to the step is through the arm of a wait that timed out, although the signal for it arrived.
  func hasMissedSignal(before step: StepID, _ root: UInt64) -> Bool {
    lineage(step).filter { design[$0].role == .forward }.flatMap(graph.blocks(around:)).contains { arm in
      let work = table[Key(root: root, handler: graph[arm.owner].handler)]
      let signals = graph[arm.owner].verb.awaitedSignals
      guard !signals.isEmpty, !work.silences.contains(arm.owner) else { return false }
      return work.choices.values.contains { $0[arm.owner] == signals.count }
        && table.moments.hasUnreadSignal(signals[arm.position], of: root)
    }
  }

  private func isInOtherRowBranch(_ step: StepID, of work: OutcomeTable.Work) -> Bool {
    graph.blocks(around: step).contains { $0.name == "missing" && work.writesBeforeGuards[$0.owner] != nil }
  }
}
