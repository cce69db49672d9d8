import Primitives
import ProgressGraph

/// Which anomalies one fault can show in a design, by the tables of failures.
///
/// It must never miss one that a run shows, and may name one that none does: `Scripts/check-library` compares it with
/// the fault search over the whole library and tells how often each code came true.
struct Forecast {
  @Boxed private var wiring: Wiring
  private var graph: Graph { wiring.graph }
  private var index: GraphIndex { wiring.index }
  @Boxed private var triggers: TriggerPaths
  private let redrive: RedriveHorizon
  private let consumptions: [Consumption]
  /// Indexed by handler: what it does in one stroke, counted; a transaction is one.
  let commits: [Int]
  /// Indexed by handler: a message can come in twice as two, so that no inbox recognises the second.
  private var isAskedAnew: [Bool] = []
  /// Indexed by handler: it changes something when its caller has been answered and will not ask again.
  private let actsAfterReply: [Bool]
  /// A record can come back to whoever sent it: the work feeds itself.
  private let hasEventLoop: Bool
  /// The handlers that one trigger can reach in two ways, or more than once in one way.
  private var startedTwice: [HandlerID] = []

  init(_ wiring: Wiring, _ triggers: TriggerPaths, _ cycles: Cycles, _ redrive: RedriveHorizon) {
    self.wiring = wiring
    self.triggers = triggers
    self.redrive = redrive
    consumptions = wiring.index.consumptions()
    hasEventLoop = !cycles.events.isEmpty
    let graph = wiring.graph
    let strokes = graph.handlerIDs.map { wiring.index.steps(of: $0).filter(graph.isStroke).map { wiring.index[$0] } }
    commits = strokes.map { $0.count { $0.role == .forward } }
    actsAfterReply = strokes.map { $0.contains(where: \.isAfterReply) }
    isAskedAnew = askedAnew()
    startedTwice = handlersStartedTwice()
  }

  /// The codes in the order in which they are printed.
  var codes: [AnomalyCode] {
    AnomalyCode.allCases.filter { code in
      switch code {
      case .diverge:
        graph.stepIDs.contains { canDecideTwice($0) } || canContend && !graph.expectations.exclusive.isEmpty
      case .dup:
        graph.stepIDs.contains { graph.effectName(of: $0) != nil && (canRepeat($0) || canBeForgotten($0)) }
          || sharesAnEffect || repeatsOnSecondPath || !graph.expectations.oncePerValue.isEmpty || !graph.rows.isEmpty
      case .lost: canLose || canSkipGoal
      case .ooo: graph.usualLoad != .single || hasEventLoop || !startedTwice.isEmpty
      case .orphan: canOrphan || wiring.calls.contains(where: isNotRepeated)
      // It takes a load, and the forecast is about single faults.
      case .overload: false
      case .parked: canPark
      case .partial: graph.handlerIDs.contains { canStopHalfWay($0) || canSkipRest($0) }
      case .saga:
        graph.expectations.allOrNone.contains(where: isInSeveralHandlers)
          || graph.stepIDs.contains { canAbort(at: $0) } || canSkip && !graph.expectations.allOrNone.isEmpty
      case .stale: graph.steps.contains { $0.verb.boundsAge } || graph.handlerIDs.contains(where: canOverwrite)
      case .state: !graph.expectations.implies.isEmpty || graph.rows.contains { $0.range != nil }
      case .stuck: canStick || graph.nodes.contains(where: canKeepLock) || !graph.expectations.ends.isEmpty
      }
    }
  }

  private func isInSeveralHandlers(_ effects: [NameID]) -> Bool {
    let steps = graph.steps(withEffects: effects)
    return steps.contains { graph[$0].handler != graph[steps[0]].handler }
  }

  // MARK: DUP, DIVERGE

