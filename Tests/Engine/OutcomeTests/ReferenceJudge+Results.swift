import MachineContract
import Primitives
import ProgressGraph

/// What became of each request (Tests/Engine/OutcomeTests/README.md#results).
extension ReferenceJudge {
  /// A timer that only repairs rows makes no request.
  var requests: [UInt64] {
    table.entries.filter { entry in
      !graph[entry.handler].isRepair && !design.steps(of: entry.handler).contains { graph[$0].isScan }
    }.map(\.root)
  }

  func result(of root: UInt64) -> RequestResult {
    let open = openWork(root)
    let states = open.map { $0.state == .stuck && works(of: root).contains(where: hasExpired) ? .expired : $0.state }
    let applied = table.allEffects.filter { $0.unit.root == root }
    let isUndone = table.effects.contains { $0.unit.root == root && self.isUndone($0) }
    let isAccepted = isAccepted(root)
    let shown = codes[root] ?? []
    let isOpen = shown.contains(.partial) || !parts.allSatisfy { $0.hasOnlyStrayRecords(root) }
    if !isOpen, !isUndone, isAccepted || !applied.isEmpty { return .done }
    if states.contains(.parked) { return .parked }
    if states.contains(.stuck) { return .waiting }

    let isRecorded = !open.isEmpty && Set(states).isSubset(of: [.gaveUp, .handled, .forwarded, .compensated])
    let isHalfDone = shown.contains(.partial) || shown.contains(.saga)
    let ignoresRecords = (isRecorded || isUndone) && !isHalfDone
    let left = parts.flatMap { $0.remaining(root) }.filter { !isCarrier($0.step) && !(ignoresRecords && isRecord($0)) }
    if !left.isEmpty, !open.isEmpty || isHalfDone { return .partial }
    if isUndone { return .undone }
    if !isAccepted { return .refused }
    return isRecorded ? .failed : .lost
  }

  /// Its caller was told ok, or its record was stored.
  func isAccepted(_ root: UInt64) -> Bool {
    guard let entry = table.entries.first(where: { $0.root == root }) else { return false }
    let isToldOK = table[entry].isFinished && !table[entry].results.values.contains(.callFailed)
    return graph[entry.handler].isFiredByTimer || isToldOK || table.storedRoots.contains(root)
  }

  // MARK: Open work

  func openWork(_ root: UInt64) -> [Gap] { parts.flatMap { $0.openEffects(root) + $0.blockedWork(root) } }

  /// True if all that is open are dead letters, and each step that their work has left has had its effects.
  private func hasOnlyStrayRecords(_ root: UInt64) -> Bool {
    openEffects(root).isEmpty
      && blockedWork(root).allSatisfy { gap in
        let work = table[gap.holder]
        let steps = design.forwardSteps(of: gap.holder.handler).filter {
          !graph[$0].verb.isBlock && !self.isForOtherEvent($0, root)
        }
        let isInFallback = work.path.subtracting(work.ended).contains {
          design[$0].role == .fallback && !graph[$0].verb.endsHandler && !work.uncaught.contains($0)
        }
        let hasLoop = steps.contains {
          if case .choose = graph[$0].verb { graph[$0].verb.iterations != nil } else { false }
        }
        let callees = design.steps(of: gap.holder.handler).compactMap { graph[$0].verb.callee }.map {
          Key(root: root, handler: $0)
        }
        let hasFailed =
          isRejected(gap.holder) || hasEndedAtFail(gap.holder)
          || callees.contains { !table[$0].isFinished && hasEndedAtFail($0) }
        guard !hasLoop, !isInFallback, !hasFailed else { return false }
        let left = steps.filter { step in
          let isForOtherEvent =
            graph[step].when != nil && !work.begun.contains(step) && work.begun.contains { $0 > step }
          return !work.ended.contains(step) && !isDeclined(step, by: work) && !isForOtherEvent
        }
        return gap.state == .parked && !work.isPaused && left.allSatisfy { hasHadItsEffects($0, root) }
      }
  }

