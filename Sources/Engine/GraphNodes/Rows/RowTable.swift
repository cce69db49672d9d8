import MachineContract
public import Primitives
public import ProgressGraph

/// The committed version of a row.
public struct StoredRow: Equatable, Sendable {
  let key: UInt64
  /// A position in `Graph.rows`; nil for a row of one node.
  public let declared: Int?
  public internal(set) var state: RowState
  /// Its first trigger; 0 until it is created or written.
  public internal(set) var root: UInt64 = 0
  /// The item that it belongs to, if its field is that of an item.
  public internal(set) var items = ItemPath.none
  var writes: UInt64 = 0
  /// The greatest age that it has reached, of those that the design tests.
  var age = SimDuration.zero
  /// How many serializable transactions have committed after reading it, and after writing it.
  var serializableReads: UInt32 = 0
  var serializableWrites: UInt32 = 0
  /// In a stream job with windows: the `JobClock` at its last write.
  var writtenAt: UInt64 = 0

  var lineage: Lineage { Lineage(root: root, items: items) }

  mutating func apply(_ write: RowAccess, for lineage: Lineage, in graph: Graph) {
    (state, writes, age) = (write.state(after: state), writes + 1, .zero)
    if root == 0 { (root, items) = (lineage.root, graph.items(lineage.items, deciding: write.field)) }
  }

  /// Goes back to `initial`. That makes a new version, so `if: unchanged` notices it.
  mutating func expire(in graph: Graph) -> RowUpdate {
    let update = expiry(from: state, in: graph)
    (state, writes, age) = (graph.rows[update.row].initial, writes + 1, update.age)
    return update
  }

  func expiry(from state: RowState, in graph: Graph) -> RowUpdate {
    guard let declared, let age = graph.rows[declared].expires else { preconditionFailure("the row has no `expires`") }
    return RowUpdate(row: declared, root: root, items: items, state: state.raw, age: age, isExpiry: true)
  }
}

/// A transaction that holds row locks, and waits for another.
public struct LockWait: Equatable, Sendable {
  let waiter: UInt64
  let holder: UInt64
}

public enum RowWrite: Equatable, Sendable {
  /// `isScanned`: some scan selects its state.
  case row(StoredRow, isScanned: Bool)
  case locks([StoredLock])
  case waits([LockWait])
  case key(UInt64)
  case appendTime(RowVersion)

  /// False for what only the instances of one node see.
  var isShared: Bool { if case .row(let row, _) = self { row.declared != nil } else { true } }
}

/// A node's own rows, and its copy of all that it shares with other nodes
/// (Sources/Engine/GraphNodes/README.md#why-rows-are-built-this-way).
public struct RowTable: Equatable, Sendable {
  private struct Candidate: Equatable, Indexed, Fingerprintable, Sendable {
    enum Column: Int, CaseIterable { case row }

    let row: UInt64

    func key(_ column: Column) -> UInt64? { row }
    func feed(into fingerprinter: inout Fingerprinter) { fingerprinter.feed(row) }
  }

  static let empty = Boxed(wrappedValue: RowTable())

  private var rows = LookupTable<UInt64, StoredRow>()
  /// Fed instead of the rows, whose order decides nothing.
  private var sum: UInt64 = 0
  /// The rows that a scan may select, least recently written first. Finished rows cost a scan nothing.
  private var candidates = IndexedList<Candidate>()
  /// On declared rows. Those on a node's own rows are in `NodeStore.locks`.
  private(set) var locks: [StoredLock] = []
  private(set) var waits: [LockWait] = []
  /// The keys of effects and writes that several nodes perform, and the writes that are journal entries.
  private(set) var keys = KeySet()
  private(set) var appendTimes = AppendTimes()

  subscript(key: UInt64) -> StoredRow? { rows[key] }

  var all: [StoredRow] { rows.keys.compactMap { rows[$0] } }
  var scanned: [StoredRow] { candidates.compactMap { rows[$0.row] } }

  var isEmpty: Bool { rows.isEmpty && locks.isEmpty && keys == KeySet() && appendTimes == AppendTimes() }

  /// Stores a row that no scan selects.
  mutating func set(_ row: StoredRow) { absorb(.row(row, isScanned: false)) }

  mutating func absorb(_ write: RowWrite) {
    switch write {
    case .row(let row, let isScanned):
      let former = rows.updateValue(row, forKey: row.key)
      sum = sum &+ row.fingerprint &- (former?.fingerprint ?? 0)
      guard row.declared != nil, former?.writes != row.writes || former?.root != row.root else { return }
      if let position = candidates.firstIndex(.row, row.key) { _ = candidates.remove(at: position) }
      if isScanned { candidates.append(Candidate(row: row.key)) }
    case .locks(let locks): self.locks = locks
    case .waits(let waits): self.waits = waits
    case .key(let key): keys.insert(key)
    case .appendTime(let entry): appendTimes.entries.set(entry)
    }
  }

  /// What is left when the node loses its disk: the shared rows were never on it.
  var withoutOwnRows: RowTable {
    var table = self
    for key in rows.keys where rows[key]?.declared == nil {
      table.sum &-= table.rows.removeValue(forKey: key)?.fingerprint ?? 0
    }
    return table
  }

  /// True if `holder` waits for `waiter`, directly or through others.
  func closesCycle(_ wait: LockWait) -> Bool {
    var reached = [wait.holder]
    var next = 0
    while next < reached.count {
      reached += waits.filter { $0.waiter == reached[next] && !reached.contains($0.holder) }.map(\.holder)
      next += 1
    }
    return reached.contains(wait.waiter)
  }

  /// The writes that end all locks and waits of these transactions.
  func releases(of holders: [UInt64]) -> [RowWrite] {
    let keptLocks = locks.filter { !holders.contains($0.holder) }
    let keptWaits = waits.filter { !holders.contains($0.waiter) && !holders.contains($0.holder) }
    return (keptLocks.count < locks.count ? [.locks(keptLocks)] : [])
      + (keptWaits.count < waits.count ? [.waits(keptWaits)] : [])
  }
}

// MARK: - Fingerprints

extension RowTable: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(sum)
    fingerprinter.feed(candidates)
    fingerprinter.feed(locks)
    fingerprinter.feed(waits)
    fingerprinter.feed(keys)
    if appendTimes != AppendTimes() { fingerprinter.feed(appendTimes.entries) }
  }
}

extension StoredRow: Fingerprintable {
  /// Left out: `declared` and `items`, which follow from the key, and the root of a row that no scan can visit.
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(key)
    fingerprinter.feed(state)
    fingerprinter.feed(declared == nil ? 0 : root)
    fingerprinter.feed(writes)
    fingerprinter.feed(Int(age.microseconds))
    fingerprinter.feed(UInt64(serializableReads) << 32 | UInt64(serializableWrites))
    if writtenAt > 0 { fingerprinter.feed(writtenAt) }
  }
}

extension LockWait: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(waiter)
    fingerprinter.feed(holder)
  }
}

extension RowWrite: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .row(let row, _): fingerprinter.feed(numbers: 1, then: row)
    case .locks(let locks): fingerprinter.feed(locks.reduce(2) { $0 &+ $1.fingerprint })
    case .waits(let waits): fingerprinter.feed(waits.reduce(3) { $0 &+ $1.fingerprint })
    case .key(let key): fingerprinter.feed(numbers: 4, then: key)
    case .appendTime(let entry): fingerprinter.feed(numbers: 5, then: entry)
    }
  }
}
