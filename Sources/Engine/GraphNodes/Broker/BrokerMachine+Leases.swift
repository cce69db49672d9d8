import LogContract
public import MachineContract
import Primitives
import ProgressGraph

/// Leases, which limit how long a consumer keeps a delivery.
///
/// If `max_hold` differs from the lease, the broker checks for a heartbeat three times per lease. It revokes the
/// delivery after a whole lease without a heartbeat, or when its age reaches `max_hold`.
extension BrokerMachine {
  /// The longest time that the broker waits before it redelivers a record that a consumer refused.
  private static let pollInterval = SimDuration.seconds(60)

  private func isRenewed(by consumer: NodeID) -> Bool { hold != settings.lease || isFetched(by: consumer) }
  private func isProbed(_ consumer: NodeID) -> Bool {
    isRenewed(by: consumer) || settings.counts == .crashes || settings.onTimeout == .stop
  }

  /// True for a finished record of a partition, whose consumer's session keeps it until the offset is committed,
  /// although `max_hold` equals the lease and so nothing renews it during the work.
  @inline(__always)
  func isKeptBySession(_ entry: LaneEntry) -> Bool {
    guard case .processed(_, let consumer) = entry.state, !isRenewed(by: consumer) else { return false }
    // A broker that accepts late acknowledgements times each record, and has no sessions.
    let hasSessions = settings.kind == .topic && settings.order == .partition && !settings.acceptsLateAcks
    guard hasSessions, deployment.rules > .release5, case .every = row(of: consumer).reader.commit else { return false }
    return true
  }

  func isFetched(by consumer: NodeID) -> Bool { deployment[consumer].acknowledgement == .fetch }

  /// The time until the broker next checks a delivered record's lease, for expiry or for a heartbeat.
  @inline(__always)
  private func interval(of entry: LaneEntry, at consumer: NodeID) -> SimDuration {
    if isFetched(by: consumer) { return min(settings.lease, Self.pollInterval) }
    let hasHeartbeats = isRenewed(by: consumer) ? entry.isHeld || entry.isProcessed : isKeptBySession(entry)
    guard hasHeartbeats else { return settings.lease }
    let untilHold = entry.lease.age < hold ? hold - entry.lease.age : .forever
    guard let lease = settings.lease.finite else { return untilHold }
    return min(SimDuration(microseconds: (lease.microseconds + 2) / 3), lease - entry.lease.silence, untilHold)
  }

  /// - Parameter isResumed: true after a broker restart, which does not move a remembered deadline.
  func armLease(_ lane: Int, _ entry: Int, isResumed: Bool = false, into out: inout LabOutbox) {
    guard let (lease, consumer) = lanes[lane].entries[entry].holder else { return }
    guard let interval = interval(of: lanes[lane].entries[entry], at: consumer).finite else {
      return out.disarm(.lease(lease))
    }
    guard settings.remembers == .deliveries else { return out.arm(.lease(lease), after: .exactly(interval)) }
    if !isResumed { out.disarm(.lease(lease)) }
    out.armDurably(.lease(lease), after: .exactly(interval))
  }

  /// Schedules the redelivery of a record that its consumer gave back: after the backoff, or else when the lease ends.
  func awaitRedelivery(_ lane: Int, _ entry: Int, into out: inout LabOutbox) {
    let record = lanes[lane].entries[entry]
    guard let (lease, consumer) = record.holder else { return }
    if record.lease.end == .failed, let backoff = row(of: consumer).reader.backoff {
      guard fate(of: record, at: consumer) == .block else { return revoke(lane, entry, into: &out) }
      let wait = backoff.wait(afterRetries: record.deliveries - 1)
      // Without a backoff, requeue at once so the record keeps its position, but use a timer after many deliveries.
      let keepsPosition = row(of: consumer).reader.onError != .later
      let isAtOnce = keepsPosition && wait == .zero && record.deliveries <= Pacing.attemptsBeforePolling
      if isAtOnce && row(of: consumer).isConnected || outlastsHold(wait) {
        revoke(lane, entry, into: &out)
        if wait > .zero, lanes[lane].entries[entry].state == .ready { delay(lane, entry, by: wait, into: &out) }
      } else {
        // Wait at least 1 ms, or a record that always fails would be redelivered forever at one simulated instant.
        out.arm(.lease(lease), after: backoff.jitter.range(around: max(.milliseconds(1), wait)))
      }
    } else if record.lease.end == .untaken, settings.lease > Self.pollInterval {
      out.arm(.lease(lease), after: .exactly(Self.pollInterval))
    } else if settings.lease == .forever, row(of: consumer).reader.onError != nil {
      // The reader's code asks for the record again, although no lease would bring it back.
      out.arm(.lease(lease), after: .exactly(Self.pollInterval))
    } else if isRenewed(by: consumer) {
      armLease(lane, entry, into: &out)
    }
  }

