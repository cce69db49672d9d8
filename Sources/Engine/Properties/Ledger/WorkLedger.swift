import MachineContract
import Primitives
import ProgressGraph

/// The one fold over the stream of observations that every predicate of work reads.
///
/// Owner: the judge, which gives it value semantics through `CopyOnWrite`. Records lie in the order in which they
/// were first seen, and only those arrays are iterated; tables are for look-up.
final class WorkLedger: Cloneable, @unchecked Sendable {
  let catalogue: EffectCatalogue
  private(set) var works = Deque<WorkRecord>()
  private(set) var effects: [EffectRecord] = []
  /// Every application of every effect, in the order in which they took place.
  private(set) var applications: [Application] = []
  private(set) var calls = Deque<CallRecord>()
  private(set) var stored: [StoredRecord] = []
  private(set) var roots = Deque<RootRecord>()
  private(set) var signals: [SignalRecord] = []
  @Boxed private(set) var rows: RowLedger
  @Boxed(sharing: ValueLedger.empty) private(set) var values: ValueLedger
  @Boxed(sharing: TermLedger.empty) private(set) var terms: TermLedger
  @Boxed(sharing: ShadowRows.empty) private(set) var shadows: ShadowRows
  @Boxed(sharing: UncommittedPaths.empty) private(set) var uncommitted: UncommittedPaths

  /// Every application of every effect, as a sum of fingerprints: the order in which independent effects came decides
  /// nothing, and each application counts.
  private(set) var applied: UInt64 = 0
  /// The most calls within calls that any work arrived by.
  private(set) var deepest = 0
  private(set) var lastSeenAt = never
  /// Attempts at calls that have received no reply yet, not even a late one.
  private(set) var unreplied = 0
  /// True once a wait has taken a signal whose arrival this ledger has not seen.
  private(set) var hasTakenUnknownSignal = false

  /// The first `choose` steps and waits `from: outside` that were decided, in order. It affects no verdict.
  private(set) var decided: [StepID] = []
  private static let mostDecisions = 64

  private var workIndex = LookupTable<WorkKey, Int>()
  private var effectIndex = LookupTable<EffectKey, Int>()
  private var requests = LookupTable<UInt64, RequestRecord>()
  private var storedIndex = LookupTable<LocalKey<ChannelID>, Int>()
  private var messageIndex = LookupTable<UInt64, Int>()
  private var rootIndex = LookupTable<UInt64, Int>()
  private var signalIndex = LookupTable<LocalKey<NodeID>, Int>()
  /// Who put a record into its channel. A broker that restarts announces its records again, and they count once.
  private var origins = LookupTable<UInt64, StoredRecord.Origin>()
  /// What `origins`, `triggered` and the callees of `requests` hold, as a sum: their order decides nothing.
  private(set) var lookUps: UInt64 = 0
  /// Work by the trigger that started it, unless that is a request with this `callee`.
  private var triggered = LookupTable<LocalKey<NodeID>, Int>()
  private var freshness: TableFreshness
  /// The work of the last observation: most observations come in runs of one unit.
  private var latest = (key: WorkKey.none, work: -1)

  init(catalogue: EffectCatalogue) {
    self.catalogue = catalogue
    freshness = TableFreshness(catalogue: catalogue)
    rows = RowLedger()
  }

  init(copying other: WorkLedger) {
    catalogue = other.catalogue
    works = other.works
    effects = other.effects
    applications = other.applications
    calls = other.calls
    stored = other.stored
    roots = other.roots
    signals = other.signals
    _rows = other._rows
    _values = other._values
    _terms = other._terms
    _shadows = other._shadows
    _uncommitted = other._uncommitted
    applied = other.applied
    deepest = other.deepest
    (lastSeenAt, unreplied, hasTakenUnknownSignal) = (other.lastSeenAt, other.unreplied, other.hasTakenUnknownSignal)
    decided = other.decided
    workIndex = other.workIndex
    effectIndex = other.effectIndex
    requests = other.requests
    storedIndex = other.storedIndex
    messageIndex = other.messageIndex
    rootIndex = other.rootIndex
    signalIndex = other.signalIndex
    origins = other.origins
    lookUps = other.lookUps
    triggered = other.triggered
    freshness = other.freshness
    latest = other.latest
  }

  /// Makes room for as many records as another ledger has.
  func reserveCapacity(like other: WorkLedger) {
    works.reserveCapacity(other.works.count)
    calls.reserveCapacity(other.calls.count)
    roots.reserveCapacity(other.roots.count)
    workIndex.reserveCapacity(other.workIndex.count)
    requests.reserveCapacity(other.requests.count)
    rootIndex.reserveCapacity(other.rootIndex.count)
    triggered.reserveCapacity(other.triggered.count)
  }

