import MachineContract
import Primitives
import ProgressGraph

/// What each handler did for each root trigger, read from the observations of a run. It judges nothing.
///
/// A handler has one piece of work for each trigger and item, because the nodes of a random design form a tree.
struct OutcomeTable {
  struct Key: Hashable {
    var root: UInt64
    var handler: HandlerID
  }

  enum StepResult { case outdated, refused, deduplicated, cached, called, answered, callFailed }
  enum RecordState { case stored, parked, expired, gone }

  struct Work {
    var hasArrived = false
    var isJournaled = false
    var isFinished = false
    var isAborted = false
    var isPaused = false
    var repliedOK = false
    /// The row accesses that met a write of an earlier attempt.
    var ownClaims: Set<StepID> = []
    /// For each guard that met a row, the length of `allWrites` at that time.
    var writesBeforeGuards: [StepID: Int] = [:]
    var failure: FailureReason?
    /// The machine of each attempt that has not ended.
    var openAttempts: [MachineID] = []
    var begun: Set<StepID> = []
    var ended: Set<StepID> = []
    /// The steps of the latest attempt, and of the latest one that finished.
    var path: Set<StepID> = []
    var finishedPath: Set<StepID> = []
    var results: [StepID: StepResult] = [:]
    /// The copies of the record or reliable call that starts it, by message id.
    var records: [UInt64: RecordState] = [:]
    /// By `WorkUnit.path`, because two events of one trigger are decided separately.
    var choices: [UInt64: [StepID: Int]] = [:]
    var changedChoices: Set<StepID> = []
    var triggers: Set<UInt64> = []
    var hasFailedInRecovery = false
    /// By `WorkUnit.path`: a sender that decides again can send a second event.
    var arrivedEvents: Set<UInt64> = []
    var finishedEvents: Set<UInt64> = []
    /// The blocks whose last execution ended with an error that they caught.
    var caughtBlocks: Set<StepID> = []
    var hasEffectSinceFinish = false
    /// The steps whose last error went on to a block around them, or that were interrupted by one.
    var uncaught: Set<StepID> = []
    /// True if `busy` has replaced or joined it, and it has not begun again.
    var isDisplaced = false
    /// The waits from outside at which the person last chose silence or a late answer.
    var silences: Set<StepID> = []
    /// The `fail` steps of all attempts that no block has caught or run again.
    var fails: Set<StepID> = []
    /// True if `busy` has joined it to the run of other work.
    var hasJoined = false

    mutating func decide(_ step: StepID, option: Int, path: UInt64) {
      let first = choices[path, default: [:]].updateValue(option, forKey: step)
      if first != nil, first != option { changedChoices.insert(step) }
    }

    var hasUnfinishedEvent: Bool { hasArrived && !isFinished || arrivedEvents != finishedEvents }
  }

  /// The attempts of one call, or the deliveries of one record.
  struct Retries {
    var root: UInt64
    var id: UInt64
    var first: SimInstant?
    var last: SimInstant
    /// Set if the last attempt failed: a fault that is longer than this explains why.
    var patience: SimDuration?
    /// The step and item that gave up.
    var place: (step: StepID, item: [Int])?
  }

  let design: GraphIndex
  /// As `WorkUnit.item`. The table leaves out the work of other items.
  let item: [Int]
  private(set) var entries: [Key] = []
  private(set) var works: [Key: Work] = [:]
  /// In the order in which they happened.
  private(set) var effects: [AppliedEffect] = []
  private(set) var writes: [RowEvent] = []
  /// Each has the position in `writes` of the next write.
  private(set) var expiries: [(update: RowUpdate, position: Int)] = []
  /// Those of other items too.
  private(set) var allEffects: [AppliedEffect] = []
  private(set) var allWrites: [RowEvent] = []
  private(set) var moments = Moments()
  private(set) var staleWrites: [RowEvent] = []
  private(set) var retries: [Retries] = []
  /// The triggers of which a channel or the engine has stored something.
  private(set) var storedRoots: Set<UInt64> = []
  /// The ids of the records and durable runs that a log has lost.
  let lostByLogs: Set<UInt64>
  private var isRecovering = false
  private var graph: Graph { design.graph }

