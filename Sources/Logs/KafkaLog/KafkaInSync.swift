import LogContract
import MachineContract
import Primitives
import Quorums

// The in-sync set: a leader proposes, the controller decides (KIP-497).
extension KafkaBroker {
  /// Kafka repeats a change at once when its request fails; a lost one shows only after a while.
  private static var changeTimeout: DurationRange { .exactly(.seconds(1)) }

  // MARK: Growing

  mutating func proposeExpansion(into out: inout Out) {
    var isr = image.partition.isr
    for replica in image.partition.replicas {
      guard let position = group.position(of: replica), !isr.contains(position), let leadership else { continue }
      if leadership.pendingChange == nil, isCaughtUp(position, leadership) { isr.insert(position) }
    }
    if isr != image.partition.isr { propose(isr, into: &out) }
  }

  private func isCaughtUp(_ position: Int, _ leadership: KafkaLeadership) -> Bool {
    // Unknown is who has not fetched in this epoch.
    guard position != self.position, let end = leadership.followers[position].endOffset, end >= highWatermark else {
      return false
    }
    // A new leader's high watermark may be older than its predecessor's, but everything committed is below its start.
    if configuration.lesoCheck, end < leadership.epochStart { return false }
    let registration = image.brokers[position]
    if configuration.checkBrokerEpoch, registration.epoch != leadership.followers[position].brokerEpoch { return false }
    return !registration.isFenced
  }

  // MARK: Shrinking

  func armLagTimer(into out: inout Out) {
    let period = SimDuration.milliseconds(Int64(configuration.lagTimeout))
    out.arm(.lag, after: .exactly(period), purpose: .background)
  }

  /// Whoever has not reached in one period what the leader had at its beginning is out of sync.
  mutating func onLagTimer(into out: inout Out) {
    guard let leadership else { return }
    armLagTimer(into: &out)
    self.leadership?.lagMark = log.endOffset
    guard leadership.pendingChange == nil else { return }
    var isr = image.partition.isr
    for position in group.positions where isr.contains(position) && position != self.position {
      let end = leadership.followers[position].endOffset
      if end.map({ $0 < leadership.lagMark }) ?? true { isr.remove(position) }
    }
    guard isr != image.partition.isr else { return }
    propose(isr, into: &out)
    tendLeadership(into: &out)
  }

  // MARK: Proposing

  /// The set that counts grows at once, and shrinks only with the controller's answer: at every moment it holds whoever
  /// the controller may have in its own.
  private mutating func propose(_ isr: ServerSet, into out: inout Out) {
    let partition = image.partition
    guard let leadership else { return }
    let epochs = group.positions.map { position -> UInt64 in
      if position == self.position { return brokerEpoch }
      let isAdded = isr.contains(position) && !partition.isr.contains(position)
      return isAdded ? leadership.followers[position].brokerEpoch : 0
    }
    self.leadership?.pendingChange = KafkaAlterPartition(
      leaderEpoch: partition.leaderEpoch, partitionEpoch: partition.partitionEpoch, metadataOffset: image.offset,
      isr: isr, brokerEpochs: epochs)
    self.leadership?.maximalISR = isr.union(partition.isr)
    sendPendingChange(into: &out)
  }

  func sendPendingChange(into out: inout Out) {
    guard let change = leadership?.pendingChange else { return }
    // Ahead of the disk: it speaks of sets, not of records.
    out.sendAhead(.alterPartition(change), to: group.controller)
    out.arm(.alterPartition, after: Self.changeTimeout, purpose: .background)
  }

  /// Rolls back what the controller can only refuse: it has heard something newer of a broker that would be added.
  mutating func withdrawIneligible(into out: inout Out) {
    guard let change = leadership?.pendingChange else { return }
    let isRefused = change.isr.subtracting(image.partition.isr).contains { position in
      image.brokers[position].changedAt > change.metadataOffset
    }
    if isRefused { settleChange(into: &out) }
  }

  /// Nothing is proposed any more: what counts is what the controller has.
  mutating func settleChange(into out: inout Out) {
    if leadership?.pendingChange != nil { out.disarm(.alterPartition) }
    leadership?.pendingChange = nil
    leadership?.maximalISR = image.partition.isr
  }
}
