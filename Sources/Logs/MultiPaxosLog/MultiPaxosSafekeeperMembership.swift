import LogContract
import MachineContract
import Primitives
import Quorums

// Safekeepers under a membership change (RFC 035).
extension MultiPaxosSafekeeper {
  /// Goes to a later configuration, whatever lies between. Earlier ones are over.
  mutating func follow(_ membership: MultiPaxosMembership, into out: inout Out) {
    guard membership.generation > control.membership.generation else { return }
    control.membership = membership
    persistControl(into: &out)
  }

  mutating func onConfSwitch(_ membership: MultiPaxosMembership, from driver: MachineID, into out: inout Out) {
    follow(membership, into: &out)
    reportStatus(generation: membership.generation, to: driver, into: &out)
  }

  /// Says where it stands, unless a later change has begun: then nobody waits for this answer.
  func reportStatus(generation: UInt64, to driver: MachineID, into out: inout Out) {
    guard control.membership.generation <= generation else { return }
    let history = effectiveHistory
    let status = MultiPaxosStatus(
      generation: control.membership.generation, term: control.term, lastLogTerm: history.last.term,
      flushLsn: wal.end)
    out.send(.confStatus(status), to: driver)
  }

  /// Votes in no term up to this one any more.
  mutating func onBumpTerm(
    _ membership: MultiPaxosMembership, _ term: UInt64, from driver: MachineID, into out: inout Out
  ) {
    follow(membership, into: &out)
    if term > control.term {
      control.term = term
      out.observe(.adoptedEpoch(term))
      persistControl(into: &out)
    }
    reportStatus(generation: membership.generation, to: driver, into: &out)
  }

  /// Asks another safekeeper for its timeline. The driver asks again until this one is far enough.
  mutating func onPullTimeline(
    _ membership: MultiPaxosMembership, _ source: MachineID, from driver: MachineID, into out: inout Out
  ) {
    follow(membership, into: &out)
    guard membership.generation == control.membership.generation else { return }
    out.send(.timelineRequest, to: source)
  }

  func sendTimeline(to safekeeper: MachineID, into out: inout Out) {
    guard group.position(of: safekeeper) != nil else { return }
    out.send(.timeline(effectiveHistory, wal), to: safekeeper)
  }

  /// Takes a timeline that is ahead of its own: such a one holds everything that can have been committed with this
  /// safekeeper's copy. Neither the vote is copied, which is the other's, nor what is known to be committed.
  mutating func onTimeline(
    _ history: MultiPaxosTermHistory, _ pulled: MultiPaxosWal, into out: inout Out
  ) {
    let own = LogTip(epoch: effectiveHistory.last.term, index: wal.end)
    guard control.membership.generation > 0, LogTip(epoch: history.last.term, index: pulled.end) > own else { return }
    out.observe(.truncated(from: 1))
    overwriting = nil
    wal = pulled
    control.history = history
    commitLsn = max(min(commitLsn, wal.end), wal.start)
    flushLsn = commitLsn
    for position in listeners.indices { listeners[position].sent = min(listeners[position].sent, commitLsn) }
    if history.last.term > control.term {
      control.term = history.last.term
      out.observe(.adoptedEpoch(control.term))
    }
    control.commitLsn = commitLsn
    announceAppended(from: 1, into: &out)
    out.persist(.timeline(writtenControl, pulled))
    reportStatus(generation: control.membership.generation, to: group.storageController, into: &out)
  }
}