  /// True when a second run of its handler does this again and nobody recognises it.
  func canRepeat(_ id: StepID) -> Bool {
    let handler = graph[id].handler
    let node = graph[graph[handler].node]
    guard triggers.isReached[handler.index] else { return false }
    // To somebody who takes no keys each request is a new one, whoever sends it.
    if case .call(let call) = graph[id].verb, graph[call.target].kind == .external, !graph[call.target].acceptsKeys {
      return true
    }
    guard node.kind != .client, hasMessage(handler) || graph.isOutsideJournal(id) else { return false }
    // It is the callee's memory that keeps a call from happening twice.
    if redrive.outlastsMemory(of: graph[id].verb.callee ?? handler) { return true }
    if node.state == .kept, case .write(_, _, nil) = graph[id].verb { return true }
    if let key = graph[id].verb.identity { return graph.isFresh(key) }
    if graph.isOutsideJournal(id) { return true }
    if isInInbox(id) { return isAskedAnew[handler.index] }
    switch node.work {
    case .idempotent: return isAskedAnew[handler.index]
    case .transactional: return graph[id].verb.isOutside || isAskedAnew[handler.index] || graph.isLeftBehind(id)
    case .none, .durable: return true
    }
  }

  /// Two handlers, or two branches of a row, do one effect under different keys, so that neither recognises the other.
  private var sharesAnEffect: Bool {
    var first: [NameID: Step] = [:]
    var (handlersDiffer, keysDiffer) = (Set<NameID>(), Set<NameID>())
    for (id, step) in zip(graph.stepIDs, graph.steps) where triggers.isReached[step.handler.index] {
      guard let name = step.effect else { continue }
      let known = first[name] ?? step
      first[name] = known
      if known.handler != step.handler || index[id].isSkippable { handlersDiffer.insert(name) }
      if known.verb.identity != step.verb.identity { keysDiffer.insert(name) }
    }
    return !handlersDiffer.isDisjoint(with: keysDiffer)
  }

  /// An outage or a delay can outlast any window, however long the design plans to ask again.
  private func canBeForgotten(_ id: StepID) -> Bool {
    let receiver = graph[id].verb.callee ?? graph[id].handler
    return graph[graph[receiver].node].dedupWindow != nil && triggers.isReached[receiver.index] && hasMessage(receiver)
  }

  private func isInInbox(_ id: StepID) -> Bool {
    guard let group = graph.group(of: id), case .transaction(_, let dedup) = graph[group].verb else { return false }
    return dedup && !graph[id].verb.isOutside
  }

  /// Handlers that only the load starts run once for each trigger, whatever happens. A durable node resumes them.
  private func hasMessage(_ handler: HandlerID) -> Bool {
    let node = graph[graph[handler].node]
    return graph[handler].triggers.contains { trigger in
      switch trigger {
      case .rpc, .channel, .every, .boot, .scan: true
      case .cron: node.instances > 1 || node.work == .durable
      case .start: node.work == .durable
      }
    }
  }

  /// Spreads from wherever the same work gets another identity: a sender without control, a channel that does not
  /// recognise a repeated send, an engine that forgets a start, and dead letters, which may be half done.
  private func askedAnew() -> [Bool] {
    func passesOn(_ id: StepID) -> Bool { graph[id].verb.identity == nil && hasMessage(graph[id].handler) }
    let steps = graph.stepIDs.filter { id in
      let isUncontrolled = graph[graph[graph[id].handler].node].work == .none && !isInInbox(id)
      return passesOn(id) && isUncontrolled || graph.canStoreTwice(id) || graph.isOutsideJournal(id)
    }
    let runs = graph.handlerIDs.filter { id in
      let node = graph[graph[id].node]
      return node.work == .durable && (node.startMemory != .forever || node.acknowledgement == .end)
    }
    let parked = graph.channelIDs.flatMap(index.deadLetters(of:))
    let origins = steps.compactMap(index.vertex(after:)) + runs.map(\.index) + parked.map(index.vertex(of:))
    let reached = Set(index.flow(through: passesOn).reached(from: origins))
    return graph.handlers.indices.map(reached.contains)
  }