  @inline(never)
  func observe(_ rows: borrowing Table<ObservedWork>, in range: Range<Int>, step: EventStep, at instant: SimInstant) {
    guard freshness.isEmpty, !catalogue.needsDetails else {
      for position in range { observe(rows[position].observation, on: rows[position].machine, step: step, at: instant) }
      return
    }
    for position in range { fold(rows[position].observation, step: step) }
  }

  /// Folds one observation in. Cost: a constant number of look-ups.
  @inline(never)
  func observe(
    _ observation: WorkObservation, on machine: MachineID?, step: EventStep, at instant: SimInstant
  ) {
    if !freshness.isEmpty { noteFreshness(observation, step: step, at: instant) }
    fold(observation, step: step)
    if !catalogue.endlessSteps.isEmpty { noteWaits(observation, on: machine) }
    if catalogue.values.hasItems { values.observe(observation, catalogue, place: place) }
    if catalogue.hasControlEvents { noteProgress(observation) }
    if catalogue.rows.canForget { shadows.observe(observation, catalogue, position: workRecord(of:)) }
    if !catalogue.rows.rewindingJobs.isEmpty { noteAttemptInJob(observation) }
    if !catalogue.terms.sides.isEmpty { terms.observe(observation, at: step, catalogue, position: position(of:)) }
  }

  @inline(__always)
  private func fold(_ observation: WorkObservation, step: EventStep) {
    lastSeenAt = step
    switch observation {
    case .arrived(let unit, _): noteArrival(of: unit, step: step)
    case .accepted(let unit): noteAcceptance(of: unit, step: step)
    case .began(let unit, let at):
      noteStep(unit, at, step: step) { $0.noteBeginning(of: at, in: unit.strand) }
    case .ended(let unit, let at):
      noteStep(unit, at, step: step) { $0.noteEnd(of: at, in: unit.strand) }
    case .chose(let unit, let at, let option, let turn): noteChoice(option, turn: turn, by: unit, at, step: step)
    case .control(let unit, let at, let event): noteControl(event, of: unit, at, step: step)
    case .secondStart(let unit, let openRoot): noteSecondStart(of: unit, meeting: openRoot, step: step)
    case .performed(let unit, let at): notePerformed(unit, at, step: step)
    case .replayed(let unit, let at):
      notePerformed(unit, at, step: step)
      note(unit, step) { $0.noteEnd(of: at, in: unit.strand) }
    case .finished(let unit):
      let isStream = catalogue.isStream[unit.node.index]
      note(unit, step) { if !isStream { $0.noteFinish(at: step) } }
    case .checkpointed(let unit, _): note(unit, step) { $0.finishedAt = step }
    case .failed(let unit, let at, let reason):
      note(unit, step) { $0.noteFailure(reason, at: step) }
      if reason == .timedOut { noteTimeout(of: unit, at, step: step) }
    case .aborted(let unit): note(unit, step) { $0.abortedAt = step }
    case .attached(let unit): noteAttachment(of: unit)
    case .retrying(let unit, let at, let attempt): note(unit, step) { $0.noteRetry(of: at, count: attempt - 1) }
    case .strandFailed(let unit, let at, let reason):
      note(unit, step) { $0.noteStrandEnd(unit.strand) }
      if reason == .timedOut { noteTimeout(of: unit, at, step: step) }
    case .compensating(let unit), .waiting(let unit, _): note(unit, step) { _ in }
    case .timedOut(let unit, let at):
      note(unit, step) { if catalogue.stepFacts[at.index].isWait { $0.hasTimedOut = true } }
      if catalogue.stepFacts[at.index].isWait { noteArm(nil, takenBy: unit, at, step: step) }
    case .signalled(let signal): noteSignal(signal, step: step)
    case .signalTaken(let unit, _, let signal): noteTaken(signal, by: unit, step: step)
    case .effect(let effect): noteEffect(effect, step: step)
    case .deduplicated(let unit, let at):
      note(unit, step) { if !$0.rare.recognised.contains(at) { $0.rare.recognised.append(at) } }
    case .outdated(let unit, let at):
      note(unit, step) { if !$0.rare.outdated.contains(at) { $0.rare.outdated.append(at) } }
    case .read(let unit, let at, _, _): note(unit, step) { $0.begun.insert(at) }
    case .row(let event): noteRow(event, step: step)
    case .rowUpdated(let update): rows.note(update, at: step, catalogue)
    case .lock(let unit, let change): rows.note(change, by: workRecord(of: unit), at: step)
    case .suspended(let unit, _): note(unit, step) { $0.suspendedAt = step }
    case .recovery(let event): noteRecovery(event, step: step)
    case .rewound, .checkpointStored, .outputAborted, .storedAgain: break
    case .called(let unit, let at, let request, _): noteCall(unit, at, request: request, step: step)
    case .answered(let unit, let at, let request):
      noteAnswer(unit, at, request: request, step: step)
    case .callFailed(let unit, let at, let request, let reason):
      noteFailure(unit, at, request: request, reason: reason, step: step)
    case .replied(let unit, let reason):
      if reason == nil { noteSuccessfulReply(of: unit, step: step) }
    case .replyIgnored(_, let request): noteIgnoredReply(request, step: step)
    case .stored(let trigger): noteStored(trigger, step: step)
    case .delivered(let trigger, _): noteConsumer(of: trigger, step: step) { $0.isSkipped = false }
    case .client(let event): noteClient(event, step: step)
    case .leaseExpired(let trigger): noteConsumer(of: trigger, step: step) { $0.hasLapsed = true }
    case .acknowledged(let trigger): noteConsumer(of: trigger, step: step) { $0.acknowledgedAt = step }
    case .parked(let trigger): noteConsumer(of: trigger, step: step) { $0.parkedAt = step }
    case .dropped(let trigger): noteConsumer(of: trigger, step: step) { $0.droppedAt = step }
    case .passedOver(let trigger): notePassedOver(trigger, step: step)
    case .expired(let trigger): noteExpiry(of: trigger, step: step)
    case .started(let node, let root): noteRoot(root, at: node, timer: nil, step: step)
    case .due(let timer), .missed(let timer): noteRoot(timer.root, at: timer.node, timer: timer, step: step)
    }
  }

