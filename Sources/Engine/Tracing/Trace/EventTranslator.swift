import ClusterModel
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation

/// Translates machine events into trace events that use the design's names. Nil means that the event is not traced.
struct EventTranslator: Sendable {
  private typealias Lane = TraceEvent.Lane

  private let deployment: Deployment
  private var applications: EffectCounter
  /// The ids of the records already traced, because a broker that replays its log reports its records again.
  private var records: Set<UInt64> = []
  private var uncommitted: Set<UInt64> = []
  private var acknowledged: Set<StoredTrigger> = []
  private var rows: RowTranslator
  /// The handlers on whose reply some call branches.
  private let branchedOn: [HandlerID]
  private var servers: ServerEvents?
  private var polls = EnginePolls()
  /// A replica that has just restarted. It announces its log anew, beginning with a truncation that deletes nothing.
  private var restarting: MachineID?
  var graph: Graph { deployment.graph }

  init(_ deployment: Deployment) {
    self.deployment = deployment
    rows = RowTranslator(deployment)
    branchedOn = deployment.graph.steps.filter { !$0.verb.arms.isEmpty }.compactMap(\.verb.callee)
    servers = ServerEvents(deployment.graph)
    applications = EffectCounter(graph: deployment.graph, same: deployment.sharedFields)
  }

  // MARK: Machines and the network

  private func event(for observation: LoadObservation, at lane: TraceEvent.Lane) -> TraceEvent? {
    func event(_ verb: TraceEvent.Verb, _ step: StepID? = nil, root: UInt64? = nil) -> TraceEvent {
      var event = TraceEvent(lane, verb, step.map { name($0) }, for: root.map(graph.label(ofRoot:)))
      (event.site, event.root) = (step, root)
      return event
    }
    return switch observation {
    case .shed(let unit): event(.shed, root: unit.root)
    case .overflowed(_, let root): event(.shed, root: root)
    case .breakerOpened(let step): event(.breakerOpened, step)
    case .breakerClosed(let step): event(.breakerClosed, step)
    case .shortCircuited(let step): event(.shortCircuited, step)
    case .cacheHit(let step, let root): event(.cacheHit, step, root: root)
    case .occupancy, .joinedLine, .leftLine, .servedInVain, .backlog, .recordsQueued, .handedOut: nil
    }
  }

  /// The trace event for an action that arms a fault in advance, such as a poisoned step; nil for other actions.
  func event(for action: Action<LabMachine>) -> TraceEvent? {
    guard case .invoke(let machine, let operation) = action else { return nil }
    return switch operation {
    case .poison(let step, _): TraceEvent(lane(machine), .poisoned, name(step))
    case .storeTwice(let nth): TraceEvent(lane(machine), .storingTwice, detail: number(nth))
    case .change(let step): TraceEvent(lane(machine), .codeChanged, name(step))
    case .trigger, .tick, .loseResult, .signal, .startLate, .owner, .recover, .shutDown, .log: nil
    }
  }

  func event(for interference: Interference<LabMachine>) -> TraceEvent {
    switch interference.kind {
    case .delayed(let envelope, let delay):
      TraceEvent(.network, .delayed, .message(message(envelope)), detail: .duration(delay))
    case .held(let envelope): TraceEvent(.network, .heldBack, .message(message(envelope)))
    case .slowed(let machine, .zero): TraceEvent(lane(machine), .spedUp)
    case .slowed(let machine, let delay): TraceEvent(lane(machine), .slowed, detail: .duration(delay))
    case .clockJumped(let machine, let jump):
      TraceEvent(lane(machine), jump > .zero ? .clockAhead : .clockBack, detail: .duration(max(jump, .zero - jump)))
    case .heldWork(let machine, let point): event(.held, at: point, on: machine)
    case .releasedWork(let machine, let point): event(.released, at: point, on: machine)
    }
  }

