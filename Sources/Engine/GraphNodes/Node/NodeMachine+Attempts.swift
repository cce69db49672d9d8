import MachineContract
import Primitives
import ProgressGraph

/// Attempts that the engine's server counts and times (`attempts: server`).
///
/// The count is a row that survives every crash, and the timeout and the backoff share one durable timer. The server
/// cannot stop a worker: an attempt that times out becomes a straggler, which still acts when its work is done.
extension NodeMachine {
  // MARK: The server's side

  /// Schedules the first attempt at a step, or resumes from the server's state after a worker crash.
  mutating func beginAttempts(at step: StepID, _ unit: Int, into out: inout Outbox<NodeMachine>) {
    var fingerprinter = Fingerprinter()
    feed(step, unit, into: &fingerprinter)
    let execution = fingerprinter.value | 1
    units[unit].attempts.execution = execution
    units[unit].next = units[unit].position + 1
    register(undo: graph[step].undo, of: step, unit)
    guard let stored = database.versions[execution], stored != 0 else { return schedule(unit, into: &out) }
    units[unit].attempts.retries = Int(stored >> 1)
    units[unit].attempts.errors = ErrorKind.allCases.flatMap { kind in
      Array(repeating: kind, count: Int(database.versions[row(counting: kind, of: unit)] ?? 0))
    }
    units[unit].phase = stored & 1 == 1 ? .attempt(.interrupted) : .backingOff
    // A deadline that is already running is kept. Without a timeout, the worker's restart ends the attempt.
    out.armDurably(deadline(of: unit), after: .immediately)
  }

  private func storedAttempts(of unit: Int, isRunning: Bool) -> [RowVersion] {
    let attempts = units[unit].attempts
    let count = RowVersion(row: attempts.execution, version: UInt64(attempts.retries) << 1 | (isRunning ? 1 : 0))
    return [count]
      + ErrorKind.allCases.filter(attempts.errors.contains).map { kind in
        RowVersion(row: row(counting: kind, of: unit), version: UInt64(attempts.errors.count { $0 == kind }))
      }
  }

  mutating func storeAttempts(of unit: Int, isRunning: Bool, into out: inout Outbox<NodeMachine>) {
    commit(.transaction(keys: [], rows: storedAttempts(of: unit, isRunning: isRunning), messages: []), into: &out)
  }

  /// Clears a journaled step's attempt rows, so that runs which differ only in past attempts have equal states.
  mutating func closeAttempts(of unit: Int, into out: inout Outbox<NodeMachine>) {
    out.disarm(deadline(of: unit))
    let cleared = storedAttempts(of: unit, isRunning: false).map { RowVersion(row: $0.row, version: 0) }
    commit(.transaction(keys: [], rows: cleared, messages: []), into: &out)
    units[unit].attempts.execution = 0
  }

  private func row(counting kind: ErrorKind, of unit: Int) -> UInt64 {
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(units[unit].attempts.execution)
    fingerprinter.feed(name: kind.rawValue)
    return fingerprinter.value
  }

  func deadline(of unit: Int) -> NodeTimer {
    .deadline(run: units[unit].identity, execution: units[unit].attempts.execution)
  }

  func position(ofExecution execution: UInt64, in run: UInt64) -> Int? {
    units.firstIndex(ofRun: run) { $0.attempts.execution == execution }
  }

  /// Handles the end of a timeout or backoff. If it fires during replay, it fires again once the run is at that step.
  mutating func passDeadline(of execution: UInt64, in run: UInt64, into out: inout Outbox<NodeMachine>) {
    guard let unit = position(ofExecution: execution, in: run), let step = currentStep(of: unit) else { return }
    switch units[unit].phase {
    case .backingOff:
      out.disarm(deadline(of: unit))
      schedule(unit, into: &out)
    case .performed, .attempt(.reporting):
      if !acceptsLateResult(of: unit) { timeOut(step, unit, into: &out) }
    case .calling, .storing, .attempt(.started), .attempt(.working), .attempt(.interrupted):
      timeOut(step, unit, into: &out)
    case .acknowledging, .trying, .arrived, .journaling, .latency, .ready, .choosing, .computing, .joining, .waiting,
      .replying, .reading, .finished, .lost, .suspended, .unclaimed, .attempt(.scheduled), .blocked:
      break
    }
  }

  private mutating func timeOut(_ step: StepID, _ unit: Int, into out: inout Outbox<NodeMachine>) {
    let isCall = graph[step].verb.callee != nil
    let hasActed = units[unit].phase != .attempt(.started) && units[unit].phase != .attempt(.working)
    if isCall, units[unit].attempts.awaited == 0 { units.setAwaited(derivedID(step, unit), at: unit) }
    abandonAttempt(step, unit, into: &out)
    guard isCall else {
      units[unit].attempts.isOutcomeUnknown = true
      out.observe(.timedOut(units[unit].work, step))
      return failStep(step, unit, .timedOut, into: &out)
    }
    // Report a timed-out attempt's request now: by the time it is sent, the call may have been answered.
    let attempts = units[unit].attempts
    if !hasActed {
      out.observe(.called(units[unit].work, step, request: attempts.awaited, attempt: attempts.retries + 1))
    }
    failCall(unit, .timedOut, into: &out)
  }

