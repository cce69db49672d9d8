public import MachineContract
import Primitives
import ProgressGraph

/// The callbacks with which the simulated cluster routes messages to a node and balances work among its instances.
extension NodeMachine {
  /// The automatic reply to a message that a crashed or unavailable node cannot receive. A delivery counts as refused.
  public static func bounce(_ message: NodeMessage, hasCrashed: Bool) -> NodeMessage? {
    if case .deliver = message { return refusal(of: message) }
    if case .instant(.peer(let notice)) = message, case .joins(let arrival, let peer) = notice.content {
      return PeerNotice.Content.cannotJoin(arrival, lineAt: peer).message
    }
    if case .instant(.offer(let lease)) = message, !hasCrashed { return .instant(.unreceived(lease: lease)) }
    guard case .instant(.probe(_, let lease, let isDue)) = message else { return nil }
    return .instant(.liveness(hasCrashed ? .gone : .silent, lease: lease, isDue: isDue))
  }

  public static func routing(of message: NodeMessage) -> Routing {
    switch message {
    case .deliver(let delivery): delivery.follows != nil ? .pinned : delivery.group != nil ? .ordered : .balanced
    case .request, .signal, .instant(.overdue), .instant(.offer), .instant(.disconnect): .balanced
    case .reply, .acknowledged, .instant(.probe): .toOwner
    case .put, .stored, .subscribe, .subscribed, .acknowledge, .processed, .leaseOver, .gaveUp, .log, .instant: .direct
    }
  }

  public func claim(on message: NodeMessage?) -> Claim {
    // Where it matters which instance gets the work, the least loaded one does, even if the first has room.
    let spreads = deployment.hasRows && graph.rows.contains { $0.owner == id && $0.isInMemory }
    let load = Claim.load(units.slotCount + inbox.count, capacity: spreads ? 0 : capacity)
    switch message {
    case .deliver(let delivery) where closedChannels.contains(delivery.message.channel): return Self.lastResort
    case .instant(.disconnect(let channel, let lease)):
      if holds(Unit.Lease(channel: channel, number: lease)) { return .owner }
      return closedChannels.contains(channel) ? Self.lastResort : load
    case .deliver(let delivery):
      let isOwner = delivery.follows.map { holds(Unit.Lease(channel: delivery.message.channel, number: $0)) } ?? false
      return isOwner || ownsGroup(of: delivery) ? .owner : affinity(to: delivery.message.root) ?? load
    case .request(let request):
      let isKnown =
        request.isReliable && isPartOfEngine
        && (history.invocationResults[request.id] != nil || inbox.arrivals.firstIndex(.invocation, request.id) != nil
          || units.contains { $0.work.trigger == request.id })
      return isKnown
        ? .preferred(rank: -1) : affinity(to: request.root) ?? (hasLine ? .preferred(rank: instance) : load)
    case .signal(let signal):
      return units.contains { $0.work.root == signal.root || isWaiting($0, for: signal) }
        ? .owner : affinity(to: signal.root) ?? load
    case .reply(let reply): return callers(awaiting: reply).serials.isEmpty ? load : .owner
    case .acknowledged(let channel, let lease), .instant(.probe(let channel, let lease, _)):
      return holds(Unit.Lease(channel: channel, number: lease)) ? .owner : load
    case .instant(.overdue(let root)): return has(trigger: root) ? .owner : load
    case nil: return !routesBySerial && !hasLine ? load : .preferred(rank: instance)
    case .put, .stored, .subscribe, .subscribed, .acknowledge, .processed, .leaseOver, .gaveUp, .log, .instant:
      return load
    }
  }

  private static var lastResort: Claim { .load(.max / 2, capacity: 0) }

  /// True if work is routed to instances by its `serial` key. A leased lock is in the database and needs no routing.
  private var routesBySerial: Bool { node.serial != nil && node.lockLease == nil }

  /// Picks the instance by key for work that must share one instance's memory: `serial` work, or a wait and its signal.
  func affinity(to root: UInt64) -> Claim? {
    guard routesBySerial || node.handlers.contains(where: { deployment.programs[$0.index].waitsForSignals }) else {
      return nil
    }
    let field = node.serial ?? deployment.waits.routingKey(of: id)
    let first = Int((deployment.value(of: field, for: Lineage(root: root)).root &- 1) % UInt64(machineCount))
    return .preferred(rank: (instance - first + machineCount) % machineCount)
  }

  func has(trigger: UInt64) -> Bool {
    units.contains { $0.work.trigger == trigger } || inbox.arrivals.contains { $0.work.trigger == trigger }
  }