  private func hasHadItsEffects(_ step: StepID, _ root: UInt64) -> Bool {
    let below = graph.stepIDs.filter { lineage($0).flatMap(graph.nesting).contains(step) }
    let effects = below.filter { graph[$0].verb.ownEffect != nil && isDue($0, root) && !isOffPath($0, root) }
    if case .signal = graph[step].verb { return true }
    return !effects.isEmpty
      && effects.allSatisfy { step in table.effects.contains { $0.step == step && $0.unit.root == root } }
  }

  private func openEffects(_ root: UInt64) -> [Gap] {
    graph.stepIDs.filter { graph[$0].verb.ownEffect != nil && isDue($0, root) }.flatMap { openGaps(before: $0, root) }
  }

  func isOpen(_ step: StepID, _ root: UInt64) -> Bool { isDue(step, root) && !openGaps(before: step, root).isEmpty }

  /// Steps that handle a failure count once they have begun, whatever an expectation lists.
  func isDue(_ step: StepID, _ root: UInt64) -> Bool {
    !isForbidden(step) && !isInUndecidedTurn(step, root) && !awaitsDeadLetter(step, root)
      && lineage(step).allSatisfy {
        design[$0].role == .forward || table[Key(root: root, handler: graph[$0].handler)].begun.contains($0)
      }
  }

  private func blockedWork(_ root: UInt64) -> [Gap] {
    let begun = works(of: root).filter {
      table[$0].hasUnfinishedEvent || !table[$0].isFinished && (table[$0].isJournaled || !table[$0].records.isEmpty)
    }
    return begun.compactMap { key -> Gap? in
      var gap = unfinished(key)
      // A dead letter that the design rejects breaks no expectation, but it is still parked.
      if gap.state == .skipped, table[key].records.values.contains(.parked) { gap.state = .parked }
      let isBlocked = gap.state == .parked || gap.state == .stuck && !isOutside(gap.holder)
      let leadsToEffect = graph.stepIDs.contains { step in
        graph[step].verb.ownEffect != nil && leads(key, to: step)
          && lineage(step).allSatisfy { design[$0].role == .forward }
      }
      if !leadsToEffect, !table[key].isDisplaced, gap.holder == key, [.lost, .expired, .gaveUp].contains(gap.state) {
        return gap
      }
      return isBlocked || hasEndedAtFail(key) && ![.handled, .ignored, .superseded, .skipped].contains(gap.state)
        ? gap : nil
    }
  }

  private func openGaps(before step: StepID, _ root: UInt64) -> [Gap] {
    guard let name = graph[step].verb.ownEffect, !happened(name, root) || lacksCopy(of: step, root) else { return [] }
    if isShared(step), roots.contains(where: { happened(name, $0) }) { return [] }
    if isDoneBySibling(step, root) { return [] }
    let all = gaps(ofEffect: step, root)
    if all.contains(where: { $0.state == .superseded }) { return [] }
    return all.compactMap { gap in
      if gap.isSpare || isOptional(name, at: gap) { return nil }
      // A key has skipped the step, whatever a later attempt decided.
      if gap.state == .lost, table[gap.holder].results[step] == .deduplicated { return gap }
      // So has a call that failed, unless the callee chose a branch without the step.
      let holder = table[gap.holder]
      let isCaught = holder.isFinished && lineage(step).contains { holder.results[$0] == .callFailed }
      let owner = Key(root: root, handler: graph[step].handler)
      let hasCalleeDeclined = owner != gap.holder && isDeclined(step, by: table[owner])
      if isCaught, !hasCalleeDeclined, gap.state != .skipped { return gap }
      guard gap.state == .skipped || isOffPath(step, root) || hasFailedAtStop(before: step, root) else { return gap }
      if hasMissedSignal(before: step, root), !isForOtherEvent(step, root) {
        return gap.state == .skipped ? Gap(state: .gaveUp, holder: gap.holder) : gap
      }
      return isSkippedByFallback(step, root) && !isOffPath(step, root) && !isForOtherEvent(step, root)
        ? Gap(state: .gaveUp, holder: gap.holder) : nil
    }
  }

