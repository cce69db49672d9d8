import MachineContract
import Primitives
import ProgressGraph

/// From a trigger to a running unit, and from a finished unit to its answer.
extension NodeMachine {
  // MARK: Arriving

  func begin(root: UInt64, into out: inout LabOutbox) {
    out.observe(.started(id, root: root))
    guard let handler = startHandler(for: root) else { return }
    if deployment.hasRows { announce(root: root, at: handler, into: &out) }
    offer(arrival(root: root, handler: handler, attempt: 1), into: &out)
  }

  @inline(never)
  func announce(root: UInt64, at handler: HandlerID, into out: inout LabOutbox) {
    out.announce(Lineage(root: root), starting: deployment.sharedRows.createdByHandler[handler.index], in: deployment)
  }

  /// A root trigger as work.
  func arrival(root: UInt64, handler: HandlerID, attempt: Int) -> Arrival {
    var path = Fingerprinter()
    path.feed(handler)
    let work = WorkUnit(node: id, handler: handler, root: root, path: path.value, trigger: root)
    return Arrival(work: work, identity: root, attempt: attempt)
  }

  private func startHandler(for root: UInt64) -> HandlerID? {
    if case .entry = RootNumber(root), case .handler(let handler) = graph.entryPoint(ofRoot: root)?.source,
      graph[handler].node == id
    {
      return handler
    }
    return deployment.rows.nodes[id.index].startHandler
  }

  func take(_ request: Request, from sender: MachineID, into out: inout LabOutbox) {
    let work = WorkUnit(of: request, at: id)
    let waiter = request.isAwaited ? Unit.Waiter(request: request.id, retry: request.retry, machine: sender) : nil
    let blackBox = deployment.impliedEffect(of: request.handler).map {
      Unit.BlackBox(effect: $0, step: request.step, key: request.key, countedKey: request.countedKey)
    }
    if request.isReliable, isPartOfEngine, let waiter, rejoin(request, work, waiter, into: &out) { return }
    // The engine repeats its own start until it has the result; that is no second start.
    let isEngine =
      deployment.engine.map(deployment.broker) == sender && (request.key == nil || !deployment.forgetsStarts(of: id))
    offer(
      Arrival(
        work: work, identity: identity(of: request), isCompensation: request.isCompensation,
        attempt: request.attempt, waiters: SmallList(waiter), blackBox: blackBox,
        isInvocation: request.isReliable, memory: isEngine ? .forever : startMemory(hasKey: request.key != nil)),
      into: &out)
  }

  /// Whether the engine's ids mean anything here. A durable node has its journal instead, and an external that accepts
  /// no keys knows no second request from a first: whoever asks it again asks for the effect again.
  var isPartOfEngine: Bool { node.work != .durable && (node.kind != .external || node.acceptsKeys) }

  /// An invocation that the node has in hand, or completed since it came up, is not begun again: its caller gets the
  /// one result. Only a crash makes the node forget, and then nothing but its own work control protects it.
  private func rejoin(
    _ request: Request, _ work: WorkUnit, _ waiter: Unit.Waiter, into out: inout LabOutbox
  ) -> Bool {
    if let failure = history.invocationResults[request.id] {
      out.observe(.replied(work, failure))
      reply(to: waiter, failure, of: work, answer: storedAnswer(of: request.id), into: &out)
      return true
    }
    if let running = units.first(where: { $0.work.trigger == request.id && $0.strand == nil }) {
      if !units[running].trigger.waiters.contains(waiter) { units[running].trigger.waiters.append(waiter) }
      return true
    }
    return inbox.arrivals.firstIndex(.invocation, request.id) != nil
  }

  /// A request is known by its business key where it has one, else by its id.
  ///
  /// The key is scoped: by the handler it is sent to, and at an external without handlers by the calling step, because
  /// a charge and a refund for one order are two operations.
  private func identity(of request: Request) -> UInt64 {
    guard let key = request.key else { return request.id }
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(request.handler)
    if graph[request.handler].steps.isEmpty {
      fingerprinter.feed(deployment.rules > .release5 ? deployment.rows.operations[request.step.index] : request.step)
    }
    fingerprinter.feed(key)
    return fingerprinter.value
  }

  var hasRoom: Bool { units.slotCount < capacity }

  func admit(_ arrival: consuming Arrival, into out: inout LabOutbox) {
    if node.busy != .wait, resolvesSecondStart(&arrival, into: &out) { return }
    guard phase.admitsWork, hasRoom else { return joinLine(consume arrival, into: &out) }
    if node.work == .durable, joinsRun(&arrival, into: &out) { return }
    if isBlocked(arrival) {
      if hasServer, arrival.isRequest, node.admission.maxWait == nil { promise(&arrival, into: &out) }
      joinLine(consume arrival, into: &out)
      if hasWindows { limitWaitForOlderRecord(into: &out) }
      return
    }
    let serial = takeSerial()
    start(units.insert(Unit(serial: serial, trigger: consume arrival)), into: &out)
  }

