import MachineContract
import Primitives
import ProgressGraph

/// Where the flow to a missing effect ended (Tests/Engine/OutcomeTests/README.md#a-missing-effect).
extension ReferenceJudge {
  struct Gap {
    enum State {
      case superseded, skipped, handled, ignored, told, unanswered, compensated, parked, expired, gaveUp, stuck, lost
      case forwarded
    }

    var state: State
    var holder: Key
    /// True in a branch that its `join` did not wait for.
    var isSpare = false
  }

  /// The gaps before an effect. What a row skipped or refused for another value's sake is lost.
  func gaps(ofEffect step: StepID, _ root: UInt64) -> [Gap] {
    let isTaken = isTakenForAnother(step, root) && !isOffPath(step, root) && !isForOtherEvent(step, root)
    return gaps(before: step, root).map { gap in
      let isPassedOver = [.skipped, .handled, .ignored].contains(gap.state)
      let isLost = isTaken && isPassedOver || isLostByJoin(step, gap)
      return isLost ? Gap(state: .lost, holder: gap.holder) : gap
    }
  }

  /// Walks back from a step to the entry point, along every way that leads to it.
  func gaps(before step: StepID, _ root: UInt64, isApplied: Bool = false) -> [Gap] {
    let key = Key(root: root, handler: graph[step].handler)
    let starters = starters(of: key.handler).filter { [nil, graph[$0].verb.event].contains(design[step].event) }
    let own = isApplied ? [] : [gap(at: step, in: key)]
    if starters.isEmpty { return own }
    return starters.flatMap { starter in
      let isStarted =
        graph[starter].verb.callee == nil
        ? table.effects.contains { $0.step == starter && $0.unit.root == root }
        : table[key].hasArrived || table[key].isJournaled || table[key].isDisplaced || !table[key].records.isEmpty
      if case .call(let call) = graph[starter].verb, !call.isAwaited, !isStarted {
        // A one-way request that is lost is the callee's work.
        let caller = table[Key(root: root, handler: graph[starter].handler)]
        if caller.finishedPath.contains(starter), caller.results[starter] == .called { return [unfinished(key)] }
      }
      return (isStarted ? own : []) + gaps(before: starter, root, isApplied: isStarted)
    }
  }

  func gap(at step: StepID, in key: Key) -> Gap {
    let work = table[key]
    func gap(_ state: Gap.State) -> Gap { Gap(state: state, holder: key) }
    if work.results[step] == .outdated { return gap(.superseded) }
    if work.results[step] == .refused { return gap(.skipped) }
    if work.results[step] == .deduplicated,
      graph[step].verb.key.map(sharedFields.contains) == true || hasCoarseKey(step),
      design[step].role == .forward || work.begun.contains(step)
    {
      return gap(isShared(step) || hasKeyOfGuard(step) ? .superseded : .lost)
    }
    guard work.isFinished else { return unfinished(key) }
    if let catcher = hasCaughtError(ofCall: step, in: work) ? step : catcher(cuttingOff: step, in: key) {
      return gap(state(afterErrorCaughtBy: catcher, in: key))
    }
    let isOptional = !design[step].isCertain || design[step].isSkippable || design[step].event != nil
    let isBypassed = isOptional && !work.finishedPath.contains(step)
    if graph[step].verb.output != nil, !isBypassed, node(key).work == .transactional { return gap(.stuck) }
    let isSkipped = isBypassed || work.results[step] == .cached
    let metOwnClaim = work.ownClaims.contains {
      graph[$0].writesRow ? step > $0 : design.steps(guardedBy: $0).contains(step)
    }
    if isSkipped, isDeclined(step, by: work) || !metOwnClaim || design[step].role != .forward { return gap(.skipped) }
    return graph.isLeftBehind(step) ? Gap(state: .handled, holder: key, isSpare: true) : gap(.lost)
  }

  /// True if the work's last decision was for another branch than that of the step.
  func isDeclined(_ step: StepID, by work: OutcomeTable.Work) -> Bool {
    graph.blocks(around: step).contains { block in
      let owner = graph[block.owner].verb
      guard block.kind == .alternative || block.kind == .fallback && owner.category == .wait else { return false }
      let option = block.kind == .alternative ? block.position : owner.arms.count
      return work.choices.values.contains { $0[block.owner].map { $0 != option } == true }
    }
  }

  func unfinished(_ key: Key) -> Gap {
    let work = table[key]
    let handler = graph[key.handler]
    func gap(_ state: Gap.State) -> Gap { Gap(state: state, holder: key) }
    if work.failure == .cancelled { return gap(.compensated) }
    if let state = state(ofDisplaced: key) { return gap(state) }
    if work.isJournaled {
      if work.isPaused || work.isAborted { return gap(work.isPaused ? .parked : .gaveUp) }
      return gap(work.triggers.isSubset(of: table.lostByLogs) ? .lost : .stuck)
    }
    if !work.openAttempts.isEmpty { return gap(.stuck) }
    let isStored = work.records.contains { $0.value == .stored && !table.lostByLogs.contains($0.key) }
    if !handler.channels.isEmpty {
      if work.records.values.contains(.parked) { return gap(state(ofDeadLetter: key)) }
      return gap(hasExpired(key) ? .expired : isStored || work.records.isEmpty ? .stuck : .lost)
    }
    if isStored { return gap(.stuck) }
    if work.repliedOK { return gap(.lost) }
    if let step = design.callers(of: key.handler).first, case .call(let call) = graph[step].verb {
      let caller = Key(root: key.root, handler: graph[step].handler)
      return !call.isAwaited && table[caller].isFinished ? gap(.lost) : self.gap(at: step, in: caller)
    }
    if case .every = handler.triggers[0] { return gap(.stuck) }
    return gap(handler.isFiredByTimer ? .lost : work.failure == nil ? .unanswered : .told)
  }

