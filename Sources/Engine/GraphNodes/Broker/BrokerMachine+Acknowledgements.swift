import LogContract
import MachineContract
import Primitives
import ProgressGraph

/// Handles consumers' acknowledgements and failure reports.
extension BrokerMachine {
  func acknowledge(_ lease: UInt64, for sender: MachineID, into out: inout LabOutbox) {
    let consumer = node(at: sender)
    if commitProcessed(lease, of: consumer, into: &out) { return }
    guard let found = leased(lease, by: consumer) else {
      if !acceptLate(lease, from: consumer, into: &out) { answerLate(lease, for: sender, into: &out) }
      guard settings.acceptsLateAcks || row(of: consumer).reader.pulls else { return }
      offerUntaken(to: consumer, into: &out)
      return serve(consumer, into: &out)
    }
    for earlier in recordsCovered(by: found.entry, in: found.lane, isOpen: { $0.holder != nil }) {
      commit(found.lane, earlier, into: &out)
    }
    // Under `ack: before`, one acknowledgement covers the whole batch.
    let batch = deployment[consumer].acknowledgement == .before ? batch(lease) : []
    if batch.isEmpty { commit(found.lane, found.entry, into: &out) }
    for (lane, entry) in batch { commit(lane, entry, into: &out) }
    offerUntaken(to: consumer, into: &out)
    serve(consumer, into: &out)
  }

  func commit(_ lane: Int, _ entry: Int, into out: inout LabOutbox) {
    guard let (lease, consumer) = lanes[lane].entries[entry].holder else { return }
    out.disarm(.lease(lease))
    commit(lane, entry, lease: lease, by: consumer, into: &out)
  }

  private func commit(
    _ lane: Int, _ entry: Int, lease: UInt64, by consumer: NodeID, into out: inout LabOutbox
  ) {
    move(lane, entry, to: .acknowledging(number: lease, consumer: consumer))
    lanes[lane].entries[entry].lease = LeaseState()
    log.append(.acknowledged(message: lanes[lane].entries[entry].message.id, consumer: consumer), into: &out)
  }

  /// Marks a record as processed but not yet committed, so that the broker can deliver the next record.
  func processed(_ lease: UInt64, into out: inout LabOutbox) {
    guard let (lane, entry) = leased(lease),
      case .leased(_, let consumer, let isHeld) = lanes[lane].entries[entry].state,
      isHeld || !isStream(consumer)
    else { return }
    // A stream job's records are redelivered when its session with the broker ends, so they need no lease timer.
    if isStream(consumer) { out.disarm(.lease(lease)) }
    for earlier in recordsCovered(by: entry, in: lane, isOpen: \.isHeld) {
      guard let (number, _) = lanes[lane].entries[earlier].holder else { continue }
      move(lane, earlier, to: .processed(number: number, consumer: consumer))
      if isKeptBySession(lanes[lane].entries[earlier]) { armLease(lane, earlier, into: &out) }
    }
    move(lane, entry, to: .processed(number: lease, consumer: consumer))
    if isKeptBySession(lanes[lane].entries[entry]) { armLease(lane, entry, into: &out) }
    offerUntaken(to: consumer, into: &out)
    serve(into: &out)
  }

  /// Handles a delivery that the consumer failed or refused.
  func release(
    _ lease: UInt64, by holder: NodeID, wasRefused: Bool, into out: inout LabOutbox
  ) {
    let entries = wasRefused ? batch(lease) : (leased(lease) ?? successor(of: lease, at: holder)).map { [$0] } ?? []
    for (lane, entry) in entries where lanes[lane].entries[entry].lease.end == nil {
      guard case .leased(let number, let consumer, _) = lanes[lane].entries[entry].state else { continue }
      if !wasRefused, number == lease { putBackRestOfPoll(lane, after: entry, into: &out) }
      move(lane, entry, to: .leased(number: number, consumer: consumer, isHeld: false))
      let isUntaken = wasRefused && settings.counts != .calls
      lanes[lane].update(entry) { $0.lease = LeaseState(end: isUntaken ? .untaken : .failed) }
      if isUntaken {
        lanes[lane].entries[entry].deliveries -= 1
        lanes[lane].entries[entry].refusals += 1
      }
      noteDelivery(lane, entry, into: &out)
      awaitRedelivery(lane, entry, into: &out)
    }
    if wasRefused { dropOverflow(into: &out) }
    if !entries.isEmpty { serve(into: &out) }
  }

