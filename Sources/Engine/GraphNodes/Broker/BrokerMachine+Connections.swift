import MachineContract
import Primitives
import ProgressGraph

/// Handles a consumer's closed connection, which tells the broker at once that the consumer lost its deliveries.
extension BrokerMachine {
  func connectionClosed(
    of consumer: NodeID, working: [UInt64], waiting: [UInt64], into out: inout LabOutbox
  ) {
    reconnect(consumer, into: &out)
    let failing = settings.onCrash == .fail ? working : []
    for lease in settings.onCrash == .fail ? waiting : working + waiting { requeue(lease, of: consumer, into: &out) }
    for lease in failing { release(lease, by: consumer, wasRefused: false, into: &out) }
    serve(into: &out)
  }

  /// Takes back the records of an instance that shuts down under `on_shutdown: requeue`.
  func consumerShutDown(_ consumer: NodeID, returning leases: [UInt64], into out: inout LabOutbox) {
    for lease in leases {
      guard let (lane, entry) = leased(lease, by: consumer), case let record = lanes[lane].entries[entry],
        record.lease.end == nil, !record.lease.isCommitted
      else { continue }
      out.observe(.client(.requeued(trigger(record.message, consumer: consumer))))
      markUntaken(lane, entry, into: &out)
      move(lane, entry, to: .leased(number: lease, consumer: consumer, isHeld: false))
      lanes[lane].entries[entry].lease.batch = nil
      awaitRedelivery(lane, entry, into: &out)
    }
    // A single instance fetches them when it is back.
    guard deployment.machines(of: consumer).count > 1 else { return }
    revokeUntaken(of: consumer, into: &out)
    serve(into: &out)
  }

  /// Ends a delivery without counting it.
  func markUntaken(_ lane: Int, _ entry: Int, into out: inout LabOutbox) {
    lanes[lane].update(entry) { record in
      record.deliveries -= 1
      record.lease = LeaseState(batch: record.lease.batch, end: .untaken)
    }
    noteDelivery(lane, entry, into: &out)
  }

  private func requeue(_ lease: UInt64, of consumer: NodeID, into out: inout LabOutbox) {
    guard let (lane, entry) = leased(lease, by: consumer), lanes[lane].entries[entry].lease.end == nil else { return }
    if isFetched(by: consumer) { return commit(lane, entry, into: &out) }
    if settings.onCrash == .fail {
      // The crashed worker's parent process kept this unstarted record, so the redelivery is not counted.
      lanes[lane].entries[entry].deliveries -= 1
    } else {
      out.observe(.leaseExpired(trigger(lanes[lane].entries[entry].message, consumer: consumer)))
    }
    let end: LeaseState.End = settings.onCrash == .fail ? .untaken : .lapsed
    lanes[lane].update(entry) { $0.lease.end = end }
    lanes[lane].entries[entry].lease.isUnreceived = false
    revoke(lane, entry, into: &out)
  }

  /// Under `on_timeout: stop`, disconnects the consumer instance that has held a delivery for longer than `max_hold`.
  func disconnect(_ consumer: NodeID, holding lease: UInt64, into out: inout LabOutbox) {
    guard settings.onTimeout == .stop, !isStream(consumer) else { return }
    out.send(.instant(.disconnect(channel, lease: lease)), to: deployment.machine(of: consumer))
  }
}
