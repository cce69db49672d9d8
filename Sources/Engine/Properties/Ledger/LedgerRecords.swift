import MachineContract
import Primitives

/// When something was last seen, as the driver counts events; negative for never.
typealias EventStep = Int

/// Never seen.
let never: EventStep = -1

/// One piece of work: every attempt at one handler for one cause, whatever the id of the trigger.
struct WorkRecord: Sendable {
  /// The unit as it first appeared.
  var unit: WorkUnit
  @Narrow var arrivedAt: EventStep = never
  @Narrow var acceptedAt: EventStep = never
  @Narrow var finishedAt: EventStep = never
  @Narrow var abortedAt: EventStep = never
  /// From here on it waits for a person.
  @Narrow var suspendedAt: EventStep = never
  /// The end of the last attempt that did not finish.
  @Narrow var failedAt: EventStep = never
  /// When the last attempt went with the memory of its node, or may have: any instance counts. `waits` is exact.
  @Narrow var interruptedAt: EventStep = never
  @Narrow var lastSeenAt: EventStep = never
  /// Attempts that arrived.
  @Narrow var arrivals = 0
  /// Steps that some attempt began, performed or replayed.
  var begun = IdentifierSet<StepID>()
  /// The call whose request started it; nil for work that a channel, a timer or the outside started.
  @NarrowPosition var parentCall: Int?
  /// Effects that some attempt applied, each once: positions in `WorkLedger.effects`.
  var effects = PositionList()
  /// Steps of the latest attempt that came to their end.
  var ended = IdentifierSet<StepID>()
  /// How many calls lie between it and what started first.
  @Narrow var depth = 0
  /// The step in hand, by strand.
  var current = SmallList<(strand: StrandPath, step: StepID)>()
  /// It sent an answer of success, which may be before its end.
  var hasAnswered = false
  /// An attempt was refused because its key was cancelled.
  var wasRefused = false
  /// One of its waits ended without the signal or reply, or the last attempt at a step of its own timed out.
  var hasTimedOut = false
  /// Its calls, one per calling step: positions in `WorkLedger.calls`.
  var calls = PositionList()
  @Boxed(sharing: RareParts.none) var rare: RareParts

  /// Rarely used fields, boxed so that a record is cheap to make, copy and free.
  struct RareParts: Sendable {
    fileprivate static let none = Boxed(wrappedValue: RareParts())

    var waits = OpenWaits()
    var control = ControlRecord()
    /// The runs of a durable node that finished after the first.
    var furtherFinishes = 0
    /// Its node has restarted, and does not resume it.
    var isAbandoned = false
    /// Attempts beyond the first at steps of the latest attempt.
    var retries: [(step: StepID, count: Int)] = []
    /// Steps whose receiver recognised the key: the effect stands, though this work may not have applied it.
    var recognised: [StepID] = []
    /// Steps whose write was rejected as old: a newer one stands in its place, and nobody owes it any more.
    var outdated: [StepID] = []
    /// What its latest attempt read of tables with a bound on their age.
    var reads: [TableRead] = []
    /// Decisions on old reads, the first for each table.
    var stale: [StaleDecision] = []
    /// Undo steps that are done, with the event that did them.
    var undone: [(step: StepID, strand: StrandPath, items: ItemPath, at: EventStep)] = []
    /// What it decided, the latest turn for each branch.
    var decisions: [Decision] = []
    /// The branches that its attempts took at rows, the latest last.
    var forks: [Fork] = []
    /// Effects that its branches led to, in order.
    var branchEffects: [BranchEffect] = []
  }

  /// A further attempt begins with its first step; what stands of the last one is told by its effects.
  @inline(__always)
  mutating func noteArrival() {
    arrivals += 1
    ended = IdentifierSet()
    current = SmallList()
    if !rare.retries.isEmpty { rare.retries = [] }
  }

  @inline(__always)
  mutating func noteBeginning(of step: StepID, in strand: StrandPath) {
    noteStrandEnd(strand)
    current.append((strand, step))
  }

  @inline(__always)
  mutating func noteEnd(of step: StepID, in strand: StrandPath) {
    ended.insert(step)
    current.removeFirst { $0 == (strand, step) }
  }

  @inline(__always)
  mutating func noteStrandEnd(_ strand: StrandPath) { current.removeFirst { $0.strand == strand } }