  public func pacing(of timer: BrokerTimer) -> Pacing {
    guard case .lease(let lease) = timer, let (lane, entry) = leased(lease), channel != deployment.engine else {
      return .fixed
    }
    let record = lanes[lane].entries[entry]
    guard let consumer = record.holder?.consumer else { return .fixed }
    if record.isBuffered, record.lease.end == nil { return .pollingInOutage }
    if record.isHeld, record.lease.age > .zero, !isProbed(consumer) { return .pollingInOutage }
    // Heartbeat checks on a held record can go on forever if no `max_hold` applies, so treat them as polling.
    if record.isHeld, isFetched(by: consumer) || isRenewed(by: consumer) && hold == .forever {
      return .pollingInOutage
    }
    guard record.deliveries + record.refusals > Pacing.attemptsBeforePolling else { return .fixed }
    let isUnlimited = deployment.consumer(consumer, of: channel).deliveryLimit == nil || !counts(record.lease)
    if record.lease.end == .untaken || record.lease.end == .failed && isUnlimited && row(of: consumer).hasBackoff {
      return .polling
    }
    return isUnlimited || record.uncounted + record.refusals > Pacing.attemptsBeforePolling ? .pollingInOutage : .fixed
  }

  func unluckyBackoff(ofLease lease: UInt64) -> SimDuration? {
    guard let (lane, entry) = leased(lease), let consumer = lanes[lane].entries[entry].holder?.consumer else {
      return nil
    }
    return row(of: consumer).reader.backoff?.unluckyWait(afterRetries: lanes[lane].entries[entry].deliveries - 1)
  }

  // MARK: Heartbeats

  func leaseTimerFired(_ lease: UInt64, into out: inout LabOutbox) {
    guard let (lane, entry) = leased(lease), let consumer = lanes[lane].entries[entry].holder?.consumer else { return }
    if channel == deployment.engine { return invocationTimedOut(lane, entry, into: &out) }
    if let end = lanes[lane].entries[entry].lease.end { return expireLease(lane, entry, as: end, into: &out) }
    let record = lanes[lane].entries[entry]
    guard
      isProbed(consumer) || record.isBuffered || hasSoleWorker(lane) || isKeptBySession(record)
        || settings.acceptsLateAcks && record.lease.isUnreceived
    else {
      return expireLease(lane, entry, as: .lapsed, into: &out)
    }
    if isFilling(lane, entry) { return take(.holding, of: lease, isDue: true, into: &out) }
    out.send(.instant(.probe(channel, lease: lease, isDue: true)), to: deployment.machine(of: consumer))
  }

  func take(_ liveness: Notice.Liveness, of lease: UInt64, isDue: Bool, into out: inout LabOutbox) {
    guard let (lane, entry) = leased(lease), let consumer = lanes[lane].entries[entry].holder?.consumer else { return }
    if liveness == .gone, !isDue || isFetched(by: consumer) {
      abandon(lane, entry, into: &out)
      return serve(into: &out)
    }
    guard isDue else { return }
    if isFetched(by: consumer) || liveness == .silent && lanes[lane].entries[entry].isBuffered {
      return armLease(lane, entry, into: &out)
    }
    if liveness == .holding, isProbed(consumer) || settings.acceptsLateAcks {
      lanes[lane].entries[entry].lease.isUnreceived = false
    }
    let isKept = isKeptBySession(lanes[lane].entries[entry])
    guard isProbed(consumer) || isKept else {
      guard liveness != .gone, lanes[lane].entries[entry].isHeld, hasSoleWorker(lane) else {
        return expireLease(lane, entry, as: .lapsed, into: &out)
      }
      lanes[lane].entries[entry].lease.age = settings.lease
      return armLease(lane, entry, into: &out)
    }
    var state = lanes[lane].entries[entry].lease
    let passed = interval(of: lanes[lane].entries[entry], at: consumer)
    // Without a `max_hold` limit, tracking a delivery's age would only make equivalent states differ.
    if hold != .forever { state.age = state.age + passed }
    state.silence = liveness == .holding ? .zero : state.silence + passed
    lanes[lane].entries[entry].lease = state
    let isInWork =
      liveness == .holding && !isKept && !(lanes[lane].entries[entry].isProcessed && isRenewed(by: consumer))
    if state.silence >= settings.lease {
      expireLease(lane, entry, as: .lapsed, into: &out)
    } else if isInWork, state.age >= hold {
      expireLease(lane, entry, as: .overdue, into: &out)
    } else {
      armLease(lane, entry, into: &out)
    }
  }

