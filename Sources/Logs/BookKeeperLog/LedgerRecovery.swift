import LogContract
public import Primitives
import Quorums

/// The ledger client's side of a ledger that somebody else wrote and that is to be closed. Lost in a crash.
public struct LedgerRecovery: Equatable, Sendable {
  enum Phase: Equatable, Sendable {
    /// The metadata is being set to `inRecovery`.
    case marking
    /// `lac` is the highest that was told so far.
    case fencing(answered: ServerSet, lac: EntryID)
    case reading(Tally)
    case writingBack(WriteBack)
    /// With `recovery_ensemble_change: eager`: the metadata is being told of exchanged bookies.
    case publishing(WriteBack, fresh: ServerSet)
    case closing
  }

  public let ledger: LedgerID
  /// The bookies as the metadata told when the recovery began.
  let frozen: [LedgerFragment]
  /// The metadata as this recovery would have it; its version is the store's, or the one asked for.
  var metadata: LedgerMetadata
  /// The version under which the ledger was marked: what this recovery is known by.
  let attempt: UInt32
  /// Ledgers to recover once this one is closed.
  let rest: [LedgerRecord]
  var phase = Phase.marking

  /// - Parameter record: as the store told it last.
  init(_ record: LedgerRecord, rest: [LedgerRecord]) {
    ledger = record.ledger
    frozen = record.metadata.fragments
    metadata = record.metadata
    metadata.status = .inRecovery
    metadata.version += 1
    attempt = metadata.version
    self.rest = rest
  }

  /// The last entry that whoever reads the metadata knows as confirmed. Those that this recovery has written back are
  /// not, until it closes the ledger: they may be on bookies that nobody else knows of, and a later recovery has to
  /// look for them.
  var lac: EntryID { (frozen.last?.firstEntry ?? 0) - 1 }

  /// The last one, as this recovery would have it.
  public var ensemble: Ensemble { metadata.lastFragment.ensemble }

  public var isWritingBack: Bool {
    switch phase {
    case .writingBack: true
    case .marking, .fencing, .reading, .publishing, .closing: false
    }
  }

  /// The phase, for people.
  public var words: String {
    switch phase {
    case .marking: "marks"
    case .fencing(let answered, let lac): "fences, \(answered.count) answered, lac \(lac)"
    case .reading(let tally): "reads e\(tally.entry)"
    case .writingBack(let writeBack): "writes back e\(writeBack.entry)"
    case .publishing(let writeBack, _): "exchanges bookies at e\(writeBack.entry)"
    case .closing: "closes at \(metadata.lastEntry)"
    }
  }
}

/// What bookies told of one entry.
struct Tally: Equatable, Sendable {
  let entry: EntryID
  /// What the first that had it told.
  var payload: Payload?
  var stored = ServerSet()
  var missing = ServerSet()
  var unknown = ServerSet()

  init(_ entry: EntryID) { self.entry = entry }

  var answered: ServerSet { stored.union(missing).union(unknown) }
}

/// An entry that a recovery writes again, so that an ack quorum of the last ensemble has it.
struct WriteBack: Equatable, Sendable {
  let entry: EntryID
  let payload: Payload
  var acks = ServerSet()

  init(_ entry: EntryID, _ payload: Payload) {
    self.entry = entry
    self.payload = payload
  }
}

extension Tally: Fingerprintable {
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(entry)
    fingerprinter.feed(payload)
    fingerprinter.feed(stored)
    fingerprinter.feed(missing)
    fingerprinter.feed(unknown)
  }
}

extension WriteBack: Fingerprintable {
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(entry)
    fingerprinter.feed(payload)
    fingerprinter.feed(acks)
  }
}

extension LedgerRecovery: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(UInt64(ledger))
    fingerprinter.feed(frozen)
    fingerprinter.feed(metadata)
    fingerprinter.feed(UInt64(attempt))
    fingerprinter.feed(rest)
    switch phase {
    case .marking: fingerprinter.feed(1 as UInt64)
    case .fencing(let answered, let lac):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(answered)
      fingerprinter.feed(lac)
    case .reading(let tally):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(tally)
    case .writingBack(let writeBack):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(writeBack)
    case .publishing(let writeBack, let fresh):
      fingerprinter.feed(5 as UInt64)
      fingerprinter.feed(writeBack)
      fingerprinter.feed(fresh)
    case .closing: fingerprinter.feed(6 as UInt64)
    }
  }
}
