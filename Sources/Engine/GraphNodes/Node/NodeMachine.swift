public import LogContract
public import MachineContract
public import Primitives
import ProgressGraph

/// A client, service, function or external: takes triggers, runs their handlers step by step, and keeps what its kind
/// of work keeps.
///
/// Between any two steps lies a boundary of its own (a timer of no length), because every step boundary is a point at
/// which the node can crash. Effects on its own database are atomic commits; a durable node also records every step in
/// its journal, and the time between doing and recording is the point `during` (docs/faults.md#points).
///
/// Owner: `LabMachine`, which gives it value semantics through `CopyOnWrite`.
public final class NodeMachine: Cloneable, Equatable, @unchecked Sendable {
  enum Phase: Sendable {
    case serving
    /// The journal is being read; triggers wait.
    case recovering
    /// A stream job is down after a failure.
    case restarting
    /// The `on boot` handler runs; triggers wait.
    case booting

    var admitsWork: Bool { @inline(__always) get { self != .recovering && self != .booting } }
  }

  let deployment: Deployment
  public let id: NodeID
  /// Which of the node's machines it is, from 0.
  let instance: Int
  /// Its settings, which never change.
  @Boxed private(set) var node: Node
  /// How many units it works on at once.
  let capacity: Int
  /// The machine's copy of its durable store, changed together with it.
  @Boxed var database: NodeStore
  /// The rows with `memory`.
  @Boxed(sharing: RowTable.empty) var memory: RowTable
  var incarnation: UInt32 = 0
  var units = UnitTable()
  var inbox: Inbox
  var workers: WorkerPool
  private(set) var nextSerial: UInt32 = 0
  /// Counts ids that must differ from every other: message ids of work without controls.
  var freshIDs: UInt64 = 0
  /// Of a durable node, and of a table's job: the log of its snapshots.
  var journal: LogClient<NodeMachine>?
  var phase = Phase.serving
  /// True while the runs that it recovers belong to an instance that is away.
  public internal(set) var isOwnerAway = false
  @Boxed var job: StreamJob
  /// How often the outbox's head was sent in vain.
  var relayRepeats = 0
  @Boxed(sharing: RunHistory.empty) var history: RunHistory
  @Boxed var signals: SignalBox
  /// Processed, and acknowledged with the next `commit` of their reader.
  var uncommitted: [Unit.Lease] = []
  /// By message id. Its order decides nothing.
  var sendBuffer: [UInt64: BufferedSend] = [:]
  /// Channels that have disconnected this instance (`on_timeout: stop`).
  var closedChannels: [ChannelID] = []
  /// For its `rate`.
  var bucket = TokenBucket()
  /// A bit mask of the node's other instances that have queued requests.
  var peersWithLine: UInt16 = 0
  var guards = CallGuards()
  /// Attempts that have timed out and are still working, each as its unit was then.
  var stragglers: [Unit] = []
  @Boxed(sharing: EngineServer.empty) var server: EngineServer

  public init(_ id: NodeID, instance: Int = 0, in deployment: Deployment, store: NodeStore = NodeStore()) {
    self.id = id
    self.instance = instance
    self.deployment = deployment
    database = store
    job = StreamJob()
    _node = deployment.rows.nodeSettings[id.index]
    inbox = Inbox(of: id, in: deployment)
    signals = SignalBox()
    capacity = deployment.capacity(of: id, instance: instance)
    workers = WorkerPool(size: deployment.graph[id].work == .durable ? deployment.places(of: id) : nil)
  }

