import MachineContract
import Primitives
import ProgressGraph

/// What one request still owes on the path that it took. Unlike an expectation, this counts every effect.
struct OpenWork {
  /// The gaps that nothing has made up for.
  private(set) var gaps: [Gap] = []
  private(set) var missing = IdentifierSet<NameID>()

  private let row: Outcome.Row
  /// Positions in `WorkLedger.works`.
  let works: [Int]
  private let anomalies: [Anomaly]
  private let excuses: Excuses
  let evidence: Evidence
  private let allGaps: [Gap]

  var ledger: WorkLedger { _read { yield evidence.ledger } }
  var catalogue: EffectCatalogue { evidence.catalogue }
  var graph: Graph { _read { yield evidence.graph } }

  init(of row: Outcome.Row, works: [Int], _ anomalies: [Anomaly], _ excuses: Excuses, _ evidence: Evidence) {
    self.row = row
    self.works = works
    self.anomalies = anomalies
    self.excuses = excuses
    self.evidence = evidence
    allGaps = evidence.gaps[row.root]
    var explained = IdentifierSet<NameID>()
    var superseded = LookupTable<ItemPath, IdentifierSet<NameID>>()
    for gap in allGaps {
      explained.formUnion(gap.effects)
      if gap.state == .superseded {
        superseded.update(gap.items, default: IdentifierSet()) { $0.formUnion(gap.effects) }
      }
    }
    for var gap in allGaps + missedVisits where isOnPath(gap) && !isTooLate(omittedHandler(at: gap), at: gap) {
      let names = missingEffects(at: gap).filter { superseded[gap.items]?.contains($0) != true } + unmovedRows(at: gap)
      guard !names.isEmpty || isOpenWithoutEffects(gap) else { continue }
      gap.state = gap.state == .skipped ? .gaveUp : excuses.state(of: gap, row.root)
      gaps.append(gap)
      missing.formUnion(IdentifierSet(names))
    }
    for var gap in allGaps where isRejectedAgain(gap) {
      gap.state = .parked
      gaps.append(gap)
    }
    for name in graph.expectations.once + graph.expectations.eventually
    where row.owed.contains(name) && !explained.contains(name) && !row.applied.contains(name) {
      missing.insert(name)
    }
    let hasAllEffects = missing.isEmpty && row.remaining.count == row.applied.count && !isHalfDone && !hasStuckRow
    if hasAllEffects, gaps.allSatisfy(isSpareRecord) { gaps = [] }
  }

  var isEmpty: Bool { gaps.isEmpty && missing.isEmpty && !hasStuckRow && !anomalies.contains { $0.code == .partial } }
  var isHalfDone: Bool { anomalies.contains { $0.code == .partial || $0.code == .saga } }
  var hasStuckRow: Bool { anomalies.contains { [.rowStuck, .rowCycles, .consequenceMissing].contains($0.reason) } }
  var hasMovedRow: Bool { lastWrites.contains { works.contains($0.work) } }

  var isWaiting: Bool {
    gaps.contains { $0.state == .stuck } || anomalies.contains { $0.reason == .rowCycles }
      || (hasStuckRow || hasPolledRow) && excuses.timer(repairing: row.root) != nil
  }

  /// True if a timer's scan still selects a row of the request, and leads to its open work.
  private var hasPolledRow: Bool {
    graph.rows.indices.flatMap { evidence.histories(of: $0, under: row.root) }.contains { history in
      catalogue.rows.flow.visits(of: history.row, in: history.last.state).contains { visit in
        guard let scan = graph.scan(of: visit), graph[graph[scan].handler].isFiredByTimer else { return false }
        return gaps.contains { $0.handler == visit }
          || catalogue.flow.effects(of: visit, event: nil).intersects(missing)
      }
    }
  }

  /// True if the failure has left a record: of a durable run, by a fallback, or as the final state of a row.
  var isRecorded: Bool {
    guard !hasStuckRow else { return false }
    if missing.elements.contains(where: { evidence.failedState(before: $0, under: row.root) != nil }) { return true }
    let hasEndedRow = graph.expectations.ends.contains { ending in
      missing.contains(graph.rows[ending.row].name)
        && evidence.histories(of: ending.row, under: row.root).contains { $0.last.writer != nil }
    }
    return hasEndedRow
      || !gaps.isEmpty && gaps.allSatisfy { [.gaveUp, .forwarded, .handled, .cancelled].contains($0.state) }
  }