  /// True if the recovery has shown that the design itself rejects the work.
  func isRejected(_ key: Key) -> Bool {
    let hasChosenToFail = tables.contains { table in
      let chosen = table[key].fails.filter { step in
        design[step].role == .forward
          && graph.blocks(around: step).contains { $0.kind == .alternative && graph[$0.owner].row == nil }
      }
      return !chosen.isEmpty || !table[key].silences.isEmpty
    }
    return table[key].hasFailedInRecovery && hasChosenToFail
      || design.steps(of: key.handler).compactMap { graph[$0].verb.callee }.contains {
        isRejected(Key(root: key.root, handler: $0))
      }
  }

  /// The excuse of work that a long fault has parked, blocked or let expire.
  func longFaultExcuse(_ gap: Gap) -> Excuse? {
    let root = gap.holder.root
    if gap.state == .expired || gap.state == .stuck && works(of: root).contains(where: hasExpired) { return .expired }
    guard isLong(root), !isRecovered else { return nil }
    let isKept =
      node(gap.holder).work == .durable || outage == .forever
      || graph[gap.holder.handler].triggers.contains { if case .every = $0 { true } else { false } }
    return gap.state == .parked ? .parked : gap.state == .stuck && isKept ? .waiting : nil
  }

  /// The state of each piece of work of this trigger that has not finished.
  func openGaps(_ root: UInt64) -> [Gap] {
    let open = works(of: root).filter { !table[$0].isFinished && (table[$0].hasArrived || !table[$0].records.isEmpty) }
    return open.map(unfinished)
      + graph.stepIDs.filter { isOwed($0, root) && graph[$0].verb.ownEffect != nil }
      .filter { step in !table.effects.contains { $0.step == step && $0.unit.root == root } }
      .flatMap { gaps(before: $0, root) }
  }

  func pendingWork(_ root: UInt64) -> Excuse? {
    guard !isRecovered else { return nil }
    return openGaps(root).compactMap { $0.state == .parked ? .parked : longFaultExcuse($0) }.first { $0 != .expired }
  }

  /// Under a fault that never heals, a timer of a design with rows gets its turn in the recovery.
  func timer(_ root: UInt64) -> Excuse? {
    guard neverHeals, !isRecovered, graph.hasRows, graph.handlers.contains(where: { $0.isFiredByTimer || $0.isRepair })
    else { return nil }
    return openGaps(root).contains { $0.state == .stuck && longFaultExcuse($0) != .waiting } ? nil : .waiting
  }

  var neverHeals: Bool { outage == .forever || faults.contains(where: \.kind.isPoison) }

  /// Tests/Engine/LabEngineTests/README.md#faults-that-outlast-the-retries
  func isLong(_ root: UInt64) -> Bool {
    let table = first ?? table
    return neverHeals && table.entries.contains { $0.root == root }
      || table.retries.contains { $0.root == root && outage > $0.patience ?? .forever }
  }

  func hasExpired(_ key: Key) -> Bool {
    guard let retention = graph[key.handler].channels.first.flatMap({ graph[$0].retention }) else { return false }
    return table[key].records.values.contains(.expired) && retention >= .hours(24)
      && outage.microseconds > retention.microseconds / 2
  }

  var outage: SimDuration { faults.map(length).max() ?? .zero }

  private func length(of fault: Fault) -> SimDuration {
    switch fault.kind {
    case .crash(.node(let id), let restart, _) where fault.instance != nil:
      graph[id].work == .durable ? min(restart ?? .forever, graph[id].takeover) : .zero
    case .crash(_, let restart, _): restart ?? .forever
    case .pause(_, let length), .down(_, let length): fault.instance == nil ? length : .zero
    case .slow(_, let amount, let length), .skew(_, let amount, let length): amount + length
    case .partition(_, _, _, let length), .message(.delay(let length), _): length
    case .deploy(let id, let grace, _): graph[id].machineCount > 1 ? .zero : grace + .seconds(1)
    case .message, .poison, .lostResult, .hold, .redrive: .zero
    }
  }

  // MARK: The tree of work

  func node(_ key: Key) -> Node { graph[graph[key.handler].node] }
  func works(of root: UInt64) -> [Key] { graph.handlerIDs.map { Key(root: root, handler: $0) } }
  func isOutside(_ key: Key) -> Bool { table.entries.contains(key) && [.client, .external].contains(node(key).kind) }

  func starters(of handler: HandlerID) -> [StepID] {
    design.callers(of: handler) + graph[handler].channels.flatMap(design.publishers)
  }

  /// The step, and those that lead to it from the entry point.
  func lineage(_ step: StepID) -> [StepID] { Array(sequence(first: step) { starters(of: graph[$0].handler).first }) }

  func leads(_ key: Key, to step: StepID) -> Bool { lineage(step).contains { graph[$0].handler == key.handler } }
}