  /// - Parameter point: the observation at which a `hold` fault delays the work; nil if it is delayed on arrival.
  private func event(_ verb: TraceEvent.Verb, at point: WorkObservation?, on machine: MachineID) -> TraceEvent {
    var event = TraceEvent(lane(machine), verb, point?.step.map(name), for: point?.root.map(label))
    (event.site, event.root) = (point?.step, point?.root)
    return event
  }

  mutating func event(for event: Event<LabMachine>) -> TraceEvent? {
    var traced = translate(event)
    servers?.attribute(&traced, of: event, in: deployment)
    return traced
  }

  /// What a crash or a job's rollback does to the rows of its machine. Empty for other events.
  mutating func rowLosses(after event: Event<LabMachine>) -> [TraceEvent] {
    if case .crashed(let machine, _, _) = event { return rows.losses(on: machine) }
    if case .observed(let machine, .work(.rewound)) = event { return rows.losses(on: machine) }
    return []
  }

  private mutating func translate(_ event: Event<LabMachine>) -> TraceEvent? {
    if case .restarted(let machine) = event { restarting = machine }
    if case .delivered = event { restarting = nil }
    if case .fired = event { restarting = nil }
    switch event {
    case .observed(let machine, .work(let observation)):
      if case .delivered(let record, _) = observation { acknowledged.remove(record) }
      if deployment.engine != nil, polls.absorbs(observation, in: deployment.graph) { return nil }
      var event = self.event(for: observation, on: machine, at: lane(machine))
      event?.site = observation.step
      event?.root = observation.root
      if event?.detail == .failure(.conflict), let storage = observation.step.flatMap(graph.rowStorage) {
        event?.isRowInNode = storage != .database
      }
      if event?.verb == .failed, let step = observation.step, let transaction = graph.transaction(around: step) {
        let earlier = graph.blocks(around: step).flatMap(\.steps).filter {
          $0 < step && graph.transaction(around: $0) == transaction
        }
        event?.rollsBack = true
        event?.rolledBackResets = earlier.compactMap { graph[$0].row }.compactMap { access in
          access.declared.map { graph.rows[$0] }.flatMap { access.change == .set($0.initial) ? graph[$0.name] : nil }
        }
      }
      return event
    case .observed(let machine, .load(let observation)): return self.event(for: observation, at: lane(machine))
    case .observed(let machine, .log(.becameLeader(let epoch))):
      let runs = deployment.placement(at: machine)?.runs.rawValue
      return TraceEvent(lane(machine), .becameLeader, runs.map { .name($0) }, detail: .number(epoch))
    case .observed(let machine, .log(.truncated(let index))) where machine != restarting:
      return TraceEvent(lane(machine), .truncated, detail: .number(index))
    case .crashed(let machine, .wipeDisk, _): return TraceEvent(lane(machine), .wiped)
    case .crashed(let machine, let fate, let lost):
      return TraceEvent(lane(machine), .crashed, detail: number(fate == .losePending ? lost : 0))
    case .restarted(let machine): return TraceEvent(lane(machine), .restarted)
    case .paused(let machine): return TraceEvent(lane(machine), .paused)
    case .resumed(let machine): return TraceEvent(lane(machine), .resumed)
    case .refusing(let machine): return TraceEvent(lane(machine), .refusing)
    case .accepting(let machine): return TraceEvent(lane(machine), .accepting)
    case .severed(let from, let to): return TraceEvent(.network, .severed, link(from, to))
    case .healed(let from, let to): return TraceEvent(.network, .healed, link(from, to))
    case .lost(let envelope, .dropped): return loss(of: envelope, .dropped)
    case .lost(let envelope, .linkSevered): return loss(of: envelope, .lost)
    case .lost(let envelope, .receiverCrashed): return loss(of: envelope, .undeliverable)
    case .delivered(let envelope):
      guard case .node(.gaveUp(let channel, _, wasRefused: true)) = envelope.message,
        deployment.instance(at: envelope.from) != nil
      else { return nil }
      return TraceEvent(lane(envelope.from), .declined, .name(graph[channel].name))
    case .observed(_, .log), .sent, .refused, .armed, .disarmed, .fired, .choiceOpened, .chosen,
      .choiceAbandoned, .writeStarted, .writeCompleted, .writeAbandoned:
      return nil
    }
  }