  public init(copying other: NodeMachine) {
    deployment = other.deployment
    id = other.id
    instance = other.instance
    capacity = other.capacity
    _node = other._node
    workers = other.workers
    _database = other._database
    incarnation = other.incarnation
    units = UnitTable(copying: other.units)
    inbox = other.inbox
    nextSerial = other.nextSerial
    freshIDs = other.freshIDs
    journal = other.journal
    phase = other.phase
    isOwnerAway = other.isOwnerAway
    _job = other._job
    relayRepeats = other.relayRepeats
    _history = other._history
    _signals = other._signals
    uncommitted = other.uncommitted
    closedChannels = other.closedChannels
    sendBuffer = other.sendBuffer
    bucket = other.bucket
    peersWithLine = other.peersWithLine
    guards = other.guards
    stragglers = other.stragglers
    _server = other._server
    _memory = other._memory
  }

  public static func == (left: NodeMachine, right: NodeMachine) -> Bool {
    left.deployment == right.deployment && left.id == right.id && left.instance == right.instance
      && left.workers == right.workers && left._database == right._database
      && left.incarnation == right.incarnation && left.units.isEqual(to: right.units) && left.inbox == right.inbox
      && left.nextSerial == right.nextSerial && left.freshIDs == right.freshIDs && left.journal == right.journal
      && left.phase == right.phase && left.isOwnerAway == right.isOwnerAway && left._job == right._job
      && left.relayRepeats == right.relayRepeats && left._history == right._history
      && left._signals == right._signals && left.uncommitted == right.uncommitted
      && left.closedChannels == right.closedChannels && left.bucket == right.bucket && left.guards == right.guards
      && left.peersWithLine == right.peersWithLine && left.stragglers == right.stragglers
      && left._server == right._server && left._memory == right._memory && left.sendBuffer == right.sendBuffer
  }

  // Lent, not copied: a graph is large.
  var graph: Graph { @inline(__always) _read { yield deployment.graph } }
  var machineCount: Int { deployment.rows.nodes[id.index].machineCount }
}

extension NodeMachine: LogUser {
  public typealias Host = LabMachine
  public typealias Payload = Record
  public static func wrap(_ message: LogMessage<Record>) -> LabMessage { .node(.log(message)) }
  public static func group(_ records: [Record]) -> Record { .group(records) }

  public static var logRetryTimer: LabTimer { .node(.log) }
}

extension NodeMachine: Fingerprintable {
  /// Takes one step, and reports a change of its occupancy in a measured run.
  @inline(__always)
  func measuring(into out: inout LabOutbox, _ step: (NodeMachine, inout LabOutbox) -> Void) {
    let before = deployment.isMeasured ? occupancy : nil
    step(self, &out)
    if let before, case let now = occupancy, now != before {
      out.report(.occupancy(id, busy: now.busy, waiting: now.waiting))
    }
  }

  public static func restart(from store: NodeStore, previous: NodeMachine) -> NodeMachine {
    let machine = NodeMachine(previous.id, instance: previous.instance, in: previous.deployment, store: store)
    if previous.keepsStateOutsideJournal {
      machine.server = previous.serverAfterCrash
      machine.history.invokedRuns = previous.history.invokedRuns
    }
    return machine
  }

  public static func wiped(_ store: NodeStore) -> NodeStore {
    var wiped = NodeStore()
    wiped.appliedOutside = store.appliedOutside
    // Poison is a property of the trigger, not of the disk.
    (wiped.poisons, wiped.isFixed) = (store.poisons, store.isFixed)
    wiped.dueTicks = store.dueTicks
    wiped.rows = store.rows.withoutOwnRows
    return wiped
  }

  public static func refusal(of message: NodeMessage) -> NodeMessage? {
    switch message {
    case .request(let request): request.refusal
    case .instant(.peer(let notice)): notice.bringsWork ? message : nil
    case .signal(let signal): .reply(Reply(request: signal.id, failure: .refused))
    case .deliver(let delivery):
      .gaveUp(channel: delivery.message.channel, lease: delivery.lease, wasRefused: true)
    case .reply, .put, .stored, .subscribe, .subscribed,
      .acknowledge, .processed, .acknowledged, .leaseOver, .gaveUp, .log, .instant:
      nil
    }
  }

