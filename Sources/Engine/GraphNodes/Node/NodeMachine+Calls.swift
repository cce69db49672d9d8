import MachineContract
import Primitives
import ProgressGraph

/// Calls, and messages to channels.
extension NodeMachine {
  // MARK: Calling

  func performCall(_ call: CallRow, _ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    let isRepeat = units[unit].attempts.awaited != 0
    if call.isGuarded, !isRepeat, isCached(step, unit) {
      out.observe(.cacheHit(step, root: units[unit].work.root))
      return completeStep(unit, into: &out)
    }
    // The steps of a task are the node's own, so it recognises their repeats as it does those of the others.
    if !isRepeat {
      units.setAwaited(call.isLocal && isIdempotent ? execution(of: step, unit) : derivedID(step, unit), at: unit)
    }
    if goesThroughEngine(call) {
      return invokeReliably(call, step, unit, isRepeat: isRepeat, into: &out)
    }
    let request = request(call, step, unit)
    out.observe(.called(units[unit].work, step, request: request.id, attempt: request.attempt))
    if call.hasBreaker, !passesBreaker(of: step, unit) {
      out.observe(.shortCircuited(step))
      out.observe(.callFailed(units[unit].work, step, request: request.id, .refused))
      return failStep(step, unit, .refused, into: &out)
    }
    if call.isLocal {
      startTask(request, into: &out)
    } else {
      out.send(.request(request), to: deployment.machine(of: call.target))
    }
    guard call.isAwaited else { return completeStep(unit, into: &out) }
    units[unit].phase = .calling
    guard let timeout = call.timeout.finite, units[unit].attempts.execution == 0 else { return }
    out.arm(.timeout(units[unit].serial), after: .exactly(timeout))
  }

  /// Every attempt has the same id, by which a callee with a `work` control knows it. Only one that the caller's engine
  /// runs knows it without.
  func request(_ call: CallRow, _ step: StepID, _ unit: UnitHandle) -> Request {
    var request = Request(
      id: units[unit].attempts.awaited, attempt: units[unit].attempts.retries + 1, handler: call.handler,
      root: units[unit].work.root,
      path: pathBelow(step, unit), key: sentKey(call.key, unit), step: step, isAwaited: call.isAwaited,
      isReliable: node.work == .durable && call.joinsEarlierAttempt && deployment[step].isRecorded,
      isCompensation: units[unit].isUndoing, countedKey: countedKey(call.key, unit), strand: units[unit].work.strand,
      items: units[unit].work.items)
    if !acceptsLateResult(of: unit) { request.retry = attemptNumber(of: unit) }
    return request
  }

  @inline(__always)
  func goesThroughEngine(_ call: CallRow) -> Bool {
    call.goesThroughEngine(isCallerDurable: node.work == .durable, deployment.rules)
  }

  /// Hands the invocation to the engine, which stores it and calls the target until it completes.
  private func invokeReliably(
    _ call: CallRow, _ step: StepID, _ unit: UnitHandle, isRepeat: Bool, into out: inout LabOutbox
  ) {
    guard let engine = deployment.engine else { preconditionFailure("no engine is deployed for a reliable call") }
    let key = sentKey(call.key, unit)
    if let key, !deployment.forgetsStarts(of: call.target) {
      var fingerprinter = Fingerprinter()
      fingerprinter.feed(call.handler)
      fingerprinter.feed(key)
      units.setAwaited(fingerprinter.value, at: unit)
    }
    out.observe(.called(units[unit].work, step, request: units[unit].attempts.awaited, attempt: 1))
    out.send(
      .put(
        ChannelMessage(
          id: units[unit].attempts.awaited, channel: engine, root: units[unit].work.root, path: pathBelow(step, unit),
          key: key, event: nil, effect: nil,
          invocation: Invocation(
            step: step, caller: id, isAwaited: call.isAwaited, countedKey: countedKey(call.key, unit)),
          isCompensation: units[unit].isUndoing,
          strand: units[unit].work.strand, items: units[unit].work.items)),
      to: deployment.broker(of: engine))
    units[unit].phase = .storing
    repeatLater(unit, into: &out)
    // Saying it again gives the engine no more time.
    if call.isAwaited, !isRepeat, let timeout = call.timeout.finite {
      out.arm(.timeout(units[unit].serial), after: .exactly(timeout))
    }
  }

  /// The value of `key` as it travels; nil where the step has none.
  private func sentKey(_ key: NameID?, _ unit: UnitHandle) -> UInt64? {
    guard let key else { return nil }
    return isFresh(key) ? freshID() : deployment.value(of: key, for: units[unit].work.lineage).packed
  }

