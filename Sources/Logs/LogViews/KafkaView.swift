import ClusterModel
public import KafkaLog
public import Primitives
import Quorums

/// A cluster of one partition, taken apart.
public struct KafkaView {
  public typealias M = KafkaMachine

  let group: KafkaGroup
  let cluster: ClusterView<M>
  /// What the controller has decided: as it is on its disk, because a controller that is down decided it no less.
  public let image: KafkaImage
  /// By position; nil where it is down, or has shut down. Taken out once, because a broker is large.
  public let brokers: [KafkaBroker?]

  public init(_ group: KafkaGroup, _ cluster: ClusterView<M>) {
    self.group = group
    self.cluster = cluster
    guard case .controller(let store) = cluster[group.controller].store else {
      preconditionFailure("the controller follows its brokers")
    }
    image = store.image
    brokers = group.positions.map { position in
      let machine = group.broker(at: position)
      guard cluster[machine].status == .up, case .broker(let broker) = cluster[machine].machine,
        broker.status != .stopped
      else { return nil }
      return broker
    }
  }

  /// Nil where it is down, or has shut down.
  public func up(_ position: Int) -> KafkaBroker? { brokers[position] }

  /// Nil unless it is up, and in the uptime that the controller knows.
  public func running(_ position: Int) -> KafkaBroker? { isRunning(position) ? brokers[position] : nil }

  public func isRunning(_ position: Int) -> Bool {
    guard let status = brokers[position]?.status, status != .starting else { return false }
    return brokers[position]?.brokerEpoch == image.brokers[position].epoch
  }

  /// Brokers that believe that they lead.
  public var leaders: [Int] { brokers.indices.filter { leads($0) } }

  public func leads(_ position: Int) -> Bool { brokers[position]?.leadership != nil }

  /// As a broker knows it; 0 where it is down.
  public func leaderEpoch(_ position: Int) -> UInt64 { brokers[position]?.image.partition.leaderEpoch ?? 0 }
  public func brokerEpoch(_ position: Int) -> UInt64 { brokers[position]?.brokerEpoch ?? 0 }
  public func highWatermark(_ position: Int) -> UInt64 { brokers[position]?.highWatermark ?? 0 }

  /// In memory, or on the disk of a broker that is down.
  public func log(_ position: Int) -> KafkaRecords {
    if let log = brokers[position]?.log { return log }
    let slot = cluster[group.broker(at: position)]
    switch (slot.status, slot.machine, slot.store) {
    case (.up, .broker(let broker), _): return broker.log
    case (.crashed, _, .broker(let store)): return store.log
    case (_, .controller, _), (_, _, .controller): preconditionFailure("the brokers come first")
    }
  }

  /// Whether its disk says that it stopped in its present uptime, with everything written.
  public func stoppedCleanly(_ position: Int) -> Bool {
    guard case .broker(let store) = cluster[group.broker(at: position)].store else { return false }
    return store.cleanShutdown == image.brokers[position].epoch
  }

  /// The leader, where it runs; else whoever may be elected at once; else, when everybody who could be has crashed,
  /// all of `recoverable`.
  public var successors: [Int] {
    let partition = image.partition
    if let leader = partition.leader.flatMap({ group.position(of: $0) }), isRunning(leader) { return [leader] }
    let candidates = partition.isr.union(partition.elr)
    let ready = candidates.filter { (isRunning($0) || stoppedCleanly($0)) && !hasNewDisk($0) }
    return ready.isEmpty ? recoverable : ready
  }

  /// Whoever is or was last known to be complete. If all of them lost their disks, a person chooses among the replicas.
  public var recoverable: [Int] {
    let partition = image.partition
    let known = Array(partition.isr.union(partition.elr).union(partition.lastKnownELR))
    let needsPerson = !known.isEmpty && known.allSatisfy(hasNewDisk)
    return needsPerson ? partition.replicas.compactMap { group.position(of: $0) } : known
  }

  /// Whether its directory id keeps it from being elected, or will once it registers.
  public func hasNewDisk(_ position: Int) -> Bool {
    let slot = cluster[group.broker(at: position)]
    guard case .broker(let broker) = slot.machine, case .broker(let store) = slot.store,
      broker.configuration.usesDirectoryIDs
    else { return false }
    return image.partition.newDisks.contains(position) || store.directory != image.brokers[position].directory
  }
}

extension KafkaGroup: MachineNaming {
  public func name(of machine: MachineID) -> String {
    position(of: machine).map { "broker \($0 + 1)" } ?? "controller"
  }
}
