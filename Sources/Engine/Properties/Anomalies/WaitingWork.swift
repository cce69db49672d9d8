import MachineContract
import Primitives
import ProgressGraph

/// Reports work that waits forever in a node's memory as STUCK, although no channel or journal holds that work.
///
/// A chain of waiting callers is one anomaly. Its subject is the innermost caller's node, whose wait is the cause. Its
/// handler is the outermost caller's, because everything that handler leads to is blocked.
struct WaitingWork {
  private let evidence: Evidence
  private let graph: WaitGraph
  /// The indices of work already reported as STUCK because a channel or journal still holds it. For lookup only.
  ///
  /// Dead-lettered work is excluded: an attempt that still waits keeps its slot, so no redrive can run.
  private let stored: Set<Int>

  private var ledger: WorkLedger { _read { yield evidence.ledger } }

  init(_ evidence: Evidence, graph: WaitGraph, beside anomalies: [Anomaly]) {
    self.evidence = evidence
    self.graph = graph
    stored = Set(anomalies.filter { $0.code == .stuck }.compactMap(\.unit).compactMap(evidence.ledger.position))
  }

  /// Returns `anomalies` plus the endless waits. Waiting work is not reported as LOST; STUCK work gets its wait chain.
  func added(to anomalies: [Anomaly]) -> [Anomaly] {
    let others: [Anomaly] = anomalies.compactMap { anomaly in
      guard let work = anomaly.unit.flatMap(ledger.position), isWaiting(work) else { return anomaly }
      if anomaly.code == .lost, !stored.contains(work) { return nil }
      var anomaly = anomaly
      if anomaly.code == .stuck { anomaly.waits = graph.chain(from: ledger.works[work].unit) }
      return anomaly
    }
    return others + ledger.works.indices.compactMap(anomaly) + queuedRoots
  }

  private func isWaiting(_ work: Int) -> Bool {
    !ledger.works[work].isFinished && !evidence.endlessWaits(of: work).isEmpty
  }

  private func isInMemory(_ work: Int) -> Bool {
    !stored.contains(work) && !evidence.catalogue.isDurable[ledger.works[work].unit.node.index]
  }

  /// The STUCK anomaly for waiting work; nil unless it is the innermost waiter of a blockage not yet reported.
  private func anomaly(ofWork work: Int) -> Anomaly? {
    guard isWaiting(work), isInMemory(work) else { return nil }
    let callees = evidence.endlessWaits(of: work).compactMap { evidence.call(of: work, at: $0) }.flatMap(\.callees)
    guard !callees.contains(where: { isWaiting($0) && isInMemory($0) }) else { return nil }
    var top = work
    for _ in ledger.works.indices {
      guard let caller = waitingCaller(of: top) else { break }
      guard isInMemory(caller) else { return nil }
      top = caller
    }
    let outermost = ledger.works[top].unit
    let reported = callees.filter(stored.contains)
    if !reported.isEmpty, !holdsUpMore(outermost.handler, than: reported) { return nil }
    let step = ([work] + callees).map { max(ledger.works[$0].lastSeenAt, ledger.works[$0].interruptedAt) }.max()
    var anomaly = Anomaly(.stuck, in: ledger.works[work].unit, step: step ?? never)
    (anomaly.reason, anomaly.handler, anomaly.waits) = (.waiting, outermost.handler, graph.chain(from: outermost))
    return anomaly
  }

  private func waitingCaller(of work: Int) -> Int? {
    guard let call = ledger.works[work].parentCall.map({ ledger.calls[$0] }), isWaiting(call.work) else { return nil }
    return evidence.endlessWaits(of: call.work).contains { $0 == (call.step, call.strand) } ? call.work : nil
  }

  private func holdsUpMore(_ handler: HandlerID, than works: [Int]) -> Bool {
    var below = IdentifierSet<NameID>()
    for work in works { below.formUnion(evidence.catalogue.reach[ledger.works[work].unit.handler.index]) }
    var all = below
    all.formUnion(evidence.catalogue.reach[handler.index])
    return all.count > below.count
  }

  /// One STUCK anomaly for each trigger of the load that is queued forever behind waiting work.
  private var queuedRoots: [Anomaly] {
    ledger.roots.compactMap { root in
      guard let handler = evidence.catalogue.queuedHandler(of: root),
        let chain = graph.chain(ofQueued: handler, root: root.root)
      else { return nil }
      var anomaly = Anomaly(
        code: .stuck, subject: .node(evidence.graph[handler].node), key: root.root, count: 1, step: root.startedAt,
        unit: nil, handler: handler, root: root.root)
      (anomaly.reason, anomaly.waits) = (.waiting, chain)
      return anomaly
    }
  }
}

