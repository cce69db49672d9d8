import MachineContract
import Primitives
import ProgressGraph

/// The shadow of a row is the state that it would have if it never expired, survived every crash, and had one copy for
/// all instances. It shows which branches work has missed (Tests/Engine/OutcomeTests/README.md#a-row-that-forgets).
struct ShadowRows: Sendable {
  struct Shadow: Fingerprintable, Sendable {
    var state: RowState
    var hasExpired = false
    /// True once a step has met the row without one of its writes.
    var hasMisled = false

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(numbers: Int(state.raw), hasExpired ? 1 : 0, hasMisled ? 1 : 0)
    }
  }

  /// What one piece of work met at one step.
  struct Access: Fingerprintable, Sendable {
    /// The shadow before the step.
    var state: RowState
    /// The event that first reported its write. A staged write is reported again when it commits.
    var write: RowEvent.Outcome?

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(numbers: Int(state.raw), write.map { Int($0.rawValue) } ?? -1)
    }
  }

  static let empty = Boxed(wrappedValue: ShadowRows())

  private var shadows = LookupTable<UInt64, Shadow>()
  private var accesses = LookupTable<UInt64, Access>()
  /// The rows in the memory of a node that has crashed or rewound.
  private var resetRows = RowSet()
  /// An order-independent hash of the above.
  private(set) var digest: UInt64 = 0
  /// True if any shadow `hasMisled`.
  private(set) var hasMisled = false

  // MARK: Queries

  func shadow(of row: Int, for lineage: Lineage, _ catalogue: EffectCatalogue) -> Shadow? {
    shadows[Self.key(row, lineage, catalogue)]
  }

  /// - Parameter work: a position in `WorkLedger.works`.
  func access(at step: StepID, by work: Int, items: ItemPath) -> Access? { accesses[Self.key(step, work, items)] }

  private static func key(_ row: Int, _ lineage: Lineage, _ catalogue: EffectCatalogue) -> UInt64 {
    let item = Lineage(root: lineage.root, items: lineage.items.positions)
    return UInt64(row) ^ catalogue.value(of: catalogue.graph.rows[row].field, for: item).fingerprint
  }

  private static func key(_ step: StepID, _ work: Int, _ items: ItemPath) -> UInt64 {
    ValueLedger.Place(work: work, step: step, items: items.positions).fingerprint
  }

  // MARK: Observing

  /// - Parameter position: of a unit in `WorkLedger.works`.
  mutating func observe(_ observation: WorkObservation, _ catalogue: EffectCatalogue, position: (WorkUnit) -> Int) {
    if case .rewound(let node) = observation {
      noteLostMemory(of: node, in: catalogue.graph)
    } else if case .rowUpdated(let change) = observation, change.isExpiry {
      update(change.row, for: change.lineage, catalogue) { $0.hasExpired = true }
    } else if case .row(let event) = observation, let access = catalogue.graph[event.step].row,
      let row = access.declared, catalogue.graph.rows[row].canForget
    {
      if event.outcome == .expired {
        update(row, for: event.unit.lineage, catalogue) { $0.hasExpired = true }
      } else if [.found, .missing, .refused, .staged, .wrote].contains(event.outcome) {
        note(event, access, ofRow: row, by: position(event.unit), catalogue)
      }
    }
  }

  mutating func noteLostMemory(of node: NodeID, in graph: Graph) {
    digest &-= resetRows.rawValue
    for row in graph.rows(in: node) where graph.rows[row].isInMemory { resetRows.insert(RowSet(row: row)) }
    digest &+= resetRows.rawValue
  }

  private mutating func note(
    _ event: RowEvent, _ access: RowAccess, ofRow row: Int, by work: Int, _ catalogue: EffectCatalogue
  ) {
    let graph = catalogue.graph
    let declared = graph.rows[row]
    let key = Self.key(event.step, work, event.unit.items)
    let earlier = accesses[key]
    if event.outcome == .wrote, earlier?.write == .staged { return }
    let before = shadow(of: row, for: event.unit.lineage, catalogue)?.state ?? declared.initial
    let isWrite = event.outcome == .wrote || event.outcome == .staged
    // The shadow still has the write of an earlier attempt, which a retry or replay only makes up for.
    let isRepeat = earlier?.write != nil && graph.mostExecutions(of: event.step) == 1
    if !isRepeat, earlier == nil || isWrite || !hasWritten(row, after: event, by: work, catalogue) {
      let latest = Access(state: before, write: isWrite ? event.outcome : earlier?.write)
      accesses[key] = latest
      digest = digest &+ Self.hash(key, latest) &- Self.hash(key, earlier)
    }
    let isNewWrite = isWrite && !isRepeat
    let isAccepted = access.accepts(before, age: .forever)
    let hasCopies = declared.isInMemory && declared.owner.map { graph[$0].machineCount > 1 } == true
    let mayLackWrites = hasCopies || resetRows.has(row)
    update(row, for: event.unit.lineage, catalogue) { shadow in
      if isNewWrite, isAccepted { shadow.state = access.state(after: before) }
      let differs = event.state != shadow.state.raw || isNewWrite && !isAccepted
      if differs, shadow.hasExpired || mayLackWrites { shadow.hasMisled = true }
    }
  }

  /// True if an earlier attempt wrote the row at a later step, so that the shadow is ahead of this one.
  private func hasWritten(_ row: Int, after event: RowEvent, by work: Int, _ catalogue: EffectCatalogue) -> Bool {
    catalogue.index.steps(of: event.unit.handler).contains { step in
      step > event.step && catalogue.graph[step].row?.declared == row
        && access(at: step, by: work, items: event.unit.items)?.write != nil
    }
  }

  private mutating func update(
    _ row: Int, for lineage: Lineage, _ catalogue: EffectCatalogue, _ change: (inout Shadow) -> Void
  ) {
    let key = Self.key(row, lineage, catalogue)
    var shadow = shadows[key] ?? Shadow(state: catalogue.graph.rows[row].initial)
    change(&shadow)
    digest = digest &+ Self.hash(key, shadow) &- Self.hash(key, shadows[key])
    shadows[key] = shadow
    if shadow.hasMisled { hasMisled = true }
  }

  private static func hash(_ key: UInt64, _ value: (some Fingerprintable)?) -> UInt64 {
    value.map { (key ^ $0.fingerprint).fingerprint } ?? 0
  }
}
