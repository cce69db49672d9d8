import LogContract
import MachineContract
import Primitives
import ProgressGraph

/// Retention: how long a channel keeps an unfinished record.
///
/// Each record has one retention timer per consumer group, disarmed when the record is removed. The timer keeps the run
/// going, because the record is unfinished, and survives crashes, because records age while a broker is down.
extension BrokerMachine {
  /// How long the channel keeps a record; nil for forever, as in the workflow engine's internal channel. A channel
  /// without consumers expires only dead letters, since any other expiry timer would just keep the run from ending.
  private var retention: SimDuration? {
    guard consumers.isEmpty else { return settings.retention }
    let isDeadLetters =
      settings.isDeclared && deployment.rows.consumers.joined().contains { $0.reader.deadLetters == channel }
    return settings.retention.flatMap { isDeadLetters && $0 <= deployment.graph.horizon ? $0 : nil }
  }

  func retentionTimer(of entry: LaneEntry, in lane: Int) -> BrokerTimer {
    guard deployment[channel].isReadAgain, let group = lanes[lane].group else {
      return .retention(lane: lane, offset: entry.offset)
    }
    return .rewindableRetention(group: group, message: entry.message.id)
  }

  /// Starts all that goes by the age of a record.
  func keep(_ lane: Int, _ entry: Int, into out: inout LabOutbox) {
    if deployment.hasRows { reportAppend(lane, entry, into: &out) }
    if let (_, _, kept) = deadLetters(of: lane) {
      // A retention longer than the run's time limit (`horizon`) must not count as pending work and prolong the run.
      let purpose: TimerPurpose = kept <= deployment.graph.horizon ? .work : .expiry
      let message = lanes[lane].entries[entry].message.id
      out.armDurably(.age(lane: lane, message: message), after: .exactly(kept), purpose: purpose)
    }
    guard let retention else { return }
    out.armDurably(retentionTimer(of: lanes[lane].entries[entry], in: lane), after: .exactly(retention))
  }

  /// Removes a finished record from a broker's record sequence (`lane`), and cancels its retention timers.
  func remove(_ lane: Int, _ entry: Int, into out: inout LabOutbox) -> LaneEntry {
    let entry = lanes[lane].entries.remove(at: entry)
    if retention != nil { out.disarm(retentionTimer(of: entry, in: lane)) }
    if case .retiring(_, .parked) = entry.state { return entry }
    if settings.keepsAge { out.disarm(.age(lane: lane, message: entry.message.id)) }
    return entry
  }

  /// Deletes a record whose retention is over. A delivered one is deleted only if it would be delivered again.
  func expire(_ lane: Int, _ offset: UInt64, into out: inout LabOutbox) {
    guard let entry = lanes[lane].entry(at: offset) else { return }
    switch lanes[lane].entries[entry].state {
    case .ready, .delayed:
      guard let loser = lanes[lane].group ?? consumers.first else {
        return out.observe(.expired(trigger(remove(lane, entry, into: &out).message, consumer: nil)))
      }
      delete(lane, entry, for: loser, into: &out)
    case .leased:
      lanes[lane].entries[entry].isOverdue = true
    case .processed:
      if deployment.rules > .release5 { lanes[lane].entries[entry].isOverdue = true }
    case .acknowledging, .parking, .retiring, .exhausted:
      break
    }
  }

  /// Expires each copy of a message, since the copies of one that was stored twice share a timer.
  func expire(_ message: UInt64, for group: NodeID, into out: inout LabOutbox) {
    for lane in lanes(of: group) {
      var next: UInt64 = 0
      while let entry = lanes[lane].entries.firstIndex(.message, message, where: { $0.offset >= next }) {
        let offset = lanes[lane].entries[entry].offset
        expire(lane, offset, into: &out)
        next = offset + 1
      }
    }
  }

  func delete(_ lane: Int, _ entry: Int, for consumer: NodeID, into out: inout LabOutbox) {
    if settings.parksExpired, row(of: consumer).reader.deadLetters != nil {
      park(lane, entry, by: consumer, repeats: 0, into: &out)
    } else {
      retire(lane, entry, by: consumer, as: .expired, into: &out)
    }
  }

  // MARK: The age of parked records

  /// The dead-letter queue of a record sequence (`lane`), if that queue's retention counts from a record's first send
  /// (`keeps_age`). Only this broker saw the first send, so it owns the retention timer.
  private func deadLetters(of lane: Int) -> (queue: ChannelID, consumer: NodeID, retention: SimDuration)? {
    guard settings.keepsAge, let consumer = lanes[lane].group ?? consumers.first,
      let queue = row(of: consumer).reader.deadLetters
    else { return nil }
    return deployment.graph[queue].retention.map { (queue, consumer, $0) }
  }

  func ageOut(_ message: UInt64, of lane: Int, into out: inout LabOutbox) {
    guard let (queue, consumer, _) = deadLetters(of: lane) else { return }
    if let entry = lanes[lane].entries.firstIndex(.message, message) {
      lanes[lane].entries[entry].hasAgedOut = true
    }
    out.send(.instant(.agedOut(message: parkedID(of: message, by: consumer))), to: deployment.broker(of: queue))
  }

  func expire(parked message: UInt64, into out: inout LabOutbox) {
    for lane in lanes.indices {
      guard let entry = lanes[lane].entries.firstIndex(.message, message) else { continue }
      expire(lane, lanes[lane].entries[entry].offset, into: &out)
    }
  }
}