  /// The trace event for a lost message that carries work; nil for heartbeats and other control messages.
  private func loss(of envelope: Envelope<LabMachine>, _ verb: TraceEvent.Verb) -> TraceEvent? {
    switch envelope.message.kind {
    case .request, .reply, .record, .stored, .delivery, .ack, .signal, .processed:
      TraceEvent(.network, verb, .message(message(envelope)))
    case .acked, .revoked, .subscribe, .subscribed, .nack, .log: nil
    }
  }

  func message(_ envelope: Envelope<LabMachine>) -> TraceEvent.Message {
    let kind: MessageKind? = if case .node(let message) = envelope.message { message.kind } else { nil }
    let signal: String? = if case .node(.signal(let signal)) = envelope.message { graph[signal.name] } else { nil }
    return TraceEvent.Message(
      kind: kind, signal: signal, from: deployment.name(of: envelope.from), to: deployment.name(of: envelope.to))
  }

  // MARK: Work

  private mutating func event(for observation: WorkObservation, on machine: MachineID, at lane: Lane) -> TraceEvent? {
    switch observation {
    case .performed(let unit, let step): stop(at: step, of: unit, at: lane)
    case .began(_, let step) where graph[step].verb.isUnconfirmed:
      TraceEvent(lane, .sentUnconfirmed, graph[step].verb.output.map { .name(graph[$0].name) })
    case .began, .ended, .finished, .checkpointStored: nil
    case .row(let access): rows.event(for: access, on: machine)
    case .rowUpdated(let update): rows.event(for: update, on: machine)
    case .lock(let unit, let change): event(for: change, of: unit, at: lane)
    case .suspended(_, let step): TraceEvent(lane, .suspended, name(step))
    case .outputAborted: TraceEvent(lane, .outputAborted)
    case .started(_, let root): TraceEvent(lane, .started, for: label(root))
    case .arrived(let unit, _) where unit.trigger == unit.root || deployment.isTableJob(unit.node): nil
    case .arrived(let unit, let attempt): arrival(of: unit, attempt: attempt, at: lane)
    // Omit the checkpoint of a job that fills a table: the rows that it adds are already traced as effects.
    case .checkpointed(let unit, _) where deployment.isTableJob(unit.node): nil
    case .checkpointed(let unit, _): TraceEvent(lane, .checkpointed, for: label(unit.root))
    case .rewound: TraceEvent(lane, .rewound)
    case .read(_, _, let table, let snapshot):
      TraceEvent(lane, .readTable, .name(graph[table].name), detail: .number(snapshot))
    case .accepted: TraceEvent(lane, .journaled)
    case .attached: TraceEvent(lane, .attached)
    case .replayed(let unit, let step):
      TraceEvent(lane, graph[unit.node].work == .durable ? .replayed : .skipped, name(step))
    case .chose(_, let step, let option, let turn): choice(option, of: step, turn: turn, at: lane)
    case .control(_, let step, let control): event(for: control, of: step, at: lane)
    case .secondStart(let unit, let openRoot): secondStart(of: unit, during: openRoot, at: lane)
    case .failed(_, let step, let reason): TraceEvent(lane, .failed, step.map(name), detail: .failure(reason))
    case .strandFailed(_, let step, let reason): TraceEvent(lane, .branchFailed, name(step), detail: .failure(reason))
    case .aborted: TraceEvent(lane, .aborted)
    case .retrying(_, let step, let attempt): TraceEvent(lane, .retrying, name(step), detail: number(attempt))
    case .compensating: TraceEvent(lane, .compensating)
    case .effect(let effect): event(for: effect, at: lane)
    case .deduplicated(let unit, let step): TraceEvent(lane, .deduplicated, name(step), for: item(of: unit))
    case .outdated(_, let step): TraceEvent(lane, .outdated, name(step))
    case .called(_, let step, _, let attempt): TraceEvent(lane, .called, name(step), detail: number(attempt))
    case .answered(_, let step, _): TraceEvent(lane, .receivedReply, name(step))
    case .callFailed(_, let step, _, let reason): TraceEvent(lane, .gaveUp, name(step), detail: .failure(reason))
    case .replied(let unit, nil):
      TraceEvent(lane, .replied, detail: branchedOn.contains(unit.handler) ? .namedAnswer : nil)
    case .replied(_, let reason?): TraceEvent(lane, .repliedError, detail: .failure(reason))
    case .replyIgnored: TraceEvent(lane, .ignoredReply)
    case .waiting(_, let step): wait(step, .waiting, at: lane)
    case .timedOut(_, let step):
      wait(step, .timedOut, at: lane) ?? TraceEvent(lane, .gaveUp, name(step), detail: .failure(.timedOut))
    case .signalTaken(_, let step, _): signalTaken(at: step, on: lane)
    case .signalled(let signal): TraceEvent(lane, .receivedSignal, .name(graph[signal.name]), for: label(signal.root))
    case .due(let timer): TraceEvent(lane, verb(for: timer), for: label(timer.root))
    case .missed(let timer): TraceEvent(lane, .timerMissed, for: label(timer.root))
    case .stored(let record):
      record.consumer != nil && records.insert(record.message).inserted ? event(.storedInvocation, record) : nil
    case .delivered(let record, let attempt): event(.delivered, record, detail: number(attempt))
    case .leaseExpired(let record): event(.leaseExpired, record)
    case .acknowledged(let record) where !acknowledged.insert(record).inserted: nil
    case .acknowledged(let record):
      record.consumer.map {
        TraceEvent(self.lane($0), .acknowledged, .name(graph[record.channel].name), for: label(record.root))
      }
    case .storedAgain(let record): event(.storedAgain, record)
    case .passedOver(let record): event(.passedOver, record)
    case .parked(let record): event(.parked, record)
    case .dropped(let record): event(.discarded, record, detail: overflowLimit(of: record.channel))
    case .expired(let record): event(.expired, record)
    case .recovery(let step): event(for: step, at: lane)
    case .client(let action): event(for: action, at: lane)
    }
  }