  // MARK: Gaps

  private func isOnPath(_ gap: Gap) -> Bool {
    guard excuses.state(of: gap, row.root) != .superseded, !gap.isSpare else { return false }
    guard case .step(let step, let work) = gap.omitted else { return gap.state != .skipped }
    if gap.state != .skipped, isCutShortInFallback(step, of: ledger.works[work]) { return true }
    guard gap.state == .skipped || !ledger.works[work].isFinished && evidence.isOffPath(step, in: work, item: gap.items)
    else {
      return true
    }
    if hasMissedSignal(work, for: step) { return true }
    // A path that a failure has forced on the work is not one that the design chose.
    return catalogue.index[step].role == .forward && !evidence.isPassedBy(step, ledger.works[work])
      && (hasStoppedInFallback(work, before: step) || metClosedRow(work))
  }

  /// True for a call that a fallback began, and for an effect that it ended: if that is missing, it was rolled back.
  private func isCutShortInFallback(_ step: StepID, of work: WorkRecord) -> Bool {
    guard !work.isFinished, catalogue.index[step].role == .fallback else { return false }
    if graph[step].verb.callee != nil { return work.begun.contains(step) }
    return work.ended.contains(step) && graph[step].verb.ownEffect != nil
  }

  /// True for a redriven record whose work chose to fail. It breaks no expectation, but is a dead letter once more.
  private func isRejectedAgain(_ gap: Gap) -> Bool {
    guard gap.state == .skipped, case .work = gap.omitted, let work = gap.work else { return false }
    return !ledger.works[work].isFinished && evidence.isRejected(work)
  }

  private func omittedHandler(at gap: Gap) -> HandlerID {
    switch gap.omitted {
    case .work(let handler): handler
    case .step(let step, _) where graph[step].handler == gap.handler: graph[step].verb.callee ?? gap.handler
    case .step(let step, _): graph[step].handler
    case nil: gap.handler
    }
  }

  /// True for a failed call that other work has overtaken: the row has ended, and its first step would only stop.
  private func isTooLate(_ handler: HandlerID, at gap: Gap) -> Bool {
    func isCompute(_ step: StepID) -> Bool { if case .compute = graph[step].verb { true } else { false } }
    guard gap.state == .told || gap.state == .unanswered,
      let first = graph[handler].steps.first(where: { !isCompute($0) }),
      let access = graph[first].row, let declared = access.declared,
      access.otherwise?.first(where: { !isCompute($0) }).map({ graph[$0].verb.isStop }) == true,
      let last = evidence.history(of: declared, under: row.root)?.last, let write = last.writer?.step
    else { return false }
    let writer = graph[write].handler
    let isOthersChoice = writer != handler && !isSweep(writer) && catalogue.index[write].role == .forward
    let hasEnded = graph.expectations.ends.contains { $0.row == declared && $0.states.contains(last.state) }
    let hasWritten = works.contains { ledger.rows.hasWritten($0, at: first) }
    return isOthersChoice && hasEnded && !hasWritten && access.states?.contains(last.state) == false
  }

  private func missingEffects(at gap: Gap) -> [NameID] {
    let all = gap.effects.elements.filter { !graph.expectations.forbidden.contains($0) }
    let effects = all.filter { !catalogue.requests.carriers.contains($0) }
    return (effects.isEmpty ? all : effects).filter { name in
      // An optional effect is not so where it is all that the request was for.
      if graph.expectations.optional.contains(name), hasRequiredEffect || gap.state.isCaught {
        return false
      }
      if gap.state != .skipped, catalogue.copied.contains(name) || lacksOwnEffect(named: name, at: gap) { return true }
      let lineage = Lineage(root: row.root, items: gap.items)
      if catalogue.countedValue(of: name, for: lineage).items != .none {
        return !evidence.isApplied(name, for: lineage)
      }
      guard !row.applied.contains(name), evidence.effects(named: name, for: row.root).isEmpty else { return false }
      // A sweep has started the same work again, and that took another branch.
      let wasRepeated = gap.state == .lost && catalogue.hasRows && hasFinished(gap.handler, besides: gap.work)
      return !wasRepeated || !allGaps.contains { $0.state == .skipped && $0.effects.contains(name) }
    }
  }