  @inline(__always)
  mutating func noteFinish(at step: EventStep) {
    if isFinished, acceptedAt >= 0 { rare.furtherFinishes += 1 }
    finishedAt = step
  }

  mutating func noteFailure(_ reason: FailureReason, at step: EventStep) {
    failedAt = step
    if reason == .cancelled { wasRefused = true }
    if reason == .replaced {
      rare.control.displacedAt = step
      rare.control.joinedRoot = nil
    }
  }

  mutating func noteAbandonment(at step: EventStep) {
    // The crash may have come between the journal entry and its confirmation.
    if acceptedAt < 0 { acceptedAt = step }
    interruptedAt = step
    rare.isAbandoned = true
  }

  mutating func noteRetry(of step: StepID, count: Int) {
    rare.retries.removeAll { $0.step == step }
    rare.retries.append((step, count))
  }

  var isFinished: Bool { finishedAt >= 0 }

  /// A durable run that ended with a terminal error and was not run again to its end.
  var isAborted: Bool { abortedAt > finishedAt }

  /// True when its latest attempt ended without finishing.
  var lastAttemptFailed: Bool { failedAt > finishedAt && failedAt >= arrivedAt }

  /// True when its latest attempt was in hand as its node lost its memory.
  var isInterrupted: Bool { interruptedAt > finishedAt && interruptedAt >= arrivedAt }

  /// An attempt is under way, as far as anybody has seen.
  var isInHand: Bool {
    arrivedAt >= 0 && !isFinished && !isAborted && !lastAttemptFailed && !isInterrupted && !isDisplaced
  }
}

/// A snapshot that a work read, by the oldest record that it lacks.
struct TableRead: Sendable {
  var step: StepID
  var table: ChannelID
  var bound: SimDuration
  /// Its position among the records of the table's source.
  var missing: Int
}

/// An effect based on a snapshot older than its read allows.
struct StaleDecision: Sendable {
  var table: ChannelID
  @Narrow var at: EventStep
}

/// What the checkers count by: the effect's identity, for each root trigger apart. Two triggers that share a value of
/// the key and apply the effect once each have doubled nothing.
struct EffectKey: Equatable, Sendable {
  var name: NameID
  var key: UInt64
  var root: UInt64
  /// Only of an effect without a key.
  var strand = StrandPath.none
  var items = ItemPath.none
  var ordinal: Int

  var lineage: Lineage { Lineage(root: root, items: items) }
}

extension EffectKey: Fingerprintable {
  func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(name)
    fingerprinter.feed(key)
    fingerprinter.feed(root)
    fingerprinter.feed(strand)
    fingerprinter.feed(items)
    fingerprinter.feed(ordinal)
  }
}

/// One effect, however often it was applied.
struct EffectRecord: Sendable {
  var identity: EffectKey
  var step: StepID
  var isCompensation: Bool
  /// The branch of its first application; `identity` has none for an effect with a key.
  var firstStrand = StrandPath.none
  /// Applications.
  @Narrow var count = 0
  @Narrow var firstAt: EventStep = never
  @Narrow var lastAt: EventStep = never
  /// The second application: what made it a duplicate.
  @Narrow var repeatedAt: EventStep = never
  var repeatedBy: WorkUnit?
  /// The receiver had forgotten the first by then.
  var isForgotten = false
  /// The works that applied it, each once, in order.
  var works = PositionList()

  mutating func noteApplication(_ effect: AppliedEffect, at step: EventStep) {
    count += 1
    if firstAt < 0 { firstAt = step }
    lastAt = step
    guard count == 2 else { return }
    repeatedAt = step
    repeatedBy = effect.unit
    isForgotten = effect.isForgotten
  }
}

/// One application of an effect.
struct Application: Sendable {
  /// A position in `WorkLedger.effects`.
  @Narrow var effect: Int
  /// A position in `WorkLedger.works`.
  @Narrow var work: Int
  @Narrow var at: EventStep
}