  func share(_ reply: Reply, into out: inout LabOutbox) {
    for (other, machine) in deployment.machines(of: id).enumerated() where other != instance {
      out.send(.instant(.result(reply)), to: machine)
    }
  }

  public func learn(_ write: NodeWrite) { database.absorb(write) }

  public func catchUp(afterCrash: Bool) -> NodeTimer? {
    !database.dueTicks.isEmpty || (afterCrash ? !database.outbox.isEmpty : !channelsToCatchUpOn.isEmpty)
      ? .catchUp(afterCrash: afterCrash) : nil
  }

  /// True if the instance has no work in progress. Waiting durable workflows do not count: the journal resumes them.
  public var isIdle: Bool {
    guard inbox.isEmpty, uncommitted.isEmpty, stragglers.isEmpty, sendBuffer.isEmpty, uncommittedRecords == 0 else {
      return false
    }
    guard node.work == .durable else { return units.isEmpty }
    return !units.contains { ![.waiting, .suspended, .lost, .unclaimed, .joining].contains($0.phase) }
  }

  public func role(of timer: NodeTimer) -> TimerRole {
    switch timer {
    case .unit(let serial):
      guard let unit = units.handle(of: serial), units[unit].phase == .waiting else { return .delay }
      return currentWait(of: unit)?.1.limitIsTimeout == true && timelyAnswer(to: unit) == nil ? .deadline : .delay
    case .alarm(let run, let strand, let step):
      guard case .wait(let wait) = graph[step].verb else { return .deadline }
      let waiting = wait.isFromOutside ? units.first(ofRun: run) { ($0.path.last ?? 0) == strand } : nil
      return wait.limitIsTimeout && waiting.flatMap(timelyAnswer(to:)) == nil ? .deadline : .delay
    case .deadline: return owner(of: timer).map { units[$0].phase } == .backingOff ? .delay : .deadline
    case .flush(let message): return sendBuffer[message]?.repeats == 0 ? .delay : .deadline
    case .attempt, .reviewLocks: return .delay
    case .timeout, .resend, .runtime, .memory, .relay, .transactionTimeout, .maxWait, .lockLease, .rowAge, .within,
      .recordAge, .idleInput, .sendTimeout:
      return .deadline
    case .tick, .checkpoint, .restartJob, .subscription, .commit, .commitOutput, .outputCommitted, .catchUp, .refill,
      .breaker, .log:
      return .housekeeping
    }
  }

  @inline(__always)
  public func pacing(of timer: NodeTimer) -> Pacing {
    // Every call arms a timeout, which needs no lookup.
    if case .timeout = timer { .fixed } else { lookUpPacing(of: timer) }
  }

  private func lookUpPacing(of timer: NodeTimer) -> Pacing {
    if case .tick = timer { return .pollingInOutage }
    if case .relay = timer { return relayRepeats > Pacing.attemptsBeforePolling ? .polling : .fixed }
    if case .resend(let serial) = timer, let unit = units.handle(of: serial) {
      return units[unit].attempts.repeats > Pacing.attemptsBeforePolling ? .polling : .fixed
    }
    if case .flush(let message) = timer {
      return sendBuffer[message]?.repeats ?? 0 > Pacing.attemptsBeforePolling ? .polling : .fixed
    }
    if case .attempt = timer { return .processing }
    guard let unit = owner(of: timer) else { return .fixed }
    if units[unit].phase == .latency { return .processing }
    guard units[unit].phase == .backingOff, units[unit].attempts.retries > Pacing.attemptsBeforePolling,
      let step = currentStep(of: unit)
    else { return .fixed }
    return units[unit].attempts.retries > deployment[retriesOf: step].limitedRetries ?? 0 ? .polling : .fixed
  }

  func unluckyBackoff(of timer: NodeTimer) -> SimDuration? {
    guard let unit = owner(of: timer), units[unit].phase == .backingOff, let step = currentStep(of: unit),
      graph.canUseUpRetries(of: step)
    else { return nil }
    return deployment[retriesOf: step].backoff.unluckyWait(afterRetries: units[unit].attempts.retries - 1)
  }

  func attemptedStep(of timer: NodeTimer) -> StepID? {
    if case .timeout(let serial) = timer { return units.handle(of: serial).flatMap(currentStep) }
    return if case .deadline = timer { owner(of: timer).flatMap(currentStep) } else { nil }
  }

  /// The unit that is waiting for this timer; nil for other kinds of timer.
  private func owner(of timer: NodeTimer) -> UnitHandle? {
    if case .deadline(let run, let execution) = timer { return handle(ofExecution: execution, in: run) }
    return if case .unit(let serial) = timer { units.handle(of: serial) } else { nil }
  }
}