  public static func miss(_ operation: NodeOperation) -> MissedOperation<LabMachine>? {
    switch operation {
    case .tick(let firing) where firing.isDurable:
      MissedOperation(write: .node(.tickDue(firing)), observation: .due(firing))
    case .tick(let firing): MissedOperation(write: nil, observation: .missed(firing))
    case .recover(.begin): MissedOperation(write: nil, observation: .recovery(.began))
    case .trigger, .poison, .loseResult, .storeTwice, .startLate, .signal, .owner, .change, .shutDown, .recover, .log:
      nil
    }
  }

  /// Left out: `incarnation`, `nextSerial` and `freshIDs`, which only name what is still to come, and `instance`, which
  /// its slot tells.
  public func feed(into fingerprinter: inout Fingerprinter) {
    fingerprinter.feed(id)
    fingerprinter.feed(database)
    units.feed(into: &fingerprinter)
    fingerprinter.feed(inbox.arrivals)
    fingerprinter.feed(journal)
    fingerprinter.feed(phase == .recovering)
    fingerprinter.feed(history.runResults)
    fingerprinter.feed(history.invocationResults)
    fingerprinter.feed(signals)
    fingerprinter.feed(job.epoch)
    fingerprinter.feed(job.committing)
    fingerprinter.feed(phase == .restarting || phase == .booting)
    fingerprinter.feed(job.restarts)
    fingerprinter.feed(relayRepeats)
    fingerprinter.feed(job.session)
    if !uncommitted.isEmpty { fingerprinter.feed(uncommitted) }
    for channel in closedChannels { fingerprinter.feed(~channel.fingerprint) }
    if bucket.spent > 0 || peersWithLine != 0 { fingerprinter.feed(bucket.spent << 16 | Int(peersWithLine)) }
    fingerprinter.feed(workers)
    fingerprinter.feed(guards)
    if history.invokedRuns != RowVersions() { fingerprinter.feed(history.invokedRuns) }
    if isOwnerAway { fingerprinter.feed(isOwnerAway) }
    if !stragglers.isEmpty { fingerprinter.feed(stragglers) }
    if _server != EngineServer.empty { fingerprinter.feed(server) }
    if _memory != RowTable.empty { fingerprinter.feed(memory) }
    if !sendBuffer.isEmpty { fingerprinter.feed(bufferedSends.reduce(0) { $0 &+ $1.fingerprint } as UInt64) }
    if job.clock != JobClock() { fingerprinter.feed(job.clock) }
  }
}

// MARK: - Inputs

extension NodeMachine {
  func start(_ incarnation: UInt32, into out: inout LabOutbox) {
    self.incarnation = incarnation
    if let owner = deployment.journalOwner(of: id) {
      journal = deployment.client(of: owner, incarnation: incarnation)
      if incarnation > 0 {
        phase = .recovering
        journal?.readAll(into: &out)
      }
    }
    guard incarnation > 0 else { return }
    if hasWindows { job.clock = checkpointedClock }
    emptyCaches(into: &out)
    if phase == .serving { beginBoot() }
    if hasSharedLocks { tellDatabase(.disconnected, into: &out) }
    if !database.locks.isEmpty {
      unlock(heldBy: instance, into: &out)
      reviewLocks(into: &out)
    }
    // A table's job has to know first how far its snapshots go.
    if !(isStream && phase == .recovering) { subscribe(into: &out) }
    if database.uncommittedOutput > 0 { out.arm(.commitOutput, after: .immediately) }
    relayOutbox(into: &out)
    refireTicks(into: &out)
    runBootHandler(into: &out)
  }

  /// Tells every channel, and the engine, that this node holds nothing of theirs.
  func subscribe(into out: inout LabOutbox) {
    if isStream { return beginSession(into: &out) }
    for channel in graph.channelIDs where deployment.consumers[channel.index].contains(id) {
      out.send(.subscribe(channel: channel, session: 0), to: deployment.broker(of: channel))
    }
    if let engine = deployment.engine {
      out.send(.subscribe(channel: engine, session: 0), to: deployment.broker(of: engine))
    }
  }