  private func canDecideTwice(_ id: StepID) -> Bool {
    guard case .choose(let choose) = graph[id].verb, hasMessage(graph[id].handler) else { return false }
    let isRecorded = choose.isRecorded ?? (graph[graph[graph[id].handler].node].work == .durable)
    let decidesAnew = !isRecorded || graph.isOutsideJournal(id) || isAskedAnew[graph[id].handler.index]
    return decidesAnew && choose.branches.count { !$0.steps.isEmpty } > 1
  }

  private func handlersStartedTwice() -> [HandlerID] {
    var starts = Array(repeating: 0, count: graph.handlers.count)
    for id in graph.stepIDs {
      for receiver in index.receivers(of: id) { starts[receiver.index] += graph.mostExecutions(of: id) > 1 ? 2 : 1 }
    }
    return graph.handlerIDs.filter { starts[$0.index] > 1 }
  }

  /// Each way to a handler has its own request id, so only a key recognises the second.
  private var repeatsOnSecondPath: Bool {
    func isUnkeyed(_ id: StepID) -> Bool { graph[id].verb.identity == nil }
    let reached = Set(index.flow(through: isUnkeyed).reached(from: startedTwice.map(\.index)))
    return graph.stepIDs.contains {
      reached.contains(graph[$0].handler.index) && graph.effectName(of: $0) != nil && isUnkeyed($0)
    }
  }

  // MARK: LOST, STUCK, PARKED

  private var canLose: Bool {
    // Whoever asks once loses the work with the message; whoever asks again outlasts a single fault.
    if graph.workflow.mustComplete,
      wiring.calls.contains(where: {
        isCore($0.callee) && givesUpSoon($0) && (isUnprotected($0.callee) || isUnprotected($0.caller))
      })
    {
      return true
    }
    if wiring.calls.contains(where: isSentAway) || graph.stepIDs.contains(where: waitsInMemory) { return true }
    if consumptions.contains(where: canLoseRecord) || graph.nodes.contains(where: \.canLoseOutput) { return true }
    if graph.stepIDs.contains(where: canExhaustRun) || graph.steps.contains(where: \.verb.isUnconfirmed) { return true }
    return graph.handlerIDs.contains { handler in
      let node = graph[graph[handler].node]
      guard triggers.isReached[handler.index], node.kind != .client else { return false }
      if actsAfterReply[handler.index], node.work != .durable { return true }
      return graph[handler].triggers.contains { trigger in
        switch trigger {
        case .channel: node.acknowledgement.isEarly
        case .cron: true
        case .rpc, .every, .start, .boot, .scan: false
        }
      }
    }
  }

  /// At once after some kind of error, or after waits that do not grow.
  private func givesUpSoon(_ call: WiredCall) -> Bool {
    let policy = graph.policy(of: call.step)
    return call.attempts == 1 || policy.byKind != nil || policy.maxBackoff != nil || policy.factor < 2
  }

  private func canLoseRecord(_ consumption: Consumption) -> Bool {
    let (channel, reader) = (consumption.channel, consumption.reader)
    if consumption.limit?.then == .drop || reader.deadLetters.map(index.discardsEverything) == true { return true }
    if channel.log?.syncInterval != nil { return true }
    if reader.start == .latest || canExpire(in: channel, reader) { return true }
    // What nobody can finish is deleted before the run is judged, which is after all that the file puts off.
    let lastWait = reader.backoff?.wait(afterRetries: 1_000) ?? .zero
    let end = graph.horizon + (consumption.deliverySpan ?? lastWait) + (channel.hold.finite ?? .zero) * 2
    return [channel.retention, reader.deadLetters.flatMap { graph[$0].retention }].contains {
      $0.map { $0 <= end } ?? false
    }
  }