  private var hasRequiredEffect: Bool {
    row.applied.elements.contains {
      !graph.expectations.optional.contains($0) && !catalogue.requests.carriers.contains($0)
    }
  }

  /// True if the name was applied only by steps that had to run as well, such as another call to the same external.
  /// A fallback, a sweep or a step with the same key stands in for the one behind the gap.
  private func lacksOwnEffect(named name: NameID, at gap: Gap) -> Bool {
    guard let steps = catalogue.requests.sameNamed[name], !catalogue.rows.commonEffects.contains(name) else {
      return false
    }
    let behind = certainHandlers(behind: gap)
    let own = steps.filter { step in
      if case .step(step, _) = gap.omitted { true } else { behind.contains(graph[step].handler) }
    }
    let first = works.prefix(1).map { ledger.works[$0].unit.handler.index }
    let usual = catalogue.index.handlers(below: first, in: catalogue.requests.certainFlow)
    let applied = evidence.effects(named: name, under: row.root).map { ledger.effects[$0].step }
    return applied.allSatisfy { steps.contains($0) && usual.contains(graph[$0].handler) }
      && own.contains { step in
        let key = graph[step].verb.identity.flatMap { graph.isFresh($0) || graph[step].verb.callee != nil ? nil : $0 }
        return !applied.contains { $0 == step || key != nil && graph[$0].verb.identity == key }
      }
  }

  private func certainHandlers(behind gap: Gap) -> [HandlerID] {
    let start: Int? =
      switch gap.omitted {
      case .work(let handler): handler.index
      case .step(let step, _): catalogue.index.vertex(after: step)
      case nil: nil
      }
    return catalogue.index.handlers(below: [start].compactMap(\.self), in: catalogue.requests.certainFlow)
  }

  /// The scans that would have taken a row at once, had another sweep not closed it first.
  private var missedVisits: [Gap] {
    lastWrites.filter { isSweep(graph[$0.step].handler) }.flatMap { write in
      catalogue.rows.flow.scans.compactMap { graph[$0].row }.compactMap { scan -> Gap? in
        guard let visit = scan.visit, let declared = scan.declared, declared == graph[write.step].row?.declared,
          scan.older ?? .zero == .zero, graph.scan(of: visit).map({ graph[graph[$0].handler].isFiredByTimer }) == true,
          let history = evidence.history(of: declared, under: row.root), history.root == row.root,
          history.entries.contains(where: { scan.selects($0.state) }),
          !works.contains(where: { ledger.works[$0].unit.handler == visit })
        else { return nil }
        let effects = catalogue.flow.effects(of: visit, event: nil)
        return Gap(state: .gaveUp, omitted: .work(visit), handler: visit, step: write.at, effects: effects)
      }
    }
  }

  /// The rows that the omitted work would certainly have moved, and nothing else has.
  private func unmovedRows(at gap: Gap) -> [NameID] {
    guard !graph.rows.isEmpty else { return [] }
    let handlers = certainHandlers(behind: gap).filter { !hasFinished($0) && !isTooLate($0, at: gap) }
    return handlers.flatMap(catalogue.index.steps(of:)).compactMap { step in
      guard graph.isLastingTransition(step), catalogue.index[step].isCertain, catalogue.index[step].event == nil,
        let access = graph[step].row, let declared = access.declared
      else { return nil }
      let entries = evidence.history(of: declared, under: row.root, item: gap.items)?.entries ?? []
      let isDone =
        entries.contains { access.change == .set($0.state) } || works.contains { ledger.rows.hasWritten($0, at: step) }
      return isDone ? nil : graph.rows[declared].name
    }
  }

