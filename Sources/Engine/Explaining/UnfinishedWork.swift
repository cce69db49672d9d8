import Primitives
import ProgressGraph
import Properties
import Results

/// Where the work behind an anomaly came to its end. What never happens has no event, so these events stand for it.
struct UnfinishedWork {
  /// The last events of its attempts and records.
  private(set) var ends: [Int] = []
  /// The ids of the pieces of work whose last attempt did not get through all its steps.
  private(set) var ids: Set<UInt64> = []
  /// The last redelivery of another request's record, while this one's was never delivered.
  private(set) var blocker: Int?
  private let graph: CausalGraph
  private var trace: [TraceEvent] { graph.trace }

  /// - Parameter roots: the requests that the anomaly is about.
  init(behind anomaly: AnomalyReport, of roots: Set<UInt64>, in graph: CausalGraph) {
    self.graph = graph
    let trace = graph.trace
    let own = trace.indices.filter { trace[$0].root.map(roots.contains) == true }
    let pieces = own.filter { trace[$0].links.work != nil }.grouped { trace[$0].links.work }
    let crashes = trace.indices.filter { !trace[$0].links.interrupted.isEmpty }
    let blamed = blamedWork(by: anomaly, among: own)
    let related = blamed.isEmpty ? nil : callTree(around: blamed, among: own)
    for events in pieces {
      guard let id = trace[events[0]].links.work, related?.contains(id) != false,
        blamed.contains(id) || isUnfinished(events, id: id, crashes: crashes)
      else { continue }
      ids.insert(id)
      ends += events.grouped { trace[$0].isAboutRecord ? nil : trace[$0].owner }.compactMap { $0.last }
    }
    ends += own.filter { trace[$0].isOne(of: .timerMissed, .shed, .expired) && trace[$0].links.work == nil }
    if let (position, work) = firstDeterredRequest(besides: roots) {
      ends.append(position)
      ids.insert(work)
    }
    // All work has finished, on a path without the effect.
    if ends.isEmpty || anomaly.account?.reason == .endless { ends = pieces.compactMap { $0.last } }
    if let row = anomaly.account?.expiredRow?.name {
      // The work that missed the row has finished, so other unfinished work would hide it.
      ends += own.filter { position in
        trace[position].object == row && graph.parents[position].dependency.map { trace[$0].resetsRow } == true
      }
    }
    blocker = redelivery(aheadOf: own, anomaly)
    if let blocker { ends.append(blocker) }
  }

  private func redelivery(aheadOf own: [Int], _ anomaly: AnomalyReport) -> Int? {
    func isDelivery(_ event: TraceEvent) -> Bool {
      event.isOne(of: .delivered) && event.node == anomaly.subject && event.object == anomaly.account?.worker
    }
    guard !own.contains(where: { isDelivery(trace[$0]) }) else { return nil }
    let expiry = own.first { trace[$0].isOne(of: .expired) && trace[$0].node == anomaly.subject }
    return trace[..<(expiry ?? trace.count)].lastIndex(where: isDelivery).flatMap { trace[$0].count > 1 ? $0 : nil }
  }

  /// Where another request would have done the work, but found it marked as done.
  private func firstDeterredRequest(besides roots: Set<UInt64>) -> (position: Int, work: UInt64)? {
    let position = trace.indices.first { position in
      guard trace[position].isOne(of: .foundRow, .writeRefused), trace[position].root.map(roots.contains) == false,
        let write = graph.parents[position].dependency, trace[write].place == trace[position].place
      else { return false }
      return trace[write].links.work.map(ids.contains) == true && graph.next(after: position)?.verb == .stopped
    }
    return position.flatMap { position in trace[position].links.work.map { (position, $0) } }
  }

  /// Empty for an anomaly of a group, a row or a whole request, which any work can cause.
  private func blamedWork(by anomaly: AnomalyReport, among own: [Int]) -> Set<UInt64> {
    guard let account = anomaly.account, account.members == nil, account.waits.last?.kind != .signal else { return [] }
    if let work = anomaly.origin?.work { return [work] }
    let records = own.map { trace[$0] }.filter { $0.isAboutRecord && $0.node == anomaly.subject }
    return Set(records.filter { $0.object == account.worker }.compactMap { $0.links.work })
  }

  /// This work, its callers and its callees.
  private func callTree(around work: Set<UInt64>, among own: [Int]) -> Set<UInt64> {
    let calls = own.filter { trace[$0].isOne(of: .called) }.compactMap { position in
      trace[position].links.work.flatMap { caller in graph.receiver(of: trace[position]).map { (caller, $0) } }
    }
    var below = work
    var above = work
    for (caller, callee) in calls where below.contains(caller) { below.insert(callee) }
    for (caller, callee) in calls.reversed() where above.contains(callee) { above.insert(caller) }
    return below.union(above)
  }

  private func isUnfinished(_ events: [Int], id: UInt64, crashes: [Int]) -> Bool {
    let steps = events.filter { !trace[$0].isAboutRecord && trace[$0].owner != nil }
    guard let last = steps.last else { return true }
    if let record = events.last(where: { trace[$0].isAboutRecord }), !trace[record].isOne(of: .acknowledged) {
      return true
    }
    if crashes.contains(where: { $0 > last && trace[$0].links.interrupted.contains(id) }) { return true }
    if steps.contains(where: { trace[$0].isOne(of: .compensating, .aborted, .abandoned) }) { return true }
    if trace[last].isOne(of: .called, .waiting, .retrying, .blockedOnRow), !trace[last].links.isEarly { return true }
    return steps.contains { trace[$0].owner?.attempt == trace[last].owner?.attempt && leavesWorkOut(at: $0) }
  }

  private func leavesWorkOut(at position: Int) -> Bool {
    let event = trace[position]
    if event.isOne(of: .gaveUp) { return graph.next(after: position)?.isOne(of: .retrying, .blockFailed) != true }
    if event.isOne(of: .called) { return event.links.isEarly && graph.receiver(of: event) == nil }
    if event.isOne(of: .sentUnconfirmed) { return trace.isNeverStored(position) }
    return event.isOne(of: .failed, .branchFailed, .stopped, .suspended, .timedOut, .writeRefused, .skipped, .caught)
  }
}

extension [TraceEvent] {
  /// True if the message of this `sentUnconfirmed` event never reaches its channel.
  package func isNeverStored(_ send: Int) -> Bool {
    !self[send...].contains { $0.site == self[send].site && $0.isEffect && $0.links.work == self[send].links.work }
  }
}