  /// An outage can outlast the retention of the channel, or of its dead-letter queue.
  private func canExpire(in channel: Channel, _ reader: Reader) -> Bool {
    [channel.retention, reader.deadLetters.flatMap { graph[$0].retention }].contains {
      $0.map { $0 < Channel.longRetention } ?? false
    }
  }

  /// A journalled run can use up its attempts at this step, and fail.
  private func canExhaustRun(at id: StepID) -> Bool {
    let handler = graph[id].handler
    return graph[graph[handler].node].work == .durable && triggers.isReached[handler.index] && graph.canGiveUp(at: id)
  }

  private func isCore(_ handler: HandlerID) -> Bool { index.isCore(graph[handler].node) }

  private func isUnprotected(_ handler: HandlerID) -> Bool {
    triggers.isReached[handler.index] && triggers.roots[handler.index] == nil
  }

  /// By somebody who does not look back.
  private func isSentAway(_ call: WiredCall) -> Bool {
    !call.isStored && (!call.isAwaited || call.isAfterReply) && triggers.isReached[call.caller.index]
  }

  private func waitsInMemory(_ id: StepID) -> Bool {
    guard case .wait = graph[id].verb else { return false }
    let node = graph[graph[graph[id].handler].node]
    return node.work != .durable && node.kind != .client
  }

  private var canPark: Bool {
    consumptions.contains { $0.limit?.then == .park } || graph.channels.contains(where: \.parksExpired)
      || graph.stepIDs.contains { graph.policy(of: $0).exhausted == .pause && graph.canExhaustAttempts(at: $0) }
  }

  private var canStick: Bool {
    // An engine keeps what it was told, and goes on for ever.
    if hasEventLoop || graph.nodes.contains(where: { $0.work == .durable }) { return true }
    if wiring.calls.contains(where: \.isStored) || graph.handlers.contains(where: \.isFiredByTimer) { return true }
    if graph.channels.contains(where: { $0.kind == .table }) { return true }
    if graph.steps.contains(where: \.verb.waitsWithoutTimeout) { return true }
    let retries = ErrorKind.allCases.flatMap { kind in graph.stepIDs.map { graph.retry(of: $0, after: kind) } }
    if retries.contains(.forever) { return true }
    return consumptions.contains { consumption in
      let channel = consumption.channel
      // The run is judged before a lease that outlasts the horizon can bring its record back.
      if channel.onTimeout == .stop || channel.lease > graph.horizon { return true }
      guard consumption.node.acknowledgement != .before else { return false }
      // A short horizon ends while a consumer works off the deliveries that piled up in a long pause.
      if graph.horizon < .hours(1) { return true }
      // A delivery that ends with its hold is no reported failure.
      return consumption.retriesFailuresForever || channel.counts == .failures || channel.lease == .forever
    }
  }

  // MARK: PARTIAL, ORPHAN, SAGA

  private func canStopHalfWay(_ handler: HandlerID) -> Bool {
    let node = graph[graph[handler].node]
    guard node.kind != .client, triggers.isReached[handler.index] else { return false }
    guard commits[handler.index] > 1 else {
      // One effect is half of the work where a call is still owed when the record is gone.
      let calls = graph[handler].steps.contains { graph[$0].verb.callee != nil }
      return commits[handler.index] == 1 && calls
        && graph[handler].channels.contains { channel in
          let reader = graph.reader(handler, of: channel)
          return node.acknowledgement.isEarly || reader.limit(at: node)?.then == .drop || graph[channel].keepsAge
            || canExpire(in: graph[channel], reader)
        }
    }
    return node.kind != .stream || node.guarantee != .exactlyOnce || node.canLoseOutput || node.state == .kept
      || graph[handler].channels.contains { graph.reader(handler, of: $0).limit(at: node)?.then == .drop }
  }

