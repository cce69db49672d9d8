public import Primitives
public import Quorums

/// Names a ledger. Counts from 1, over all topics; here there is one.
public typealias LedgerID = UInt32

/// Names an entry of a ledger. Counts from 0; -1 stands for "none yet", as the last entry of an empty ledger.
public typealias EntryID = Int

/// The bookies of a fragment, in the order in which entries are striped over them.
public struct Ensemble: Equatable, Sendable {
  /// By slot, the position of a bookie in the group. Each bookie once.
  public private(set) var bookies: [Int]
  /// False: every entry goes to every bookie, and their order decides nothing.
  public let isStriped: Bool

  public init(_ bookies: [Int], isStriped: Bool) {
    self.bookies = bookies
    self.isStriped = isStriped
  }

  public var set: ServerSet { Self.set(bookies) }

  /// The bookies that an entry is sent to: `writeQuorum` slots in a row, from slot `entry mod E` on.
  public func writeSet(of entry: EntryID, writeQuorum: Int) -> ServerSet {
    guard isStriped else { return set }
    return Self.set((0..<writeQuorum).map { bookies[(entry + $0) % bookies.count] })
  }

  func contains(_ bookie: Int) -> Bool { bookies.contains(bookie) }

  /// Puts one bookie into the slot of another.
  mutating func replace(_ failed: Int, by spare: Int) {
    precondition(!contains(spare), "a bookie has one slot of an ensemble")
    guard let slot = bookies.firstIndex(of: failed) else { return }
    bookies[slot] = spare
  }

  private static func set(_ bookies: [Int]) -> ServerSet {
    var set = ServerSet()
    for bookie in bookies { set.insert(bookie) }
    return set
  }
}

extension Ensemble: Fingerprintable {
  /// As a set where order decides nothing, so that two orders are one state.
  public func feed(into fingerprinter: inout Fingerprinter) {
    guard isStriped else {
      fingerprinter.feed(set)
      return
    }
    for bookie in bookies { fingerprinter.feed(MachineID(bookie)) }
  }
}

/// Entries from one on, up to the next fragment, with the bookies that hold them.
public struct LedgerFragment: Equatable, Sendable, Fingerprintable {
  public var firstEntry: EntryID
  public var ensemble: Ensemble

  public init(firstEntry: EntryID, ensemble: Ensemble) {
    self.firstEntry = firstEntry
    self.ensemble = ensemble
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(firstEntry)
    fingerprinter.feed(ensemble)
  }
}

/// What the metadata store holds of one ledger, and whoever works on the ledger keeps a copy of.
public struct LedgerMetadata: Equatable, Sendable {
  public enum Status: UInt8, Equatable, Sendable {
    case open, inRecovery, closed
  }

  public internal(set) var status = Status.open
  /// In the order in which they were begun; at least one, and the last may still grow.
  public internal(set) var fragments: [LedgerFragment]
  /// Of a closed ledger, its last entry; -1 where it is empty or not closed.
  public internal(set) var lastEntry: EntryID = -1
  /// Grows by one with each change.
  public internal(set) var version: UInt32 = 0

  public init(ensemble: Ensemble) { fragments = [LedgerFragment(firstEntry: 0, ensemble: ensemble)] }

  public var lastFragment: LedgerFragment {
    guard let last = fragments.last else { preconditionFailure("a ledger has a fragment from its creation on") }
    return last
  }

  /// The fragment that an entry belongs to: the last to begin at it or before.
  public func fragment(of entry: EntryID) -> LedgerFragment {
    fragments.last { $0.firstEntry <= entry } ?? fragments[0]
  }

  /// The entries of a fragment of a closed ledger; none where it was begun and never written.
  public func entries(ofFragment place: Int) -> Range<EntryID> {
    let first = fragments[place].firstEntry
    let next = place + 1 < fragments.count ? fragments[place + 1].firstEntry : lastEntry + 1
    return first..<max(first, min(next, lastEntry + 1))
  }

  /// Gives a bookie's slot of one fragment to another: all that ever changes of a closed ledger.
  mutating func replace(_ lost: Int, by spare: Int, inFragment place: Int) {
    fragments[place].ensemble.replace(lost, by: spare)
  }

  /// Begins a fragment in which one bookie stands for another. One that begins where the last one does takes its place.
  mutating func replace(_ failed: Int, by spare: Int, from firstEntry: EntryID) {
    var ensemble = lastFragment.ensemble
    ensemble.replace(failed, by: spare)
    let fragment = LedgerFragment(firstEntry: firstEntry, ensemble: ensemble)
    if lastFragment.firstEntry == firstEntry {
      fragments[fragments.count - 1] = fragment
    } else {
      fragments.append(fragment)
    }
  }
}

extension LedgerMetadata: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(UInt64(status.rawValue))
    fingerprinter.feed(fragments)
    fingerprinter.feed(lastEntry)
    fingerprinter.feed(UInt64(version))
  }
}

/// A ledger with its metadata, as the store told it.
public struct LedgerRecord: Equatable, Sendable, Fingerprintable {
  public var ledger: LedgerID
  public var metadata: LedgerMetadata

  public init(_ ledger: LedgerID, _ metadata: LedgerMetadata) {
    self.ledger = ledger
    self.metadata = metadata
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(UInt64(ledger))
    fingerprinter.feed(metadata)
  }
}

/// The ledgers of the topic, in order: what makes them one log.
public struct LedgerChain: Equatable, Sendable {
  public struct Link: Equatable, Sendable, Fingerprintable {
    public var ledger: LedgerID
    /// How many entries it has; nil while whoever wrote the list did not know it as closed.
    public var entries: Int?

    public init(_ ledger: LedgerID, entries: Int? = nil) {
      self.ledger = ledger
      self.entries = entries
    }

    public func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(UInt64(ledger))
      fingerprinter.feed(entries.map { UInt64($0) })
    }
  }

  public internal(set) var links: [Link] = []
  /// Grows by one with each change.
  public internal(set) var version: UInt32 = 0

  public init(_ ledgers: [LedgerID] = []) { links = ledgers.map { Link($0) } }

  public var last: LedgerID? { links.last?.ledger }

  public func contains(_ ledger: LedgerID) -> Bool { links.contains { $0.ledger == ledger } }

  /// Entries before a ledger, as clients count: each one is a value.
  func entries(before ledger: LedgerID) -> UInt64 {
    var count = 0
    for link in links {
      if link.ledger == ledger { break }
      count += link.entries ?? 0
    }
    return UInt64(count)
  }

  /// Notes what a ledger came to. The list itself is written along with the next ledger.
  mutating func note(_ ledger: LedgerID, lastEntry: EntryID) {
    guard let position = links.firstIndex(where: { $0.ledger == ledger }) else { return }
    links[position].entries = lastEntry + 1
  }
}

extension LedgerChain: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(links)
    fingerprinter.feed(UInt64(version))
  }
}
