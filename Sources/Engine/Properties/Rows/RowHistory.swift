import MachineContract
public import Primitives
public import ProgressGraph

/// One moment in the life of a declared row, as a report tells it.
public enum RowMoment: Equatable, Sendable {
  case state(RowState)
  /// The work that wrote the state before this has crashed or failed, before anybody wrote the next.
  case crash(NodeID)
  case failure(NodeID)
  case expiry
  case omission
}

/// The committed states of one declared row, for one value of its field.
struct RowHistory: Sendable {
  struct Entry: Sendable {
    let state: RowState
    /// The writer, as a position in `WorkLedger.works`; nil for the `initial` state.
    let writer: (work: Int, step: StepID)?
    let at: EventStep
    /// The item in which the writer was.
    var items = ItemPath.none
    /// True if the row expired in this state.
    var hasExpired = false
  }

  /// A sweep can repeat a cycle of states for long. Its beginning and its end tell all.
  private static let longest = 12

  /// A position in `Graph.rows`.
  let row: Int
  /// Its first trigger.
  let root: UInt64
  let items: ItemPath
  private(set) var entries: [Entry] = []
  private var hasGap = false
  /// The first commit that left a counter outside its range.
  private(set) var breach: Entry?
  /// The first entry of each state in which the row expired before it was written again.
  private(set) var earlierLives: [Entry] = []

  init(row: Int, for lineage: Lineage) { (self.row, root, items) = (row, lineage.root, lineage.items) }

  var last: Entry { entries[entries.count - 1] }

  mutating func append(_ entry: Entry, range: ClosedRange<Int32>?) {
    if let ended = entries.last, ended.hasExpired, !earlierLives.contains(where: { $0.state == ended.state }) {
      earlierLives.append(ended)
    }
    // Only the last write of a transaction or checkpoint is ever visible, and the last of each life.
    if breach?.at == entry.at, breach?.hasExpired == false { breach = nil }
    if breach == nil, range?.contains(entry.state.raw) == false { breach = entry }
    entries.append(entry)
    guard entries.count > Self.longest else { return }
    entries.remove(at: Self.longest / 3)
    hasGap = true
  }

  mutating func noteExpiry() {
    entries[entries.count - 1].hasExpired = true
    breach?.hasExpired = true
  }

  /// The states since the row was last in its present one; empty if it has never left that and returned.
  var lastCycle: [Entry] {
    let before = entries.reversed().drop { $0.state == last.state }
    return before.contains { $0.state == last.state } ? Array(before.prefix { $0.state != last.state }) : []
  }

  func moments(until end: EventStep = .max, of declared: DeclaredRow, in ledger: WorkLedger) -> [RowMoment] {
    var moments: [RowMoment] = entries[0].writer == nil ? [] : [.state(declared.initial)]
    for (position, entry) in entries.enumerated() where entry.at <= end {
      if hasGap, position == Self.longest / 3 { moments.append(.omission) }
      if moments.last != .state(entry.state) { moments.append(.state(entry.state)) }
      guard let work = entry.writer.map({ ledger.works[$0.work] }) else { continue }
      let next = min(end, position + 1 < entries.count ? entries[position + 1].at : .max)
      if (entry.at..<max(entry.at, next)).contains(work.interruptedAt) {
        moments.append(.crash(work.unit.node))
      } else if (entry.at..<max(entry.at, next)).contains(work.failedAt) {
        moments.append(.failure(work.unit.node))
      }
      if entry.hasExpired, entry.at < end { moments.append(.expiry) }
    }
    return moments
  }
}

/// The histories of all declared rows of a run.
struct RowHistories: Sendable {
  /// In the order in which the rows were created.
  private(set) var all: [RowHistory] = []
  private var positions = LookupTable<UInt64, Int>()
  /// The rows of items, by the key that they have without an item.
  private var ofRequest = LookupTable<UInt64, [Int]>()
  /// The latest row of each item: a turn that is decided again has a new one.
  private var ofItem = LookupTable<UInt64, Int>()

  private static func key(_ row: Int, _ root: UInt64, _ items: ItemPath, _ catalogue: EffectCatalogue) -> UInt64 {
    let value = catalogue.value(of: catalogue.graph.rows[row].field, for: Lineage(root: root, items: items))
    return UInt64(row) ^ value.fingerprint
  }

  /// Nil until the row that this work is about has been created or written.
  func history(of row: Int, for lineage: Lineage, _ catalogue: EffectCatalogue) -> RowHistory? {
    let key = Self.key(row, lineage.root, lineage.items.positions, catalogue)
    return (ofItem[key] ?? positions[key]).map { all[$0] }
  }

  /// The row of a request, or those of its items.
  func histories(of row: Int, under root: UInt64, _ catalogue: EffectCatalogue) -> [RowHistory] {
    let key = Self.key(row, root, .none, catalogue)
    return (positions[key].map { [$0] } ?? ofRequest[key] ?? []).map { all[$0] }
  }

  mutating func append(_ entry: RowHistory.Entry, to row: Int, for lineage: Lineage, _ catalogue: EffectCatalogue) {
    let (root, items) = (lineage.root, catalogue.graph.items(lineage.items, deciding: catalogue.graph.rows[row].field))
    let position = positions.value(for: Self.key(row, root, items, catalogue), default: all.count)
    if position == all.count {
      all.append(RowHistory(row: row, for: Lineage(root: root, items: items)))
      if items != .none {
        ofItem[Self.key(row, root, items.positions, catalogue)] = position
        ofRequest.update(Self.key(row, root, .none, catalogue), default: []) { $0.append(position) }
      }
    }
    all[position].append(entry, range: catalogue.graph.rows[row].range)
  }

  mutating func noteExpiry(of row: Int, for lineage: Lineage, _ catalogue: EffectCatalogue) {
    if let position = positions[Self.key(row, lineage.root, lineage.items, catalogue)] { all[position].noteExpiry() }
  }

  func feed(into fingerprinter: inout Fingerprinter) {
    for history in all {
      fingerprinter.feed(history.root ^ UInt64(history.row) << 58)
      fingerprinter.feed(history.items)
      for entry in history.entries {
        fingerprinter.feed(numbers: Int(entry.state.raw), entry.writer?.work ?? -1, entry.writer?.step.index ?? -1)
      }
      fingerprinter.feed(history.breach?.state)
      for life in history.earlierLives { fingerprinter.feed(life.state) }
      if history.last.hasExpired { fingerprinter.feed(true) }
    }
  }
}
