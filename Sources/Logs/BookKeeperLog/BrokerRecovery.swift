import LogContract
import MachineContract
import Primitives
import Quorums

// Recovery: mark the metadata, fence, read until nothing is left, write back, close.
extension Broker {
  // MARK: Marking

  /// Blocks the writer's ensemble changes and its close, and every earlier recovery's.
  mutating func mark(_ record: LedgerRecord, rest: [LedgerRecord], into out: inout Out) {
    let recovery = LedgerRecovery(record, rest: rest)
    role = .recovering(recovery)
    ask(.writeLedger(LedgerRecord(recovery.ledger, recovery.metadata)), into: &out)
  }

  mutating func onRecoveryWritten(_ recovery: LedgerRecovery, into out: inout Out) {
    switch recovery.phase {
    case .marking: fence(recovery, into: &out)
    case .publishing(let writeBack, let fresh):
      continueWritingBack(writeBack, freshly: fresh, recovery, into: &out)
    case .closing: finish(recovery, into: &out)
    case .fencing, .reading, .writingBack: break
    }
  }

  mutating func onRecoveryConflict(
    _ record: LedgerRecord, _ recovery: LedgerRecovery, into out: inout Out
  ) {
    guard record.metadata.version >= recovery.metadata.version else { return }
    if record.metadata == recovery.metadata {
      onRecoveryWritten(recovery, into: &out)
      return
    }
    switch recovery.phase {
    case .marking:
      // The writer changed its ensemble in between, or another recovery is ahead: look again.
      recover([record] + recovery.rest, record.metadata.lastFragment.ensemble, into: &out)
    case .publishing, .closing:
      // Somebody else closed the ledger or recovers it too, or auto-recovery exchanged a bookie of what this broker had
      // closed: then it takes the topic over anew.
      retire(into: &out)
    case .fencing, .reading, .writingBack: break
    }
  }

  // MARK: Fencing

  private mutating func fence(_ recovery: LedgerRecovery, into out: inout Out) {
    var recovery = recovery
    recovery.phase = .fencing(answered: ServerSet(), lac: -1)
    role = .recovering(recovery)
    sendFences(recovery, into: &out)
    startReadingOnceFenced(into: &out)
  }

  mutating func sendFences(_ recovery: LedgerRecovery, into out: inout Out) {
    guard let last = recovery.frozen.last else { return }
    send(.fence(ledger: recovery.ledger, attempt: recovery.attempt), to: last.ensemble.set, into: &out)
  }

  mutating func onFenced(
    _ ledger: LedgerID, _ lac: EntryID, _ attempt: UInt32, from sender: MachineID, into out: inout Out
  ) {
    guard case .recovering(var recovery) = role, recovery.ledger == ledger, recovery.attempt == attempt,
      case .fencing(var answered, let highest) = recovery.phase, let bookie = group.position(ofBookie: sender)
    else { return }
    answered.insert(bookie)
    recovery.phase = .fencing(answered: answered, lac: max(highest, lac))
    role = .recovering(recovery)
    startReadingOnceFenced(into: &out)
  }

  /// Without the answers of the others no ack quorum of the last ensemble is left for the writer.
  private mutating func startReadingOnceFenced(into out: inout Out) {
    guard case .recovering(let recovery) = role, case .fencing(let answered, let lac) = recovery.phase,
      answered.count >= rules.answersToFence, let last = recovery.frozen.last
    else { return }
    let confirmed: EntryID =
      switch rules.recoveryStart {
      case .fragment: max(lac, last.firstEntry - 1)
      case .zero: lac
      }
    read(confirmed + 1, recovery, into: &out)
  }

  // MARK: Reading

  private mutating func read(_ entry: EntryID, _ recovery: LedgerRecovery, into out: inout Out) {
    var recovery = recovery
    recovery.phase = .reading(Tally(entry))
    role = .recovering(recovery)
    sendReads(of: entry, recovery, to: readSet(of: entry, recovery), into: &out)
  }

  mutating func sendReads(
    of entry: EntryID, _ recovery: LedgerRecovery, to bookies: ServerSet, into out: inout Out
  ) {
    let question = LedgerRead(
      ledger: recovery.ledger, entry: entry, fences: rules.recoveryReadsFence, attempt: recovery.attempt)
    send(.readEntry(question), to: bookies, into: &out)
  }

  func readSet(of entry: EntryID, _ recovery: LedgerRecovery) -> ServerSet {
    var metadata = recovery.metadata
    switch rules.recoveryReadTarget {
    case .frozen: metadata.fragments = recovery.frozen
    case .current: break
    }
    return group.writeSet(of: entry, in: metadata.fragment(of: entry))
  }