  // MARK: The worker's side

  private mutating func schedule(_ unit: Int, into out: inout Outbox<NodeMachine>) {
    units[unit].phase = .attempt(.scheduled)
    spend(.immediately, unit, into: &out)
  }

  mutating func end(_ stage: Unit.AttemptStage, _ unit: Int, into out: inout Outbox<NodeMachine>) {
    guard let step = currentStep(of: unit) else { preconditionFailure("an attempt belongs to a step") }
    switch stage {
    case .scheduled:
      storeAttempts(of: unit, isRunning: true, into: &out)
      if let timeout = graph.serverTimeout(of: step)?.finite {
        out.armDurably(deadline(of: unit), after: .exactly(timeout))
      }
      out.observe(.began(units[unit].work, step))
      units[unit].phase = .attempt(.started)
      endPhaseNext(unit, into: &out)
    case .started: startWork(on: step, unit, into: &out)
    case .reporting: recordStep(unit, into: &out)
    case .working, .interrupted: preconditionFailure("an attempt in this stage has no timer of its unit")
    }
  }

  private mutating func startWork(on step: StepID, _ unit: Int, into out: inout Outbox<NodeMachine>) {
    units[unit].phase = .attempt(.working)
    // Identify the attempt by its unit's serial number, unless a timed-out attempt that still runs uses that.
    var ticket = units[unit].serial
    if stragglers.contains(where: { $0.attempts.ticket == ticket }) {
      ticket = nextSerial
      nextSerial &+= 1
    }
    units[unit].attempts.ticket = ticket
    out.arm(.attempt(ticket), after: graph.workTime(ofAttemptAt: step))
  }

  mutating func endWork(_ ticket: UInt32, into out: inout Outbox<NodeMachine>) {
    releaseWorker(into: &out)
    if let straggler = stragglers.firstIndex(where: { $0.attempts.ticket == ticket }) {
      return finish(stragglers.remove(at: straggler), into: &out)
    }
    let unit =
      position(of: ticket) ?? units.firstIndex { $0.phase == .attempt(.working) && $0.attempts.ticket == ticket }
    if let unit { performAgain(unit, into: &out) }
  }

  /// Reports a completed step's result to the journal.
  mutating func report(_ unit: Int, into out: inout Outbox<NodeMachine>) {
    guard units[unit].attempts.execution != 0 else { return recordStep(unit, into: &out) }
    units[unit].phase = .attempt(.reporting)
    endPhaseNext(unit, into: &out)
  }

  // MARK: Stragglers

  /// Stops waiting for a unit of work's attempt. One that has not taken effect yet keeps running in the background.
  mutating func abandonAttempt(_ step: StepID, _ unit: Int, into out: inout Outbox<NodeMachine>) {
    if units[unit].phase == .attempt(.scheduled) { return stopSpending(unit, into: &out) }
    out.disarm(.unit(units[unit].serial))
    out.disarm(.resend(units[unit].serial))
    if units[unit].phase == .attempt(.started) { startWork(on: step, unit, into: &out) }
    if units[unit].phase == .attempt(.working) { stragglers.append(units[unit]) }
  }

  private mutating func finish(_ straggler: Unit, into out: inout Outbox<NodeMachine>) {
    // Only units of work in the table can perform steps, so add a temporary one for the timed-out attempt.
    var visitor = straggler
    visitor.serial = nextSerial
    visitor.strand?.isDetached = true
    nextSerial &+= 1
    units.append(visitor)
    let isDone = act(asStraggler: units.count - 1, into: &out)
    units.remove(at: units.count - 1)
    guard isDone, let unit = position(ofExecution: straggler.attempts.execution, in: straggler.identity),
      let step = currentStep(of: unit), acceptsLateResult(of: unit),
      units[unit].phase == .backingOff || units[unit].phase.isBeforeActing
    else { return }
    abandonAttempt(step, unit, into: &out)
    completeStep(unit, into: &out)
  }

  /// - Returns: true if the step is complete. A request or message is complete only when it is answered.
  private mutating func act(asStraggler unit: Int, into out: inout Outbox<NodeMachine>) -> Bool {
    guard let step = currentStep(of: unit), !isPoisoned(step, unit, into: &out),
      !isCancelled(step, root: units[unit].work.root)
    else { return false }
    let verb = graph[step].verb
    if case .call(let call) = verb {
      out.send(.request(request(call, step, unit)), to: deployment.machine(of: call.target))
      return !call.isAwaited
    }
    if let channel = verb.output {
      units.setAwaited(derivedID(step, unit), at: unit)
      send(message(on: channel, step, unit), into: &out)
      return false
    }
    guard let effect = verb.ownEffect else { return true }
    if deployment.hasRows, test(step, unit) != .passed {
      observe(.refused, step, unit, into: &out)
      return false
    }
    let isOutside = if case .effect = verb { true } else { false }
    apply(effect, key: verb.key, step, unit, outside: isOutside, into: &out)
    return true
  }
}

extension Unit.Phase {
  /// True for an attempt that has not yet applied its effect or sent its request.
  var isBeforeActing: Bool { self == .attempt(.scheduled) || self == .attempt(.started) || self == .attempt(.working) }
}