  private func noteAcceptance(of unit: WorkUnit, step: EventStep) {
    let work = note(unit, step) { $0.acceptedAt = step }
    // An engine's server accepts work before a worker has it.
    if works[work].arrivedAt < 0 { link(work, toTriggerOf: unit) }
  }

  @inline(never)
  private func noteRecovery(_ event: RecoveryEvent, step: EventStep) {
    switch event {
    case .began, .fixed, .rerun: break
    case .redriven(let trigger): noteConsumer(of: trigger, step: step) { $0 = StoredRecord.Consumer(node: $0.node) }
    case .resumed(let unit, _): note(unit, step) { $0.suspendedAt = never }
    }
  }

  /// A call has its own record, and a fan-out only passes on the error of a branch.
  private func noteTimeout(of unit: WorkUnit, _ at: StepID?, step: EventStep) {
    let work = workRecord(of: unit)
    let cause = at.map { works[work].rare.control.cause(at: $0, in: unit) }
    if let cause, catalogue.callModes[cause.index] != nil || catalogue.graph[cause].verb.forks { return }
    note(unit, step) { $0.hasTimedOut = true }
  }

  private func notePassedOver(_ trigger: StoredTrigger, step: EventStep) {
    noteConsumer(of: trigger, step: step) { consumer in
      consumer.droppedAt = step
      consumer.isPassedOver = true
    }
  }

  private func noteExpiry(of trigger: StoredTrigger, step: EventStep) {
    noteConsumer(of: trigger, step: step) { $0.droppedAt = step }
    stored[record(of: trigger, step: step)].expiredAt = step
  }

  @inline(never)
  private func noteWaits(_ observation: WorkObservation, on machine: MachineID?) {
    guard let (unit, change) = catalogue.waitChange(observation) else { return }
    let index = workRecord(of: unit)
    works[index].rare.waits.apply(change, of: unit, on: machine)
  }

  /// An instance of a node has lost its memory. What a journal holds of its work goes on.
  func noteLostMemory(of node: NodeID, on machine: MachineID?, step: EventStep) {
    if catalogue.rows.canForget { shadows.noteLostMemory(of: node, in: catalogue.graph) }
    if catalogue.rows.rewindingJobs.contains(node) { uncommitted.rewind(node) }
    for index in works.indices where works[index].unit.node == node {
      if works[index].isInHand, works[index].acceptedAt < 0 { works[index].interruptedAt = step }
      if !works[index].rare.waits.entries.isEmpty { works[index].rare.waits.forget(machine: machine) }
    }
    guard !catalogue.endlessSteps.isEmpty else { return }
    for index in roots.indices where roots[index].node == node && roots[index].work == nil {
      roots[index].isLost = true
    }
  }

  // MARK: Queries

  @inline(__always)
  func works(where fits: (WorkRecord) -> Bool) -> [WorkRecord] { works.copies(where: fits) }

  @inline(__always)
  func calls(where fits: (CallRecord) -> Bool) -> [CallRecord] { calls.copies(where: fits) }

  /// The work that a stored record started at a consumer, if it ever arrived there.
  func work(of record: StoredRecord, at node: NodeID, handler: HandlerID) -> WorkRecord? {
    workPosition(of: record, at: node, handler: handler).map { works[$0] }
  }