  mutating func onRecoveryRead(
    _ question: LedgerRead, _ content: EntryContent, by bookie: Int, into out: inout Out
  ) {
    guard case .recovering(var recovery) = role, recovery.ledger == question.ledger,
      recovery.attempt == question.attempt, case .reading(var tally) = recovery.phase,
      tally.entry == question.entry, !tally.answered.contains(bookie)
    else { return }
    let asked = readSet(of: tally.entry, recovery)
    guard asked.contains(bookie) else { return }
    switch content {
    case .stored(let payload):
      tally.stored.insert(bookie)
      if tally.payload == nil { tally.payload = payload }
    case .missing: tally.missing.insert(bookie)
    case .unknown: tally.unknown.insert(bookie)
    }
    recovery.phase = .reading(tally)
    role = .recovering(recovery)
    if let payload = tally.payload, tally.stored.count >= rules.copiesToRecover {
      writeBack(tally.entry, payload, recovery, into: &out)
    } else if tally.missing.count >= rules.missesToEnd {
      // The others are no ack quorum: nobody was ever told that this entry is there.
      closeRecovered(recovery, at: tally.entry - 1, into: &out)
    } else if tally.answered == asked {
      retire(into: &out)
    }
  }

  // MARK: Writing back

  private mutating func writeBack(
    _ entry: EntryID, _ payload: Payload, _ recovery: LedgerRecovery, into out: inout Out
  ) {
    var recovery = recovery
    let writeBack = WriteBack(entry, payload)
    recovery.phase = .writingBack(writeBack)
    role = .recovering(recovery)
    sendWriteBack(writeBack, recovery, to: writeBackSet(of: entry, recovery), into: &out)
  }

  /// The last ensemble, as this recovery would have it.
  func writeBackSet(of entry: EntryID, _ recovery: LedgerRecovery) -> ServerSet {
    group.writeSet(of: entry, in: recovery.metadata.lastFragment)
  }

  mutating func sendWriteBack(
    _ writeBack: WriteBack, _ recovery: LedgerRecovery, to bookies: ServerSet, into out: inout Out
  ) {
    let add = LedgerAdd(
      ledger: recovery.ledger, entry: writeBack.entry, lac: recovery.lac, payload: writeBack.payload,
      isRecovery: true)
    send(.add(add), to: bookies, into: &out)
  }

  mutating func onWrittenBack(
    _ entry: EntryID, by bookie: Int, _ recovery: LedgerRecovery, into out: inout Out
  ) {
    guard case .writingBack(var writeBack) = recovery.phase, writeBack.entry == entry,
      writeBackSet(of: entry, recovery).contains(bookie), !writeBack.acks.contains(bookie)
    else { return }
    writeBack.acks.insert(bookie)
    var recovery = recovery
    recovery.phase = .writingBack(writeBack)
    role = .recovering(recovery)
    if writeBack.acks.count >= rules.ackQuorum { read(entry + 1, recovery, into: &out) }
  }

  /// Bookies failed the write-back. The exchange stays with this recovery until it closes the ledger: a later recovery
  /// must go on reading the bookies that hold the entries.
  mutating func replaceInRecovery(
    _ failed: [Int], by spares: [Int]?, _ recovery: LedgerRecovery, into out: inout Out
  ) {
    guard case .writingBack(let writeBack) = recovery.phase else { return }
    let ensemble = recovery.metadata.lastFragment.ensemble
    let failed = failed.filter { ensemble.contains($0) }
    guard !failed.isEmpty else { return }
    guard let spares else {
      retire(into: &out)
      return
    }
    guard isFree(spares, beside: ensemble, for: failed) else { return }
    var recovery = recovery
    for (failed, spare) in zip(failed, spares) {
      recovery.metadata.replace(failed, by: spare, from: writeBack.entry)
    }
    let fresh = recovery.metadata.lastFragment.ensemble.set.subtracting(ensemble.set, rules.bookies)
    switch rules.recoveryEnsembleChange {
    case .deferred: continueWritingBack(writeBack, freshly: fresh, recovery, into: &out)
    case .eager:
      recovery.metadata.version += 1
      recovery.phase = .publishing(writeBack, fresh: fresh)
      role = .recovering(recovery)
      ask(.writeLedger(LedgerRecord(recovery.ledger, recovery.metadata)), into: &out)
    }
  }

  private mutating func continueWritingBack(
    _ writeBack: WriteBack, freshly fresh: ServerSet, _ recovery: LedgerRecovery,
    into out: inout Out
  ) {
    var recovery = recovery
    var writeBack = writeBack
    let bookies = writeBackSet(of: writeBack.entry, recovery)
    if rules.dropFailedAcks { writeBack.acks = writeBack.acks.intersection(bookies) }
    recovery.phase = .writingBack(writeBack)
    role = .recovering(recovery)
    sendWriteBack(writeBack, recovery, to: bookies.intersection(fresh), into: &out)
  }

  // MARK: Closing

  private mutating func closeRecovered(
    _ recovery: LedgerRecovery, at last: EntryID, into out: inout Out
  ) {
    var recovery = recovery
    recovery.metadata.status = .closed
    recovery.metadata.lastEntry = last
    recovery.metadata.version += 1
    recovery.phase = .closing
    role = .recovering(recovery)
    ask(.writeLedger(LedgerRecord(recovery.ledger, recovery.metadata)), into: &out)
  }

  private mutating func finish(_ recovery: LedgerRecovery, into out: inout Out) {
    chain.note(recovery.ledger, lastEntry: recovery.metadata.lastEntry)
    out.observe(.sealed(epoch: UInt64(recovery.ledger)))
    recover(recovery.rest, recovery.metadata.lastFragment.ensemble, into: &out)
  }
}
