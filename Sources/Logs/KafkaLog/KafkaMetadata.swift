public import Primitives
public import Quorums

/// What the controller decides about the partition (`PartitionRecord`, `PartitionChangeRecord`).
///
/// Sets hold positions of brokers in their `KafkaGroup`. `isr`, `elr` and `lastKnownELR` are disjoint.
public struct KafkaPartition: Equatable, Sendable {
  /// In order of preference for leadership.
  public var replicas: [MachineID] = []
  public var leader: MachineID?
  /// Who is in sync: each holds everything committed, and everything committed from now on.
  public var isr = ServerSet()
  /// Eligible leader replicas (KIP-966): left `isr` while it was too small to commit, so that they miss nothing.
  public var elr = ServerSet()
  /// Were eligible until they crashed, since `isr` was last large enough.
  public var lastKnownELR = ServerSet()
  /// Who led last, while nobody leads and the controller may fall back on it.
  public var lastKnownLeader: MachineID?
  /// Registered with another directory id than their replica was in, and have not caught up since (KIP-858).
  public var newDisks = ServerSet()
  /// Grows with each change of the leader.
  public var leaderEpoch: UInt64 = 0
  /// Grows with each change of any of this.
  public var partitionEpoch: UInt64 = 0
  /// Brokers that a reassignment brings in and takes out.
  public var adding = ServerSet()
  public var removing = ServerSet()

  public init() {}

  public var isBeingReassigned: Bool { !adding.isEmpty || !removing.isEmpty }

  /// The last known leader, once nobody is in sync or eligible.
  public var lastResort: MachineID? { isr.isEmpty && elr.isEmpty ? lastKnownLeader : nil }
}

/// What the controller knows of a broker.
public struct KafkaRegistration: Equatable, Sendable {
  /// The offset of the metadata record that registered it: one for each uptime.
  public var epoch: UInt64
  /// Not counted on: it leads nothing and gets into no in-sync set.
  public var isFenced: Bool
  /// The offset of the last record that changed any of this.
  public var changedAt: UInt64
  public var directory: KafkaDirectoryID

  public init(epoch: UInt64, isFenced: Bool, directory: KafkaDirectoryID = .first) {
    self.directory = directory
    self.epoch = epoch
    self.isFenced = isFenced
    changedAt = epoch
  }
}

/// All metadata as of one offset of the controller's log: what applying every record up to there gives.
///
/// Brokers take metadata in batches, so images are sent instead of records: one is applied where it is newer, which is
/// the same as applying every record in between at once.
public struct KafkaImage: Equatable, Sendable {
  /// The offset of the last record that it holds; 0 before the first.
  public var offset: UInt64 = 0
  public var partition = KafkaPartition()
  /// By position in the group.
  public var brokers: [KafkaRegistration] = []

  public init() {}
}

extension KafkaPartition: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(replicas)
    fingerprinter.feed(leader)
    fingerprinter.feed(isr)
    fingerprinter.feed(elr)
    fingerprinter.feed(lastKnownELR)
    fingerprinter.feed(leaderEpoch)
    fingerprinter.feed(partitionEpoch)
    fingerprinter.feed(adding)
    fingerprinter.feed(removing)
    // Fed only where set, so that saved runs which never come here keep their fingerprints.
    guard lastKnownLeader != nil || !newDisks.isEmpty else { return }
    fingerprinter.feed(lastKnownLeader)
    fingerprinter.feed(newDisks)
  }
}

extension KafkaRegistration: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(epoch)
    fingerprinter.feed(isFenced)
    fingerprinter.feed(changedAt)
    fingerprinter.feed(directory)
  }
}

extension KafkaImage: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(offset)
    fingerprinter.feed(partition)
    fingerprinter.feed(byMachine: brokers)
  }
}

extension ServerSet {
  func subtracting(_ other: ServerSet) -> ServerSet {
    var rest = self
    for position in other { rest.remove(position) }
    return rest
  }

  func isSuperset(of other: ServerSet) -> Bool { intersection(other) == other }
}