  /// True where the result of any attempt at the step in hand counts. Every other caller has closed that connection.
  func acceptsLateResult(of unit: UnitHandle) -> Bool {
    guard node.work == .durable, let step = currentStep(of: unit) else { return deployment.rules == .release1 }
    if let call = deployment[step].call { return call.acceptsLateResult }
    return graph.policy(of: step).late != .ignored
  }

  /// The serials of the units that take this reply, and whether one waits for it as the confirmation of a signal.
  func callers(awaiting reply: Reply) -> (serials: SmallList<UInt32>, isSignal: Bool) {
    var found = (serials: SmallList<UInt32>(), isSignal: false)
    units.visit(awaiting: reply.request) { unit in
      let phase = units[unit].phase
      if phase == .replying { found.isSignal = true }
      guard phase == .calling || phase == .backingOff || phase == .storing || phase.isBeforeActing else { return }
      if attemptNumber(of: unit) == reply.retry || acceptsLateResult(of: unit) {
        found.serials.append(units[unit].serial)
      }
    }
    return found
  }

  /// Tells the attempts at a call apart. The retries of a reliable call are the engine's, so that it stays at its
  /// first. A durable run may count from zero again after a crash, which has closed its connections.
  private func attemptNumber(of unit: UnitHandle) -> UInt32 {
    let retries = UInt32(truncatingIfNeeded: units[unit].attempts.retries)
    let number = retries &+ (node.work == .durable ? incarnation &<< 24 : 0)
    // Each attempt at an activity is another strand, which counts from zero.
    guard units[unit].isStrand, let step = currentStep(of: unit), deployment[step].isInActivity,
      deployment[step].call?.isReliable == false
    else { return number }
    return number &+ units[unit].serial &<< 12
  }

  func take(_ reply: Reply, from sender: MachineID, into out: inout LabOutbox) {
    let (waiting, isSignal) = callers(awaiting: reply)
    // A node that refuses a signal is asked again when it is time to.
    if isSignal { return }
    if waiting.isEmpty { out.observe(.replyIgnored(id, request: reply.request)) }
    if waiting.isEmpty, deployment.isMeasured, reply.failure != .refused, let server = deployment.node(at: sender) {
      out.observe(.servedInVain(server))
    }
    // Invocations with one key are one invocation, and its result is the answer to every unit that asked for it.
    for waiting in waiting {
      if let unit = units.handle(of: waiting) { take(reply, for: unit, into: &out) }
    }
  }

  private func take(_ reply: Reply, for unit: UnitHandle, into out: inout LabOutbox) {
    guard let step = currentStep(of: unit) else { return }
    if let failure = reply.failure {
      // The answer to an attempt that was given up is no news; only success still counts.
      let isConfirmation = units[unit].phase == .storing && isUntimedReliableCall(step)
      guard units[unit].phase == .calling || isConfirmation else { return }
      note(error: reply.text, of: units[unit].work, into: &out)
      return failCall(unit, failure, into: &out)
    }
    if units[unit].phase.isBeforeActing { abandonAttempt(step, unit, into: &out) }
    out.disarm(.timeout(units[unit].serial))
    // A unit that is calling has neither of these timers, unless it has noticed a loss.
    if units[unit].phase != .calling || units[unit].attempts.repeats > 0 {
      out.disarm(.resend(units[unit].serial))
      out.disarm(.unit(units[unit].serial))
    }
    out.observe(.answered(units[unit].work, step, request: reply.request))
    noteResult(nil, of: step, unit, into: &out)
    if deployment[step].hasArms { branch(on: reply.text, at: step, unit, into: &out) }
    completeStep(unit, into: &out)
  }

  /// This attempt at the call got an error, or no answer in time.
  func failCall(_ unit: UnitHandle, _ reason: FailureReason, into out: inout LabOutbox) {
    guard let step = currentStep(of: unit) else { return }
    out.disarm(.timeout(units[unit].serial))
    out.disarm(.resend(units[unit].serial))
    if reason == .timedOut || reason == .failed { units[unit].attempts.isOutcomeUnknown = true }
    out.observe(.callFailed(units[unit].work, step, request: units[unit].attempts.awaited, reason))
    noteResult(reason, of: step, unit, into: &out)
    failStep(step, unit, reason, into: &out)
  }

  // MARK: Sending

  func put(on channel: ChannelID, _ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    if units[unit].attempts.awaited == 0 { units.setAwaited(derivedID(step, unit), at: unit) }
    let message = message(on: channel, step, unit)
    if let transaction = transaction(of: unit), !isStream || node.guarantee == .exactlyOnce {
      if isStream, isReadUncommitted(channel) { return sendUncommitted(message, unit, into: &out) }
      return add(message, of: unit, to: transaction, into: &out)
    }
    if let timeout = deployment[step].bufferTimeout {
      buffer(message, for: timeout, into: &out)
      return completeStep(unit, into: &out)
    }
    send(message, into: &out)
    if isStream && node.guarantee == .none || deployment[step].isUnconfirmed { return completeStep(unit, into: &out) }
    units[unit].phase = .storing
    repeatLater(unit, into: &out)
  }

