import MachineContract
import Primitives
import ProgressGraph

/// What each item did at each step, and whose write it met at a row. `WorkRecord` merges the items of a piece of work.
struct ValueLedger: Sendable {
  struct Facts: OptionSet, Sendable {
    let rawValue: UInt8

    static let began = Facts(rawValue: 1)
    static let ended = Facts(rawValue: 2)
    /// The step applied its effect, made its call or moved its row.
    static let acted = Facts(rawValue: 4)
    static let recognised = Facts(rawValue: 8)
    static let outdated = Facts(rawValue: 16)
    /// An earlier turn of the loop was decided again after this one.
    static let overtaken = Facts(rawValue: 32)
  }

  struct Entry: Sendable {
    var facts: Facts = []
    /// The last decision of a `choose`.
    var option: Int?
    /// The branches that a read took in any attempt, as sorted positions in `RowAccess.branches`.
    var branches: [Int] = []
    /// The last other request or item that had written the step's row.
    var writer: Lineage?
  }

  struct Place: Equatable, Fingerprintable, Sendable {
    /// A position in `WorkLedger.works`.
    let work: Int
    let step: StepID
    var items: ItemPath

    func feed(into fingerprinter: inout Fingerprinter) {
      fingerprinter.feed(work << 16 | step.index)
      fingerprinter.feed(items)
    }
  }

  static let empty = Boxed(wrappedValue: ValueLedger())

  private var entries = LookupTable<Place, Entry>()
  /// By row, its last two different writers.
  private var writers = LookupTable<UInt64, (last: Lineage, other: Lineage?)>()
  /// An order-independent hash of both tables.
  private(set) var digest: UInt64 = 0

  subscript(place: Place) -> Entry { entries[place] ?? Entry() }

  mutating func note(_ facts: Facts, at place: Place) { update(place) { $0.facts.formUnion(facts) } }

  @inline(never)
  mutating func observe(
    _ observation: WorkObservation, _ catalogue: EffectCatalogue, place: (WorkUnit, StepID) -> Place
  ) {
    switch observation {
    case .began(let unit, let at): note(.began, at: place(unit, at))
    case .ended(let unit, let at): note(.ended, at: place(unit, at))
    case .effect(let effect): note(.acted, at: place(effect.unit, effect.step))
    case .called(let unit, let at, _, _): note(.acted, at: place(unit, at))
    case .deduplicated(let unit, let at): note(.recognised, at: place(unit, at))
    case .outdated(let unit, let at): note(.outdated, at: place(unit, at))
    case .row(let event) where event.outcome == .wrote: note(.acted, at: place(event.unit, event.step))
    case .row(let event) where event.outcome == .refused && catalogue.stepFacts[event.step.index].handlesRefusal:
      note(.outdated, at: place(event.unit, event.step))
    case .arrived, .attached, .accepted, .performed, .replayed, .finished, .checkpointed, .failed, .strandFailed,
      .aborted,
      .retrying, .waiting, .timedOut, .signalled, .signalTaken, .due, .missed, .suspended, .checkpointStored,
      .outputAborted, .stored, .storedAgain, .passedOver, .client, .compensating, .rewound, .read, .answered,
      .callFailed,
      .replied, .replyIgnored, .delivered, .leaseExpired, .acknowledged, .parked, .dropped, .expired, .started, .row,
      .rowUpdated, .lock, .recovery, .chose, .control, .secondStart:
      break
    }
  }

  mutating func noteDecision(_ option: Int, turn: Int, at place: Place, in graph: Graph) {
    update(place) {
      $0.option = option
      $0.facts.remove(.overtaken)
    }
    guard let field = graph.itemField(graph[place.step].itemField) else { return }
    for position in turn..<field.count {
      let later = Place(work: place.work, step: place.step, items: field.item(position, in: place.items))
      guard self[later].option != nil else { break }
      update(later) { $0.facts.insert(.overtaken) }
    }
  }

  mutating func noteBranch(_ branch: Int, at place: Place) {
    update(place) { if !$0.branches.contains(branch) { $0.branches = ($0.branches + [branch]).sorted() } }
  }

  mutating func note(_ event: RowEvent, at place: Place, _ catalogue: EffectCatalogue) {
    let graph = catalogue.graph
    guard let access = graph[event.step].row, let name = graph[event.step].rowName else { return }
    var row = Fingerprinter()
    row.feed(numbers: name.index, access.declared == nil ? event.unit.node.index : -1)
    row.feed(catalogue.value(of: access.field, for: event.unit.lineage))
    let own = Lineage(root: event.unit.root, items: place.items)
    var other = writers[row.value].flatMap { $0.last == own ? $0.other : $0.last }
    if event.outcome == .wrote || event.outcome == .staged {
      let former = writers.updateValue((own, other), forKey: row.value)
      digest = digest &+ Self.hash(row, own, other) &- Self.hash(row, former?.last, former?.other)
    } else if event.outcome == .found || event.outcome == .missing || event.outcome == .refused {
      let isChanged = RowState(raw: event.state) != access.declared.map { graph.rows[$0].initial } ?? .missing
      // The write may have expired, or been rewound.
      let canReset = access.declared.map { graph.rows[$0].canForget || graph.storage(ofRow: $0) == .job } ?? false
      if canReset, !isChanged { return }
      // No commit explains the state, so a sibling has written it in their common transaction.
      if writers[row.value] == nil, isChanged, own.items != .none { other = Lineage(root: own.root) }
      if other != nil { update(place) { $0.writer = other } }
    }
  }

  private static func hash(_ start: Fingerprinter, _ writers: Lineage?...) -> UInt64 {
    var fingerprinter = start
    for writer in writers {
      fingerprinter.feed(writer?.root)
      fingerprinter.feed(writer?.items)
    }
    return fingerprinter.value
  }

  private mutating func update(_ place: Place, _ change: (inout Entry) -> Void) {
    func hash(_ entry: Entry) -> UInt64 {
      var fingerprinter = Fingerprinter()
      fingerprinter.feed(place)
      fingerprinter.feed(numbers: Int(entry.facts.rawValue), entry.option ?? -1)
      for branch in entry.branches { fingerprinter.feed(branch) }
      return Self.hash(fingerprinter, entry.writer)
    }
    var entry = self[place]
    digest &-= hash(entry)
    change(&entry)
    digest &+= hash(entry)
    entries[place] = entry
  }
}