  /// A caller that waits for a lost reply leaves nothing open. A stored record does, and so does a `fail`.
  private func isOpenWithoutEffects(_ gap: Gap) -> Bool {
    switch gap.state {
    case .parked: true
    case .stuck: !evidence.isOutside(gap.handler)
    case .gaveUp, .lost, .expired: endsAtFail(gap) || dropsUndescribedWork(gap)
    case .told, .forwarded: endsAtFail(gap)
    case .skipped, .handled, .ignored, .unanswered, .cancelled, .superseded, .displaced: false
    }
  }

  /// True for a dead letter or an expired record whose work has nothing left to add.
  private func isSpareRecord(_ gap: Gap) -> Bool {
    guard gap.state == .parked || gap.state == .expired, evidence.gaps.channel(of: gap) != nil else { return false }
    // A paused run, and work that a fallback has parked, need a person in any case.
    if let holder = gap.work.map({ ledger.works[$0] }), holder.isFinished || evidence.isUnfinishedRun(holder) {
      return false
    }
    // Another step's effect of the same name does not make up for this one.
    guard gap.effects.isEmpty, !endsAtFail(gap) else { return false }
    guard case .work(let handler) = gap.omitted else { return true }
    let steps = catalogue.index.forwardSteps(of: handler)
    // Nothing shows how many more turns a loop would take.
    guard !steps.contains(where: { graph[$0].verb.iterations != nil && !graph[$0].verb.forks }) else { return false }
    let unfinished = works.filter { ledger.works[$0].unit.handler == handler && !ledger.works[$0].isFinished }
    guard !unfinished.isEmpty else { return !steps.isEmpty && steps.allSatisfy(addsNothing) }
    let isInFallback = unfinished.flatMap { ledger.works[$0].current.map(\.step) }.contains {
      catalogue.index[$0].role == .fallback && !graph[$0].verb.endsHandler
    }
    return !steps.isEmpty && !isInFallback
      && unfinished.allSatisfy { work in steps.filter { isLeft($0, in: work) }.allSatisfy(addsNothing) }
  }

  private func isLeft(_ step: StepID, in position: Int) -> Bool {
    let work = ledger.works[position]
    guard work.begun.contains(step) || catalogue.index.runs(step, for: evidence.gaps.event(of: position)) else {
      return false
    }
    // The record of the work does not tell the branches of an `each` apart.
    let isInOpenEach = catalogue.nestings[step.index].dropFirst().contains {
      graph[$0].verb.iterations != nil && work.begun.contains($0) && !work.ended.contains($0)
    }
    return isInOpenEach || !catalogue.hasEnded(step, in: work) && !evidence.isOffPath(step, in: position)
  }

  /// The work that waits for a signal has gaps of its own. Any other step without an effect is undescribed work.
  private func addsNothing(_ step: StepID) -> Bool {
    // Its inner steps are asked one by one.
    if graph[step].verb.forks || graph[step].verb.isBlock { return true }
    let effects = catalogue.flow.effects(of: step, hasBegun: false).elements
    guard effects.isEmpty else { return effects.allSatisfy { row.applied.contains($0) || isSkipped($0) } }
    let steps = graph[step].verb.callee.map { graph[$0].steps } ?? [step]
    return !steps.isEmpty && steps.allSatisfy { if case .signal = graph[$0].verb { true } else { false } }
  }

  private func isSkipped(_ name: NameID) -> Bool {
    let own = allGaps.filter { $0.effects.contains(name) }
    return !own.isEmpty && own.allSatisfy { $0.state == .skipped }
  }

  private func endsAtFail(_ gap: Gap) -> Bool {
    guard case .work(let handler) = gap.omitted else { return false }
    // The holder of called work is its caller.
    func hasFailed(_ work: Int) -> Bool {
      hasRejected(work) || hasFailedAtTimeout(ledger.works[work]) || hasFailedInFallback(ledger.works[work])
    }
    return gap.work.map(hasFailed) == true
      || handler != gap.handler && works.contains { ledger.works[$0].unit.handler == handler && hasFailed($0) }
  }