  @inline(__always)
  func start(_ unit: UnitHandle, into out: inout LabOutbox) {
    if storesLock { lock(unit, into: &out) }
    if isStream, hasWindows { advanceClock(to: unit, into: &out) }
    if node.acknowledgement == .poll { storePositions(of: units[unit].trigger, into: &out) }
    if node.acknowledgement == .before, let lease = units[unit].trigger.lease {
      units[unit].phase = .acknowledging
      out.send(.acknowledge(channel: lease.channel, lease: lease.number), to: deployment.broker(of: lease.channel))
      repeatLater(unit, into: &out)
    } else {
      arrive(unit, into: &out)
    }
  }

  /// Names the arrival's durable run, and attaches the arrival if that run exists.
  @inline(never)
  func joinsRun(_ arrival: inout Arrival, into out: inout LabOutbox) -> Bool {
    arrival.identity = assignRun(to: arrival)
    guard attach(arrival, into: &out) else { return false }
    dissolve(arrival.batch, of: arrival.work.handler, into: &out)
    return true
  }

  /// True while work with the same value of the node's `serial` field is in hand. What completes a wait of the node is
  /// no such work, or a run could wait for what it keeps out itself.
  @inline(__always)
  func isBlocked(_ arrival: Arrival, besides ending: UInt32? = nil) -> Bool {
    if ending == nil, isPrefetched(arrival) { return true }
    if isStream, deployment[id].isJobWithRows, awaitsOtherRecord(arrival) { return true }
    if arrival.group != nil, overlapsCopy(arrival, besides: ending) { return true }
    return node.isSerial && isInHand(arrival, besides: ending)
  }

  func isInHand(_ arrival: Arrival, besides ending: UInt32?) -> Bool {
    guard takesLock(arrival.work.handler) else { return false }
    if storesLock { return isLockedOut(arrival) }
    let key = serialKey(of: arrival.work)
    return units.contains { unit in
      // A trigger of a durable run in hand starts nothing: it is attached.
      unit.serial != ending && serialKey(of: unit.work) == key
        && takesLock(unit.work.handler) && unit.strand == nil
        && (node.work != .durable || unit.identity != arrival.identity)
    }
  }

  func takeAcknowledged(
    _ channel: ChannelID, _ lease: UInt64, into out: inout LabOutbox
  ) {
    let wanted = Unit.Lease(channel: channel, number: lease)
    guard let unit = units.first(where: { $0.phase == .acknowledging && $0.trigger.lease == wanted }) else {
      return
    }
    out.disarm(.resend(units[unit].serial))
    units[unit].trigger.lease = nil
    arrive(unit, into: &out)
    admitWaitingSecondStarts(into: &out)
  }

  /// The lease ended before it was acknowledged: the record is delivered again, here or elsewhere.
  func takeLeaseOver(_ channel: ChannelID, _ lease: UInt64, into out: inout LabOutbox) {
    let lost = Unit.Lease(channel: channel, number: lease)
    if isStream, node.acknowledgement != .before { return endSession(holding: lost, into: &out) }
    guard let unit = units.first(where: { $0.phase == .acknowledging && $0.trigger.lease == lost }) else { return }
    out.disarm(.resend(units[unit].serial))
    if storesLock { unlock(holder: lockHolder(unit), .released, into: &out) }
    remove(unit, into: &out)
  }

  private func arrive(_ unit: UnitHandle, into out: inout LabOutbox) {
    out.observe(.arrived(units[unit].work, attempt: units[unit].trigger.attempt))
    if node.busy != .wait { rememberStart(of: unit, into: &out) }
    if failsAtRandom, !units[unit].trigger.isStored { return tryToBegin(unit, into: &out) }
    begin(unit, into: &out)
  }

  func begin(_ unit: UnitHandle, into out: inout LabOutbox) {
    if node.work == .durable {
      units[unit].phase = .arrived
      endPhaseNext(unit, into: &out)
    } else {
      resumeAtCheckpoint(unit, into: &out)
      beginWork(unit, into: &out)
    }
  }

  /// Spends the handler's latency, then comes its first step.
  func beginWork(_ unit: UnitHandle, into out: inout LabOutbox) {
    units[unit].phase = .latency
    if deployment.rows.handlers[units[unit].work.handler.index].hasLatencyInSteps {
      return advance(unit, into: &out)
    }
    spend(node.latency, unit, into: &out)
    // A durable run is suspended between its steps; no limit on running time applies to it.
    if let limit = node.maxRuntime, node.work != .durable, units[unit].trigger.batch?.isTimed != true {
      units[unit].trigger.batch?.isTimed = true
      out.arm(.runtime(units[unit].serial), after: .exactly(limit))
    }
  }

