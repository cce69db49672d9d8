import LogContract
import Primitives
import Quorums

/// One pass over all ledgers, for closed fragments that name lost bookies. A crash ends it, and the next begins anew.
struct LedgerAudit: Equatable, Sendable {
  enum Phase: Equatable, Sendable {
    /// Asks how many ledgers there are.
    case counting
    /// Reads the metadata of a ledger.
    case examining(LedgerID)
    /// Looks for an entry. `missing`: bookies that have not got it.
    case reading(FragmentRepair, EntryID, missing: ServerSet)
    /// Gives the entry to the spare.
    case writing(FragmentRepair, EntryID, Payload)
    /// Names the spare in the metadata.
    case publishing(FragmentRepair)
  }

  /// Bookies whose disks are taken for lost.
  let lost: ServerSet
  /// Those that may stand in for them.
  let spares: ServerSet
  /// Ledgers with smaller names exist.
  var end: LedgerID = 1
  var phase = Phase.counting

  init(lost: ServerSet, spares: ServerSet) {
    self.lost = lost
    self.spares = spares
  }

  /// The phase, for people.
  var words: String {
    switch phase {
    case .counting: "counts ledgers"
    case .examining(let ledger): "examines L\(ledger)"
    case .reading(let repair, let entry, _): "reads L\(repair.record.ledger) e\(entry)"
    case .writing(let repair, let entry, _): "copies L\(repair.record.ledger) e\(entry)"
    case .publishing(let repair): "changes a fragment of L\(repair.record.ledger)"
    }
  }
}

/// A slot of a closed fragment on its way from a lost bookie to another.
struct FragmentRepair: Equatable, Sendable {
  /// The ledger as the metadata store has it.
  var record: LedgerRecord
  /// Of the fragment, in the metadata.
  let place: Int
  let lost: Int
  let spare: Int

  var fragment: LedgerFragment { record.metadata.fragments[place] }
  var entries: Range<EntryID> { record.metadata.entries(ofFragment: place) }
  /// Both bookies: the ensemble has one of them.
  var slot: ServerSet { ServerSet().adding(lost).adding(spare) }

  /// The next version, which differs in this slot alone.
  var published: LedgerRecord {
    var next = record
    next.metadata.replace(lost, by: spare, inFragment: place)
    next.metadata.version += 1
    return next
  }
}

extension LedgerAudit: Fingerprintable {
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(lost)
    fingerprinter.feed(spares)
    fingerprinter.feed(UInt64(end))
    switch phase {
    case .counting: fingerprinter.feed(1 as UInt64)
    case .examining(let ledger):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(UInt64(ledger))
    case .reading(let repair, let entry, let missing):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(repair)
      fingerprinter.feed(entry)
      fingerprinter.feed(missing)
    case .writing(let repair, let entry, let payload):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(repair)
      fingerprinter.feed(entry)
      fingerprinter.feed(payload)
    case .publishing(let repair):
      fingerprinter.feed(5 as UInt64)
      fingerprinter.feed(repair)
    }
  }
}

extension FragmentRepair: Fingerprintable {
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(record)
    fingerprinter.feed(place)
    fingerprinter.feed(MachineID(lost))
    fingerprinter.feed(MachineID(spare))
  }
}