  /// Releases the deliveries that a crashed consumer held. Its other instances keep theirs.
  func consumerRestarted(_ consumer: NodeID, _ session: UInt64, into out: inout LabOutbox) {
    if channel == deployment.engine { return targetRestarted(consumer, into: &out) }
    guard consumers.contains(consumer) else { return }
    if isStream(consumer) { return begin(session, of: consumer, into: &out) }
    instanceReturned(of: consumer, into: &out)
    for lane in lanes(of: consumer) {
      for entry in lanes[lane].entries.indices
      where (lanes[lane].entries[entry].isHeld || lanes[lane].entries[entry].isProcessed) && !isFilling(lane, entry) {
        guard case (let lease, consumer)? = lanes[lane].entries[entry].holder else { continue }
        if deployment.machines(of: consumer).count == 1 {
          abandon(lane, entry, into: &out)
        } else {
          out.send(.instant(.probe(channel, lease: lease, isDue: false)), to: deployment.machine(of: consumer))
        }
      }
    }
    if row(of: consumer).isConnected || settings.onShutdown == .requeue { revokeUntaken(of: consumer, into: &out) }
    serve(into: &out)
  }

  /// Handles a delivery lost by its consumer. Under `ack: fetch` the record is gone; otherwise the lease must expire.
  private func abandon(_ lane: Int, _ entry: Int, into out: inout LabOutbox) {
    guard let (lease, consumer) = lanes[lane].entries[entry].holder else { return }
    if isFetched(by: consumer) { return commit(lane, entry, into: &out) }
    if lanes[lane].entries[entry].isProcessed { return rewindGroup(lane, entry, into: &out) }
    move(lane, entry, to: .leased(number: lease, consumer: consumer, isHeld: false))
    if isRenewed(by: consumer) { armLease(lane, entry, into: &out) }
  }

  // MARK: Ending

  private func expireLease(
    _ lane: Int, _ entry: Int, as end: LeaseState.End, into out: inout LabOutbox
  ) {
    guard let (lease, consumer) = lanes[lane].entries[entry].holder else { return }
    if end == .overdue { disconnect(consumer, holding: lease, into: &out) }
    if end != .failed || !row(of: consumer).hasBackoff {
      out.observe(.leaseExpired(trigger(lanes[lane].entries[entry].message, consumer: consumer)))
    }
    lanes[lane].entries[entry].lease.end = end
    if end == .overdue { expireRestOfPoll(lane, beside: entry, of: consumer, into: &out) }
    let fencesJob =
      isStream(consumer) && deployment.rules > .release5 && fate(of: lanes[lane].entries[entry], at: consumer) == .park
    if isStream(consumer) { endSession(of: consumer, into: &out) }
    if end == .lapsed, row(of: consumer).reader.resume == .start {
      reconnect(consumer, into: &out)
    } else if end == .lapsed, case .every = row(of: consumer).reader.commit {
      rewindGroup(lane, entry, into: &out)
    } else {
      revoke(lane, entry, into: &out)
    }
    serve(into: &out)
    // A job learns from its next delivery that its session is over, but none follows for a parked record.
    if fencesJob { out.send(.leaseOver(channel: channel, lease: lease), to: deployment.machine(of: consumer)) }
  }

  /// Redelivers, in order, all uncommitted records of `first`'s ordering group, because a commit stores only an offset.
  private func rewindGroup(_ lane: Int, _ first: Int, into out: inout LabOutbox) {
    let order = order(of: lane)
    let lost = group(of: lanes[lane].entries[first], in: order)
    for entry in lost == nil ? [first] : lanes[lane].out
    where lanes[lane].entries[entry].holder != nil && group(of: lanes[lane].entries[entry], in: order) == lost {
      lanes[lane].entries[entry].lease.end = lanes[lane].entries[entry].lease.end ?? .lapsed
      revoke(lane, entry, into: &out)
    }
  }

  func revoke(_ lane: Int, _ entry: Int, into out: inout LabOutbox) {
    guard let (lease, consumer) = lanes[lane].entries[entry].holder else { return }
    if lanes[lane].entries[entry].lease.isCommitted { return commit(lane, entry, into: &out) }
    keepAnswerable(lanes[lane].entries[entry])
    out.disarm(.lease(lease))
    move(lane, entry, to: .ready)
    takeBack(lane, entry, from: consumer, into: &out)
  }

  /// Changes the state of a delivered record, and frees its slot at the consumer.
  func move(_ lane: Int, _ entry: Int, to state: LaneEntry.State) {
    let former = lanes[lane].entries[entry].state
    lanes[lane].set(entry, to: state)
    if case .leased(_, let consumer, true) = former {
      finished(by: consumer, batch: lanes[lane].entries[entry].lease.batch)
    }
  }

  func leased(_ lease: UInt64, by consumer: NodeID? = nil) -> (lane: Int, entry: Int)? {
    entry(.lease, lease, of: consumer) { $0.holder != nil }
  }
}
