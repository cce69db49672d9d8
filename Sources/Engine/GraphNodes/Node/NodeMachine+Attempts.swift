import MachineContract
import Primitives
import ProgressGraph

/// Step attempts that a workflow engine's server, not its worker, counts and times out (`attempts: server`).
///
/// The attempt count is a database row that survives crashes, and the timeout and backoff share one durable timer. The
/// server cannot stop a worker: a timed-out attempt (a straggler) runs on, and still applies its effect.
extension NodeMachine {
  // MARK: The server's side

  /// Schedules a step's first attempt, or after a worker crash resumes from the workflow engine's attempt count.
  func beginAttempts(at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    let execution = execution(of: step, unit) | 1
    units[unit].attempts.execution = execution
    units[unit].next = units[unit].position + 1
    registerUndo(of: step, unit, into: &out)
    guard let stored = database.versions[execution], stored != 0 else { return schedule(unit, into: &out) }
    units[unit].attempts.retries = Int(stored >> 1)
    units[unit].errors = ErrorKind.allCases.flatMap { kind in
      Array(repeating: kind, count: Int(database.versions[row(counting: kind, of: unit)] ?? 0))
    }
    units[unit].phase = stored & 1 == 1 ? .attempt(.interrupted) : .backingOff
    // This keeps a timer that is already running. If none runs, it fires at once: the crash has ended the attempt.
    out.armDurably(deadline(of: unit), after: .immediately)
  }

  private func storedAttempts(of unit: UnitHandle, isRunning: Bool) -> [RowVersion] {
    let attempts = units[unit].attempts
    let count = RowVersion(row: attempts.execution, version: UInt64(attempts.retries) << 1 | (isRunning ? 1 : 0))
    return [count]
      + ErrorKind.allCases.filter(units[unit].errors.contains).map { kind in
        RowVersion(row: row(counting: kind, of: unit), version: UInt64(units[unit].errors.count { $0 == kind }))
      }
  }

  func storeAttempts(of unit: UnitHandle, isRunning: Bool, into out: inout LabOutbox) {
    commit(.transaction(keys: [], rows: storedAttempts(of: unit, isRunning: isRunning), messages: []), into: &out)
  }

  /// Clears a completed step's stored attempt counts, so that states which differ only in past attempts are equal.
  func closeAttempts(of unit: UnitHandle, into out: inout LabOutbox) {
    out.disarm(deadline(of: unit))
    let cleared = storedAttempts(of: unit, isRunning: false).map { RowVersion(row: $0.row, version: 0) }
    commit(.transaction(keys: [], rows: cleared, messages: []), into: &out)
    units[unit].attempts.execution = 0
  }

  private func row(counting kind: ErrorKind, of unit: UnitHandle) -> UInt64 {
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(units[unit].attempts.execution)
    fingerprinter.feed(name: kind.rawValue)
    return fingerprinter.value
  }

  func deadline(of unit: UnitHandle) -> NodeTimer {
    .deadline(run: units[unit].identity, execution: units[unit].attempts.execution)
  }

  func handle(ofExecution execution: UInt64, in run: UInt64) -> UnitHandle? {
    units.first(ofRun: run) { $0.attempts.execution == execution }
  }

  /// Handles the end of an attempt's timeout or backoff. If journal replay has not reached that step, it fires again.
  func passDeadline(of execution: UInt64, in run: UInt64, into out: inout LabOutbox) {
    guard let unit = handle(ofExecution: execution, in: run), let step = currentStep(of: unit) else { return }
    switch units[unit].phase {
    case .backingOff:
      out.disarm(deadline(of: unit))
      schedule(unit, into: &out)
    case .performed, .attempt(.reporting):
      if !acceptsLateResult(of: unit) { timeOut(step, unit, into: &out) }
    case .calling, .storing, .joining, .attempt(.started), .attempt(.working), .attempt(.interrupted):
      timeOut(step, unit, into: &out)
    case .acknowledging, .trying, .arrived, .journaling, .latency, .ready, .choosing, .computing, .waiting,
      .replying, .reading, .finished, .lost, .suspended, .unclaimed, .attempt(.scheduled), .blocked, .scanning:
      break
    }
  }

  private func timeOut(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    announceUnsentCall(step, unit, into: &out)
    abandonAttempt(step, unit, into: &out)
    if deployment[step].call != nil { return failCall(unit, .timedOut, into: &out) }
    units[unit].attempts.isOutcomeUnknown = true
    if graph[step].verb.isBlock {
      out.observe(.control(units[unit].work, step, .blockFailed(at: step, .timedOut)))
    } else {
      out.observe(.timedOut(units[unit].work, step))
    }
    failStep(step, unit, .timedOut, into: &out)
  }

