public import LogContract
public import Primitives

/// What a bookie holds of one ledger.
public struct BookieLedger: Equatable, Sendable {
  public struct Entry: Equatable, Sendable, Fingerprintable {
    public var id: EntryID
    public var payload: Payload

    public func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(id)
      fingerprinter.feed(payload)
    }
  }

  public let ledger: LedgerID
  /// Sorted by id; gaps are entries that other bookies hold, or that are late.
  public private(set) var entries: [Entry] = []
  /// The highest LAC that an add carried.
  public private(set) var lac: EntryID = -1
  /// Once true it stays: the ledger's writer is refused.
  public internal(set) var isFenced = false
  /// The sum of the entries' fingerprints: an entry never changes once it is stored.
  private var sum: UInt64 = 0

  init(_ ledger: LedgerID) { self.ledger = ledger }

  public subscript(id: EntryID) -> Payload? {
    let position = self.position(of: id)
    return position < entries.count && entries[position].id == id ? entries[position].payload : nil
  }

  mutating func store(_ id: EntryID, _ payload: Payload, lac: EntryID) {
    self.lac = max(self.lac, lac)
    let position = self.position(of: id)
    guard position == entries.count || entries[position].id != id else { return }
    let entry = Entry(id: id, payload: payload)
    entries.insert(entry, at: position)
    sum &+= entry.fingerprint
  }

  /// Where the entry is, or would be. Most adds are the newest.
  private func position(of id: EntryID) -> Int {
    guard let last = entries.last, last.id >= id else { return entries.count }
    var (low, high) = (0, entries.count)
    while low < high {
      let middle = (low + high) / 2
      if entries[middle].id < id { low = middle + 1 } else { high = middle }
    }
    return low
  }
}

extension BookieLedger: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(UInt64(ledger))
    fingerprinter.feed(entries.count)
    fingerprinter.feed(sum)
    fingerprinter.feed(lac)
    fingerprinter.feed(isFenced)
  }
}

/// A bookie's disk, and what the bookie has in memory of it.
public struct BookieStore: Equatable, Sendable {
  /// Sorted by ledger; none that says nothing.
  public private(set) var ledgers: [BookieLedger] = []
  /// Ledgers with smaller names are in limbo: the bookie may have held more of them than it does.
  public internal(set) var limboEnd: LedgerID = 0
  /// The cookie that a bookie keeps on its disk and in the metadata store. A new disk has none, and so nobody takes an
  /// empty bookie for the one that had promised to remember.
  public internal(set) var hasCookie = true

  public init() {}

  public subscript(ledger: LedgerID) -> BookieLedger? { ledgers.first { $0.ledger == ledger } }

  mutating func absorb(_ write: BookieWrite) {
    switch write {
    case .entry(let ledger, let entry, let lac, let payload): update(ledger) { $0.store(entry, payload, lac: lac) }
    case .fence(let ledger): update(ledger) { $0.isFenced = true }
    case .limbo(let end): limboEnd = max(limboEnd, end)
    }
  }

  private mutating func update(_ ledger: LedgerID, _ change: (inout BookieLedger) -> Void) {
    let position = ledgers.firstIndex { $0.ledger >= ledger } ?? ledgers.count
    if position == ledgers.count || ledgers[position].ledger != ledger {
      ledgers.insert(BookieLedger(ledger), at: position)
    }
    change(&ledgers[position])
  }
}

extension BookieStore: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(ledgers)
    fingerprinter.feed(UInt64(limboEnd))
    fingerprinter.feed(hasCookie)
  }
}

/// One record of a bookie's journal.
public enum BookieWrite: Equatable, Sendable {
  case entry(ledger: LedgerID, entry: EntryID, lac: EntryID, Payload)
  case fence(LedgerID)
  /// Ledgers with smaller names are in limbo from now on.
  case limbo(below: LedgerID)
}

extension BookieWrite: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .entry(let ledger, let entry, let lac, let payload):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(UInt64(ledger))
      fingerprinter.feed(entry)
      fingerprinter.feed(lac)
      fingerprinter.feed(payload)
    case .fence(let ledger):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(UInt64(ledger))
    case .limbo(let end):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(UInt64(end))
    }
  }
}
