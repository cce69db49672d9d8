import LogContract
import MachineContract
import Primitives
import Quorums

// The replicator: copies what a slot of a closed fragment holds, and then gives the slot to the bookie that has it all.
extension AutoRecovery {
  /// Copies the slot's entries from this one on, one after the other.
  mutating func copy(from first: EntryID, _ repair: FragmentRepair, into out: inout Out) {
    let rest = first..<max(first, repair.entries.upperBound)
    if let entry = rest.first(where: { !writeSet(of: $0, repair).intersection(repair.slot).isEmpty }) {
      look(for: entry, without: ServerSet(), repair, into: &out)
    } else if rules.replicateBeforeCAS {
      enter(.publishing(repair), into: &out)
    } else {
      self.repair(repair.record, from: repair.place, into: &out)
    }
  }

  private func writeSet(of entry: EntryID, _ repair: FragmentRepair) -> ServerSet {
    group.writeSet(of: entry, in: repair.fragment)
  }

  /// Bookies that should have an entry and are not known to be lost.
  private func sources(of entry: EntryID, _ repair: FragmentRepair) -> ServerSet {
    writeSet(of: entry, repair).subtracting(repair.slot.union(audit?.lost ?? ServerSet()), rules.bookies)
  }

  private mutating func look(
    for entry: EntryID, without missing: ServerSet, _ repair: FragmentRepair, into out: inout Out
  ) {
    if sources(of: entry, repair).subtracting(missing, rules.bookies).isEmpty {
      // Nobody is left to copy from. Whoever was lost may come back with it, so the fragment stays as it is.
      self.repair(repair.record, from: repair.place + 1, into: &out)
    } else if missing.isEmpty {
      enter(.reading(repair, entry, missing: missing), into: &out)
    } else {
      audit?.phase = .reading(repair, entry, missing: missing)
    }
  }

  mutating func onEntryRead(
    _ question: LedgerRead, _ content: EntryContent, from sender: MachineID, into out: inout Out
  ) {
    guard case .reading(let repair, let entry, let missing) = audit?.phase, repair.record.ledger == question.ledger,
      entry == question.entry, let bookie = group.position(ofBookie: sender)
    else { return }
    switch content {
    case .stored(let payload): enter(.writing(repair, entry, payload), into: &out)
    case .missing, .unknown: look(for: entry, without: missing.adding(bookie), repair, into: &out)
    }
  }

  mutating func onAdded(_ ledger: LedgerID, _ entry: EntryID, from sender: MachineID, into out: inout Out) {
    guard case .writing(let repair, entry, _) = audit?.phase, repair.record.ledger == ledger,
      sender == group.bookie(repair.spare)
    else { return }
    copy(from: entry + 1, repair, into: &out)
  }

  mutating func onPublished(_ record: LedgerRecord, into out: inout Out) {
    guard case .publishing(var repair) = audit?.phase, record == repair.published else { return }
    repair.record = record
    if rules.replicateBeforeCAS {
      // The fragment may lack another bookie as well.
      self.repair(record, from: repair.place, into: &out)
    } else {
      copy(from: repair.entries.lowerBound, repair, into: &out)
    }
  }

  /// An earlier pass changed the ledger, or this one did and never heard of it.
  mutating func onConflict(_ record: LedgerRecord, into out: inout Out) {
    guard case .publishing(let repair) = audit?.phase, repair.record.ledger == record.ledger,
      record.metadata.version >= repair.published.metadata.version
    else { return }
    if record == repair.published {
      onPublished(record, into: &out)
    } else {
      self.repair(record, from: 0, into: &out)
    }
  }

  // MARK: Questions

  /// Goes on to a phase, and asks for what it waits for.
  mutating func enter(_ phase: LedgerAudit.Phase, into out: inout Out) {
    audit?.phase = phase
    ask(into: &out)
  }

  /// Every question can be asked twice.
  func ask(into out: inout Out) {
    guard let audit else { return }
    switch audit.phase {
    case .counting: out.send(.ask(.countLedgers), to: group.metadataStore)
    case .examining(let ledger): out.send(.ask(.readLedger(ledger)), to: group.metadataStore)
    case .reading(let repair, let entry, let missing):
      let question = LedgerRead(ledger: repair.record.ledger, entry: entry, fences: false, attempt: 0)
      for bookie in sources(of: entry, repair) where !missing.contains(bookie) {
        out.send(.readEntry(question), to: group.bookie(bookie))
      }
    case .writing(let repair, let entry, let payload):
      // The spare may have been fenced along with those that hold the ledger.
      let add = LedgerAdd(
        ledger: repair.record.ledger, entry: entry, lac: repair.record.metadata.lastEntry, payload: payload,
        isRecovery: true)
      out.send(.add(add), to: group.bookie(repair.spare))
    case .publishing(let repair): out.send(.ask(.writeLedger(repair.published)), to: group.metadataStore)
    }
    if group.runsItself { out.arm(.retry, after: BookKeeperTimer.retryInterval, purpose: .background) }
  }
}
