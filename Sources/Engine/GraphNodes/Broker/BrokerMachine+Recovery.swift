import LogContract
import MachineContract
import Primitives
import ProgressGraph

/// Lets a broker remember its deliveries across a restart (the channel's `remembers` key).
///
/// Deliveries are noted in the channel's log, so they are as durable as its records and are lost with them. A delivery
/// does not wait for its note: a crash right after it can lose the note, and the record is redelivered.
extension BrokerMachine {
  func noteDelivery(_ lane: Int, _ entry: Int, into out: inout LabOutbox) {
    guard settings.remembers != .nothing, case let record = lanes[lane].entries[entry],
      let (lease, consumer) = record.holder, !isStream(consumer),
      settings.remembers == .deliveries || deployment.consumer(consumer, of: channel).deliveryLimit != nil
    else { return }
    let note = DeliveryNote(
      message: record.message.id, consumer: consumer, lease: lease, deliveries: record.deliveries,
      uncounted: record.uncounted, end: record.lease.end)
    log.append(.delivery(note), into: &out)
  }

  /// Restores a record's delivery state from the broker's log. It occupies no consumer slot until `resumeDelivery`.
  func restore(_ note: DeliveryNote) {
    guard let (lane, entry) = entry(.message, note.message, of: note.consumer) else { return }
    if settings.acceptsLateAcks, note.end == nil { lateLeases.set(RowVersion(row: note.lease, version: note.message)) }
    lanes[lane].update(entry) { record in
      (record.deliveries, record.uncounted) = (note.deliveries, note.uncounted)
      record.state = note.end == .untaken ? .ready : .leased(number: note.lease, consumer: note.consumer, isHeld: false)
      record.lease = LeaseState(end: note.end == .untaken ? nil : note.end)
    }
  }

  /// Resumes a delivery that was in flight, after log replay.
  func resumeDelivery(_ lane: Int, _ entry: Int, into out: inout LabOutbox) {
    guard let (lease, consumer) = lanes[lane].entries[entry].holder,
      let position = consumers.firstIndex(of: consumer)
    else { return }
    let hasFailed = lanes[lane].entries[entry].lease.end == .failed
    if hasFailed {
      armLease(lane, entry, isResumed: true, into: &out)
      awaitRedelivery(lane, entry, into: &out)
    } else if settings.remembers == .counts {
      out.observe(.leaseExpired(trigger(lanes[lane].entries[entry].message, consumer: consumer)))
      lanes[lane].entries[entry].lease.end = .lapsed
      revoke(lane, entry, into: &out)
    } else {
      lanes[lane].set(entry, to: .leased(number: lease, consumer: consumer, isHeld: true))
      consumerStates[position].busy += 1
      armLease(lane, entry, isResumed: true, into: &out)
      // Probe the consumer, so that the delivery's slot is freed if the consumer finished or restarted meanwhile.
      out.send(.instant(.probe(channel, lease: lease, isDue: false)), to: deployment.machine(of: consumer))
    }
  }
}
