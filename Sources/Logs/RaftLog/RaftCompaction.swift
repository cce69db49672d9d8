import LogContract
import MachineContract
import Primitives
import Quorums

// Snapshots: §7. Every server takes its own; a leader sends the one it has to whoever lacks entries that it covers.
extension RaftMachine {
  // MARK: Every server

  /// Writes a snapshot of what is committed, each time that `snapshot_entries` more are.
  mutating func saveSnapshot(committedBefore last: UInt64, into out: inout Outbox<Self>) {
    let entries = UInt64(configuration.snapshotEntries)
    guard entries > 0, commitIndex / entries > last / entries else { return }
    out.persist(.snapshot(log.snapshot(through: commitIndex)))
  }

  /// Only now do the entries go: what memory no longer has, the disk has to tell.
  mutating func onSnapshotPersisted(_ snapshot: RaftSnapshot) {
    // Else a later snapshot took the place of this one, or a rule is left out and committed entries were deleted since.
    guard log.holds(snapshot), snapshot.lastIndex <= commitIndex else { return }
    durableIndex = max(durableIndex, snapshot.lastIndex)
    log.install(snapshot)
  }

  // MARK: Leaders

  func postSnapshot(to position: Int, into out: inout Outbox<Self>) {
    let install = RaftInstall(term: currentTerm, snapshot: log.snapshot, round: isConfirming ? round : 0)
    // Ahead of the own disk: it holds only what is committed.
    out.sendAhead(.installSnapshot(install), to: configuration.servers[position])
  }

  // MARK: Followers

  mutating func onInstall(_ install: RaftInstall, from sender: MachineID, into out: inout Outbox<Self>) {
    guard follow(sender, term: install.term, round: install.round, into: &out) else { return }
    // A snapshot can arrive late, or twice. What is committed here is the leader's as well: there is nothing to take.
    if install.snapshot.lastIndex > commitIndex { take(install.snapshot, into: &out) }
    switch configuration.replication {
    case .push: reply(.matches(through: commitIndex), round: install.round, to: sender, into: &out)
    case .pull: fetch(after: commitIndex, round: install.round, from: sender, into: &out)
    }
  }

  /// Entries behind the snapshot stay where the log has the last one that it covers: the leader may have counted them
  /// (Figure 13).
  private mutating func take(_ snapshot: RaftSnapshot, into out: inout Outbox<Self>) {
    let last = commitIndex
    commitIndex = snapshot.lastIndex
    if log.holds(snapshot) {
      announceCommitted(after: last, into: &out)
    } else {
      durableIndex = min(durableIndex, last)
      out.observe(.truncated(from: snapshot.lastIndex + 1))
    }
    log.install(snapshot)
    out.persist(.snapshot(snapshot))
  }

  /// An append without the entries that a snapshot covers here: they are committed, and the same in every later
  /// leader's log.
  func beyondSnapshot(_ append: RaftAppend) -> RaftAppend {
    let covered = log.firstIndex - 1
    guard append.previousIndex < covered else { return append }
    var rest = append
    rest.entries.removeFirst(min(Int(covered - append.previousIndex), append.entries.count))
    rest.previousIndex = covered
    rest.previousTerm = log.snapshot.lastTerm
    return rest
  }
}