  /// Ends a step whose message leaves with the commit of a transaction.
  func add(_ message: ChannelMessage, of unit: UnitHandle, to transaction: UnitHandle, into out: inout LabOutbox) {
    if let limit = node.openTransactionLimit, !hasOpenTransaction {
      out.arm(.transactionTimeout, after: .exactly(limit))
    }
    units[transaction].buffer?.messages.append(message)
    units.setAwaited(0, at: unit)
    completeStep(unit, into: &out)
  }

  /// What a `send` or a `publish` puts on its channel.
  func message(on channel: ChannelID, _ step: StepID, _ unit: UnitHandle) -> ChannelMessage {
    let (verb, isCompensation) = (graph[step].verb, units[unit].isUndoing)
    let replyTo: NameID? = if case .send(let send) = verb { send.replyTo } else { nil }
    return ChannelMessage(
      id: units[unit].attempts.awaited, channel: channel, root: units[unit].work.root, path: pathBelow(step, unit),
      key: verb.key.map { deployment.value(of: $0, for: units[unit].work.lineage).packed }, event: verb.event,
      effect: AppliedEffect(
        unit: units[unit].work, step: step, name: channelName(channel), key: countedKey(verb.key, unit),
        isCompensation: isCompensation, record: units[unit].attempts.awaited),
      isCompensation: isCompensation, strand: units[unit].work.strand, items: units[unit].work.items,
      replyTo: replyTo.map { ReplyAddress(node: id, name: $0) })
  }

  func send(_ message: ChannelMessage, into out: inout LabOutbox) {
    var message = message
    if deployment[message.channel].sendMemory == .session { message.session = life }
    out.send(.put(message), to: deployment.broker(of: message.channel))
  }

  /// A sender waits long enough for a confirmation over a slow network, for a repeated send may be a second record.
  func resendInterval(after repeats: Int) -> SimDuration {
    max(Self.pause(after: repeats), graph.networkLatency.typical * 16)
  }

  func repeatLater(_ unit: UnitHandle, into out: inout LabOutbox) {
    out.arm(.resend(units[unit].serial), after: .exactly(resendInterval(after: units[unit].attempts.repeats)))
    units[unit].attempts.repeats = min(units[unit].attempts.repeats + 1, Self.mostRepeats)
  }

  /// How long what nothing confirms waits until it is said again: for the first minute a second, so that the end of an
  /// outage is noticed at once; then twice as long each time, up to about a minute, so that one of days is not asked
  /// through a million times.
  static func pause(after repeats: Int) -> SimDuration { .seconds(1 << Int64(max(0, min(repeats - 59, 6)))) }

  /// Beyond these the pauses stay as they are, and nothing counts them: states with one future are one state.
  static let mostRepeats = 65

  /// Says again, with the same id, what was not confirmed in time.
  func resend(_ unit: UnitHandle, into out: inout LabOutbox) {
    switch units[unit].phase {
    case .acknowledging:
      guard let lease = units[unit].trigger.lease else { return }
      out.send(.acknowledge(channel: lease.channel, lease: lease.number), to: deployment.broker(of: lease.channel))
      repeatLater(unit, into: &out)
    case .storing, .reading, .calling:
      performAgain(unit, into: &out)
    case .replying:
      sendReply(unit, into: &out)
    case .trying, .arrived, .journaling, .latency, .ready, .choosing, .computing, .joining, .backingOff,
      .performed, .waiting, .finished, .lost, .suspended, .unclaimed, .attempt, .blocked, .scanning:
      break
    }
  }

  func takeConfirmation(of message: UInt64, into out: inout LabOutbox) {
    let storing = serials(awaiting: message) { $0 == .storing || $0 == .replying }
    if !sendBuffer.isEmpty { removeFromBuffer(message, into: &out) }
    if storing.isEmpty { relayed(message, into: &out) }
    if storing.isEmpty, isStream { takeConfirmation(ofUncommitted: message, into: &out) }
    for storing in storing {
      if let unit = units.handle(of: storing) { takeConfirmation(for: unit, into: &out) }
    }
  }

  private func takeConfirmation(for unit: UnitHandle, into out: inout LabOutbox) {
    out.disarm(.resend(units[unit].serial))
    if units[unit].phase == .storing, let step = currentStep(of: unit), deployment[step].call?.isAwaited == true {
      units[unit].phase = .calling
    } else {
      signalArrived(unit, into: &out)
    }
  }
}
