import MachineContract
import Primitives
import ProgressGraph

/// ORPHAN: on its last attempt a caller saw an error or a time-out, or its answer came when nobody waited, and
/// effects stand below the call.
///
/// A later attempt that got an answer clears the earlier ones, at every level: the same call tried again, or any
/// caller above that tried again and was answered, or a redelivery above that finished. A tree of calls under a
/// reliable trigger is one unit: while that trigger is kept, parked included, nobody in the tree is left behind.
func orphanedCallers(_ evidence: Evidence) -> [Anomaly] {
  var anomalies: [Anomaly] = []
  lazy var standing = evidence.standingBelowCalls()
  for index in evidence.ledger.calls.indices where evidence.ledger.calls[index].outcome != .answered {
    let record = evidence.ledger.calls[index]
    guard let seenAt = evidence.uncertainty(of: record), !evidence.isCleared(record, since: seenAt) else { continue }
    let below = standing[index] ?? evidence.effects(belowCall: index).count(where: evidence.stands)
    guard below > 0 else { continue }
    let caller = evidence.ledger.works[record.work]
    var anomaly = Anomaly(.orphan, in: caller.unit, count: below, step: seenAt)
    if record.outcome == .pending { anomaly.reason = .replyIgnored }
    anomaly.other = evidence.graph[record.step].verb.callee.map { .node(evidence.graph[$0].node) }
    anomalies.append(anomaly)
  }
  return anomalies + orphanedReplies(evidence)
}

/// Signals and replies that no wait took: they came after the end, or to a node that had forgotten that it waits.
///
/// While the work that would wait is still kept by a log they are only early.
private func orphanedReplies(_ evidence: Evidence) -> [Anomaly] {
  evidence.ledger.signals.compactMap { record in
    guard !record.isTaken, !evidence.isExpected(record.signal) else { return nil }
    let signal = record.signal
    if evidence.isFromOutside(signal) { return nil }
    var anomaly = Anomaly(
      code: .orphan, subject: .node(signal.node), key: signal.root, count: 0, step: record.arrivedAt, unit: nil,
      handler: nil, root: signal.root)
    (anomaly.reason, anomaly.other) = (.signalUnused, .effect(signal.name))
    return anomaly
  }
}

extension Evidence {
  /// By call, how many effects stand below it, in one pass: to walk down from each call of a chain takes its square.
  /// Nil where work or an effect below is shared or repeated, so that a sum might count it twice.
  fileprivate func standingBelowCalls() -> [Int?] {
    var counts = [Int?](repeating: nil, count: ledger.calls.count)
    for call in ledger.calls.indices.reversed() where ledger.calls[call].callees.count <= 1 {
      guard let callee = ledger.calls[call].callees.first else {
        counts[call] = 0
        continue
      }
      let work = ledger.works[callee]
      guard work.arrivals == 1, work.parentCall == call, work.calls.allSatisfy({ counts[$0] != nil }),
        work.effects.allSatisfy({ ledger.effects[$0].works.count == 1 && ledger.effects[$0].count == 1 })
      else { continue }
      counts[call] = work.calls.reduce(work.effects.count(where: stands)) { $0 + (counts[$1] ?? 0) }
    }
    return counts
  }

  /// When the caller last learnt nothing good of this call; nil where it has nothing to wonder about.
  func uncertainty(of record: CallRecord) -> EventStep? {
    guard case .call(let call) = graph[record.step].verb, call.isAwaited,
      catalogue.index[record.step].role != .compensating
    else { return nil }
    let caller = ledger.works[record.work]
    // A durable caller goes on trying while its run lasts, and an aborted one is judged as a saga.
    if graph[caller.unit.node].work == .durable && !caller.isFinished { return nil }
    // While the engine holds the invocation it will call again: stuck work, not work behind the caller's back.
    if isHeldByEngine(record) { return nil }
    switch record.outcome {
    case .answered: return nil
    case .pending: return record.ignoredAt >= 0 ? record.ignoredAt : nil
    case .failed(let reason):
      // The callee's run came to its terminal end and said so: what it left behind is a saga, and no surprise.
      if reason.isTerminal, record.callees.contains(where: { ledger.works[$0].isAborted }) { return nil }
      if record.ignoredAt > record.failedAt { return record.ignoredAt }
      return observedFailure(record, call, by: caller) ? record.failedAt : nil
    }
  }

  /// True when the caller lived to conclude from the failure: its attempts were used up, or its own attempt ended
  /// afterwards. A caller that crashed before it could try again observed nothing.
  private func observedFailure(_ record: CallRecord, _ call: Call, by caller: WorkRecord) -> Bool {
    if max(caller.failedAt, caller.finishedAt, caller.abortedAt) >= record.failedAt { return true }
    switch call.retry {
    case nil: return true
    case .times(let extra): return record.attempts > extra
    case .forever: return false
    }
  }

  /// True when something at this level or above was tried again after this event and got its answer, or is still kept
  /// by a reliable trigger.
  func isCleared(_ record: CallRecord, since event: EventStep) -> Bool {
    callers(of: record.work).contains { caller in
      let (arrivedAt, finishedAt) = (ledger.works[caller].arrivedAt, ledger.works[caller].finishedAt)
      if arrivedAt > event && finishedAt > arrivedAt || isKept(caller) { return true }
      guard let parent = ledger.works[caller].parentCall else { return false }
      if ledger.calls[parent].outcome == .answered && ledger.calls[parent].answeredAttemptAt > event { return true }
      return !ledger.stored.isEmpty && isHeldByEngine(ledger.calls[parent])
    }
  }

  /// A person may answer too late, and no caller inside the design is misled by that.
  fileprivate func isFromOutside(_ signal: ReceivedSignal) -> Bool {
    graph[signal.node].handlers.flatMap(catalogue.index.steps(of:)).contains {
      graph[$0].verb.waitsForOutside && graph[$0].verb.awaitedSignals.contains(signal.name)
    }
  }

  /// True while unfinished work that a log keeps has a wait of this name before it.
  fileprivate func isExpected(_ signal: ReceivedSignal) -> Bool {
    ledger.works.indices.contains { work in
      let unit = ledger.works[work].unit
      return unit.node == signal.node && (unit.root == signal.root || !catalogue.shared.isEmpty) && isKept(work)
        && catalogue.waits(unit.handler, for: signal.name)
    }
  }

  /// True for unfinished work whose trigger a log keeps: a record that was not acknowledged, or a durable run's start.
  private func isKept(_ work: Int) -> Bool {
    guard !ledger.works[work].isFinished else { return false }
    let unit = ledger.works[work].unit
    return isUnfinishedRun(ledger.works[work]) || ledger.isKept(message: unit.trigger, for: unit.node)
  }
}
