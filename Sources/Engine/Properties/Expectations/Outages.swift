import MachineContract
public import Primitives
import ProgressGraph

/// Decides which unfinished work is acceptable after long faults
/// (Tests/Engine/LabEngineTests/README.md#faults-that-outlast-the-retries).
///
/// Whether unfinished work is acceptable depends on the outage's length and on which work ran out of attempts.
extension Evidence {
  /// Returns a test for the triggers whose work a fault delayed beyond all retries, so that failing them is correct.
  func outlastedRoots() -> (UInt64) -> Bool {
    if let firstRest { return firstRest.outlasted.contains }
    guard !facts.neverHeals else { return { _ in true } }
    guard facts.outage > .zero else { return { _ in false } }
    let calls = ledger.calls.filter { facts.outage > retrySpan(of: $0) ?? .forever }
    let records = ledger.stored.filter { facts.outage > retrySpan(of: $0) ?? .forever || outlastsRetention(of: $0) }
    let waits = ledger.works { $0.hasTimedOut && !$0.hasMetSilence && facts.outage > Self.restart }
    let roots = Set(calls.map { ledger.works[$0.work].unit.root } + records.map(\.root) + waits.map(\.unit.root))
    return roots.union(rootsAwaitingSignals(from: roots)).contains
  }

  /// The triggers that still wait for a signal which these lead to.
  private func rootsAwaitingSignals(from senders: Set<UInt64>) -> [UInt64] {
    let waiting = unfinished.filter { !$0.rare.waits.entries.isEmpty }
    guard !waiting.isEmpty, !catalogue.shared.isEmpty else { return [] }
    let entries = ledger.roots.filter { senders.contains($0.root) }.flatMap(entryHandlers)
    let signals = catalogue.index.handlers(below: entries.map(\.index)).flatMap(catalogue.index.steps(of:)).compactMap {
      step -> NameID? in
      guard case .signal(let name, let key?) = graph[step].verb, catalogue.shared.contains(key) else { return nil }
      return name
    }
    return waiting.filter { work in
      work.rare.waits.entries.contains { graph[$0.step].verb.awaitedSignals.contains(where: signals.contains) }
    }.map(\.unit.root)
  }

  /// The longest outage that would still count as short for all work that ran out of attempts; nil if none did.
  fileprivate var longestShortOutage: SimDuration? {
    (ledger.calls.compactMap(retrySpan(of:)) + ledger.stored.compactMap(retrySpan(of:))).filter { $0 > .zero }.min()
  }

  // MARK: Retries

  /// The default time until a crashed node restarts. Every design is expected to survive an outage this short.
  private static let restart = SimDuration.seconds(1)
  /// An outage up to this long does not excuse a call that times out without a retry: a retry would have succeeded.
  private static let brief = SimDuration.seconds(5)

  /// The shortest outage that explains why a call ran out of attempts; nil if it did not run out.
  private func retrySpan(of record: CallRecord) -> SimDuration? {
    guard record.outcome != .answered || isHeldByEngine(record), case .call(let call) = graph[record.step].verb else {
      return nil
    }
    let backoff = graph.backoff(of: record.step)
    let retries = record.attempts - 1
    // Assume the lowest retry limit: the run does not record which error kind used up the workflow engine's retries.
    let engine = isHeldByEngine(record) ? graph.retryLimits(of: record.step).min().map(backoff.shortestTotal) : nil
    guard case .failed(let reason) = record.outcome else { return engine }
    let span = shortestBackoff(of: record.step, attempts: record.attempts, in: record.work)
    switch reason {
    case .refused: return record.timeouts > 0 ? span + call.timeout * Int64(record.timeouts) : span
    case .timedOut where retries < 1: return min(max(call.timeout, Self.brief), engine ?? .forever)
    // After timeouts, the outage must have lasted from the end of the first attempt to the start of the last.
    case .timedOut: return span + call.timeout * Int64(retries - 1)
    case .failed, .killed, .busy: return retries < 1 ? engine : span
    case .terminal, .cancelled, .poisoned, .mismatched, .conflict, .replaced: return nil
    }
  }

  /// The least time between these attempts at a step. Those that an activity around it repeated have its backoff.
  private func shortestBackoff(of step: StepID, attempts: Int, in work: Int) -> SimDuration {
    let backoff = graph.backoff(of: step)
    guard attempts > 1, let activity = graph.activity(around: step) else {
      return backoff.shortestTotal(ofRetries: attempts - 1)
    }
    let ownRetries = ledger.works[work].rare.retries.first { $0.step == step }?.count ?? 0
    let rounds = max(1, attempts / (ownRetries + 1))
    return backoff.shortestTotal(ofRetries: ownRetries) * Int64(rounds)
      + shortestBackoff(of: activity, attempts: rounds, in: work)
  }

  /// The shortest outage that explains why a record was dead-lettered after its last delivery.
  private func retrySpan(of record: StoredRecord) -> SimDuration? {
    record.consumers.filter { $0.parkedAt >= 0 }.compactMap { consumer in
      // No outage explains a record that the design itself rejects.
      let handler = catalogue.consumers(of: record).first { graph[$0].node == consumer.node }
      let work = handler.flatMap { ledger.work(of: record, at: consumer.node, handler: $0) }
      if let work, !work.isFinished, catalogue.hasRefused(work) { return nil }
      let reader = graph.reader(consumer.node, of: record.channel)
      let retries = (reader.limit(at: graph[consumer.node])?.deliveries ?? 1) - 1
      let lease = min(graph[record.channel].lease, graph[record.channel].hold)
      let leases = lease * Int64(retries == 0 ? 1 : retries - 1)
      return max(Self.restart, min(leases, reader.backoff?.shortestTotal(ofRetries: retries) ?? .forever))
    }.min()
  }

  /// True if an outage explains why a record expired. Half the retention suffices, as the record may already be old.
  func outlastsRetention(of record: StoredRecord) -> Bool {
    guard record.expiredAt >= 0, record.channel.index < graph.channels.count,
      let retention = graph[record.channel].retention, retention >= Channel.longRetention
    else { return false }
    return facts.outage * 2 > retention
  }
}

extension WorkJudge {
  /// The longest outage that excuses none of the work that ran out of attempts in this run; nil if there is none.
  public var longestShortOutage: SimDuration? {
    Evidence(ledger: ledger, catalogue: catalogue, facts: RunFacts()).longestShortOutage
  }
}

extension Backoff {
  /// The total backoff before this many retries, with the shortest possible jitter.
  fileprivate func shortestTotal(ofRetries retries: Int) -> SimDuration {
    let total = total(ofRetries: retries)
    return if case .uniform(let low, _) = jitter.range(around: total) { low } else { total }
  }
}