  func receive(
    _ message: LabMessage, from sender: MachineID, into out: inout LabOutbox
  ) {
    guard case .node(let message) = message else { misrouted() }
    switch message {
    case .request(let request): take(request, from: sender, into: &out)
    case .deliver(let delivery), .instant(.prefetched(let delivery)): take(delivery, into: &out)
    case .instant(.peer(let notice)): take(notice, from: sender, into: &out)
    case .reply(let reply):
      take(reply, from: sender, into: &out)
      if machineCount > 1, sender == deployment.engine.map(deployment.broker) {
        share(reply, into: &out)
      }
    case .instant(.result(let reply)):
      if !callers(awaiting: reply).serials.isEmpty { take(reply, from: sender, into: &out) }
    case .stored(let message): takeConfirmation(of: message, into: &out)
    case .subscribed(let channel, let session): takeSession(session, at: channel, into: &out)
    case .acknowledged(let channel, let lease): takeAcknowledged(channel, lease, into: &out)
    case .leaseOver(let channel, let lease): takeLeaseOver(channel, lease, into: &out)
    case .log(let message):
      if let outcome = journal?.receive(message, from: sender, into: &out) {
        take(outcome, into: &out)
      } else {
        takeSnapshot(message, into: &out)
      }
    case .signal(let signal): accept(signal, from: .machine(sender), into: &out)
    case .instant(.probe(let channel, let lease, let isDue)):
      let isHeld = holds(Unit.Lease(channel: channel, number: lease))
      out.send(.instant(.liveness(isHeld ? .holding : .gone, lease: lease, isDue: isDue)), to: sender)
    case .instant(.offer): break
    case .instant(.database): wakeBlocked(into: &out)
    case .instant(.disconnect(let channel, _)): stopReading(channel, into: &out)
    case .instant(.overdue(let root)): refireTick(root: root, into: &out)
    case .put, .subscribe, .acknowledge, .processed, .gaveUp, .instant(.liveness), .instant(.agedOut), .instant(.full),
      .instant(.unreceived), .instant(.done), .instant(.closed), .instant(.committed), .instant(.available),
      .instant(.redrive):
      preconditionFailure("\(node.name) is no broker")
    }
  }

  func fire(_ timer: NodeTimer, into out: inout LabOutbox) {
    switch timer {
    case .unit(let serial): endPhase(of: serial, into: &out)
    case .timeout(let serial):
      if let unit = units.handle(of: serial) { failCall(unit, .timedOut, into: &out) }
    case .resend(let serial):
      if let unit = units.handle(of: serial) { resend(unit, into: &out) }
    case .runtime(let serial):
      if let unit = units.handle(of: serial) { kill(unit, into: &out) } else { killStrands(below: serial, into: &out) }
    case .alarm(let run, let strand, let step): soundAlarm(run: run, strand: strand, step, into: &out)
    case .deadline(let run, let execution): passDeadline(of: execution, in: run, into: &out)
    case .within(let run, let execution): endWithin(of: execution, in: run, into: &out)
    case .attempt(let ticket): endWork(ticket, into: &out)
    case .maxWait(let ticket): endWait(of: ticket, into: &out)
    case .refill: refill(into: &out)
    case .breaker(let step): guards[step].circuit = .halfOpen(probe: nil)
    case .tick(let root): refireTick(root: root, into: &out)
    case .memory(let key): forget(key, into: &out)
    case .commit(let channel): commitPositions(in: channel, into: &out)
    case .commitOutput: out.arm(.outputCommitted, after: graph.networkLatency)
    case .outputCommitted: endTransaction(isCommitted: true, into: &out)
    case .transactionTimeout where node.openTransactionLimit != nil: restartJob(into: &out)
    case .transactionTimeout: endTransaction(isCommitted: false, into: &out)
    case .lockLease(let holder): expireLock(of: holder, into: &out)
    case .reviewLocks: reviewLocks(into: &out)
    case .rowAge(let key): expireMemoryRow(key, into: &out)
    case .idleInput: stopWaitingForOlderRecord(into: &out)
    case .flush(let message): flush(message, into: &out)
    case .sendTimeout(let message): removeFromBuffer(message, into: &out)
    case .recordAge: misrouted()
    case .catchUp(let afterCrash):
      if afterCrash { relayOutbox(into: &out) } else { announceAvailability(into: &out) }
      refireTicks(into: &out)
    case .relay:
      relayAgain(into: &out)
    case .subscription:
      askForSession(into: &out)
    case .checkpoint:
      checkpoint(into: &out)
    case .restartJob:
      jobRestarted(into: &out)
    case .log:
      journal?.retry(into: &out)
    }
  }

