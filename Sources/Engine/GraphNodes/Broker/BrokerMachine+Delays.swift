import MachineContract
import Primitives
import ProgressGraph

/// Delayed messages, which stay invisible for their sender's `delay`.
///
/// With `delays: consumer` the real message waits in a consumer's memory, where it takes no slot. The model keeps it in
/// its lane, and simulates each `max_hold` timeout that occurs during the delay.
extension BrokerMachine {
  /// Hides an entry for the `delay` of the step that sent it, except a dead letter, which has already waited. A
  /// restarted broker does not know the elapsed time, and restarts the delay unless it remembers a delivery.
  func hide(_ lane: Int, _ entry: Int, into out: inout LabOutbox) {
    guard let step = lanes[lane].entries[entry].message.effect?.step, deployment[step].sendDelay > .zero,
      lanes[lane].entries[entry].deliveries == 0
    else { return }
    delay(lane, entry, by: deployment[step].sendDelay, into: &out)
  }

  /// True for a delay or retry backoff that is longer than a consumer may hold a record.
  func outlastsHold(_ length: SimDuration) -> Bool {
    settings.delays == .consumer && length > hold && consumers.first.map(isStream) == false
  }

  func delay(
    _ lane: Int, _ entry: Int, by length: SimDuration, timeouts: UInt8 = 0, into out: inout LabOutbox
  ) {
    // As with unlimited retries, only the first timeouts are simulated.
    let wait = outlastsHold(length) && timeouts < Pacing.attemptsBeforePolling ? hold : length
    lanes[lane].set(entry, to: .delayed)
    lanes[lane].entries[entry].lease = LeaseState(timeouts: timeouts, restOfDelay: length - wait)
    out.arm(.visible(lanes[lane].entries[entry].message.id), after: .exactly(wait))
  }

  func delayEnded(_ message: UInt64, into out: inout LabOutbox) {
    for lane in lanes.indices {
      for entry in lanes[lane].entries.positions(.message, message)
      where lanes[lane].entries[entry].state == .delayed {
        if lanes[lane].entries[entry].lease.restOfDelay > .zero {
          timeOutDelayed(lane, entry, into: &out)
        } else {
          if settings.acceptsLateAcks { sendCopies(lane, entry, into: &out) }
          lanes[lane].entries[entry].lease = LeaseState()
          lanes[lane].set(entry, to: .ready)
        }
      }
    }
    serve(into: &out)
  }

  private func timeOutDelayed(_ lane: Int, _ entry: Int, into out: inout LabOutbox) {
    let state = lanes[lane].entries[entry].lease
    out.observe(.leaseExpired(trigger(lanes[lane].entries[entry].message, consumer: consumers[0])))
    disconnect(consumers[0], holding: newLease(), into: &out)
    if counts(LeaseState(end: .overdue)) {
      lanes[lane].entries[entry].deliveries += 1
      takeBack(lane, entry, from: consumers[0], into: &out)
      guard lanes[lane].entries[entry].state == .ready else { return }
    }
    delay(lane, entry, by: state.restOfDelay, timeouts: state.timeouts + 1, into: &out)
  }

  /// Delivers one copy per timeout: those deliveries are still in the consumer's memory, and all of them run.
  private func sendCopies(_ lane: Int, _ entry: Int, into out: inout LabOutbox) {
    let record = lanes[lane].entries[entry]
    let position = RecordPosition(channel: channel, partition: lanes[lane].partition, offset: record.offset)
    for _ in 0..<record.lease.timeouts {
      let copy = Delivery(
        message: record.message, lease: newLease(), attempt: record.deliveries + 1, position: position,
        endsSession: false)
      lateLeases.set(RowVersion(row: copy.lease, version: record.message.id))
      out.observe(.delivered(trigger(record.message, consumer: consumers[0]), attempt: copy.attempt))
      send(copy, to: 0, into: &out)
    }
  }
}
