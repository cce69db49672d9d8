import MachineContract
import Primitives
import ProgressGraph

/// A position in `WorkLedger.works`.
struct WorkID: Hashable, Sendable {
  let index: Int

  init(_ index: Int) { self.index = index }
}

/// The write that gave a row its state.
struct RowWrite: Equatable, Sendable {
  let work: WorkID
  let step: StepID
  /// The request and item that it was made for.
  let lineage: Lineage
  let state: RowState
}

/// A branch that work took at a row, and who had written what it met there.
struct Fork: Equatable, Sendable {
  let branch: Branch
  let items: ItemPath
  /// Nil if no write explains the state: the row is new, has expired, or was rewound.
  var writer: RowWrite?
  /// The last other request or item that had written the row.
  var rival: Lineage?
}

/// The last write of each row in a run.
struct RowWriters: Sendable {
  private struct Entry: Sendable {
    let last: RowWrite
    /// The last writer with another lineage.
    let earlier: Lineage?

    func rival(of own: Lineage) -> Lineage? { last.lineage == own ? earlier : last.lineage }
  }

  private var entries = LookupTable<UInt64, Entry>()
  /// An order-independent hash of `entries`.
  private(set) var digest: UInt64 = 0

  /// Takes in an access of a row. Returns the branch that the work took, if the step has any.
  mutating func note(_ event: RowEvent, by work: WorkID, _ catalogue: EffectCatalogue) -> Fork? {
    let facts = catalogue.stepFacts[event.step.index]
    guard let access = catalogue.graph[event.step].row, let name = catalogue.graph[event.step].rowName else {
      return nil
    }
    var key = Fingerprinter()
    key.feed(numbers: name.index, access.declared == nil ? event.unit.node.index : -1)
    key.feed(catalogue.value(of: access.field, for: event.unit.lineage))
    let (own, state) = (Lineage(root: event.unit.root, items: event.unit.items.positions), RowState(raw: event.state))
    let known = entries[key.value]
    let branch: Branch
    switch event.outcome {
    case .wrote, .staged:
      if facts.changesRow {
        let write = RowWrite(work: work, step: event.step, lineage: own, state: state)
        let entry = Entry(last: write, earlier: known?.rival(of: own))
        entries[key.value] = entry
        digest = digest &+ Self.hash(key, entry) &- Self.hash(key, known)
      }
      return facts.testsRow ? Fork(branch: .accepted(event.step), items: own.items) : nil
    case .refused: branch = .refused(event.step)
    case .found, .missing: branch = Branch(at: event.step, option: access.branch(for: state))
    case .locked, .blocked, .stale, .scanned, .unserializable, .deadlocked, .expired: return nil
    }
    guard facts.testsRow else { return nil }
    var fork = Fork(branch: branch, items: own.items)
    let declared = access.declared.map { catalogue.graph.rows[$0] }
    let isInitial = state == declared?.initial ?? .missing
    if let known {
      // A refused `if: unchanged` can show the state of a snapshot, so only a row that forgets is compared.
      let canReset = declared.map { $0.canForget || $0.owner != nil } ?? false
      if !canReset || known.last.state == state { fork.writer = known.last }
      if !canReset || !isInitial { fork.rival = known.rival(of: own) }
    } else if !isInitial, own.items != .none {
      // No commit explains the state, so a sibling has written it in their common transaction.
      fork.rival = Lineage(root: own.root)
    }
    return fork
  }

  private static func hash(_ key: Fingerprinter, _ entry: Entry?) -> UInt64 {
    guard let entry else { return 0 }
    var fingerprinter = key
    fingerprinter.feed(entry.last)
    fingerprinter.feed(entry.earlier?.root)
    fingerprinter.feed(entry.earlier?.items)
    return fingerprinter.value
  }
}

extension RowWrite: Fingerprintable {
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: work.index, step.index, Int(state.raw))
    fingerprinter.feed(lineage.items)
  }
}

extension Fork: Fingerprintable {
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(numbers: branch.step.index, branch.option)
    fingerprinter.feed(items)
    fingerprinter.feed(writer)
    fingerprinter.feed(rival?.root)
    fingerprinter.feed(rival?.items)
  }
}

extension WorkRecord {
  /// Keeps each branch once, at the place of its latest use. So equal retries cost nothing.
  mutating func note(_ fork: Fork) {
    guard rare.forks.last != fork else { return }
    rare.forks.removeAll { $0.branch == fork.branch && $0.items == fork.items }
    rare.forks.append(fork)
  }

  /// For each step and item, the branch that the latest attempt took there.
  var lastForks: [Fork] {
    guard rare.forks.count > 1 else { return rare.forks }
    return rare.forks.grouped { SIMD2(UInt64($0.branch.step.index), $0.items.raw) }.compactMap { $0.last }
  }

  /// True if some attempt took the branch. In the record of an item, that is not one of its siblings.
  func hasTaken(_ branch: Branch) -> Bool { rare.forks.contains { $0.branch == branch } }
}
