public import LogContract
public import Primitives
public import Quorums

/// An append that a broker took and has not answered.
public struct TakenAppend: Equatable, Sendable, Fingerprintable {
  public var request: UInt64
  public var payload: Payload
  /// Nil when the outside asked.
  public var client: MachineID?

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(request)
    fingerprinter.feed(payload)
    fingerprinter.feed(client)
  }
}

/// An entry that a writer sent and does not count as confirmed yet.
public struct PendingAdd: Equatable, Sendable, Fingerprintable {
  public var append: TakenAppend
  /// Bookies that confirmed it.
  public var acks = ServerSet()
  /// Only where entries are acknowledged out of order.
  public var isAnswered = false

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(append)
    fingerprinter.feed(acks)
    fingerprinter.feed(isAnswered)
  }
}

/// The ledger client's side of a ledger that is being written. All of it is lost in a crash.
///
/// Invariants: `pending` holds entries `lac + 1` and on, in order; all of them belong to the last fragment.
public struct LedgerWriter: Equatable, Sendable {
  /// A change of metadata that the store has not answered. Meanwhile nothing is confirmed and nothing new is sent.
  enum Update: Equatable, Sendable {
    case ensemble(LedgerMetadata)
    case close(LedgerMetadata)

    var metadata: LedgerMetadata {
      switch self {
      case .ensemble(let metadata), .close(let metadata): metadata
      }
    }
  }

  /// How far a ledger is that is appended to the list while this one is still written (`pre_append`).
  enum Next: Equatable, Sendable {
    case creating
    case listing(LedgerRecord)
    case listed(LedgerRecord)
  }

  public let ledger: LedgerID
  public internal(set) var metadata: LedgerMetadata
  /// LAC: the last entry that it and all before it have an ack quorum.
  public internal(set) var lac: EntryID = -1
  public internal(set) var pending: [PendingAdd] = []
  /// Taken while the window was full or the metadata changed.
  var waiting: [TakenAppend]
  var update: Update?
  var next: Next?

  init(_ record: LedgerRecord, waiting: [TakenAppend] = []) {
    ledger = record.ledger
    metadata = record.metadata
    self.waiting = waiting
  }

  /// LAP: the last entry that was sent.
  public var lastPushed: EntryID { lac + pending.count }
  public var ensemble: Ensemble { metadata.lastFragment.ensemble }
  public var isChanging: Bool { update != nil }
  public var isRolling: Bool { next != nil }

  func holds(_ append: TakenAppend) -> Bool {
    waiting.contains(append) || pending.contains { $0.append == append }
  }
}

extension LedgerWriter: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(UInt64(ledger))
    fingerprinter.feed(metadata)
    fingerprinter.feed(lac)
    fingerprinter.feed(pending)
    fingerprinter.feed(waiting)
    switch update {
    case nil: fingerprinter.feed(0 as UInt64)
    case .ensemble(let metadata):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(metadata)
    case .close(let metadata):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(metadata)
    }
    switch next {
    case nil: fingerprinter.feed(0 as UInt64)
    case .creating: fingerprinter.feed(1 as UInt64)
    case .listing(let record):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(record)
    case .listed(let record):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(record)
    }
  }
}