  /// True if the work ended at a `fail` in a fallback that does more than pass the fallback's own error on.
  private func hasFailedInFallback(_ work: WorkRecord) -> Bool {
    guard !work.isFinished else { return false }
    return catalogue.index.steps(of: work.unit.handler).contains { step in
      guard catalogue.index[step].role == .fallback, catalogue.hasFailed(work, at: step) else { return false }
      let innermost = graph.blocks(around: step).first { !graph[$0.owner].isPlainBlock }
      return innermost?.kind != .fallback && !graph.isCompensation(step)
    }
  }

  /// True if a wait took none of its arms, and the work failed in its `else` or for lack of one.
  private func hasFailedAtTimeout(_ work: WorkRecord) -> Bool {
    guard !work.isFinished, work.hasTimedOut else { return false }
    return work.rare.decisions.grouped(by: \.choose).compactMap(\.last).contains { decision in
      let step = decision.choose
      guard case .wait(let wait) = graph[step].verb, decision.option == wait.arms.count, !graph.isCompensation(step)
      else { return false }
      guard !wait.otherwise.isEmpty else {
        return !work.ended.contains(step) && catalogue.catchingBlock(around: step, in: work) == nil
      }
      return work.begun.elements.contains {
        catalogue.hasFailed(work, at: $0) && catalogue.nestings[$0.index].contains(where: wait.otherwise.contains)
      }
    }
  }

  /// A handler that leads to no effect and no row stands for work that the design does not describe.
  private func dropsUndescribedWork(_ gap: Gap) -> Bool {
    catalogue.reach[gap.handler.index].isEmpty && !hasFinished(gap.handler) && !isSweep(gap.handler)
      && !catalogue.rows.flow.followsRow(gap.handler)
  }

  private func hasFinished(_ handler: HandlerID, besides other: Int? = nil) -> Bool {
    works.contains { $0 != other && ledger.works[$0].unit.handler == handler && ledger.works[$0].isFinished }
  }

  private func hasStoppedInFallback(_ work: Int, before step: StepID) -> Bool {
    evidence.stops(of: ledger.works[work], before: step).contains {
      catalogue.index[$0].role == .fallback && !followsSilence($0, in: ledger.works[work])
    }
  }

  /// True in the `else` of a wait that a person did not answer.
  private func followsSilence(_ step: StepID, in work: WorkRecord) -> Bool {
    guard work.hasMetSilence, let fallback = graph.blocks(around: step).first(where: { $0.kind == .fallback }) else {
      return false
    }
    return work.rare.control.silentWaits.contains(fallback.owner)
  }

  /// True for a step in the arm of a wait that timed out, although the request did send the signal for that arm.
  private func hasMissedSignal(_ position: Int, for step: StepID) -> Bool {
    let work = ledger.works[position]
    guard work.hasTimedOut, catalogue.index[step].role == .forward else { return false }
    return catalogue.decisions[step.index].contains { arm in
      let signals = graph[arm.choose].verb.awaitedSignals
      let hasTimedOut = work.rare.decisions.last { $0.choose == arm.choose }?.option == signals.count
      guard arm.option < signals.count, hasTimedOut, !work.rare.control.silentWaits.contains(arm.choose) else {
        return false
      }
      return ledger.signals.contains {
        !$0.isTaken && $0.signal.root == row.root && $0.signal.name == signals[arm.option]
      }
    }
  }

  private var lastWrites: [(work: Int, step: StepID, at: EventStep)] {
    graph.rows.indices.flatMap { evidence.histories(of: $0, under: row.root) }.compactMap { history in
      history.last.writer.map { ($0.work, $0.step, history.last.at) }
    }
  }

  private func isSweep(_ handler: HandlerID) -> Bool { graph[handler].isVisit || graph[handler].isFiredByTimer }

  /// True if a sweep or a fallback had closed a row of this work before the work ended.
  func metClosedRow(_ position: Int) -> Bool {
    let handler = ledger.works[position].unit.handler
    return lastWrites.contains { write in
      let writer = graph[write.step].handler
      let isRepair = writer != handler && isSweep(writer) || catalogue.index[write.step].role != .forward
      guard isRepair, write.at < ledger.works[position].lastSeenAt else { return false }
      return catalogue.index.forwardSteps(of: handler).contains {
        graph[$0].row != nil && graph[$0].row?.declared == graph[write.step].row?.declared
      }
    }
  }
}
