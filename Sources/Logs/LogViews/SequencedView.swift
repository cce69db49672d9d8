import ClusterModel
public import SequencedLog

/// A global view of a sequenced log, across all its machines.
public struct SequencedView {
  let rules: SequencedConfiguration
  /// The log's newest configuration (layout): its epoch, first position and storage servers.
  public let layout: Layout
  /// The state that each storage server guarantees: the durable one with `fsync`, else the one in memory.
  public let disks: [StorageDisk]

  public init(_ group: SequencedGroup, _ cluster: ClusterView<SequencedMachine>) {
    guard case .layout(let layout) = cluster[group.layoutStore].store else {
      preconditionFailure("the last machine is the layout store")
    }
    (rules, self.layout) = (group.rules, layout)
    disks = group.servers.map { cluster[group.machine($0)].disk(withUnsynced: !group.rules.fsync) }
  }

  public func isLost(_ member: Layout.Member) -> Bool { rules.identity(of: disks[member.server]) != member.disk }

  /// The disks of the current epoch's storage servers, in replication order, omitting disks that were lost.
  public var members: [StorageDisk] { layout.members.filter { !isLost($0) }.map { disks[$0.server] } }

  /// The highest position below which any storage server has trimmed the log.
  public var trimmed: Int { disks.map(\.trimmed).max() ?? 0 }

  /// Each current storage server's copy of a log position, in chain order. With quorum writes they are sorted by Paxos
  /// ballot instead, and copies that a later epoch invalidated are empty.
  public func copies(at position: Int) -> [(rank: Rank?, content: Content?)] {
    let all = members.map { disk -> (rank: Rank?, content: Content?) in
      let cell = disk.log[position]
      let counts = cell.content != nil && (rules.isChain || !layout.voids(position, of: cell.rank.epoch))
      return counts ? (cell.rank, cell.content) : (nil, nil)
    }
    guard !rules.isChain else { return all }
    return all.sorted { left, right in right.rank.map { rank in left.rank.map { $0 < rank } ?? true } ?? false }
  }

  /// A log position's final content, if it has one: held by every server of a chain, or by a majority at one ballot.
  public func decided(at position: Int) -> Content? {
    let copies = copies(at: position)
    guard let last = copies.last else { return nil }
    if rules.isChain { return copies.allSatisfy { $0.content == last.content } ? last.content : nil }
    return copies.last { copy in copies.count { $0.rank == copy.rank } >= rules.majority }?.content
  }

  /// The first position that is neither decided nor trimmed.
  public var decidedEnd: Int {
    var end = trimmed
    while decided(at: end) != nil { end += 1 }
    return end
  }
}

extension SlotView<SequencedMachine> {
  /// A storage server's disk, optionally with its unsynced writes. Precondition: the machine is a storage server.
  public func disk(withUnsynced: Bool) -> StorageDisk {
    if withUnsynced, status == .up, case .storage(let server) = machine { return server.disk }
    guard case .storage(let disk) = store else { preconditionFailure("the first machines are storage servers") }
    return disk
  }
}