extension Evidence {
  /// All work that waits without a time limit; empty for a non-terminating run. Includes finished work, because a
  /// second attempt at it can wait forever and occupy a concurrency slot.
  var waiters: [Waiter] {
    guard !facts.isEndless, facts.neverHeals || !catalogue.endlessSteps.isEmpty else { return [] }
    return ledger.works.indices.compactMap { work in
      let waits = endlessWaits(of: work)
      func waitingCallee(_ wait: (step: StepID, strand: StrandPath)) -> Int? {
        call(of: work, at: wait)?.callees.last { !endlessWaits(of: $0).isEmpty }
      }
      guard let wait = waits.first(where: { waitingCallee($0) != nil }) ?? waits.last else { return nil }
      let unit = ledger.works[work].unit
      var waiter = Waiter(unit: unit, step: wait.step, attempts: max(1, waits.count { $0.strand == unit.strand }))
      waiter.isRetried =
        ledger.works[work].rare.retries.contains { $0.step == wait.step }
        && graph.retriesInMemoryForever(wait.step) && !hasNoTimeout(wait.step, in: work)
      waiter.callee = waitingCallee(wait).map { ledger.works[$0].unit }
      if let call = call(of: work, at: wait) {
        waiter.isUnserved = !call.callees.contains { ledger.works[$0].arrivedAt > call.calledAt }
      }
      return waiter
    }
  }

  /// True if this work is waiting at `step` for the reply to a call that has no timeout.
  private func hasNoTimeout(_ step: StepID, in work: Int) -> Bool {
    guard case .call(let call) = graph[step].verb, call.timeout == .forever else { return false }
    return ledger.works[work].rare.waits.entries.contains { $0.step == step && !$0.isBackingOff }
  }

  func endlessWaits(of work: Int) -> [(step: StepID, strand: StrandPath)] {
    guard !ledger.works[work].rare.waits.entries.isEmpty else {
      return facts.neverHeals ? unconfirmedSends(of: work) : []
    }
    let record = ledger.works[work]
    // After the work has ended, ignore waits in its unfinished parallel branches, because they block nothing.
    let hasEnded = record.isFinished || record.isAborted || record.lastAttemptFailed
    return record.rare.waits.entries.filter { !hasEnded || $0.strand == record.unit.strand }.map {
      ($0.step, $0.strand)
    }
  }

  /// The steps at which this work resends a message until it is confirmed: forever, if the receiver never recovers.
  private func unconfirmedSends(of work: Int) -> [(step: StepID, strand: StrandPath)] {
    guard ledger.works[work].isInHand else { return [] }
    let node = ledger.works[work].unit.node
    guard !catalogue.isDurable[node.index], graph.canWaitForever(in: node) else { return [] }
    return ledger.works[work].current.compactMap { strand, step in
      if case .signal = graph[step].verb { return (step, strand) }
      return graph[step].verb.output == nil ? nil : (step, strand)
    }
  }

  fileprivate func call(of work: Int, at wait: (step: StepID, strand: StrandPath)) -> CallRecord? {
    ledger.works[work].calls.lazy.map { self.ledger.calls[$0] }.first { ($0.step, $0.strand) == wait }
  }
}

extension EffectCatalogue {
  /// The handler for which a trigger of the load is still queued. Nil once the trigger has started or was lost in a
  /// crash, and if a limit of the node may have refused it.
  func queuedHandler(of root: RootRecord) -> HandlerID? {
    guard root.work == nil, root.timer == nil, !root.isLost, let node = root.node.map({ graph[$0] }),
      node.admission.maxWaiting == nil, node.admission.maxWait == nil, node.admission.rate == nil
    else { return nil }
    return root.node.flatMap(graph.startHandler)
  }
}

extension WorkJudge {
  /// True while some work may turn out to wait forever, or to be blocked by work that does.
  var mayWaitForever: Bool {
    guard !catalogue.endlessSteps.isEmpty else { return false }
    return ledger.works.indices.contains { !ledger.works[$0].rare.waits.entries.isEmpty }
      || ledger.roots.contains { catalogue.queuedHandler(of: $0) != nil }
  }
}
