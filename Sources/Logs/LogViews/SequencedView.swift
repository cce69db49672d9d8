import ClusterModel
import LogContract
import MachineContract
import Primitives
public import SequencedLog

/// A sequenced log as somebody sees it who sees every machine.
public struct SequencedView {
  let rules: SequencedConfiguration
  /// The newest one.
  public let layout: Layout
  /// By storage server: what it has vouched for. With `fsync` that is what is durable, else what is in its memory.
  public let disks: [StorageDisk]

  public init(_ group: SequencedGroup, _ cluster: ClusterView<SequencedMachine>) {
    guard case .layout(let layout) = cluster[group.layoutStore].store else {
      preconditionFailure("the last machine is the layout store")
    }
    (rules, self.layout) = (group.rules, layout)
    disks = group.servers.map { cluster[group.machine($0)].disk(withUnsynced: !group.rules.fsync) }
  }

  public func isLost(_ member: Layout.Member) -> Bool { rules.identity(of: disks[member.server]) != member.disk }

  /// The disks of the newest layout that still exist, in its order.
  public var members: [StorageDisk] { layout.members.filter { !isLost($0) }.map { disks[$0.server] } }

  /// Below it somebody has asked for the log to be dropped.
  public var trimmed: Int { disks.map(\.trimmed).max() ?? 0 }

  /// What the members hold at a position, in their order; with quorum writes by rank, and without what is void.
  public func copies(at position: Int) -> [(rank: Rank?, content: Content?)] {
    let all = members.map { disk -> (rank: Rank?, content: Content?) in
      let cell = disk.log[position]
      let counts = cell.content != nil && (rules.isChain || !layout.voids(position, of: cell.rank.epoch))
      return counts ? (cell.rank, cell.content) : (nil, nil)
    }
    guard !rules.isChain else { return all }
    return all.sorted { left, right in right.rank.map { rank in left.rank.map { $0 < rank } ?? true } ?? false }
  }

  /// What a reader that comes now is told without a fill: all members of a chain hold it, or a majority under one rank.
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
  /// Precondition: it is a storage server.
  public func disk(withUnsynced: Bool) -> StorageDisk {
    if withUnsynced, status == .up, case .storage(let server) = machine { return server.disk }
    guard case .storage(let disk) = store else { preconditionFailure("the first machines are storage servers") }
    return disk
  }
}