  func workPosition(of record: StoredRecord, at node: NodeID, handler: HandlerID) -> Int? {
    let callee = requests[record.message]?.callee.flatMap { works[$0].unit.node == node ? $0 : nil }
    let byTrigger = callee ?? triggered[LocalKey(place: node, id: record.message)]
    return byTrigger ?? workIndex[WorkKey(root: record.root, path: record.path, node: node, handler: handler)]
  }

  /// True for a message that a log holds for this consumer and that is not acknowledged, parked or dropped.
  func isStoredUndone(message: UInt64, for node: NodeID) -> Bool {
    guard let index = messageIndex[message] else { return false }
    return !stored[index].consumers.contains { $0.node == node && $0.isDone }
  }

  /// True for a message of which a log still tells: not acknowledged or dropped by this consumer, or parked.
  func isKept(message: UInt64, for node: NodeID) -> Bool {
    guard let index = messageIndex[message] else { return false }
    let consumer = stored[index].consumers.first { $0.node == node }
    return consumer.map { !$0.isDone || $0.parkedAt >= 0 } ?? true
  }

  /// True for a message that this consumer acknowledged or dropped, so that it never comes again.
  func isReleased(message: UInt64, for node: NodeID) -> Bool {
    guard let index = messageIndex[message] else { return false }
    return stored[index].consumers.contains { $0.node == node && $0.isDone && $0.parkedAt < 0 }
  }

  /// The record of a channel that a unit was started by, as a position in `stored`.
  func storedRecord(of message: UInt64) -> Int? { messageIndex[message] }

  /// The position in `roots`: which one it was to be seen.
  func position(ofRoot id: UInt64) -> Int? { rootIndex[id] }

  func root(_ id: UInt64) -> RootRecord? { rootIndex[id].map { roots[$0] } }

  /// In the order in which they were first seen, since none is ever removed.
  var requested: [UInt64] { requests.keys }

  func request(_ id: UInt64) -> RequestRecord? { requests[id] }

  func position(of unit: WorkUnit) -> Int? {
    workIndex[WorkKey(unit)]
  }

  /// The work, and those whose calls led to it. The bound ends a cycle of requests that share an id.
  func callers(of work: Int) -> some Sequence<Int> {
    sequence(first: work) { [works, calls] in works[$0].parentCall.map { calls[$0].work }
    }
    .prefix(works.count)
  }

  // MARK: Units

  @inline(__always)
  private func workRecord(of unit: WorkUnit) -> Int {
    let key = WorkKey(unit)
    return latest.key == key
      ? latest.work : findRecord(key, trigger: unit.trigger, strand: unit.strand, items: unit.items)
  }

  @inline(never)
  private func findRecord(_ key: WorkKey, trigger: UInt64, strand: StrandPath, items: ItemPath) -> Int {
    latest = (key, workIndex.value(for: key, default: works.count))
    if latest.work == works.count { addRecord(key, trigger: trigger, strand: strand, items: items) }
    return latest.work
  }

  @inline(never)
  private func addRecord(_ key: WorkKey, trigger: UInt64, strand: StrandPath, items: ItemPath) {
    let unit = WorkUnit(
      node: key.node, handler: key.handler, root: key.root, path: key.path, trigger: trigger, strand: strand,
      items: items)
    works.append(WorkRecord(unit: unit))
  }

  /// - Returns: the position of the work.
  @discardableResult @inline(__always)
  private func note(_ unit: WorkUnit, _ step: EventStep, _ change: (inout WorkRecord) -> Void) -> Int {
    let index = workRecord(of: unit)
    works[index].see(at: step, change)
    return index
  }

  @inline(never)
  private func noteArrival(of unit: WorkUnit, step: EventStep) {
    let index = workRecord(of: unit)
    link(index, toTriggerOf: unit)
    works[index].see(at: step) { work in
      work.arrivedAt = step
      work.noteArrival()
    }
    for position in works[index].calls.indices {
      let call = works[index].calls[position]
      calls[call].attempts = 0
      calls[call].timeouts = 0
    }
  }

  private func link(_ index: Int, toTriggerOf unit: WorkUnit) {
    if let call = remember(index, asStartedBy: LocalKey(place: unit.node, id: unit.trigger)) {
      let depth = works[calls[call].work].depth + 1
      works[index].parentCall = call
      works[index].depth = depth
      deepest = max(deepest, depth)
      calls[call].callees.appendIfAbsent(index)
    } else if let root = rootIndex[unit.root], roots[root].work == nil, roots[root].node == unit.node {
      roots[root].work = index
    }
  }