  init(_ design: GraphIndex, item: [Int], lostByLogs: Set<UInt64>) {
    self.design = design
    self.item = item
    self.lostByLogs = lostByLogs
  }

  subscript(key: Key) -> Work { works[key] ?? Work() }

  private subscript(unit: WorkUnit) -> Work {
    get { self[Key(root: unit.root, handler: unit.handler)] }
    set { works[Key(root: unit.root, handler: unit.handler)] = newValue }
  }

  mutating func crash(_ machine: MachineID) {
    for key in works.keys { works[key]?.openAttempts.removeAll { $0 == machine } }
  }

  /// - Parameter isOwn: false for what another item did.
  mutating func read(_ observation: Observation, from machine: MachineID, at time: SimInstant, isOwn: Bool) {
    if case .load(.cacheHit(let step, let root)) = observation {
      works[Key(root: root, handler: graph[step].handler)]?.results[step] = .cached
    }
    guard case .work(let event) = observation else { return }
    if case .row(let access) = event, access.outcome == .wrote { allWrites.append(access) }
    if case .rowUpdated(let update) = event, update.isExpiry { expiries.append((update, writes.count)) }
    // A broker that restarts announces its records again.
    if case .effect(let effect) = event, effect.record == nil || !allEffects.map(\.record).contains(effect.record) {
      allEffects.append(effect)
      if isOwn { effects.append(effect) }
    }
    if case .stored(let record) = event { storedRoots.insert(record.root) }
    readRetries(event, at: time)
    moments.read(event, at: time, in: graph)
    // A `fail` in one item rejects the record of all.
    if case .strandFailed(let unit, let step, .terminal) = event, graph[step].verb.endsHandler,
      graph.catchers(of: step).isEmpty
    {
      self[unit].fails.insert(step)
    }
    guard isOwn else { return }
    readWork(event, from: machine)
    readSteps(event)
    readControl(event)
    readFails(event)
    readRecords(event)
  }

  private mutating func readWork(_ event: WorkObservation, from machine: MachineID) {
    func endAttempt(_ unit: WorkUnit) {
      if let index = self[unit].openAttempts.firstIndex(of: machine) { self[unit].openAttempts.remove(at: index) }
    }
    switch event {
    case .started(let node, let root): entries.append(Key(root: root, handler: graph[node].handlers[0]))
    case .due(let timer), .missed(let timer):
      let key = Key(root: timer.root, handler: timer.handler)
      if !entries.contains(key) { entries.append(key) }
    case .arrived(let unit, _):
      self[unit].hasArrived = true
      self[unit].arrivedEvents.insert(unit.path)
      self[unit].triggers.insert(unit.trigger)
      if self[unit].openAttempts.isEmpty { self[unit].path = [] }
      self[unit].openAttempts.append(machine)
    case .accepted(let unit):
      self[unit].isJournaled = true
      self[unit].isAborted = false
      self[unit].triggers.insert(unit.trigger)
    // A crash can come between the journal's write and the event that tells of it.
    case .began(let unit, _) where graph[unit.node].work == .durable: self[unit].isJournaled = true
    case .effect(let effect): self[effect.unit].hasEffectSinceFinish = true
    case .finished(let unit):
      endAttempt(unit)
      self[unit].finishedEvents.insert(unit.path)
      self[unit].finishedPath = self[unit].path
      self[unit].hasEffectSinceFinish = false
      if graph[unit.node].kind != .stream { self[unit].isFinished = true }
    case .checkpointed(let unit, _): self[unit].isFinished = true
    case .failed(let unit, _, let reason):
      endAttempt(unit)
      self[unit].failure = reason
      self[unit].hasFailedInRecovery = isRecovering
    case .rewound: crash(machine)
    case .aborted(let unit):
      self[unit].isAborted = true
      self[unit].isPaused = false
    case .suspended(let unit, _): self[unit].isPaused = true
    case .recovery(.resumed(let unit, _)): self[unit].isPaused = false
    case .replied(let unit, nil): self[unit].repliedOK = true
    default: break
    }
  }