  /// Redelivers at once the records that the consumer refused, because one of its instances has capacity again.
  private func offerUntaken(to consumer: NodeID, into out: inout LabOutbox) {
    if deployment.machines(of: consumer).count > 1 || row(of: consumer).reader.pulls {
      revokeUntaken(of: consumer, into: &out)
    }
  }

  func revokeUntaken(of consumer: NodeID, into out: inout LabOutbox) {
    for lane in lanes(of: consumer) {
      for entry in lanes[lane].entries.positions(.untaken, 0) {
        revoke(lane, entry, into: &out)
      }
    }
  }

  // MARK: After the lease

  /// Under `late_ack: accepted`, remembers an expired lease so that its delivery can still be acknowledged.
  @inline(__always)
  func keepAnswerable(_ entry: LaneEntry) {
    guard settings.acceptsLateAcks, entry.lease.end == .lapsed || entry.lease.end == .overdue,
      let (lease, consumer) = entry.holder, !isStream(consumer)
    else { return }
    // Skip it: a hung consumer never fetched this delivery, and under `ack: before` processes only the redelivery.
    if entry.lease.isUnreceived, deployment[consumer].acknowledgement == .before { return }
    lateLeases.set(RowVersion(row: lease, version: entry.message.id))
  }

  /// Completes a record that is acknowledged after its lease expired, unless it was already dead-lettered or dropped.
  /// Redeliveries in flight are not recalled, and an `ack: before` consumer processes each of them.
  ///
  /// - Returns: false if the acknowledgement is not accepted.
  private func acceptLate(_ lease: UInt64, from consumer: NodeID, into out: inout LabOutbox)
    -> Bool
  {
    guard let message = lateLeases[lease] else { return false }
    if let (lane, entry) = entry(.message, message, of: consumer, where: { $0.holder != nil || $0.state == .ready }) {
      let latest = lanes[lane].entries[entry].holder?.lease ?? lease
      lateLeases.set(RowVersion(row: latest, version: message))
      out.disarm(.lease(latest))
      commit(lane, entry, lease: lease, by: consumer, into: &out)
    } else if !isAcknowledging(lease) {
      out.send(.acknowledged(channel: channel, lease: lease), to: deployment.machine(of: consumer))
    }
    return true
  }

  /// Finds the redelivery of a record whose `lease` expired. A late failure report ends that redelivery instead.
  private func successor(of lease: UInt64, at consumer: NodeID) -> (lane: Int, entry: Int)? {
    guard let message = lateLeases[lease], let found = entry(.message, message, of: consumer, where: { $0.isHeld }),
      let latest = lanes[found.lane].entries[found.entry].holder?.lease
    else { return nil }
    lateLeases.set(RowVersion(row: latest, version: message))
    return found
  }

  /// Answers a repeated or late acknowledgement. Only an `ack: before` consumer is told that its lease has expired.
  private func answerLate(_ lease: UInt64, for sender: MachineID, into out: inout LabOutbox) {
    if acknowledgedLeases.contains(lease) {
      out.send(.acknowledged(channel: channel, lease: lease), to: sender)
    } else if deployment.graph[node(at: sender)].acknowledgement == .before, !isAcknowledging(lease) {
      out.send(.leaseOver(channel: channel, lease: lease), to: sender)
    }
  }

  private func isAcknowledging(_ lease: UInt64) -> Bool {
    entry(.lease, lease) { $0.stage == .acknowledging } != nil
  }

  func acknowledged(_ message: UInt64, by consumer: NodeID, into out: inout LabOutbox) {
    let found = entry(.message, message, of: consumer) { entry in
      if case .acknowledging(_, consumer) = entry.state { true } else { false }
    }
    guard let found, case .acknowledging(let lease, _) = lanes[found.lane].entries[found.entry].state else { return }
    let entry = remove(found.lane, found.entry, into: &out)
    out.observe(.acknowledged(trigger(entry.message, consumer: consumer)))
    if entry.message.invocation != nil {
      answerCaller(of: entry.message, results[message] ?? nil, into: &out)
    } else {
      acknowledgedLeases.insert(lease)
      out.send(.acknowledged(channel: channel, lease: lease), to: deployment.machine(of: consumer))
    }
  }
}
