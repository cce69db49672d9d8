import MachineContract
import Primitives
import ProgressGraph

/// STUCK: something stored still asks for work that nothing will do.
///
/// That is a record which a subscribed consumer neither acknowledged nor parked, a durable run that neither finished
/// nor aborted, an invocation that the engine holds for a caller, and a durable timer. `WaitingWork` adds what waits
/// forever in memory. A run that never comes to rest is stuck even where nothing stored says so: by the work that was
/// seen last.
func stuckWork(_ evidence: Evidence) -> [Anomaly] {
  let stored =
    stuckRecords(evidence) + stuckRuns(evidence) + stuckInvocations(evidence) + unfinishedFirings(evidence, as: .stuck)
  guard evidence.facts.isEndless, stored.isEmpty,
    let last = evidence.ledger.works.max(by: { $0.lastSeenAt < $1.lastSeenAt })
  else { return stored }
  return [Anomaly(.stuck, in: last.unit, step: last.lastSeenAt).because(.endless)]
}

private func stuckRecords(_ evidence: Evidence) -> [Anomaly] {
  var anomalies: [Anomaly] = []
  for record in evidence.ledger.stored where !evidence.facts.missing.contains(record.message) {
    for consumer in evidence.waitingConsumers(of: record) {
      let work = evidence.ledger.work(of: record, at: evidence.graph[consumer].node, handler: consumer)
      // Work that is done and never acknowledged in time comes again for ever. A stream job goes by its checkpoint.
      let node = evidence.graph[consumer].node
      let hasLapsed =
        !evidence.catalogue.isStream[node.index] && record.consumers.contains { $0.node == node && $0.hasLapsed }
      if let work, work.isFinished && !hasLapsed || evidence.isTakenOver(work) { continue }
      // In a run that was cut while busy, a record that has not come back may only be the next in line.
      let position = work.flatMap { evidence.ledger.position(of: $0.unit) }
      let isRunning = work?.isInHand == true && position.map(evidence.endlessWaits)?.isEmpty == true
      let isNext = (evidence.facts.isEndless || isRunning) && work?.arrivals ?? 0 <= 1
      let anomaly = Anomaly(.stuck, of: record, at: consumer, work, step: max(record.seenAt, work?.lastSeenAt ?? never))
      anomalies.append(anomaly.because(work?.isFinished == true ? .notAcknowledged : isNext ? .endless : .recordKept))
    }
  }
  return anomalies
}

private func stuckRuns(_ evidence: Evidence) -> [Anomaly] {
  evidence.unfinished.compactMap { work in
    guard evidence.isUnfinishedRun(work), work.suspendedAt < 0, !evidence.facts.missing.contains(work.unit.trigger)
    else { return nil }
    return Anomaly(.stuck, in: work.unit, step: work.lastSeenAt).because(
      work.rare.isAbandoned ? .notResumed : .triggerKept)
  }
}

/// Reliable calls of nodes without a journal: the engine keeps the invocation.
private func stuckInvocations(_ evidence: Evidence) -> [Anomaly] {
  guard !evidence.ledger.stored.isEmpty else { return [] }
  return evidence.ledger.calls(where: evidence.isHeldByEngine).compactMap { record in
    guard case .call(let call) = evidence.graph[record.step].verb,
      !evidence.facts.missing.contains(record.request)
    else { return nil }
    let root = evidence.ledger.works[record.work].unit.root
    let callee = record.callees.first.map { evidence.ledger.works[$0] }
    return Anomaly(
      code: .stuck, subject: .node(call.target), key: root, count: 1, step: callee?.lastSeenAt ?? record.calledAt,
      unit: callee?.unit, handler: call.handler, root: root)
  }
}

/// A durable timer keeps its firing, which is STUCK. That of a timer in memory is LOST, unless it left an effect.
func unfinishedFirings(_ evidence: Evidence, as code: AnomalyCode) -> [Anomaly] {
  evidence.ledger.roots.indices.compactMap { index in
    guard let timer = evidence.ledger.roots[index].timer, timer.isDurable == (code == .stuck) else { return nil }
    let root = evidence.ledger.roots[index]
    let work = root.work.map { evidence.ledger.works[$0] }
    if let work, work.isFinished || work.acceptedAt >= 0 || work.isDisplaced { return nil }
    let anomaly = Anomaly(
      code: code, subject: .node(timer.node), key: root.root, count: 1, step: work?.lastSeenAt ?? root.startedAt,
      unit: work?.unit, handler: work?.unit.handler ?? timer.handler, root: root.root)
    if timer.isDurable { return anomaly }
    let isLost = evidence.catalogue.bearsWork[timer.handler.index] && work.map(evidence.hasStandingEffect) != true
    return isLost ? anomaly.because(.timerLost) : nil
  }
}

extension Evidence {
  /// True where a durable run, and no longer its record, stands for the work. With `ack: end` that ends with the run.
  func isTakenOver(_ work: WorkRecord) -> Bool {
    graph[work.unit.node].acknowledgement == .end ? isUnfinishedRun(work) : work.acceptedAt >= 0
  }

  /// An accepted durable run that came to no end.
  func isUnfinishedRun(_ work: WorkRecord) -> Bool {
    work.acceptedAt >= 0 && !work.isFinished && work.abortedAt < 0
  }

  /// True while the durable-execution engine holds the invocation of a call and its work is not done. A durable
  /// caller's own run stands for the calls that it awaits.
  @inline(__always)
  func isHeldByEngine(_ record: CallRecord) -> Bool {
    catalogue.callModes[record.step.index]?.isReliable == true && hasOpenInvocation(record)
  }

  private func hasOpenInvocation(_ record: CallRecord) -> Bool {
    guard case .call(let call) = graph[record.step].verb,
      ledger.isStoredUndone(message: record.request, for: call.target)
    else { return false }
    return !record.callees.contains { ledger.works[$0].isFinished || ledger.works[$0].acceptedAt >= 0 }
  }

  /// The consumers that still owe work for a record. In a queue the work of one counts for all.
  func waitingConsumers(of record: StoredRecord) -> [HandlerID] {
    catalogue.takers(of: record).filter { taker in
      !record.consumers.contains { $0.isDone && (graph[record.channel].kind == .queue || $0.node == graph[taker].node) }
    }
  }
}