  // MARK: Ending

  func finish(_ unit: UnitHandle, into out: inout LabOutbox) {
    out.observe(.finished(units[unit].work))
    units[unit].phase = .finished
    endPhaseNext(unit, into: &out)
  }

  /// Answers, acknowledges, and makes room for the next trigger.
  func settle(
    _ unit: UnitHandle, _ failure: FailureReason?, isKilled: Bool = false, into out: inout LabOutbox
  ) {
    if isStream {
      if failure != nil { return restartJob(into: &out) }
      process(unit, into: &out)
      return remove(unit, into: &out)
    }
    // Work that is killed cannot release a lock with a lease.
    if storesLock, !isKilled || node.lockLease == nil { unlock(holder: lockHolder(unit), .released, into: &out) }
    if failure?.isTerminal ?? true { forgetProgress(of: unit, into: &out) }
    if node.busy != .wait { rememberEnd(of: unit, failure, into: &out) }
    answer(unit, failure, into: &out)
    if failure?.isTerminal ?? true {
      closeTick(root: units[unit].work.trigger, into: &out)
    } else {
      putOffTick(root: units[unit].work.trigger, into: &out)
    }
    // A record whose work was cancelled or replaced is dealt with: another delivery would be refused as well.
    let hasFailed = failure != nil && failure != .cancelled && failure != .replaced
    guard units[unit].trigger.lease != nil || units[unit].trigger.isInBatch,
      var next = report(unit, hasFailed: hasFailed, isKilled: isKilled, into: &out)
    else { return remove(unit, into: &out) }
    guard node.work != .durable, !isBlocked(next, besides: units[unit].serial) else {
      // It has to wait for its turn, or may join a run.
      next.batch?.isTimed = false
      joinLine(next, atFront: true, into: &out)
      return remove(unit, into: &out)
    }
    units.restart(unit, for: next)
    if storesLock { lock(unit, into: &out) }
    arrive(unit, into: &out)
  }

  func answer(_ unit: UnitHandle, _ failure: FailureReason?, into out: inout LabOutbox) {
    if units[unit].trigger.isInvocation, failure?.isTerminal ?? true { remember(failure, of: unit) }
    units[unit].hasReplied = true
    let text = failure == nil && hasNamedAnswer(unit) ? commitAnswer(of: unit, into: &out) : nil
    guard !units[unit].trigger.waiters.isEmpty else { return }
    let work = units[unit].work
    out.observe(.replied(work, failure))
    for position in units[unit].trigger.waiters.indices {
      reply(to: units[unit].trigger.waiters[position], failure, of: work, answer: text, into: &out)
    }
    units[unit].trigger.waiters = SmallList()
  }

  @inline(never)
  private func remember(_ failure: FailureReason?, of invocation: UnitHandle) {
    history.invocationResults.insert(units[invocation].work.trigger, failure)
  }

  private func remove(_ unit: UnitHandle, into out: inout LabOutbox) {
    let serial = units[unit].serial
    let ended = deployment.hasRepairs ? units[unit].trigger.work : nil
    units.remove(unit)
    if let ended { resumeRepairs(after: ended, into: &out) }
    // What a join left behind goes on, under the limit of the unit that began it.
    if node.maxRuntime != nil, !units.contains(where: { $0.strand?.top == serial }) { out.disarm(.runtime(serial)) }
    if !inbox.isEmpty { admitWaiting(into: &out) }
    lookForWork(into: &out)
    if deployment[id].pullsBesideOtherWork { announceRoom(into: &out) }
  }

  func admitWaiting(into out: inout LabOutbox) {
    guard node.busy == .wait else { return admitWaitingSecondStarts(into: &out) }
    var position = 0
    while position < inbox.count, phase.admitsWork, hasRoom {
      if isBlocked(inbox.arrivals[position]) {
        // Where all triggers have one value, the others are blocked as well.
        if isOneAtATime { return }
        position += 1
      } else {
        admit(inbox.remove(at: position, into: &out), into: &out)
        if hasWindows { position = 0 }
      }
    }
    if hasWindows { limitWaitForOlderRecord(into: &out) }
  }

  private var isOneAtATime: Bool {
    guard node.isSerial, node.work != .durable, !hasWindows else { return false }
    return node.serial.map { deployment.isShared[$0.index] } ?? true && node.handlers.allSatisfy(takesLock)
  }

  /// The platform stops a unit that has run too long: a crash of this unit alone.
  func kill(_ unit: UnitHandle, into out: inout LabOutbox) {
    killVisit(of: unit, into: &out)
    disarmTimers(of: unit, into: &out)
    removeStrands(below: units[unit].serial, into: &out)
    closeTransaction(of: unit, into: &out)
    out.observe(.failed(units[unit].work, currentStep(of: unit), .killed))
    settle(unit, .failed, isKilled: true, into: &out)
  }
}