  /// The caller gives up and something has happened: an outage of the way back outlasts any number of attempts. Who is
  /// asked again itself asks again, and has its answer then, unless its own record is dropped.
  private var canOrphan: Bool {
    if graph.steps.contains(where: \.verb.dropsEarlySignals) { return true }
    let drops = consumptions.contains { $0.limit?.then == .drop || canExpire(in: $0.channel, $0.reader) }
    return wiring.calls.contains { call in
      call.isSynchronous ? drops || isUnprotected(call.caller) : call.isAwaited && canExhaustRun(at: call.step)
    }
  }

  /// A journalled run that gives up leaves what it has done, unless it undoes all of it.
  private func canAbort(at id: StepID) -> Bool {
    let handler = graph[id].handler
    guard graph[graph[handler].node].work == .durable, triggers.isReached[handler.index] else { return false }
    if case .fail = graph[id].verb { return true }
    return graph.canExhaustAttempts(at: id)
  }

  // MARK: Rows and locks

  private var canContend: Bool { !graph.contendedFields.isEmpty }
  private var canSkip: Bool { graph.stepIDs.contains { index[$0].isSkippable } }

  /// Whatever the node's concurrency: a lease can end, and a step that timed out can go on beside its retry.
  private func canOverwrite(_ handler: HandlerID) -> Bool {
    let steps = index.steps(of: handler).map { graph[$0] }
    let scan = graph.scan(of: handler).map { [graph[$0]] } ?? []
    let read = Set((steps + scan).filter(\.readsRow).map(\.rowName))
    return steps.contains { $0.row?.isAtomic == false && $0.writesRow && read.contains($0.rowName) }
  }

  /// Work that must be done is skipped, refused, or kept out by a lock until its caller gives up.
  private var canSkipGoal: Bool {
    if !graph.rows.isEmpty { return true }
    guard graph.workflow.mustComplete || !graph.expectations.eventually.isEmpty else { return false }
    return canSkip || graph.steps.contains { $0.row?.isConditional == true }
      || graph.nodes.contains { $0.lockLease != nil }
  }

  /// The caller's next attempt may skip the call, or find the callee locked.
  private func isNotRepeated(_ call: WiredCall) -> Bool {
    call.isAwaited && (index[call.step].isSkippable || graph[call.to].lockLease != nil)
  }

  /// One commit stands, and the next attempt skips a call or an effect that no commit covers.
  private func canSkipRest(_ handler: HandlerID) -> Bool {
    let steps = index.steps(of: handler)
    guard triggers.isReached[handler.index], steps.contains(where: { index[$0].isSkippable }) else { return false }
    return commits[handler.index] > 0 && steps.contains { graph[$0].verb.isOutside && !graph.isStroke($0) }
  }

  /// The run is judged while a dead holder's lease, or that of the trigger behind it, has not ended.
  private func canKeepLock(_ node: Node) -> Bool {
    node.lockLease.map { $0.finite.map { $0 * 2 > graph.horizon } ?? true } ?? false
  }
}

extension Node {
  /// Of a stream job: it does not wait for confirmations, or its broker does not wait for its commit.
  fileprivate var canLoseOutput: Bool {
    kind == .stream && (guarantee == .none || guarantee == .exactlyOnce && transactionTimeout != nil)
  }
}

extension Graph {
  /// True for a step that changes something by itself: in a transaction the transaction does.
  fileprivate func isStroke(_ id: StepID) -> Bool {
    if let group = group(of: id), case .transaction = self[group].verb { return false }
    if case .transaction = self[id].verb { return true }
    return effectName(of: id) != nil
  }
}

extension Verb {
  fileprivate var waitsWithoutTimeout: Bool {
    if case .wait(let wait) = self { return wait.limit == nil }
    return if case .call(let call) = self { call.timeout == .forever } else { false }
  }

  fileprivate var dropsEarlySignals: Bool { if case .wait(let wait) = self { wait.early == .dropped } else { false } }

  fileprivate var boundsAge: Bool {
    if case .read(_, .some, .some) = self { return true }
    return false
  }
}