  private mutating func event(for action: ClientEvent, at lane: Lane) -> TraceEvent? {
    let channel = action.record.map { TraceEvent.Subject.name(graph[$0.channel].name) }
    return switch action {
    case .skipped: TraceEvent(lane, .skippedRecord, channel, for: label(action.root))
    case .skippedUnprocessed: TraceEvent(lane, .skippedUnprocessed, channel, for: label(action.root))
    case .requeued(let record): event(.requeued, record)
    case .storedUncommitted(let record):
      uncommitted.insert(record.message).inserted ? event(.storedUncommitted, record) : nil
    case .abandoned: TraceEvent(lane, .abandoned, for: label(action.root))
    }
  }

  private func verb(for timer: TimerFiring) -> TraceEvent.Verb {
    let isBoot = !graph[timer.handler].isFiredByTimer || RootNumber(timer.root).ordinal > RootNumber.mostFirings
    return isBoot ? .booted : timer.isDurable ? .durableTimerFired : .timerFired
  }

  private func event(for step: RecoveryEvent, at lane: TraceEvent.Lane) -> TraceEvent {
    switch step {
    case .began: TraceEvent(.recovery, .recoveryBegan)
    case .fixed: TraceEvent(lane, .fixed)
    case .redriven(let record): event(.redriven, record)
    case .resumed(let unit, let step): TraceEvent(lane, .resumedRun, name(step), for: label(unit.root))
    case .rerun(let unit): TraceEvent(lane, .rerun, for: label(unit.root))
    }
  }

