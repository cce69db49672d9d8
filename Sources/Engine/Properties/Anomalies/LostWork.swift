import MachineContract
import Primitives
import ProgressGraph

/// LOST: somebody was told that the work is in good hands, it is in nobody's, and no effect of it exists.
///
/// - Parameter failures: the callers told FAIL. Where the workflow must complete each of them is lost work, unless a
///   fault outlasts the retries.
func lostWork(_ evidence: Evidence, failures: [CleanFailure]) -> [Anomaly] {
  lostRecords(evidence) + lostRuns(evidence) + unfinishedFirings(evidence, as: .lost) + lostRequests(evidence)
    + lostAfterAnswer(evidence) + swallowedTriggers(evidence) + swallowedCalls(evidence)
    + brokenPromises(evidence, failures) + lostInChannels(evidence)
}

/// Records that were acknowledged or dropped before their work was done, or that no log holds any more.
private func lostRecords(_ evidence: Evidence) -> [Anomaly] {
  var anomalies: [Anomaly] = []
  for record in evidence.ledger.stored {
    let isMissing = evidence.facts.missing.contains(record.message)
    for consumer in evidence.catalogue.consumers(of: record) {
      guard evidence.catalogue.bearsWork[consumer.index] else { continue }
      let node = evidence.graph[consumer].node
      let seen = record.consumers.first { $0.node == node }
      if let seen, seen.parkedAt >= 0 { continue }
      let done = seen.map { max($0.acknowledgedAt, $0.droppedAt) } ?? never
      let isOwed = isMissing && evidence.waitingConsumers(of: record).contains { evidence.graph[$0].node == node }
      guard done >= 0 || isOwed else { continue }
      let position = evidence.ledger.workPosition(of: record, at: node, handler: consumer)
      if let position, evidence.ledger.works[position].isFinished { continue }
      let work = position.map { evidence.ledger.works[$0] }
      if let work, evidence.isTakenOver(work) || evidence.hasStandingEffect(work) { continue }
      if let work, evidence.isWithdrawn(work) { continue }
      if position.map(evidence.isOutdated) == true { continue }
      var anomaly = Anomaly(.lost, of: record, at: consumer, work, step: done >= 0 ? done : record.seenAt)
      anomaly.isOffsetLost =
        seen?.isPassedOver == true && evidence.graph.reader(consumer, of: record.channel).resume == .start
      if seen?.isSkipped == true { anomaly.reason = .recordSkipped }
      anomalies.append(anomaly)
    }
  }
  return anomalies
}

private func lostInChannels(_ evidence: Evidence) -> [Anomaly] {
  let senders = evidence.ledger.works { evidence.catalogue.mayLoseMessages[$0.unit.handler.index] }
  return evidence.deadLetterAnomalies.filter { $0.code == .lost }
    + senders.flatMap { work in
      evidence.lostMessages(of: work).map {
        Anomaly(.lost, about: .channel($0), in: work.unit, step: work.finishedAt)
          .because(evidence.catalogue.isStream[work.unit.node.index] ? .outputLost : .unconfirmed)
      }
    }
}

/// Durable runs whose journal forgot them before they did anything.
private func lostRuns(_ evidence: Evidence) -> [Anomaly] {
  evidence.unfinished.compactMap { work in
    guard evidence.isUnfinishedRun(work), evidence.facts.missing.contains(work.unit.trigger),
      evidence.catalogue.bearsWork[work.unit.handler.index], !evidence.hasStandingEffect(work)
    else { return nil }
    return Anomaly(.lost, in: work.unit, step: work.acceptedAt).because(.journalLost)
  }
}

