import LogContract
import MachineContract
import Primitives
import Quorums

// Safekeepers: WAL of the elected proposer, and what others read of it.
extension MultiPaxosSafekeeper {
  /// Records in one message: whoever is far behind catches up in several, so that no step grows with the log.
  static var recordLimit: Int { 64 }

  mutating func onAppend(_ append: MultiPaxosAppend, from compute: MachineID, into out: inout Out) {
    guard append.generation == control.membership.generation else {
      // A proposer that learns of a later configuration goes on in that one.
      guard append.generation < control.membership.generation else { return }
      out.send(.acceptorGreeting(connection: 0, control.membership, term: control.term), to: compute)
      return
    }
    if rules.rejectOldTermAppend {
      guard append.term >= control.term else {
        tell(higherTermThan: append.term, to: compute, into: &out)
        return
      }
    }
    // A proposer's first message of a term is that it is elected; what overtakes that is not taken.
    guard isAdopted(append.term) || overwriting?.history.last.term == append.term else { return }
    if !append.records.isEmpty {
      // Neither a gap nor a second copy.
      guard append.beginLsn == writeLsn else { return }
      write(append.records, into: &out)
    }
    learnCommit(append.commitLsn, into: &out)
    notePeers(at: append.truncateLsn, into: &out)
    confirm(term: append.term, round: append.round, to: compute, into: &out)
  }

  private mutating func write(_ records: [MultiPaxosRecord], into out: inout Out) {
    let lsn = writeLsn
    if lsn < wal.end { out.observe(.truncated(from: lsn)) }
    wal.overwrite(at: lsn, with: records)
    // What is written over is not durable until the new record is.
    flushLsn = min(flushLsn, lsn)
    announceAppended(from: lsn, into: &out)
    out.persist(.records(at: lsn, records))
    guard overwriting != nil else { return }
    overwriting?.position = lsn + UInt64(records.count)
    finishOverwriting(into: &out)
  }

  /// The history is adopted only once its last term's start is reached, and what was not written over goes then.
  mutating func finishOverwriting(into out: inout Out) {
    guard let overwriting, overwriting.position >= overwriting.history.last.lsn else { return }
    self.overwriting = nil
    adopt(overwriting.history, cuttingAt: overwriting.position, into: &out)
  }

  /// Takes in how far the log is committed, as far as it is durable here.
  private mutating func learnCommit(_ lsn: UInt64, into out: inout Out) {
    let known = min(lsn, rules.confirmsDurable ? flushLsn : wal.end)
    guard known > commitLsn else { return }
    let last = commitLsn
    commitLsn = known
    for lsn in last..<known {
      out.observe(detail: .committed(index: lsn, epoch: wal[lsn].term, entry: wal[lsn].payload.fingerprint))
    }
    // The first time that a term's start is committed here: a compute that syncs waits for it to be on the disk.
    let start = control.history.last.lsn
    if known >= start, control.commitLsn < start { persistControl(into: &out) }
    sendToListeners(into: &out)
  }

  /// Gives WAL to a proposer that goes on from it, as long as nobody else was voted for.
  mutating func onFetch(
    term: UInt64, from lower: UInt64, to upper: UInt64, by compute: MachineID, into out: inout Out
  ) {
    guard term >= control.term else {
      tell(higherTermThan: term, to: compute, into: &out)
      return
    }
    guard term == control.term, upper <= wal.end, lower < upper else { return }
    let start = max(lower, 1)
    if start >= wal.start {
      out.send(.fetched(term: term, from: start, wal.records(from: start, to: upper)), to: compute)
    } else {
      out.send(.trimmed(term: term, below: wal.start), to: compute)
    }
  }

  // MARK: Learners

  mutating func onGetWal(from start: UInt64, by learner: MachineID, into out: inout Out) {
    let sent = max(start, 1)
    if let position = listeners.firstIndex(where: { $0.learner == learner }) {
      listeners[position].sent = sent
    } else {
      let place = listeners.firstIndex { learner < $0.learner } ?? listeners.count
      listeners.insert(Listener(learner: learner, sent: sent), at: place)
    }
    sendToListeners(into: &out)
  }

  /// Sends every listener what it may read and was not sent. A chunk has to be taken before the next is worth
  /// anything, but what is lost is asked for again.
  mutating func sendToListeners(into out: inout Out) {
    for position in listeners.indices where listeners[position].sent < readableLsn {
      let start = max(listeners[position].sent, wal.start)
      let records = wal.records(from: start, to: readableLsn)
      listeners[position].sent = readableLsn
      // Ahead of the disk: what is readable is durable here, and nothing else is told.
      out.sendAhead(.walChunk(from: start, records), to: listeners[position].learner)
    }
  }
}
