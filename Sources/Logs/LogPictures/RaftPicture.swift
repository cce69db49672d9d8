import ClusterModel
public import LogContract
public import LogViews
public import Primitives
import Quorums
public import RaftLog

/// A Raft group to be drawn: a row for each server.
public typealias RaftPicture = PictureBuilder<RaftConfiguration, RaftMachine>

extension RaftPicture {
  /// - Parameters:
  ///   - last: the last index that was ever committed.
  ///   - membership: the last one that was committed; nil for that of the start.
  ///   - agreement: how far a log holds what was committed.
  public func picture(
    committed last: UInt64, membership: RaftMembership?, agreement: (RaftEntries) -> UInt64
  ) -> LogPicture {
    let members = membership ?? group.initialMembership
    return LogPicture(
      rows: group.servers.map { row(of: $0, agreement) },
      facts: ["committed \(last)", "members \(members.words)"])
  }

  private func row(of machine: MachineID, _ agreement: (RaftEntries) -> UInt64) -> LogPicture.Row {
    let slot = cluster[machine]
    let isUp = slot.status == .up
    let log = isUp ? slot.machine.log : slot.store.log
    let term = isUp ? slot.machine.currentTerm : slot.store.currentTerm
    let durable = isUp ? slot.machine.durableIndex : log.lastIndex
    let committed = agreement(log)
    let cells = log.entries(from: log.firstIndex, limit: .max).enumerated().map { offset, entry in
      let index = log.firstIndex + UInt64(offset)
      return LogPicture.Cell(
        entry.content.words(word), epoch: entry.term, isDurable: index <= durable,
        state: index <= committed ? .committed : .stored)
    }
    let isSpare =
      slot.machine.role == .follower && !slot.machine.isRetired
      && group.servers.firstIndex(of: machine).map(slot.machine.membership.all.contains) != true
    return row(
      for: machine, role: "\(!isUp ? "down" : isSpare ? "spare" : slot.machine.role.words) t\(term)",
      firstPosition: log.firstIndex,
      cells: cells,
      facts: (log.firstIndex > 1 ? ["snapshot to \(log.snapshot.lastIndex)"] : [])
        + (isUp ? facts(of: slot.machine) : []))
  }

  private func facts(of server: RaftMachine) -> [String] {
    var facts = ["commit \(server.commitIndex)"]
    if server.isRetired { facts.append("disk replaced") }
    if !server.votes.isEmpty { facts.append("votes \(server.votes.serverNames)") }
    if let vote = server.votedFor, server.role == .follower { facts.append("voted \(group.name(of: vote))") }
    if server.leaseRound > 0 { facts.append("lease") }
    if server.log.membershipIndex > 0 { facts.append("members \(server.membership.words)") }
    return facts
  }
}

// MARK: - Words

extension RaftConfiguration: MachineNaming {
  /// By its position in the group, as sets of servers count them.
  public func name(of machine: MachineID) -> String {
    "S\((servers.firstIndex(of: machine) ?? machine.index) + 1)"
  }
}

extension RaftContent {
  /// `·` for an entry of the protocol's own.
  public func words(_ word: (Payload) -> String) -> String {
    switch self {
    case .value(let payload): word(payload)
    case .noOp: LogPicture.Cell.noOp
    case .membership(let membership): "{\(membership.words)}"
    }
  }
}

extension RaftMembership {
  public var words: String { members.serverNames + (joining.map { " and \($0.serverNames)" } ?? "") }
}

extension RaftRole {
  public var words: String {
    switch self {
    case .follower: "follower"
    case .preCandidate: "pre-candidate"
    case .candidate: "candidate"
    case .leader: "leader"
    }
  }
}
