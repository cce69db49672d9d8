public import LogContract
public import Primitives
public import Quorums

/// Everything that the machines of a group and its clients send to each other. Bookies never speak to bookies.
public enum BookKeeperMessage: Equatable, Sendable {
  // From a broker or auto-recovery to a bookie, and the answers.
  case add(LedgerAdd)
  case added(ledger: LedgerID, entry: EntryID, isFenced: Bool)
  /// Fence, and tell the highest LAC that an add carried.
  case fence(ledger: LedgerID, attempt: UInt32)
  case fenced(ledger: LedgerID, lac: EntryID, attempt: UInt32)
  case readEntry(LedgerRead)
  case entryRead(LedgerRead, EntryContent)
  // From everybody else to the metadata store, and the answers.
  case ask(MetadataRequest)
  case answer(MetadataAnswer)
  case client(LogMessage<Payload>)
}

/// An entry for a bookie: from the writer, from a recovery that writes back what it read, or from auto-recovery.
public struct LedgerAdd: Equatable, Sendable {
  public var ledger: LedgerID
  public var entry: EntryID
  /// The last entry that the sender knows as confirmed.
  public var lac: EntryID
  public var payload: Payload
  /// Recoveries of both kinds write to fenced ledgers too.
  public var isRecovery: Bool
}

/// Somebody reads an entry; the answer repeats the question.
public struct LedgerRead: Equatable, Sendable, Fingerprintable {
  public var ledger: LedgerID
  public var entry: EntryID
  public var fences: Bool
  /// The version of the metadata under which a recovery asks, so that answers to an earlier recovery do not count; 0
  /// for readers.
  public var attempt: UInt32

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(UInt64(ledger))
    fingerprinter.feed(entry)
    fingerprinter.feed(fences)
    fingerprinter.feed(UInt64(attempt))
  }
}

/// What a bookie has of an entry.
public enum EntryContent: Equatable, Sendable {
  case stored(Payload)
  case missing
  /// It may have had the entry and lost it (BP-46).
  case unknown
}

/// A read of a client that waits to hear whether the broker still owns the topic.
public struct ReadTicket: Equatable, Sendable, Fingerprintable {
  public var request: UInt64
  /// Where the client wants to read from, in the client's positions.
  public var from: UInt64
  /// Nil when the outside asked.
  public var client: MachineID?

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(request)
    fingerprinter.feed(from)
    fingerprinter.feed(client)
  }
}

/// What others ask of the metadata store. Every change is one conditional write.
public enum MetadataRequest: Equatable, Sendable {
  /// Become the owner of the topic, and read its ledger list with the metadata of the last two.
  case takeOwnership
  /// Replace a ledger's metadata by its next version.
  case writeLedger(LedgerRecord)
  case createLedger(Ensemble)
  /// Replace the ledger list by its next version.
  case writeChain(LedgerChain)
  case readChain(ReadTicket)
  case readLedger(LedgerID)
  /// A bookie that lost its memory asks which ledgers it may have held, and auto-recovery where to end.
  case countLedgers
  /// Keeps a session alive, and asks who else has one. A broker tells whether it has the topic.
  case heartbeat(isServing: Bool)
}

/// What the metadata store answers.
public enum MetadataAnswer: Equatable, Sendable {
  case owned(LedgerChain, last: [LedgerRecord])
  /// The ledger stands like this now, as asked. In full, because another life of whoever asks may have written another
  /// next version.
  case ledgerWritten(LedgerRecord)
  /// Not written: this is what stands there.
  case ledgerConflict(LedgerRecord)
  case ledgerCreated(LedgerRecord)
  case chainWritten(LedgerChain)
  case chainConflict(LedgerChain)
  case chain(LedgerChain, ReadTicket)
  case ledger(LedgerRecord)
  /// Ledgers with smaller names exist.
  case ledgers(below: LedgerID)
  /// Who owns the topic, and which bookies have a session.
  case session(owner: MachineID?, bookies: ServerSet)
}

extension BookKeeperMessage: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .add(let add):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(UInt64(add.ledger))
      fingerprinter.feed(add.entry)
      fingerprinter.feed(add.lac)
      fingerprinter.feed(add.payload)
      fingerprinter.feed(add.isRecovery)
    case .added(let ledger, let entry, let isFenced):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(UInt64(ledger))
      fingerprinter.feed(entry)
      fingerprinter.feed(isFenced)
    case .fence(let ledger, let attempt):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(UInt64(ledger))
      fingerprinter.feed(UInt64(attempt))
    case .fenced(let ledger, let lac, let attempt):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(UInt64(ledger))
      fingerprinter.feed(lac)
      fingerprinter.feed(UInt64(attempt))
    case .readEntry(let read):
      fingerprinter.feed(5 as UInt64)
      fingerprinter.feed(read)
    case .entryRead(let read, let content):
      fingerprinter.feed(6 as UInt64)
      fingerprinter.feed(read)
      fingerprinter.feed(content)
    case .ask(let request):
      fingerprinter.feed(7 as UInt64)
      fingerprinter.feed(request)
    case .answer(let answer):
      fingerprinter.feed(8 as UInt64)
      fingerprinter.feed(answer)
    case .client(let message):
      fingerprinter.feed(9 as UInt64)
      fingerprinter.feed(message)
    }
  }
}

extension EntryContent: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .stored(let payload):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(payload)
    case .missing: fingerprinter.feed(2 as UInt64)
    case .unknown: fingerprinter.feed(3 as UInt64)
    }
  }
}

extension MetadataRequest: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .takeOwnership: fingerprinter.feed(1 as UInt64)
    case .writeLedger(let record):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(record)
    case .createLedger(let ensemble):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(ensemble)
    case .writeChain(let chain):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(chain)
    case .readChain(let ticket):
      fingerprinter.feed(5 as UInt64)
      fingerprinter.feed(ticket)
    case .readLedger(let ledger):
      fingerprinter.feed(6 as UInt64)
      fingerprinter.feed(UInt64(ledger))
    case .countLedgers: fingerprinter.feed(7 as UInt64)
    case .heartbeat(let isServing):
      fingerprinter.feed(8 as UInt64)
      fingerprinter.feed(isServing)
    }
  }
}

extension MetadataAnswer: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .owned(let chain, let last):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(chain)
      fingerprinter.feed(last)
    case .ledgerWritten(let record):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(record)
    case .ledgerConflict(let record):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(record)
    case .ledgerCreated(let record):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(record)
    case .chainWritten(let chain):
      fingerprinter.feed(5 as UInt64)
      fingerprinter.feed(chain)
    case .chainConflict(let chain):
      fingerprinter.feed(6 as UInt64)
      fingerprinter.feed(chain)
    case .chain(let chain, let ticket):
      fingerprinter.feed(7 as UInt64)
      fingerprinter.feed(chain)
      fingerprinter.feed(ticket)
    case .ledger(let record):
      fingerprinter.feed(8 as UInt64)
      fingerprinter.feed(record)
    case .ledgers(let end):
      fingerprinter.feed(9 as UInt64)
      fingerprinter.feed(UInt64(end))
    case .session(let owner, let bookies):
      fingerprinter.feed(10 as UInt64)
      fingerprinter.feed(owner)
      fingerprinter.feed(bookies)
    }
  }
}
