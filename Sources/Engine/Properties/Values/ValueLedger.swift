import MachineContract
import Primitives
import ProgressGraph

/// What each item did at each step. `WorkRecord` merges the items of a piece of work.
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
  /// An order-independent hash of `entries`.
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

  private mutating func update(_ place: Place, _ change: (inout Entry) -> Void) {
    func hash(_ entry: Entry) -> UInt64 {
      var fingerprinter = Fingerprinter()
      fingerprinter.feed(place)
      fingerprinter.feed(numbers: Int(entry.facts.rawValue), entry.option ?? -1)
      return fingerprinter.value
    }
    var entry = self[place]
    digest &-= hash(entry)
    change(&entry)
    digest &+= hash(entry)
    entries[place] = entry
  }
}