  /// Returns the call whose request the trigger is, if any.
  private func remember(_ work: Int, asStartedBy key: LocalKey<NodeID>) -> Int? {
    var (call, former, isCallee): (Int?, Int?, Bool) = (nil, nil, false)
    requests.updateExisting(key.id) { request in
      call = request.call
      isCallee = request.callee.map { works[$0].unit.node == key.place } ?? true
      if isCallee { former = exchange(&request.callee, with: work) }
    }
    former = isCallee ? former ?? triggered.removeValue(forKey: key) : triggered.updateValue(work, forKey: key)
    if let former { lookUps &-= key.fingerprint(with: former) }
    lookUps &+= key.fingerprint(with: work)
    return call
  }

  @inline(__always)
  private func noteStep(
    _ unit: WorkUnit, _ at: StepID, step: EventStep, _ change: (inout WorkRecord) -> Void = { _ in }
  ) {
    note(unit, step) { work in
      work.begun.insert(at)
      // A durable unit begins nothing before its start is recorded; a crash may swallow the news of the record.
      if work.acceptedAt < 0, catalogue.isDurable[unit.node.index] { work.acceptedAt = step }
      change(&work)
    }
  }

  @inline(__always)
  private func notePerformed(_ unit: WorkUnit, _ at: StepID, step: EventStep) {
    // Not at `ended`: a compensation that failed on its one try ends as well.
    let isUndo = catalogue.isCompensating[at.index]
    noteStep(unit, at, step: step) { if isUndo { $0.noteUndone(at, in: unit, step: step) } }
  }

  @inline(never)
  private func noteRow(_ event: RowEvent, step: EventStep) {
    let (work, access) = (workRecord(of: event.unit), catalogue.stepFacts[event.step.index])
    // A lost update in memory matters only through the effects that follow from it.
    if event.outcome == .stale, catalogue.graph.rowStorage(at: event.step) == .memory { return }
    rows.note(event, by: work, at: step)
    if catalogue.paths != nil, let fork = rows.writers.note(event, by: WorkID(work), catalogue) {
      works[work].note(fork)
    }
    if event.outcome == .wrote, let row = catalogue.graph[event.step].row?.declared {
      rows.noteCommit(event, of: row, by: work, at: step, catalogue)
    }
    // Without `else` the attempt fails, and the write is still owed.
    guard event.outcome == .refused, access.handlesRefusal else { return }
    note(event.unit, step) { if !$0.rare.outdated.contains(event.step) { $0.rare.outdated.append(event.step) } }
  }

  /// A rewound attempt is forgotten only when the next one begins: until then it explains why the work is unfinished.
  @inline(never)
  private func noteAttemptInJob(_ observation: WorkObservation) {
    if case .rewound(let node) = observation {
      uncommitted.rewind(node)
    } else if case .checkpointed(let unit, _) = observation {
      uncommitted.commit(workRecord(of: unit))
    } else if case .arrived(let unit, _) = observation, catalogue.rows.rewindingJobs.contains(unit.node) {
      let work = workRecord(of: unit)
      let present = UncommittedPaths.Path(of: works[work])
      guard let committed = uncommitted.beginAttempt(of: work, in: unit.node, after: present) else { return }
      let lasting = works[work].effects.map { effects[$0].step } + works[work].calls.map { calls[$0].step }
      committed.restore(&works[work], keeping: lasting.flatMap { catalogue.nestings[$0.index] })
    }
  }

  // MARK: Decisions and blocks

  @inline(never)
  private func noteChoice(_ option: Int, turn: Int, by unit: WorkUnit, _ at: StepID, step: EventStep) {
    noteStep(unit, at, step: step)
    if decided.count < Self.mostDecisions { decided.append(at) }
    guard catalogue.stepFacts[at.index].isWait else {
      return noteDecision(option, turn: turn, by: unit, at, step: step)
    }
    // This is only what the person intends. The arm that the wait takes is the decision.
    let isSilent = option >= catalogue.graph[at].verb.awaitedSignals.count
    if isSilent { note(unit, step) { $0.rare.control.silentWaits.insert(at) } }
  }

  private func noteDecision(_ option: Int, turn: Int, by unit: WorkUnit, _ at: StepID, step: EventStep) {
    note(unit, step) {
      $0.noteDecision(at, option: option, turn: turn, in: unit.strand, within: catalogue.decisions[at.index].first)
    }
    if catalogue.values.hasItems { values.noteDecision(option, turn: turn, at: place(unit, at), in: catalogue.graph) }
  }

  /// - Parameter arm: nil for a reply that has none, and for a timeout.
  @inline(never)
  private func noteArm(_ arm: Int?, takenBy unit: WorkUnit, _ at: StepID, step: EventStep) {
    let count = catalogue.graph[at].verb.arms.count
    if count > 0 { noteDecision(arm ?? count, turn: 0, by: unit, at, step: step) }
  }

