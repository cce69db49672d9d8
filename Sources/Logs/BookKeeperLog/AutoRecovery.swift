import MachineContract
public import Primitives
import Quorums

/// Gives closed ledgers back the copies that went with a bookie: the auditor, which looks for fragments that name it,
/// and the replicator, which copies what it held to another bookie and then names that one.
///
/// It has no disk. How far it came stands in the metadata, and to copy an entry twice changes nothing.
///
/// Owner: `BookKeeperMachine`. Invariant: a bookie is named in a closed fragment only once it has confirmed every entry
/// of its slot, unless `replicate_before_cas` is off.
public struct AutoRecovery: Equatable, Sendable {
  typealias Out = Outbox<BookKeeperMachine>

  public let id: MachineID
  public let group: BookKeeperGroup
  /// Nil while nothing is missing that it knows of.
  var audit: LedgerAudit?
  /// Bookies without a session when it last asked, in a group that runs itself.
  var absent = ServerSet()

  var rules: BookKeeperConfiguration { group.configuration }

  init(id: MachineID, group: BookKeeperGroup) {
    self.id = id
    self.group = group
  }

  public var isIdle: Bool { audit == nil }
  /// What it does, for people.
  public var words: String { audit?.words ?? "idle" }

  mutating func step(_ input: Input<BookKeeperMachine>, into out: inout Out) {
    switch input {
    case .start: if group.runsItself { armAudit(into: &out) }
    case .message(let message, let sender): onMessage(message, from: sender, into: &out)
    case .timer(.audit):
      armAudit(into: &out)
      out.send(.ask(.heartbeat(isServing: false)), to: group.metadataStore)
    case .timer(.retry): ask(into: &out)
    case .invoke(.restore(let lost, let spare)):
      guard let lost = group.position(ofBookie: lost), let spare = group.position(ofBookie: spare) else { return }
      begin(lost: ServerSet().adding(lost), spares: ServerSet().adding(spare), into: &out)
    case .timer, .invoke: break
    case .persisted, .chosen: preconditionFailure("auto-recovery writes nothing and leaves nothing open")
    }
  }

  private mutating func onMessage(
    _ message: BookKeeperMessage, from sender: MachineID, into out: inout Out
  ) {
    switch message {
    case .answer(.session(_, let bookies)): onSession(bookies, into: &out)
    case .answer(.ledgers(let end)):
      guard case .counting = audit?.phase else { return }
      audit?.end = end
      examine(1, into: &out)
    case .answer(.ledger(let record)):
      guard case .examining(record.ledger) = audit?.phase else { return }
      repair(record, from: 0, into: &out)
    case .answer(.ledgerWritten(let record)): onPublished(record, into: &out)
    case .answer(.ledgerConflict(let record)): onConflict(record, into: &out)
    case .entryRead(let question, let content): onEntryRead(question, content, from: sender, into: &out)
    case .added(let ledger, let entry, _): onAdded(ledger, entry, from: sender, into: &out)
    case .answer, .add, .fence, .fenced, .readEntry, .ask, .client: break
    }
  }

  // MARK: Who is lost

  private func armAudit(into out: inout Out) {
    out.arm(.audit, after: BookKeeperTimer.auditInterval, purpose: .background)
  }

  /// A bookie that restarts is back before the next audit. One that was away for longer may come back as well: then it
  /// has copies that nobody asks for.
  private mutating func onSession(_ bookies: ServerSet, into out: inout Out) {
    let absent = group.allBookies.subtracting(bookies, rules.bookies)
    let lost = absent.intersection(self.absent)
    self.absent = absent
    if lost.isEmpty {
      audit = nil
    } else if audit?.lost != lost || audit?.spares != bookies {
      begin(lost: lost, spares: bookies, into: &out)
    }
  }

  // MARK: The auditor

  private mutating func begin(lost: ServerSet, spares: ServerSet, into out: inout Out) {
    audit = LedgerAudit(lost: lost, spares: spares)
    ask(into: &out)
  }

  mutating func examine(_ ledger: LedgerID, into out: inout Out) {
    guard let audit, ledger < audit.end else {
      self.audit = nil
      return
    }
    enter(.examining(ledger), into: &out)
  }

  /// Goes on with the next fragment that lacks a bookie. A ledger that is not closed is its writer's business, or that
  /// of whoever recovers it.
  mutating func repair(_ record: LedgerRecord, from place: Int, into out: inout Out) {
    if record.metadata.status == .closed {
      for place in place..<record.metadata.fragments.count {
        guard let repair = self.repair(of: place, in: record) else { continue }
        if rules.replicateBeforeCAS {
          copy(from: repair.entries.lowerBound, repair, into: &out)
        } else {
          enter(.publishing(repair), into: &out)
        }
        return
      }
    }
    examine(record.ledger + 1, into: &out)
  }

  /// Nil where nothing is lost, or nobody can stand in.
  private func repair(of place: Int, in record: LedgerRecord) -> FragmentRepair? {
    guard let audit, !record.metadata.entries(ofFragment: place).isEmpty else { return nil }
    let ensemble = record.metadata.fragments[place].ensemble
    guard let lost = ensemble.bookies.first(where: { audit.lost.contains($0) }) else { return nil }
    // Beginning behind the lost one, so that one spare does not get everything.
    let turn = (1..<rules.bookies).map { (lost + $0) % rules.bookies }
    let spare = turn.first { audit.spares.contains($0) && !ensemble.contains($0) }
    return spare.map { FragmentRepair(record: record, place: place, lost: lost, spare: $0) }
  }
}

extension AutoRecovery: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(id)
    fingerprinter.feed(audit)
    fingerprinter.feed(absent)
  }
}