  private mutating func readSteps(_ event: WorkObservation) {
    switch event {
    // A journal replays the steps of all turns at once, and does not say whose they are.
    case .replayed(let unit, let step) where !item.isEmpty && !self[unit].begun.contains(step): break
    case .began(let unit, let step), .replayed(let unit, let step):
      self[unit].begun.insert(step)
      self[unit].path.insert(step)
    case .ended(let unit, let step): self[unit].ended.insert(step)
    case .recovery(.began): isRecovering = true
    case .outdated(let unit, let step): self[unit].results[step] = .outdated
    case .deduplicated(let unit, let step) where graph[step].verb.ownEffect != nil:
      self[unit].results[step] = .deduplicated
    case .called(let unit, let step, _, _) where self[unit].results[step] == nil: self[unit].results[step] = .called
    case .answered(let unit, let step, _): self[unit].results[step] = .answered
    case .callFailed(let unit, let step, _, _): self[unit].results[step] = .callFailed
    case .row(let access):
      if access.outcome == .wrote { writes.append(access) }
      if access.outcome == .stale { staleWrites.append(access) }
      let step = graph[access.step]
      guard access.outcome == .found || access.outcome == .refused, step.row?.branches.isEmpty == false else { break }
      let written = allWrites.count
      self[access.unit].writesBeforeGuards[access.step] = written
      if access.outcome == .refused { self[access.unit].results[access.step] = .refused }
      if effects.contains(where: { $0.unit.root == access.unit.root && $0.name == step.rowName }) {
        self[access.unit].ownClaims.insert(access.step)
      }
    default: break
    }
  }

  /// The `else` of a wait, and a reply without an arm, are the option after the last arm.
  private mutating func readControl(_ event: WorkObservation) {
    let graph = graph
    switch event {
    case .chose(let unit, let step, let option, _) where graph[step].verb.waitsForOutside:
      self[unit].silences.remove(step)
      if option >= graph[step].verb.awaitedSignals.count { self[unit].silences.insert(step) }
    case .chose(let unit, let step, let option, _): self[unit].decide(step, option: option, path: unit.path)
    case .control(let unit, let step, .branched(let position)):
      self[unit].decide(step, option: position ?? graph[step].verb.arms.count, path: unit.path)
    case .timedOut(let unit, let step) where !graph[step].verb.arms.isEmpty:
      self[unit].decide(step, option: graph[step].verb.arms.count, path: unit.path)
    case .began(let unit, let step):
      self[unit].caughtBlocks = self[unit].caughtBlocks.filter { !graph.nesting(of: $0).contains(step) }
      self[unit].uncaught.remove(step)
    case .ended(let unit, let step): self[unit].uncaught.remove(step)
    case .control(let unit, let step, .caught): self[unit].caughtBlocks.insert(step)
    case .control(let unit, _, .blockFailed(let step, _)), .control(let unit, let step, .interrupted):
      self[unit].uncaught.insert(step)
    case .secondStart(let unit, _) where graph[unit.node].busy == .join, .failed(let unit, _, .replaced):
      self[unit].isDisplaced = true
      self[unit].hasJoined = graph[unit.node].busy == .join
    case .arrived(let unit, _) where graph[unit.node].work != .durable, .accepted(let unit):
      self[unit].isDisplaced = false
      self[unit].caughtBlocks = self[unit].caughtBlocks.filter { !graph.isCompensation($0) }
    default: break
    }
  }

  private mutating func readFails(_ event: WorkObservation) {
    let graph = graph
    switch event {
    case .began(let unit, let step):
      self[unit].fails = self[unit].fails.filter { !graph.bodies(around: $0).contains(step) }
      if case .fail = graph[step].verb, !graph.isCompensation(step) { self[unit].fails.insert(step) }
    case .retrying(let unit, let block, _), .control(let unit, let block, .caught),
      .recovery(.resumed(let unit, let block)):
      self[unit].fails = self[unit].fails.filter { !graph.bodies(around: $0).contains(block) }
    default: break
    }
  }