  @inline(never)
  private func noteControl(_ event: ControlEvent, of unit: WorkUnit, _ at: StepID, step: EventStep) {
    switch event {
    case .branched(let arm): noteArm(arm, takenBy: unit, at, step: step)
    case .blockFailed(let inner, _):
      note(unit, step) { work in
        work.rare.control.noteError(of: at, at: inner, in: unit)
        work.noteBeginning(of: at, in: unit.strand)
      }
    case .caught(let reason):
      note(unit, step) { $0.rare.control.noteCatch(by: at, in: unit) }
      if reason == .timedOut { noteTimeout(of: unit, at, step: step) }
    case .resultLost: break
    case .deadlinePassed: note(unit, step) { $0.hasTimedOut = true }
    case .interrupted, .restarted: note(unit, step) { $0.noteStrandEnd(unit.strand) }
    }
  }

  /// A block that succeeds has no error any more, and work that begins again is no longer displaced.
  @inline(never)
  private func noteProgress(_ observation: WorkObservation) {
    if case .performed(let unit, let at) = observation, catalogue.stepFacts[at.index].isBlock,
      let work = position(of: unit)
    {
      works[work].rare.control.clearError(of: at, in: unit)
    }
    if case .finished(let unit) = observation, let work = position(of: unit), !works[work].rare.control.errors.isEmpty {
      works[work].rare.control.clearErrorsOfUndos(in: catalogue.graph)
    }
    guard case .began(let unit, let at) = observation, let work = position(of: unit),
      let displacedAt = works[work].rare.control.displacedAt
    else { return }
    if works[work].arrivedAt > displacedAt, !catalogue.graph.isCompensation(at) {
      works[work].rare.control.displacedAt = nil
    }
  }

  // MARK: Second starts

  @inline(never)
  private func noteSecondStart(of unit: WorkUnit, meeting openRoot: UInt64, step: EventStep) {
    switch catalogue.graph[unit.node].busy {
    case .wait, .replace: break
    case .refuse:
      if let root = rootIndex[unit.root], roots[root].node == unit.node { roots[root].isLost = true }
    case .join:
      // A retry that joins its own first attempt leaves the work as it is.
      if let work = position(of: unit), works[work].isFinished || openRoot == unit.root && !works[work].isDisplaced {
        return
      }
      noteArrival(of: unit, step: step)
      note(unit, step) { $0.join(runOf: openRoot, at: step) }
    }
  }

  // MARK: Terms

  @inline(never)
  private func noteTerms(of effect: AppliedEffect, by work: Int, step: EventStep) {
    let above = callers(of: work).compactMap { works[$0].parentCall }.map { calls[$0].step }
    let change = TermChange(root: effect.unit.root, work: work, step: effect.step, at: step)
    terms.note(effect, below: above, as: change, catalogue)
  }

  // MARK: Items

  private func place(_ unit: WorkUnit, _ step: StepID) -> ValueLedger.Place {
    ValueLedger.Place(work: workRecord(of: unit), step: step, items: unit.items.positions)
  }

  // MARK: Tables

  @inline(never)
  private func noteFreshness(
    _ observation: WorkObservation, step: EventStep, at instant: SimInstant
  ) {
    switch observation {
    case .stored(let trigger): freshness.noteStored(trigger, at: instant)
    case .checkpointed(let unit, let number): freshness.noteSnapshot(number, holds: unit)
    case .arrived(let unit, _): note(unit, step) { $0.rare.reads = [] }
    case .read(let unit, let at, let table, let snapshot):
      guard case .read(_, _, let bound?) = catalogue.graph[at].verb,
        let missing = freshness.oldestMissing(from: snapshot, of: table)
      else { return }
      note(unit, step) { work in
        work.rare.reads.removeAll { $0.step == at }
        work.rare.reads.append(TableRead(step: at, table: table, bound: bound, missing: missing))
      }
    case .effect(let effect):
      // A broker that restarts reports its old records again.
      if let record = effect.record, origins[record] != nil { return }
      for index in callers(of: workRecord(of: effect.unit)) {
        for read in works[index].rare.reads where !works[index].rare.stale.contains(where: { $0.table == read.table }) {
          guard let age = freshness.age(of: read.table, missing: read.missing, at: instant), age > read.bound
          else { continue }
          works[index].rare.stale.append(StaleDecision(table: read.table, at: step))
        }
      }
    case .answered(let unit, _, let request):
      // A callee without effects has only looked the table up for its caller.
      guard let callee = requests[request]?.callee.map({ works[$0] }), !callee.rare.reads.isEmpty,
        catalogue.reach[callee.unit.handler.index].isEmpty
      else { return }
      note(unit, step) { work in
        work.rare.reads.removeAll { own in callee.rare.reads.contains { $0.step == own.step } }
        work.rare.reads += callee.rare.reads
      }
    case .attached, .accepted, .began, .performed, .ended, .replayed, .chose, .finished, .failed, .strandFailed,
      .aborted, .retrying, .waiting, .timedOut, .signalled, .signalTaken, .due, .missed, .suspended, .checkpointStored,
      .outputAborted, .storedAgain, .passedOver, .client, .compensating, .deduplicated,
      .outdated, .rewound, .called, .callFailed, .replied, .replyIgnored, .delivered, .leaseExpired,
      .acknowledged, .parked, .dropped, .expired, .started, .row, .rowUpdated, .lock, .recovery, .control, .secondStart:
      break
    }
  }

