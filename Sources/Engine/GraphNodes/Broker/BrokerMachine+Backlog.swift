import MachineContract
import Primitives
import ProgressGraph

/// The backlog of undelivered records, its limit, and the consumers' `rate` limits.
extension BrokerMachine {
  /// The channel's backlog. It includes records that a consumer has prefetched but not begun to process.
  var backlog: Backlog {
    var backlog = undelivered
    var prefetched = 0
    for consumer in rows.indices where rows[consumer].reader.prefetch > 0 {
      let extra = max(0, consumerStates[consumer].busy - rows[consumer].places)
      prefetched = settings.kind == .topic ? max(prefetched, extra) : prefetched + extra
    }
    backlog.prefetched = prefetched
    if prefetched > 0 { (backlog.waiting, backlog.oldest) = (backlog.waiting + prefetched, backlog.unfinished) }
    return backlog
  }

  private var undelivered: Backlog {
    var backlog = Backlog(stored: storedCount)
    var inGroup = 0
    for lane in lanes.indices {
      if lanes[lane].partition == 0 { inGroup = 0 }
      guard !lanes[lane].entries.isEmpty else { continue }
      let entries = lanes[lane].entries
      backlog.unfinished = min(backlog.unfinished, entries[0].number)
      guard let first = entries.firstWaiting else { continue }
      inGroup += entries.waitingCount
      backlog.waiting = max(backlog.waiting, inGroup)
      backlog.oldest = min(backlog.oldest, entries[first].number)
    }
    return backlog
  }

  /// True if the channel's backlog is full. Records still being written count, or a burst could exceed any limit.
  var refusesRecords: Bool {
    guard let limit = settings.maxWaiting, settings.overflow == .refuse else { return false }
    return undelivered.waiting + storing.count >= limit
  }

  func dropOverflow(into out: inout LabOutbox) {
    guard let limit = settings.maxWaiting, settings.overflow == .dropOldest else { return }
    for group in settings.kind == .topic ? consumers.map(Optional.some) : [consumers.first] {
      while lanes(of: group).reduce(0, { $0 + lanes[$1].entries.waitingCount }) > limit,
        let (lane, entry) = oldest(of: group)
      {
        guard let consumer = group else {
          out.observe(.expired(trigger(remove(lane, entry, into: &out).message, consumer: nil)))
          continue
        }
        if let lease = lanes[lane].entries[entry].holder?.lease { out.disarm(.lease(lease)) }
        if row(of: consumer).reader.deadLetters == nil {
          retire(lane, entry, by: consumer, as: .dropped, into: &out)
        } else {
          park(lane, entry, by: consumer, repeats: 0, into: &out)
        }
      }
    }
  }

  private func oldest(of group: NodeID?) -> (lane: Int, entry: Int)? {
    lanes(of: group).compactMap { lane in lanes[lane].entries.firstWaiting.map { (lane: lane, entry: $0) } }
      .min { lanes[$0.lane].entries[$0.entry].number < lanes[$1.lane].entries[$1.entry].number }
  }

  // MARK: Rate

  private func rate(of consumer: Int) -> Rate? { deployment[consumers[consumer]].rate }

  func hasToken(for consumer: Int) -> Bool {
    rate(of: consumer).map { consumerStates[consumer].bucket.hasToken(at: $0) } ?? true
  }

  func takeToken(for consumer: Int, into out: inout LabOutbox) {
    guard let rate = rate(of: consumer), let wait = consumerStates[consumer].bucket.take(at: rate) else { return }
    out.arm(.refill(consumer: consumer), after: wait)
  }

  func refill(_ consumer: Int, into out: inout LabOutbox) {
    guard let rate = rate(of: consumer) else { return }
    if let wait = consumerStates[consumer].bucket.refill(at: rate) { out.arm(.refill(consumer: consumer), after: wait) }
    serve(consumers[consumer], into: &out)
  }
}