  /// An invocation that an engine stores is in none of the node's channels.
  private func handler(of node: NodeID, reading channel: ChannelID) -> HandlerID {
    graph[node].handlers.first { graph[$0].channels.contains(channel) } ?? graph[node].handlers[0]
  }

  private mutating func readRecords(_ event: WorkObservation) {
    func set(_ record: StoredTrigger, _ state: RecordState) {
      let readers =
        record.consumer.map { [handler(of: $0, reading: record.channel)] } ?? design.consumers(of: record.channel)
      for key in readers.map({ Key(root: record.root, handler: $0) }) {
        guard state != .stored || self[key].records[record.message] == nil else { continue }
        works[key, default: Work()].records[record.message] = state
      }
    }
    switch event {
    case .stored(let record), .storedAgain(let record), .delivered(let record, _): set(record, .stored)
    case .acknowledged(let record), .dropped(let record), .passedOver(let record): set(record, .gone)
    case .parked(let record): set(record, .parked)
    case .expired(let record): set(record, .expired)
    case .recovery(.redriven(let record)):
      let key = record.consumer.map { Key(root: record.root, handler: handler(of: $0, reading: record.channel)) }
      if let key { works[key]?.records[record.message] = .stored }
    default: break
    }
  }

  private mutating func readRetries(_ event: WorkObservation, at time: SimInstant) {
    func update(_ id: UInt64, root: UInt64, isNew: Bool = false, _ change: (inout Retries) -> Void) {
      if isNew || !retries.contains(where: { $0.id == id }) { retries.append(Retries(root: root, id: id, last: time)) }
      if let index = retries.lastIndex(where: { $0.id == id }) { change(&retries[index]) }
    }
    func forgetFailures(at step: StepID, of unit: WorkUnit) {
      for index in retries.indices where retries[index].root == unit.root {
        if let place = retries[index].place, place == (step, unit.item) { retries[index].patience = nil }
      }
    }
    func timeOut(at step: StepID, of unit: WorkUnit) {
      update(0, root: unit.root, isNew: true) { ($0.patience, $0.place) = (.seconds(1), (step, unit.item)) }
    }
    switch event {
    case .called(let unit, _, let request, let attempt):
      update(request, root: unit.root, isNew: attempt == 1) {
        $0.last = time
        $0.patience = nil
      }
    case .retrying(let unit, let step, _) where graph[step].verb.callee == nil, .answered(let unit, let step, _):
      forgetFailures(at: step, of: unit)
    case .callFailed(let unit, let step, let request, let reason):
      guard case .call(let call) = graph[step].verb, !reason.isTerminal else { break }
      update(request, root: unit.root) { series in
        let single: SimDuration? =
          reason == .refused ? .zero : reason == .timedOut ? max(call.timeout, .seconds(5)) : nil
        series.patience = series.first.map { series.last - $0 } ?? single
        series.first = series.first ?? time
        series.place = (step, unit.item)
      }
    // A reliable call has the same id as its record, so that of a record is inverted.
    case .delivered(let record, _):
      update(~record.message, root: record.root) {
        $0.first = $0.first ?? time
        $0.last = time
      }
    // The first delivery ends when its lease does.
    case .leaseExpired(let record):
      update(~record.message, root: record.root) { if $0.first == $0.last { $0.first = time } }
    case .parked(let record):
      let fails = design.consumers(of: record.channel).flatMap { self[Key(root: record.root, handler: $0)].fails }
      if fails.contains(where: { if case .fail(_, isRetryable: false) = graph[$0].verb { true } else { false } }) {
        break
      }
      update(~record.message, root: record.root) { $0.patience = max($0.last - ($0.first ?? $0.last), .seconds(1)) }
    case .timedOut(let unit, let step) where self[unit].silences.contains(step): break
    case .timedOut(let unit, let step): timeOut(at: step, of: unit)
    case .control(let unit, let block, .blockFailed(let step, .timedOut)) where step == block:
      timeOut(at: step, of: unit)
    case .control(let unit, _, .deadlinePassed): update(0, root: unit.root, isNew: true) { $0.patience = .seconds(1) }
    default: break
    }
  }
}