  // MARK: Effects

  @inline(never)
  private func noteEffect(_ effect: AppliedEffect, step: EventStep) {
    if let record = effect.record {
      guard origins[record] == nil else { return }
      lookUps &+= record.fingerprint
    }
    let work = workRecord(of: effect.unit)
    if let record = effect.record {
      origins[record] = StoredRecord.Origin(work: work, step: effect.step, items: effect.unit.items.positions)
    }
    works[work].lastSeenAt = step
    works[work].begun.insert(effect.step)
    if catalogue.isCompensating[effect.step.index] {
      works[work].noteUndone(effect.step, in: effect.unit, step: step)
    }
    let key = catalogue.identity(of: effect)
    let index = effectIndex.value(for: key, default: effects.count)
    if index == effects.count {
      effects.append(EffectRecord(identity: key, step: effect.step, isCompensation: effect.isCompensation))
      if catalogue.hasSharedEffects || catalogue.hasFallbackEffects { effects[index].firstStrand = effect.unit.strand }
    }
    applications.append(Application(effect: index, work: work, at: step))
    effects[index].noteApplication(effect, at: step)
    applied &+= key.fingerprint
    if !catalogue.terms.sides.isEmpty { noteTerms(of: effect, by: work, step: step) }
    noteBranches(of: index, by: work, at: effect, step: step)
    guard effects[index].works.appendIfAbsent(work) else { return }
    works[work].effects.append(index)
    let root = rootRecord(of: effect.unit.root)
    if !effects[index].works.dropLast().contains(where: { works[$0].unit.root == effect.unit.root }) {
      roots[root].effects.append(index)
    }
  }

  /// An effect belongs to the branches around its step, and to those around every call above its work. What a
  /// compensation decides is no decision of the work: each of its loop's turns may undo as it likes.
  private func noteBranches(
    of effect: Int, by work: Int, at place: AppliedEffect, step: EventStep
  ) {
    guard catalogue.hasDecisions else { return }
    var current: (work: Int, step: StepID, strand: StrandPath)? = (work, place.step, place.unit.strand)
    // A call is recorded before the work it starts, so the chain is at most as long as the list of works.
    for _ in works.indices {
      guard let (index, at, strand) = current, catalogue.index[at].role != .compensating else { return }
      if !works[index].rare.decisions.isEmpty, works[index].unit.handler == catalogue.graph[at].handler {
        for place in catalogue.decisions[at.index] {
          guard let decision = works[index].decision(at: place, from: strand) else { continue }
          works[index].noteBranchEffect(effect, under: decision, at: step)
        }
      }
      current = works[index].parentCall.map { (calls[$0].work, calls[$0].step, calls[$0].strand) }
    }
  }

  // MARK: Requests

  @inline(__always)
  private func callRecord(_ unit: WorkUnit, _ at: StepID, step: EventStep) -> Int {
    let work = note(unit, step) { $0.begun.insert(at) }
    let items = unit.items.positions
    let known = works[work].calls.last {
      calls[$0].step == at && calls[$0].strand == unit.strand && calls[$0].items == items
    }
    if let known { return known }
    calls.append(CallRecord(work: work, step: at, strand: unit.strand, items: items))
    works[work].calls.append(calls.count - 1)
    return calls.count - 1
  }

  @inline(never)
  private func noteCall(_ unit: WorkUnit, _ at: StepID, request: UInt64, step: EventStep) {
    let index = callRecord(unit, at, step: step)
    unreplied += 1
    calls[index].noteAttempt(request, at: step)
    let count = requests.count
    let former = requests.update(request, default: RequestRecord(call: index, calledAt: step, hasSucceeded: false)) {
      // Attempts may share one id; what was answered to an earlier one stays known.
      $0.calledAt = step
      return exchange(&$0.call, with: index)
    }
    if requests.count == count, works[calls[former].work].unit.root != unit.root { calls[index].sharesRun = true }
  }

  private func noteAttachment(of unit: WorkUnit) {
    // Work that `busy` has joined to a run was not mistaken for a repeat.
    if catalogue.hasControlEvents, let work = position(of: unit), works[work].isDisplaced { return }
    if let request = requests[unit.trigger] { calls[request.call].sharesRun = true }
  }