  /// Each branch of an `each` owes its own copy of an effect without a key.
  private func lacksCopy(of step: StepID, _ root: UInt64) -> Bool {
    guard table.item.isEmpty, graph[step].verb.key == nil, let parent = graph[step].parent,
      case .each = graph[parent].verb
    else {
      return false
    }
    return Set(table.effects.filter { $0.step == step && $0.unit.root == root }.map(\.strand)).count < 2
  }

  /// An effect under `at_most_once` may be missing after a handled error, or beside another effect.
  private func isOptional(_ name: NameID, at gap: Gap) -> Bool {
    let optional = graph.expectations.optional
    let hasOther = table.allEffects.contains {
      $0.unit.root == gap.holder.root && !optional.contains($0.name) && !isCarrier($0.step)
    }
    return optional.contains(name) && (hasOther || gap.state == .handled || gap.state == .ignored)
  }

  /// True if work on the way to the step chose another branch.
  func isOffPath(_ step: StepID, _ root: UInt64) -> Bool {
    lineage(step).contains { step in
      graph[step].verb.event == nil && isDeclined(step, by: table[Key(root: root, handler: graph[step].handler)])
    }
  }

  /// True if a `when` on the way to the step names an event that the request did not publish.
  func isForOtherEvent(_ step: StepID, _ root: UInt64) -> Bool {
    let published = table.allEffects.filter { $0.unit.root == root }.compactMap { graph[$0.step].verb.event }
    return !published.isEmpty && lineage(step).compactMap { design[$0].event }.contains { !published.contains($0) }
  }

  /// True if the work was about to stop before the step anyway.
  private func hasFailedAtStop(before step: StepID, _ root: UInt64) -> Bool {
    lineage(step).contains { step in
      let work = table[Key(root: root, handler: graph[step].handler)]
      return !work.isFinished && work.ownClaims.isEmpty && work.begun.contains { $0 < step && graph[$0].verb.isStop }
    }
  }

  private func isSkippedByFallback(_ step: StepID, _ root: UInt64) -> Bool {
    lineage(step).contains { step in
      let work = table[Key(root: root, handler: graph[step].handler)]
      let hasStopped = work.begun.contains { stop in
        guard stop < step, graph[stop].verb.isStop else { return false }
        return graph.blocks(around: stop).first { $0.kind == .fallback }.map { !work.silences.contains($0.owner) }
          ?? false
      }
      return hasStopped && design[step].role == .forward && !work.begun.contains(step)
    }
  }

  /// A `fail` that only passes on the error of its fallback does not count.
  private func hasEndedAtFail(_ key: Key) -> Bool {
    table[key].fails.contains { step in
      let blocks = graph.blocks(around: step).filter { !graph[$0.owner].isPlainBlock }
      let followsTimeout = blocks.contains { $0.kind == .fallback && graph[$0.owner].verb.awaitedSignals.count > 1 }
      return followsTimeout || blocks.first?.kind != .fallback
    }
  }

  // MARK: What remains

  /// A message that has a consumer.
  func isCarrier(_ step: StepID) -> Bool {
    graph[step].verb.output != nil && !design.receivers(of: step).isEmpty
  }

  /// What a fallback did, or a write, message or call that no expectation lists.
  private func isRecord(_ effect: AppliedEffect) -> Bool {
    let entry = table.entries.first { $0.root == effect.unit.root }
    let isOnUsualPath = graph.stepIDs.contains { step in
      graph[step].verb.ownEffect == effect.name && entry.map { leads($0, to: step) } == true
    }
    let followsFallback = lineage(effect.step).contains { design[$0].role == .fallback }
    if design[effect.step].role != .forward || followsFallback || !isOnUsualPath { return true }
    if case .effect = graph[effect.step].verb { return false }
    return !listed.contains(effect.name)
  }

  private var listed: [NameID] {
    let expected = graph.expectations
    let required = expected.once + (expected.impliesEventually ? [] : expected.eventually)
    return required + expected.allOrNone.joined() + expected.compensatedBy.map(\.effect)
  }
}
