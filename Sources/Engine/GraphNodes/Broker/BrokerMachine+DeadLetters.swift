import LogContract
import MachineContract
import Primitives
import ProgressGraph

/// Redelivery, dead-lettering and dropping of records whose deliveries fail.
extension BrokerMachine {
  /// Requeues a record after an unsuccessful delivery, or dead-letters, drops or deletes it at its limit.
  func takeBack(_ lane: Int, _ entry: Int, from consumer: NodeID, into out: inout LabOutbox) {
    let fate = fate(of: lanes[lane].entries[entry], at: consumer)
    if !counts(lanes[lane].entries[entry].lease) { lanes[lane].entries[entry].uncounted += 1 }
    lanes[lane].entries[entry].lease = LeaseState()
    switch fate {
    case .park: park(lane, entry, by: consumer, repeats: 0, into: &out)
    case .drop: retire(lane, entry, by: consumer, as: .dropped, into: &out)
    case .block where lanes[lane].entries[entry].isOverdue: delete(lane, entry, for: consumer, into: &out)
    case .block: lanes[lane].set(entry, to: .ready)
    }
  }

  /// What to do with a record whose delivery failed: `block` (redeliver) until its delivery limit, then its policy.
  @inline(__always)
  func fate(of entry: LaneEntry, at consumer: NodeID) -> PoisonPolicy {
    let row = deployment.consumer(consumer, of: channel)
    guard counts(entry.lease), let limit = row.deliveryLimit else { return .block }
    if !settings.retriesAfterCrash, settings.onCrash == .lease, entry.lease.end == .lapsed { return row.fateAtLimit }
    return entry.deliveries - entry.uncounted >= limit ? row.fateAtLimit : .block
  }

  /// True if this delivery counts towards the record's delivery limit. A refused delivery is subtracted elsewhere.
  func counts(_ lease: LeaseState) -> Bool {
    switch (settings.counts, lease.end) {
    case (_, .lapsed) where lease.isUnreceived: false
    case (.all, _), (.calls, _), (_, nil), (_, .untaken), (.failures, .failed), (.crashes, .lapsed): true
    case (.failures, _), (.crashes, _): false
    }
  }

  /// Sends a record to the dead-letter queue, and retries with backoff until the queue confirms it.
  func park(
    _ lane: Int, _ entry: Int, by consumer: NodeID, repeats: Int, into out: inout LabOutbox
  ) {
    if lanes[lane].entries[entry].hasAgedOut, repeats == 0 {
      return retire(lane, entry, by: consumer, as: .expired, into: &out)
    }
    lanes[lane].set(entry, to: .parking(consumer: consumer, repeats: repeats))
    guard let dead = row(of: consumer).reader.deadLetters else { return }
    var parked = lanes[lane].entries[entry].message
    parked.id = parkedID(of: parked.id, by: consumer)
    parked.channel = dead
    parked.effect = nil
    parked.isUncommitted = false
    out.send(.put(parked), to: deployment.broker(of: dead))
    out.arm(.parking(parked.id), after: .exactly(NodeMachine.pause(after: repeats)))
  }

  func parkAgain(_ parkedID: UInt64, into out: inout LabOutbox) {
    guard let (lane, entry, consumer, repeats) = parking(parkedID) else { return }
    park(lane, entry, by: consumer, repeats: min(repeats + 1, NodeMachine.mostRepeats), into: &out)
  }

  func parked(_ parkedID: UInt64, into out: inout LabOutbox) {
    guard let (lane, entry, consumer, _) = parking(parkedID) else { return }
    out.disarm(.parking(parkedID))
    retire(lane, entry, by: consumer, as: .parked, into: &out)
  }

  private func parking(_ id: UInt64) -> (lane: Int, entry: Int, consumer: NodeID, repeats: Int)? {
    let found = entry(.stage, LaneEntry.Stage.parking.rawValue) { entry in
      if case .parking(let consumer, _) = entry.state {
        parkedID(of: entry.message.id, by: consumer) == id
      } else {
        false
      }
    }
    guard let found, case .parking(let consumer, let repeats) = lanes[found.lane].entries[found.entry].state
    else { return nil }
    return (found.lane, found.entry, consumer, repeats)
  }

  /// The record's id in the dead-letter queue. It differs for each consumer group of a topic, and after each redrive.
  func parkedID(of message: UInt64, by consumer: NodeID) -> UInt64 {
    let first = firstParkedID(of: message, by: consumer)
    return first &+ (redrives[first] ?? 0)
  }

  func firstParkedID(of message: UInt64, by consumer: NodeID) -> UInt64 {
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(message)
    fingerprinter.feed(channel)
    if deployment.graph[channel].kind == .topic { fingerprinter.feed(consumer) }
    return fingerprinter.value
  }

  func retire(
    _ lane: Int, _ entry: Int, by consumer: NodeID, as retirement: Retirement, into out: inout LabOutbox
  ) {
    lanes[lane].set(entry, to: .retiring(consumer: consumer, as: retirement))
    log.append(
      .retired(message: lanes[lane].entries[entry].message.id, consumer: consumer, as: retirement), into: &out)
  }

  func retired(_ message: UInt64, by consumer: NodeID, into out: inout LabOutbox) {
    let found = entry(.message, message, of: consumer) { entry in
      if case .retiring(consumer, _) = entry.state { true } else { false }
    }
    guard let found, case .retiring(_, let retirement) = lanes[found.lane].entries[found.entry].state else { return }
    announce(retirement, of: remove(found.lane, found.entry, into: &out).message, by: consumer, into: &out)
  }

  func announce(_ retirement: Retirement, of message: ChannelMessage, by consumer: NodeID, into out: inout LabOutbox) {
    let trigger = trigger(message, consumer: consumer)
    switch retirement {
    case .parked:
      deadLetters.append(DeadLetter(id: parkedID(of: message.id, by: consumer), message: message, consumer: consumer))
      out.observe(.parked(trigger))
    case .dropped: out.observe(.dropped(trigger))
    case .passedOver: out.observe(.passedOver(trigger))
    case .expired:
      // Records expire in order, so the older ones are gone too.
      if let last = history.firstIndex(where: { $0.id == message.id }) { history.removeFirst(last + 1) }
      out.observe(.expired(trigger))
    }
  }
}
