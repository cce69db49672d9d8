import LogContract
import MachineContract
import Primitives
import ProgressGraph

/// How long a channel keeps a record that nobody finishes.
///
/// One timer for each record and lane, disarmed when the lane is done with it: work, because while the record lies
/// there something still has to happen to it. The timers are durable, for records age while their broker is down.
extension BrokerMachine {
  /// Nil where nothing is ever deleted. Where nobody consumes, only parked work can be lost, and a timer would only
  /// keep the run from settling; the engine keeps what it was told.
  private var retention: SimDuration? {
    guard consumers.isEmpty else { return settings.retention }
    let isDeadLetters = settings.isDeclared && deployment.readers.joined().contains { $0.deadLetters == channel }
    return settings.retention.flatMap { isDeadLetters && $0 <= deployment.graph.horizon ? $0 : nil }
  }

  mutating func keep(_ entry: LaneEntry, _ lane: Int, into out: inout Outbox<BrokerMachine>) {
    if let (_, _, kept) = deadLetters(of: lane) {
      // Nobody waits for the end of days that the run would not last.
      let purpose: TimerPurpose = kept <= deployment.graph.horizon ? .work : .expiry
      out.armDurably(.age(lane: lane, message: entry.message.id), after: .exactly(kept), purpose: purpose)
    }
    guard let retention else { return }
    out.armDurably(.retention(lane: lane, offset: entry.offset), after: .exactly(retention))
  }

  /// Takes an entry that is done with out of its lane.
  mutating func remove(_ lane: Int, _ entry: Int, into out: inout Outbox<BrokerMachine>) -> LaneEntry {
    let entry = lanes[lane].entries.remove(at: entry)
    if retention != nil { out.disarm(.retention(lane: lane, offset: entry.offset)) }
    if case .retiring(_, .parked) = entry.state { return entry }
    if settings.keepsAge { out.disarm(.age(lane: lane, message: entry.message.id)) }
    return entry
  }

  /// Deletes a record whose time is over; one that a consumer has in hand only when that comes to nothing.
  mutating func expire(_ lane: Int, _ offset: UInt64, into out: inout Outbox<BrokerMachine>) {
    guard let entry = lanes[lane].entry(at: offset) else { return }
    switch lanes[lane].entries[entry].state {
    case .ready, .delayed:
      guard let loser = lanes[lane].group ?? consumers.first else {
        return out.observe(.expired(trigger(remove(lane, entry, into: &out).message, consumer: nil)))
      }
      delete(lane, entry, for: loser, into: &out)
    case .leased:
      lanes[lane].entries[entry].isOverdue = true
    case .processed, .acknowledging, .parking, .retiring, .exhausted:
      break
    }
  }

  mutating func delete(_ lane: Int, _ entry: Int, for consumer: NodeID, into out: inout Outbox<BrokerMachine>) {
    if settings.parksExpired, reader(of: consumer).deadLetters != nil {
      park(lane, entry, by: consumer, repeats: 0, into: &out)
    } else {
      retire(lane, entry, by: consumer, as: .expired, into: &out)
    }
  }

  // MARK: The age of parked records

  /// Where the lane's records are parked and how long they are kept there, if that counts from their first send. Only
  /// this broker saw that, so the timer is its own.
  private func deadLetters(of lane: Int) -> (queue: ChannelID, consumer: NodeID, retention: SimDuration)? {
    guard settings.keepsAge, let consumer = lanes[lane].group ?? consumers.first,
      let queue = reader(of: consumer).deadLetters
    else { return nil }
    return deployment.graph[queue].retention.map { (queue, consumer, $0) }
  }

  mutating func ageOut(_ message: UInt64, of lane: Int, into out: inout Outbox<BrokerMachine>) {
    guard let (queue, consumer, _) = deadLetters(of: lane) else { return }
    if let entry = lanes[lane].entries.firstIndex(.message, message) {
      lanes[lane].entries[entry].hasAgedOut = true
    }
    out.send(.instant(.agedOut(message: parkedID(of: message, by: consumer))), to: deployment.broker(of: queue))
  }

  mutating func expire(parked message: UInt64, into out: inout Outbox<BrokerMachine>) {
    for lane in lanes.indices {
      guard let entry = lanes[lane].entries.firstIndex(.message, message) else { continue }
      expire(lane, lanes[lane].entries[entry].offset, into: &out)
    }
  }
}