/// The attempts of one work at one call step, in one strand and item.
struct CallRecord: Sendable {
  enum Outcome: Equatable, Sendable {
    case pending, answered
    case failed(FailureReason)
  }
  @Narrow var work: Int
  var step: StepID
  /// The outcome of the last attempt.
  var outcome = Outcome.pending
  /// A request of it started nothing of its own: its target, or the engine, had a run or invocation under the same id.
  var sharesRun = false
  var strand = StrandPath.none
  var items = ItemPath.none
  var request: UInt64 = 0
  @Narrow var calledAt: EventStep = never
  /// Attempts since the caller last arrived.
  @Narrow var attempts = 0
  /// Those of them after the first that timed out.
  @Narrow var timeouts = 0
  @Narrow var failedAt: EventStep = never
  /// When the last attempt that got an answer began; `never` if none did.
  @Narrow var answeredAttemptAt: EventStep = never
  @Narrow var answeredAt: EventStep = never
  /// A success arrived that nobody waited for.
  @Narrow var ignoredAt: EventStep = never
  /// The works its requests started, each once, in order.
  var callees = PositionList()

  var hasFailed: Bool { if case .failed = outcome { true } else { false } }

  mutating func noteAttempt(_ request: UInt64, at step: EventStep) {
    outcome = .pending
    self.request = request
    calledAt = step
    attempts += 1
  }

  mutating func noteAnswer(at step: EventStep, toAttemptAt start: EventStep?) {
    outcome = .answered
    answeredAt = step
    answeredAttemptAt = start ?? calledAt
  }
}

struct RequestRecord: Sendable {
  @Narrow var call: Int
  @Narrow var calledAt: EventStep
  /// The work that it started last.
  @NarrowPosition var callee: Int?
  /// The callee sent an answer of success.
  var hasSucceeded: Bool
}

/// A record of a channel and what became of it, consumer by consumer.
struct StoredRecord: Sendable {
  struct Origin: Sendable {
    /// A position in `WorkLedger.works`.
    @Narrow var work: Int
    var step: StepID
    var items = ItemPath.none
  }
  struct Consumer: Sendable {
    var node: NodeID
    @Narrow var acknowledgedAt: EventStep = never
    @Narrow var parkedAt: EventStep = never
    /// Dropped, or deleted after its retention.
    @Narrow var droppedAt: EventStep = never
    /// It was dropped because the consumer began to read at a later record.
    var isPassedOver = false
    /// The reader's `on_error` has skipped its last delivery.
    var isSkipped = false
    /// A delivery was not acknowledged in time.
    var hasLapsed = false

    /// The channel will not deliver it to this consumer again.
    var isDone: Bool { acknowledgedAt >= 0 || parkedAt >= 0 || droppedAt >= 0 }
  }
  var channel: ChannelID
  var message: UInt64
  var root: UInt64
  var path: UInt64
  /// The work and step that put it there; nil for an invocation in the durable-execution engine.
  var origin: Origin?
  @Narrow var seenAt: EventStep
  var consumers: [Consumer] = []
  /// Deleted after its retention.
  @Narrow var expiredAt: EventStep = never
  /// True for the output of a transaction that is open or was aborted.
  var isUncommitted = false
}

/// A signal or reply at the node that it is for.
struct SignalRecord: Sendable {
  var signal: ReceivedSignal
  @Narrow var arrivedAt: EventStep
  /// A wait is over because of it.
  var isTaken = false
}

/// A root trigger.
struct RootRecord: Sendable {
  var root: UInt64
  /// The timer whose firing it is; nil for what the outside started.
  var timer: TimerFiring?
  /// Where the outside started it; nil for work whose start was not seen.
  var node: NodeID?
  /// Its node crashed before it arrived, or was busy and refused it.
  var isLost = false
  @Narrow var startedAt: EventStep = never
  /// The work of the start node, once it arrived.
  @NarrowPosition var work: Int?
  /// Positions in `WorkLedger.effects`, each once.
  var effects: [Int] = []
}

extension Deque {
  /// Unlike `filter`, it copies only the elements that fit: a record is large.
  @inline(__always)
  func copies(where fits: (Element) -> Bool) -> [Element] {
    var found: [Element] = []
    for index in indices where fits(self[index]) { found.append(self[index]) }
    return found
  }
}

extension WorkRecord {
  @inline(__always)
  mutating func see(at step: EventStep, _ change: (inout WorkRecord) -> Void) {
    lastSeenAt = step
    change(&self)
  }

  /// Remembers the latest event that did an undo step.
  @inline(never)
  mutating func noteUndone(_ step: StepID, in unit: WorkUnit, step at: EventStep) {
    let (strand, items) = (unit.strand, unit.items.positions)
    if let known = rare.undone.firstIndex(where: { $0.step == step && $0.strand == strand && $0.items == items }) {
      rare.undone[known].at = at
    } else {
      rare.undone.append((step, strand, items, at))
    }
  }
}
