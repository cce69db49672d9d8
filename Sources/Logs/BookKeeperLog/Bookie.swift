import LogContract
import MachineContract
public import Primitives

/// A storage node: stores entries, remembers fences, and talks to nobody but those who ask.
///
/// Owner: `BookKeeperMachine`. Invariants: a fence is never taken back, an entry never changes; what is in `journal`
/// and not on the disk is on its way there.
public struct Bookie: Equatable, Sendable {
  typealias Out = Outbox<BookKeeperMachine>

  public let id: MachineID
  public let group: BookKeeperGroup
  /// What this bookie knows, written or being written.
  public internal(set) var journal = BookieStore()
  /// It came up after a crash that may have cost it entries, and has not heard yet of which ledgers.
  var isLost = false

  private var rules: BookKeeperConfiguration { group.configuration }

  init(id: MachineID, group: BookKeeperGroup) {
    self.id = id
    self.group = group
  }

  // MARK: Life

  /// A bookie whose disk is not the one that belongs to its name stays out of service.
  mutating func start(incarnation: UInt32, into out: inout Out) {
    guard journal.hasCookie else {
      out.observe(.truncated(from: 1))
      return
    }
    if incarnation > 0 {
      out.observe(.truncated(from: 1))
      for held in journal.ledgers {
        for entry in held.entries { announce(held.ledger, entry.id, entry.payload, into: &out) }
      }
      // A bookie that syncs has lost nothing that it ever told. One that does not has to ask what it may have had.
      if rules.limbo, !rules.syncsJournal {
        isLost = true
        askForLedgers(into: &out)
      }
    }
    if group.runsItself { beat(into: &out) }
  }

  mutating func onTimer(_ timer: BookKeeperTimer, into out: inout Out) {
    switch timer {
    case .heartbeat:
      beat(into: &out)
      if isLost { askForLedgers(into: &out) }
    case .retry, .session, .audit: break
    }
  }

  private func beat(into out: inout Out) {
    // Ahead of the disk: a session promises nothing.
    out.sendAhead(.ask(.heartbeat(isServing: false)), to: group.metadataStore)
    out.arm(.heartbeat, after: BookKeeperTimer.heartbeatInterval, purpose: .background)
  }

  private func askForLedgers(into out: inout Out) { out.send(.ask(.countLedgers), to: group.metadataStore) }

  // MARK: Messages

  mutating func onMessage(_ message: BookKeeperMessage, from sender: MachineID, into out: inout Out) {
    guard journal.hasCookie else { return }
    switch message {
    case .add(let add): onAdd(add, from: sender, into: &out)
    case .fence(let ledger, let attempt): onFence(ledger, attempt, from: sender, into: &out)
    case .readEntry(let read): onRead(read, from: sender, into: &out)
    case .answer(.ledgers(let end)):
      guard isLost else { return }
      isLost = false
      if end > journal.limboEnd { write(.limbo(below: end), into: &out) }
    case .added, .fenced, .entryRead, .ask, .answer, .client: break
    }
  }

  private mutating func onAdd(_ add: LedgerAdd, from sender: MachineID, into out: inout Out) {
    let isRefused = !add.isRecovery && refusesWriter(of: add.ledger)
    if !isRefused, journal[add.ledger]?[add.entry] == nil {
      write(.entry(ledger: add.ledger, entry: add.entry, lac: add.lac, add.payload), into: &out)
      announce(add.ledger, add.entry, add.payload, into: &out)
    }
    answer(.added(ledger: add.ledger, entry: add.entry, isFenced: isRefused), to: sender, into: &out)
  }

  private mutating func onFence(_ ledger: LedgerID, _ attempt: UInt32, from sender: MachineID, into out: inout Out) {
    fence(ledger, into: &out)
    answer(.fenced(ledger: ledger, lac: journal[ledger]?.lac ?? -1, attempt: attempt), to: sender, into: &out)
  }

  private mutating func onRead(_ read: LedgerRead, from sender: MachineID, into out: inout Out) {
    if read.fences { fence(read.ledger, into: &out) }
    let content: EntryContent
    if let payload = journal[read.ledger]?[read.entry] {
      content = .stored(payload)
    } else {
      content = isInLimbo(read.ledger) ? .unknown : .missing
    }
    answer(.entryRead(read, content), to: sender, into: &out)
  }

  private mutating func fence(_ ledger: LedgerID, into out: inout Out) {
    guard rules.fencingOn, journal[ledger]?.isFenced != true else { return }
    guard rules.fenceUnknownLedger || journal[ledger] != nil else { return }
    write(.fence(ledger), into: &out)
  }

  private func isInLimbo(_ ledger: LedgerID) -> Bool { isLost || ledger < journal.limboEnd }

  /// Whether it takes nothing more from whoever writes the ledger.
  public func refusesWriter(of ledger: LedgerID) -> Bool {
    !journal.hasCookie || journal[ledger]?.isFenced == true || isInLimbo(ledger)
  }

  // MARK: The journal

  private mutating func write(_ record: BookieWrite, into out: inout Out) {
    journal.absorb(record)
    out.persist(.bookie(record))
  }

  private func answer(_ message: BookKeeperMessage, to sender: MachineID, into out: inout Out) {
    if rules.syncsJournal {
      out.send(message, to: sender)
    } else {
      // The rule that is left out: what is told may still be lost (B-A14).
      out.sendAhead(message, to: sender)
    }
  }

  private func announce(_ ledger: LedgerID, _ entry: EntryID, _ payload: Payload, into out: inout Out) {
    out.observe(
      detail: .appended(index: observedIndex(ledger, entry), epoch: UInt64(ledger), entry: payload.fingerprint))
  }
}

extension Bookie: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(id)
    fingerprinter.feed(journal)
    fingerprinter.feed(isLost)
  }
}
