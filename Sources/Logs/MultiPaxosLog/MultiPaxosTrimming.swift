import LogContract
import MachineContract
import Primitives
import Quorums

// Trimming (`trim`). What every safekeeper has leaves the proposer's queue; what every pageserver has in its object
// store as well leaves the safekeepers' disks. Whoever starts later has it from an image.

extension MultiPaxosPageserver {
  /// Puts what was just applied into the object store, and then tells safekeepers that they need not keep it.
  func upload(_ records: [MultiPaxosRecord], at lsn: UInt64, into out: inout Out) {
    guard group.rules.trimsWal else { return }
    out.persist(.upload(at: lsn, records))
    tellUploaded(into: &out)
  }

  func tellUploaded(into out: inout Out) {
    guard group.rules.trimsWal else { return }
    for position in 0..<group.safekeeperCount {
      let feedback = MultiPaxosMessage.feedback(uploadedLsn: wal.end)
      if group.rules.uploadBeforeTrim {
        out.send(feedback, to: group.safekeeper(position))
      } else {
        // The rule that is left out: what is told has only been applied, and goes with the pageserver's memory.
        out.sendAhead(feedback, to: group.safekeeper(position))
      }
    }
  }
}

extension MultiPaxosSafekeeper {
  mutating func onFeedback(_ uploadedLsn: UInt64, from learner: MachineID, into out: inout Out) {
    guard let place = listeners.firstIndex(where: { $0.learner == learner }) else { return }
    listeners[place].uploaded = max(listeners[place].uploaded, uploadedLsn)
    trim(into: &out)
  }

  /// Every member has what stands below.
  mutating func notePeers(at lsn: UInt64, into out: inout Out) {
    peerHorizon = max(peerHorizon, lsn)
    trim(into: &out)
  }

  private mutating func trim(into out: inout Out) {
    guard rules.trimsWal, overwriting == nil, listeners.count == group.rules.learners else { return }
    let start = wal.start
    wal.trim(below: listeners.reduce(min(peerHorizon, commitLsn, flushLsn)) { min($0, $1.uploaded) })
    if wal.start > start { out.persist(.trimming(below: wal.start)) }
  }
}

extension MultiPaxosCompute {
  /// Lets go of committed records that every member has: no election can take them back, so nobody asks for them again.
  /// The database keeps them.
  mutating func trimQueue() {
    guard rules.trimsWal, isServing, commitLsn >= termStartLsn, let image else { return }
    var lsn = commitLsn
    for position in peers.indices where membership.everybody.contains(position) {
      guard case .streaming(let acked, _, _) = peers[position] else { return }
      lsn = min(lsn, acked)
    }
    guard lsn > truncateLsn else { return }
    truncateLsn = lsn
    for record in buffer.records(from: image.lsn, to: lsn) { self.image?.wal.append(record) }
    buffer.trim(below: lsn)
  }

  /// A safekeeper dropped WAL that others lack: members for which nobody waited when they were new. They take over its
  /// timeline, which begins where its WAL does.
  mutating func onTrimmed(below lsn: UInt64, term: UInt64, at source: Int, into out: inout Out) {
    guard phase == .elected, term == self.term else { return }
    if let fetching, fetching < lsn { self.fetching = nil }
    for position in peers.indices {
      if case .streaming(let acked, _, _) = peers[position], acked < min(lsn, buffer.start) {
        out.send(.pullTimeline(membership, from: group.safekeeper(source)), to: group.safekeeper(position))
      } else {
        stream(to: position, into: &out)
      }
    }
  }
}
