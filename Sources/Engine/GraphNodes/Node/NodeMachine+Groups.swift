import MachineContract
import Primitives
import ProgressGraph

/// One owner for each partition, session or key of an ordered channel.
///
/// The broker has one delivery of a group out at a time. That leaves two ways to overlap without a timeout: a delivery
/// that arrives twice, and work that goes on after its acknowledgement.
extension NodeMachine {
  /// True if this instance is still working for the delivery's group, and no timeout has moved that.
  func ownsGroup(of delivery: Delivery) -> Bool {
    guard let group = delivery.group else { return false }
    let channel = delivery.message.channel
    if holds(Unit.Lease(channel: channel, number: delivery.lease)) { return true }
    // A queue frees a group with the acknowledgement, and a topic leaves a partition with its consumer.
    let outlastsAcknowledgement = graph[channel].kind == .topic && node.acknowledgement == .before
    guard delivery.attempt == 1 else { return false }
    return units.contains { $0.trigger.group == group && ($0.trigger.isCopy || outlastsAcknowledgement) }
      || inbox.arrivals.contains { $0.group == group && $0.isCopy }
  }

  /// True if a copy has to wait for its original, or the next record for a copy. A redelivery waits for neither.
  func overlapsCopy(_ arrival: Arrival, besides ending: UInt32?) -> Bool {
    units.contains { unit in
      guard unit.trigger.group == arrival.group, unit.serial != ending else { return false }
      return arrival.isCopy ? !unit.trigger.isCopy : unit.trigger.isCopy && arrival.attempt == 1
    }
  }
}