/// Requests that were answered before their work was done, and whose work then ended too early: the caller has its
/// answer and will not ask again.
private func lostAfterAnswer(_ evidence: Evidence) -> [Anomaly] {
  guard !evidence.unfinished.isEmpty else { return [] }
  let early = evidence.ledger.calls { call in
    call.outcome == .answered
      && !call.callees.contains { evidence.ledger.works[$0].isFinished || evidence.hasJoinedRun($0) }
  }
  return early.compactMap { record in
    guard !evidence.isHeldByEngine(record) else { return nil }
    let callees = record.callees.map { evidence.ledger.works[$0] }
    if callees.contains(where: { $0.acceptedAt >= 0 || evidence.hasStandingEffect($0) }) { return nil }
    guard let position = Array(record.callees).last(where: { evidence.ledger.works[$0].hasAnswered }),
      case let last = evidence.ledger.works[position], last.rare.recognised.isEmpty, !evidence.isWithdrawn(last),
      !evidence.isOutdated(position),
      evidence.catalogue.bearsWork[last.unit.handler.index]
    else { return nil }
    return Anomaly(.lost, in: last.unit, step: last.lastSeenAt).because(.repliedEarly)
  }
}

/// Requests whose sender waits for no answer: it finished its work in the belief that this part is under way, and will
/// not ask again. What becomes of the request is told to nobody.
private func lostRequests(_ evidence: Evidence) -> [Anomaly] {
  let (ledger, modes) = (evidence.ledger, evidence.catalogue.callModes)
  return ledger.calls.indices.filter { modes[ledger.calls[$0].step.index]?.isAwaited == false }.compactMap { index in
    let record = ledger.calls[index]
    guard case .call(let call) = evidence.graph[record.step].verb, !record.sharesRun,
      !evidence.isHeldByEngine(record),
      evidence.ledger.works[record.work].isFinished, evidence.catalogue.bearsWork[call.handler.index]
    else { return nil }
    let callees = record.callees.map { evidence.ledger.works[$0] }
    if callees.contains(where: { $0.isFinished || $0.acceptedAt >= 0 || evidence.isWithdrawn($0) }) { return nil }
    guard !evidence.effects(belowCall: index).contains(where: evidence.stands) else { return nil }
    return Anomaly(
      code: .lost, subject: .node(call.target), key: evidence.ledger.works[record.work].unit.root, count: 1,
      step: callees.map(\.lastSeenAt).max() ?? record.calledAt, unit: callees.first?.unit, handler: call.handler,
      root: evidence.ledger.works[record.work].unit.root
    ).because(callees.first?.hasAnswered == true ? .repliedEarly : .notAwaited)
  }
}

private func brokenPromises(_ evidence: Evidence, _ failures: [CleanFailure]) -> [Anomaly] {
  guard evidence.graph.workflow.mustComplete, !failures.isEmpty else { return [] }
  let isOutlasted = evidence.outlastedRoots()
  return failures.filter { !isOutlasted($0.root) }.compactMap { failure in
    guard let root = evidence.ledger.root(failure.root), let index = root.work else { return nil }
    if evidence.hasFailedByReplacement(index) { return nil }
    return Anomaly(.lost, in: evidence.ledger.works[index].unit, step: failure.step).because(failure.reason)
  }
}

extension Evidence {
  /// The channels that lack a message of finished work: nobody waited for the confirmation, or the transaction of a
  /// stream job timed out.
  func lostMessages(of work: WorkRecord) -> [ChannelID] {
    guard work.isFinished, catalogue.mayLoseMessages[work.unit.handler.index] else { return [] }
    return catalogue.index.steps(of: work.unit.handler).compactMap { step in
      guard graph[step].verb.isUnconfirmed || catalogue.isStream[work.unit.node.index], work.begun.contains(step),
        !work.rare.recognised.contains(step), !work.effects.contains(where: { ledger.effects[$0].step == step })
      else { return nil }
      return graph[step].verb.output
    }
  }

  /// True if a write of the work was rejected, and it has no other effect to do.
  fileprivate func isOutdated(_ position: Int) -> Bool {
    !ledger.works[position].rare.outdated.isEmpty && !OwedSteps(after: DoneSteps(by: position, self)).hasEffectOrMessage
  }

  /// True when an effect of this work's own exists and was not taken back.
  func hasStandingEffect(_ work: WorkRecord) -> Bool {
    work.effects.contains { !isUndone[$0] }
  }
}