  /// Reports the call of an attempt that is given up before it has sent it: by then, a retry may have been answered.
  func announceUnsentCall(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    guard deployment[step].call != nil else { return }
    if units[unit].attempts.awaited == 0 { units.setAwaited(derivedID(step, unit), at: unit) }
    guard units[unit].phase == .attempt(.started) || units[unit].phase == .attempt(.working) else { return }
    let attempts = units[unit].attempts
    out.observe(.called(units[unit].work, step, request: attempts.awaited, attempt: attempts.retries + 1))
  }

  // MARK: The worker's side

  private func schedule(_ unit: UnitHandle, into out: inout LabOutbox) {
    units[unit].phase = .attempt(.scheduled)
    spend(.immediately, unit, into: &out)
  }

  func end(_ stage: Unit.AttemptStage, _ unit: UnitHandle, into out: inout LabOutbox) {
    guard let step = currentStep(of: unit) else { preconditionFailure("an attempt belongs to a step") }
    switch stage {
    case .scheduled:
      storeAttempts(of: unit, isRunning: true, into: &out)
      if let timeout = deployment[step].serverTimeout?.finite {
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

  private func startWork(on step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    units[unit].phase = .attempt(.working)
    // Use the unit of work's serial number as the attempt's id, unless a timed-out attempt still runs with that id.
    var ticket = units[unit].serial
    if stragglers.contains(where: { $0.attempts.ticket == ticket }) { ticket = takeSerial() }
    units[unit].attempts.ticket = ticket
    out.arm(.attempt(ticket), after: graph.workTime(ofAttemptAt: step))
  }

  func endWork(_ ticket: UInt32, into out: inout LabOutbox) {
    releaseWorker(into: &out)
    if let straggler = stragglers.firstIndex(where: { $0.attempts.ticket == ticket }) {
      return finish(stragglers.remove(at: straggler), into: &out)
    }
    let unit =
      units.handle(of: ticket) ?? units.first { $0.phase == .attempt(.working) && $0.attempts.ticket == ticket }
    if let unit { performAgain(unit, into: &out) }
  }

  /// Records a completed step in the journal, after a reporting delay if the workflow engine counts its attempts.
  func report(_ unit: UnitHandle, into out: inout LabOutbox) {
    guard units[unit].attempts.execution != 0 else { return recordStep(unit, into: &out) }
    units[unit].phase = .attempt(.reporting)
    endPhaseNext(unit, into: &out)
  }

  // MARK: Stragglers

  /// Stops waiting for a step's current attempt. An attempt that has not taken effect keeps running in the background.
  func abandonAttempt(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    if units[unit].phase == .attempt(.scheduled) { return stopSpending(unit, into: &out) }
    if units[unit].phase == .joining { return detachStrands(of: unit) }
    out.disarm(.unit(units[unit].serial))
    out.disarm(.resend(units[unit].serial))
    if units[unit].phase == .attempt(.started) { startWork(on: step, unit, into: &out) }
    if units[unit].phase == .attempt(.working) { stragglers.append(units[unit]) }
  }

  private func finish(_ straggler: Unit, into out: inout LabOutbox) {
    // Only work listed in `units` can perform a step, so add a temporary entry for the timed-out attempt.
    var visitor = straggler
    visitor.serial = takeSerial()
    visitor.strand?.isDetached = true
    let temporary = units.insert(visitor)
    if let step = currentStep(of: temporary), graph[step].verb.isBlock {
      let path = bodyPath(of: step, temporary)
      units.remove(temporary)
      return startBody(of: step, owner: straggler, path: path, isDetached: true, into: &out)
    }
    let isDone = act(asStraggler: temporary, into: &out)
    units.remove(temporary)
    guard isDone, let unit = handle(ofExecution: straggler.attempts.execution, in: straggler.identity),
      let step = currentStep(of: unit), acceptsLateResult(of: unit),
      units[unit].phase == .backingOff || units[unit].phase.isBeforeActing
    else { return }
    abandonAttempt(step, unit, into: &out)
    completeStep(unit, into: &out)
  }

  /// Performs a timed-out attempt's step. Returns true if that completes it, false if it failed or awaits a reply.
  private func act(asStraggler unit: UnitHandle, into out: inout LabOutbox) -> Bool {
    guard let step = currentStep(of: unit), !isPoisoned(step, unit, into: &out),
      !isCancelled(step, for: units[unit].work.lineage)
    else { return false }
    let verb = graph[step].verb
    if let call = deployment[step].call {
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
      observe(.refused, committedRow(at: step, for: units[unit].work.lineage).state, step, unit, into: &out)
      return false
    }
    let isOutside = if case .effect = verb { true } else { false }
    apply(effect, key: verb.key, step, unit, outside: isOutside, into: &out)
    return true
  }
}

extension Unit.Phase {
  /// True for an attempt that has not yet applied its effect or sent its request.
  var isBeforeActing: Bool {
    guard case .attempt(let stage) = self else { return false }
    return stage == .scheduled || stage == .started || stage == .working
  }
}