  private func event(_ verb: TraceEvent.Verb, _ record: StoredTrigger, detail: TraceEvent.Detail? = nil) -> TraceEvent {
    let lane = TraceEvent.Lane(actor: graph[record.channel].name, place: deployment.place(of: .channel(record.channel)))
    return TraceEvent(
      lane, verb, record.consumer.map { .name(graph[$0].name) }, for: label(record.root), detail: detail)
  }

  private func arrival(of unit: WorkUnit, attempt: Int, at lane: Lane) -> TraceEvent {
    TraceEvent(lane, .began, graph[unit.handler].name.map { .name($0) }, for: label(unit.root), detail: number(attempt))
  }

  private func stop(at step: StepID, of unit: WorkUnit, at lane: TraceEvent.Lane) -> TraceEvent? {
    guard case .stop(let reason) = graph[step].verb else { return nil }
    return TraceEvent(lane, .stopped, .name(graph[reason]), for: label(unit.root))
  }

  private func event(for change: LockChange, of unit: WorkUnit, at lane: TraceEvent.Lane) -> TraceEvent {
    let verb: TraceEvent.Verb =
      switch change {
      case .taken: .locked
      case .released: .unlocked
      case .expired: .lockExpired
      }
    return TraceEvent(
      lane, verb, .name(deployment.label(ofLockIn: unit.node, for: unit.lineage)), for: label(unit.root))
  }

  private func overflowLimit(of channel: ChannelID) -> TraceEvent.Detail? {
    graph[channel].overflow == .dropOldest ? graph[channel].maxWaiting.map { .number(UInt64($0)) } : nil
  }

  private mutating func event(for effect: AppliedEffect, at lane: TraceEvent.Lane) -> TraceEvent? {
    if let record = effect.record, !records.insert(record).inserted { return nil }
    let count = applications.count(effect)
    let key = graph.label(ofKey: effect.key) + (effect.strand.numbers ?? []).map { "/\($0)" }.joined()
    var event = TraceEvent(lane, .did, .name(graph[effect.name]), for: key)
    event.item = item(of: effect.unit)
    event.eventName = graph[effect.step].verb.event.map { graph[$0] }
    if effect.isCompensation { event.detail = .compensation }
    if count > 1 { event.detail = .repeated(count, isKeyForgotten: effect.isForgotten) }
    if case .write = graph[effect.step].verb { event.verb = .wrote }
    rows.addRow(of: effect, to: &event)
    // Show a sent record under the sending node, although it is the channel's broker that reports the effect.
    if case .send = graph[effect.step].verb { (event.lane, event.verb) = (self.lane(effect.unit.node), .sent) }
    if case .publish = graph[effect.step].verb { (event.lane, event.verb) = (self.lane(effect.unit.node), .published) }
    return event
  }

  // MARK: Names

  private func lane(_ machine: MachineID) -> TraceEvent.Lane { deployment.lane(of: machine) }
  private func lane(_ node: NodeID) -> TraceEvent.Lane {
    TraceEvent.Lane(actor: graph[node].name, place: deployment.owner(of: deployment.machine(of: node)))
  }

  private func item(of unit: WorkUnit) -> String? {
    graph.innermostField(in: unit.items).map { label($0.name, unit.lineage) }
  }

  private func label(_ root: UInt64) -> String { graph.label(ofRoot: root) }
  private func label(_ field: NameID?, _ lineage: Lineage) -> String {
    graph.label(ofKey: deployment.value(of: field, for: lineage).packed)
  }

  func name(_ step: StepID) -> TraceEvent.Subject {
    let label = graph[step].label
    guard graph[step].verb.isBlock else { return .name(label) }
    return .name(label == "do" ? "the block" : "the block \(label)")
  }

  private func number(_ count: Int) -> TraceEvent.Detail { .number(UInt64(clamping: count)) }

  private func link(_ from: MachineID, _ to: MachineID) -> TraceEvent.Subject {
    .link(from: deployment.name(of: from), to: deployment.name(of: to))
  }
}
