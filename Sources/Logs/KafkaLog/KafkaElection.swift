import LogContract
import MachineContract
import Primitives
import Quorums

// The controller and its brokers: registration, fencing, elections.
extension KafkaController {
  /// `broker.session.timeout.ms`.
  private static var sessionTimeout: DurationRange { .exactly(.seconds(9)) }

  func armSession(_ position: Int, into out: inout Outbox<KafkaMachine>) {
    out.arm(.session(group.broker(at: position)), after: Self.sessionTimeout, purpose: .background)
  }

  // MARK: Registration

  /// A broker's process started. The session of its earlier one has to end first.
  mutating func onRegister(
    _ incarnation: KafkaIncarnation, previousEpoch: UInt64?, directory: KafkaDirectoryID, from position: Int,
    into out: inout Outbox<KafkaMachine>
  ) {
    guard incarnation >= incarnations[position] else { return }
    guard incarnation > incarnations[position] else {
      // The answer may be lost.
      out.send(.registered(incarnation: incarnation.number, image), to: group.broker(at: position))
      return
    }
    let registration = image.brokers[position]
    // Kafka answers DUPLICATE_BROKER_REGISTRATION, and the broker tries again.
    guard registration.isFenced || !configuration.waitsForOldSession else { return }
    var newer = image
    fence(position, in: &newer)
    let wasClean = !configuration.cleanShutdownMarker || previousEpoch == registration.epoch
    // Nobody knows what an unclean shutdown left of its log (KIP-966).
    if configuration.usesELR, !wasClean { newer.partition.excludeUnclean(position) }
    if configuration.usesDirectoryIDs, directory != registration.directory { newer.partition.newDisks.insert(position) }
    newer.brokers[position] = KafkaRegistration(epoch: image.offset + 1, isFenced: true, directory: directory)
    incarnations[position] = incarnation
    electIfNeeded(in: &newer)
    out.disarm(.session(group.broker(at: position)))
    commit(newer, registering: position, into: &out)
  }

  // MARK: Heartbeats

  mutating func onHeartbeat(
    _ heartbeat: KafkaHeartbeat, from position: Int, into out: inout Outbox<KafkaMachine>
  ) {
    // An earlier uptime's is late.
    guard heartbeat.brokerEpoch == image.brokers[position].epoch else { return }
    if heartbeat.wantsShutdown {
      onWantsShutdown(position, into: &out)
      return
    }
    let isBehind = heartbeat.metadataOffset < image.offset
    if image.brokers[position].isFenced {
      guard heartbeat.metadataOffset >= heartbeat.brokerEpoch else { return }
      var newer = image
      newer.brokers[position].isFenced = false
      electIfNeeded(in: &newer)
      commit(newer, into: &out)
    } else if isBehind {
      out.send(.metadata(image), to: group.broker(at: position))
    }
    armSession(position, into: &out)
  }

  private mutating func onWantsShutdown(
    _ position: Int, into out: inout Outbox<KafkaMachine>
  ) {
    onSessionEnd(of: position, into: &out)
    out.disarm(.session(group.broker(at: position)))
    out.send(.mayShutDown(brokerEpoch: image.brokers[position].epoch), to: group.broker(at: position))
  }

  // MARK: Fencing

  /// Nothing was heard of a broker for a whole session. It may be alive.
  mutating func onSessionEnd(of position: Int, into out: inout Outbox<KafkaMachine>) {
    var newer = image
    fence(position, in: &newer)
    electIfNeeded(in: &newer)
    commit(newer, into: &out)
  }

  private func fence(_ position: Int, in image: inout KafkaImage) {
    image.brokers[position].isFenced = true
    var isr = image.partition.isr
    isr.remove(position)
    // The last replica standing: before KIP-966 the set is never empty, or nobody would be known to be complete.
    if isr.isEmpty, !configuration.usesELR { return }
    changeISR(to: isr, in: &image.partition)
  }

  /// Whoever leaves the set while it is too small to commit stays eligible: it misses nothing (KIP-966).
  func changeISR(to isr: ServerSet, in partition: inout KafkaPartition) {
    let left = partition.isr.subtracting(isr)
    let joined = isr.subtracting(partition.isr)
    partition.isr = isr
    partition.newDisks = partition.newDisks.subtracting(joined)
    guard configuration.usesELR else { return }
    if isr.count >= configuration.minISR {
      partition.elr.removeAll()
      partition.lastKnownELR.removeAll()
    } else {
      partition.elr = partition.elr.union(left).subtracting(isr)
      partition.lastKnownELR = partition.lastKnownELR.subtracting(isr.union(partition.elr))
    }
  }

  // MARK: Elections

  /// Keeps the leader where it can lead; else the first replica in order of preference that is in sync, then the first
  /// that is eligible, leads; then the last known leader; else nobody, or with `unclean_election` anybody. This is the
  /// order of Kafka's `PartitionChangeBuilder`.
  func electIfNeeded(in image: inout KafkaImage) {
    let partition = image.partition
    let candidates = partition.replicas.filter { isAlive($0, image) && !isMember($0, of: partition.newDisks) }
    if let leader = partition.leader, candidates.contains(leader), isMember(leader, of: partition.isr) { return }
    image.partition.lastKnownLeader = nil
    if let leader = candidates.first(where: { isMember($0, of: partition.isr) }) {
      image.partition.leader = leader
    } else if let leader = candidates.first(where: { isMember($0, of: partition.elr) }),
      let position = group.position(of: leader)
    {
      image.partition.leader = leader
      var isr = partition.isr
      isr.insert(position)
      changeISR(to: isr, in: &image.partition)
    } else if let leader = partition.lastResort, candidates.contains(leader) {
      electUnclean(leader, in: &image)
    } else if configuration.uncleanElection, let leader = candidates.first {
      electUnclean(leader, in: &image)
    } else {
      image.partition.leader = nil
      guard configuration.electsLastKnownLeader else { return }
      image.partition.lastKnownLeader = partition.leader ?? partition.lastKnownLeader
    }
  }

  private func isMember(_ broker: MachineID, of set: ServerSet) -> Bool {
    group.position(of: broker).map { set.contains($0) } ?? false
  }

  func isAlive(_ broker: MachineID, _ image: KafkaImage) -> Bool {
    group.position(of: broker).map { !image.brokers[$0].isFenced } ?? false
  }

  /// From here on the log is what this replica has: nobody else is in sync with it, or eligible.
  func electUnclean(_ leader: MachineID, in image: inout KafkaImage) {
    guard let position = group.position(of: leader) else { return }
    var isr = ServerSet()
    isr.insert(position)
    let partition = image.partition
    image.partition.leader = leader
    image.partition.isr = isr
    image.partition.elr.removeAll()
    image.partition.lastKnownLeader = nil
    image.partition.newDisks.remove(position)
    guard configuration.usesELR else { return }
    let isEnough = isr.count >= configuration.minISR
    image.partition.lastKnownELR =
      isEnough ? ServerSet() : partition.lastKnownELR.union(partition.elr).union(partition.isr).subtracting(isr)
  }
}

extension KafkaPartition {
  /// Takes a broker out of the eligible replicas, and remembers that it was one.
  mutating func excludeUnclean(_ position: Int) {
    guard elr.contains(position) else { return }
    elr.remove(position)
    lastKnownELR.insert(position)
  }
}
