import MachineContract
public import Primitives

/// Hashes the work that a machine holds, without the ids that are new in each attempt.
///
/// If two rounds of a redelivery loop end with equal hashes, no queue has grown or drained, and no counter or age of
/// unfinished work has come closer to its limit.
extension NodeMachine {
  public func feedPendingWork(into fingerprinter: inout Fingerprinter) {
    func feed(_ arrival: Arrival) {
      fingerprinter.feed(numbers: arrival.work.handler.index, arrival.waiters.count)
      fingerprinter.feed(arrival.work.root ^ arrival.work.path)
    }
    fingerprinter.feed(numbers: inbox.count + server.starts.count, units.count, stragglers.count, uncommitted.count)
    fingerprinter.feed(numbers: database.outbox.count, relayRepeats)
    for position in inbox.arrivals.indices { feed(inbox.arrivals[position]) }
    for unit in units.all {
      feed(unit.trigger)
      fingerprinter.feed(numbers: unit.position, unit.attempts.retries, unit.attempts.repeats)
      fingerprinter.feed(unit.turns)
    }
  }
}

extension BrokerMachine {
  public func feedPendingWork(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: storing.count, forwarding.count, forwardingRepeats)
    // Records that nothing consumes only accumulate.
    for lane in lanes where !consumers.isEmpty {
      fingerprinter.feed(lane.entries.count)
      for entry in lane.entries {
        fingerprinter.feed(entry.message.root ^ entry.message.path)
        fingerprinter.feed(numbers: Int(entry.stage.rawValue), entry.uncounted, entry.refusals)
        let lease = entry.lease
        for time in [lease.age, lease.silence, lease.restOfDelay] { fingerprinter.feed(Int(time.microseconds)) }
      }
    }
  }
}
