import LogContract
import MachineContract
public import Primitives
import Quorums

// What leaders and whoever runs the system want changed: the in-sync set, the replicas.
extension KafkaController {
  /// A change is taken from the leader of now, about the state of now, and only with members that are in the uptime in
  /// which they proved themselves, and of which the leader has heard the newest. Refusals are silent: each is explained
  /// by newer metadata, which is on its way, and once it is refused a change is refused for ever. An answer that
  /// refuses one copy of a request while another, late, is taken would let the leader count too few.
  mutating func onAlterPartition(
    _ change: KafkaAlterPartition, from position: Int, into out: inout Outbox<KafkaMachine>
  ) {
    let partition = image.partition
    if configuration.checkPartitionEpoch {
      guard partition.leader == group.broker(at: position), change.leaderEpoch == partition.leaderEpoch,
        change.partitionEpoch == partition.partitionEpoch
      else { return }
    }
    if configuration.checkBrokerEpoch, change.brokerEpochs[position] != image.brokers[position].epoch { return }
    guard change.isr.allSatisfy({ isEligible($0, in: change) }) else { return }
    var newer = image
    changeISR(to: change.isr, in: &newer.partition)
    completeReassignment(of: &newer)
    electIfNeeded(in: &newer)
    commit(newer, into: &out)
  }

  private func isEligible(_ position: Int, in change: KafkaAlterPartition) -> Bool {
    guard !image.partition.isr.contains(position) else { return true }
    let registration = image.brokers[position]
    guard image.partition.replicas.contains(group.broker(at: position)), !registration.isFenced else { return false }
    if configuration.checkBrokerEpoch, change.brokerEpochs[position] != registration.epoch { return false }
    return !configuration.checkPartitionEpoch || registration.changedAt <= change.metadataOffset
  }

  // MARK: Reassignment

  /// Grows the replicas by those to come, and shrinks them by those to go once the others have caught up.
  mutating func onReassign(
    to replicas: [MachineID], into out: inout Outbox<KafkaMachine>
  ) {
    guard canReassign(to: replicas) else { return }
    var newer = image
    let before = image.partition.replicas
    for broker in replicas where !before.contains(broker) {
      if let position = group.position(of: broker) { newer.partition.adding.insert(position) }
    }
    for broker in before where !replicas.contains(broker) {
      if let position = group.position(of: broker) { newer.partition.removing.insert(position) }
    }
    newer.partition.replicas = replicas + before.filter { !replicas.contains($0) }
    completeReassignment(of: &newer)
    electIfNeeded(in: &newer)
    commit(newer, into: &out)
  }

  /// One at a time, to distinct brokers of the group, and never to fewer than have to be in sync.
  public func canReassign(to replicas: [MachineID]) -> Bool {
    !image.partition.isBeingReassigned && replicas != image.partition.replicas
      && replicas.count >= configuration.minISR && replicas.allSatisfy { group.position(of: $0) != nil }
      && replicas.indices.allSatisfy { !replicas[..<$0].contains(replicas[$0]) }
  }

  /// Every new replica is in sync, and enough are without those that go: the leader gets a new epoch, with which it
  /// forgets what it knows of them.
  private func completeReassignment(of image: inout KafkaImage) {
    let partition = image.partition
    guard partition.isBeingReassigned else { return }
    let isr = partition.isr.subtracting(partition.removing)
    guard isr.isSuperset(of: partition.adding), isr.count >= configuration.minISR else { return }
    image.partition.replicas.removeAll { broker in
      group.position(of: broker).map { partition.removing.contains($0) } ?? true
    }
    image.partition.adding.removeAll()
    image.partition.removing.removeAll()
    changeISR(to: isr, in: &image.partition)
    image.partition.leaderEpoch += 1
  }
}