  @inline(never)
  private func noteAnswer(
    _ unit: WorkUnit, _ at: StepID, request: UInt64, step: EventStep
  ) {
    let index = callRecord(unit, at, step: step)
    unreplied -= 1
    calls[index].noteAnswer(at: step, toAttemptAt: requests[request]?.calledAt)
    if catalogue.isCompensating[at.index] { works[calls[index].work].noteUndone(at, in: unit, step: step) }
  }

  @inline(never)
  private func noteFailure(
    _ unit: WorkUnit, _ at: StepID, request: UInt64, reason: FailureReason, step: EventStep
  ) {
    let index = callRecord(unit, at, step: step)
    if reason != .timedOut { unreplied -= 1 }
    // A failure of an earlier attempt says nothing once a later one is under way.
    guard calls[index].request == request || calls[index].calledAt < 0 else { return }
    calls[index].outcome = .failed(reason)
    calls[index].failedAt = step
    if reason == .timedOut, calls[index].attempts > 1 { calls[index].timeouts += 1 }
  }

  @inline(never)
  private func noteSuccessfulReply(of unit: WorkUnit, step: EventStep) {
    requests.updateExisting(unit.trigger) { $0.hasSucceeded = true }
    // A request that joins the run of another gets its reply without any work of its own.
    guard latest.key == WorkKey(unit) || position(of: unit) != nil else { return }
    note(unit, step) { $0.hasAnswered = true }
  }

  private func noteIgnoredReply(_ request: UInt64, step: EventStep) {
    unreplied -= 1
    // An error that nobody waits for tells nobody anything wrong; the effects below it, if any, are judged anyway.
    guard let record = requests[request], record.hasSucceeded else { return }
    calls[record.call].ignoredAt = step
  }

  // MARK: Stored triggers

  private func record(of trigger: StoredTrigger, step: EventStep) -> Int {
    let key = LocalKey(place: trigger.channel, id: trigger.message)
    let known = storedIndex.value(for: key, default: stored.count)
    if known < stored.count { return known }
    // A record from outside the design is a root that no node announces.
    _ = rootRecord(of: trigger.root)
    messageIndex[trigger.message] = stored.count
    stored.append(
      StoredRecord(
        channel: trigger.channel, message: trigger.message, root: trigger.root, path: trigger.path,
        origin: origins[trigger.message], seenAt: step))
    return stored.count - 1
  }

  private func noteStored(_ trigger: StoredTrigger, step: EventStep) {
    let index = record(of: trigger, step: step)
    if stored[index].isUncommitted {
      stored[index].isUncommitted = false
      stored[index].origin = origins[trigger.message]
    }
    if trigger.consumer != nil { noteConsumer(of: trigger, step: step) { _ in } }
  }

  @inline(never)
  private func noteClient(_ event: ClientEvent, step: EventStep) {
    switch event {
    case .skipped(let trigger), .skippedUnprocessed(let trigger):
      noteConsumer(of: trigger, step: step) { $0.isSkipped = true }
    case .requeued: break
    case .storedUncommitted(let trigger):
      let next = stored.count
      if record(of: trigger, step: step) == next { stored[next].isUncommitted = true }
    case .abandoned(let unit): note(unit, step) { $0.noteAbandonment(at: step) }
    }
  }

  private func noteConsumer(
    of trigger: StoredTrigger, step: EventStep, _ change: (inout StoredRecord.Consumer) -> Void
  ) {
    let index = record(of: trigger, step: step)
    guard let node = trigger.consumer else { return }
    if let known = stored[index].consumers.firstIndex(where: { $0.node == node }) {
      change(&stored[index].consumers[known])
      return
    }
    var consumer = StoredRecord.Consumer(node: node)
    change(&consumer)
    stored[index].consumers.append(consumer)
  }

  // MARK: Signals

  /// Told again where a journal is read again.
  private func noteSignal(_ signal: ReceivedSignal, step: EventStep) {
    let key = LocalKey(place: signal.node, id: signal.id)
    guard signalIndex[key] == nil else { return }
    signalIndex[key] = signals.count
    signals.append(SignalRecord(signal: signal, arrivedAt: step))
  }

  private func noteTaken(_ signal: UInt64, by unit: WorkUnit, step: EventStep) {
    note(unit, step) { _ in }
    guard let index = signalIndex[LocalKey(place: unit.node, id: signal)] else {
      hasTakenUnknownSignal = true
      return
    }
    signals[index].isTaken = true
  }

  // MARK: Roots

  @inline(never)
  private func noteRoot(_ root: UInt64, at node: NodeID, timer: TimerFiring?, step: EventStep) {
    let index = rootRecord(of: root)
    (roots[index].node, roots[index].timer, roots[index].startedAt) = (node, timer, step)
  }

  private func rootRecord(of root: UInt64) -> Int {
    let index = rootIndex.value(for: root, default: roots.count)
    if index == roots.count { roots.append(RootRecord(root: root)) }
    return index
  }
}