  func invoke(_ operation: NodeOperation, into out: inout LabOutbox) {
    switch operation {
    case .trigger(let root): begin(root: root, into: &out)
    case .tick(let tick): take(tick, into: &out)
    case .poison(let step, let nth):
      database.poisons.append(Poison(step: step, nth: nth))
      out.commit(.poisons(database.poisons))
    case .loseResult(let step): commit(.lostResults(database.lostResults + [step]), into: &out)
    case .storeTwice, .startLate: preconditionFailure("\(node.name) is no broker")
    case .log: misrouted()
    case .signal(let signal): accept(signal, from: .outside, into: &out)
    case .change(let step): commit(.changedSteps(database.changedSteps + [step]), into: &out)
    case .owner(let isAway): noteOwner(isAway: isAway, into: &out)
    case .shutDown: shutDown(into: &out)
    case .recover(let operation): perform(operation, into: &out)
    }
  }

  /// The unit's timer fired: what it waited for is over.
  @inline(never)
  func endPhase(of serial: UInt32, into out: inout LabOutbox) {
    guard let unit = units.handle(of: serial) else { return }
    switch units[unit].phase {
    case .arrived: recordStart(unit, into: &out)
    case .latency:
      releaseWorker(into: &out)
      advance(unit, into: &out)
    case .ready: performInstruction(unit, into: &out)
    case .computing:
      releaseWorker(into: &out)
      completeStep(unit, into: &out)
    case .backingOff: performAgain(unit, into: &out)
    case .performed: report(unit, into: &out)
    case .attempt(let stage): end(stage, unit, into: &out)
    case .finished: conclude(unit, into: &out)
    case .waiting: wake(unit, into: &out)
    case .scanning: visitNext(unit, into: &out)
    case .acknowledging, .trying, .journaling, .choosing, .calling, .joining, .storing, .reading, .replying, .lost,
      .suspended, .unclaimed, .blocked:
      preconditionFailure("a unit in this phase has no timer of its own")
    }
  }

  /// Units that are part of another one.
  public var strandCount: Int { units.strandCount }

  func takeSerial() -> UInt32 {
    defer { nextSerial &+= 1 }
    return nextSerial
  }

  /// Of the units that wait for a request or message: what it leads to for one of them may end the others.
  func serials(awaiting id: UInt64, in isFitting: (Unit.Phase) -> Bool) -> SmallList<UInt32> {
    var serials: SmallList<UInt32> = []
    units.visit(awaiting: id) { if isFitting(units[$0].phase) { serials.append(units[$0].serial) } }
    return serials
  }

  /// Differs for every instance of the node and every restart.
  var life: UInt64 { UInt64(instance) << 32 | UInt64(incarnation) }

  /// An id that no other message of this node in any of its lives has.
  func freshID() -> UInt64 {
    freshIDs += 1
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(id)
    fingerprinter.feed(life)
    fingerprinter.feed(freshIDs)
    return fingerprinter.value
  }

  /// Lets a phase end at once, in an action of its own.
  @inline(__always)
  func endPhaseNext(_ unit: UnitHandle, into out: inout LabOutbox) { out.armAtOnce(.node(.unit(units[unit].serial))) }
}
