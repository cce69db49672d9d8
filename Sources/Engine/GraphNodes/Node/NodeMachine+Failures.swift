import LogContract
import MachineContract
import Primitives
import ProgressGraph

/// Failure handling for a unit of work: retry, fallback, suspension for an operator, or compensation.
extension NodeMachine {
  // MARK: Trying again

  /// Handles a failed attempt: retries, recovers as the step specifies, or fails the whole unit of work.
  func failStep(_ step: StepID, _ unit: UnitHandle, _ reason: FailureReason, into out: inout LabOutbox) {
    if units[unit].attempts.execution != 0 { out.disarm(deadline(of: unit)) }
    if !reason.isTerminal {
      if triesAgain(step, unit, after: reason.kind), spendRetry(of: step) { return backOff(step, unit, into: &out) }
      if pauses(at: step, unit) { return recordSuspension(at: step, unit, into: &out) }
      note(error: nil, of: units[unit].work, into: &out)
    }
    giveUp(step, unit, reason, into: &out)
  }

  /// True if a fault takes the result of a step that has just acted. Its outcome is then unknown, as that of a call.
  @inline(__always)
  func losesResult(of step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) -> Bool {
    guard let position = database.lostResults.firstIndex(of: step) else { return false }
    var others = database.lostResults
    others.remove(at: position)
    commit(.lostResults(others), into: &out)
    out.observe(.control(units[unit].work, step, .resultLost))
    units[unit].attempts.isOutcomeUnknown = true
    return true
  }

  /// Handles the last error of a step: its `on_error` catches it, or whatever is around the step fails.
  func giveUp(_ step: StepID, _ unit: UnitHandle, _ reason: FailureReason, into out: inout LabOutbox) {
    guard deployment[step].catchesErrors else { return failUnit(unit, step, reason, into: &out) }
    let verb = graph[step].verb
    guard verb.isBlock || !units[unit].compensation.isRunning,
      let fallback = fallback(among: verb.catches, for: reason, unit)
    else { return failUnit(unit, step, reason, into: &out) }
    // Any other error of a call is observed with that call.
    if verb.isBlock || reason == .poisoned { out.observe(.control(units[unit].work, step, .caught(reason))) }
    if !verb.isBlock, verb.onError == .ignore { return completeStep(unit, into: &out) }
    units[unit].next = self[programOf: unit].errorTarget(of: step, fallback) ?? units[unit].position + 1
    recordStep(unit, into: &out)
  }

  /// The position of the entry of `on_error` for an error; one that names it goes before one for its kind.
  private func fallback(among catches: [Catch], for reason: FailureReason, _ unit: UnitHandle) -> Int? {
    guard !catches.isEmpty else { return 0 }
    let text = reason == .terminal ? error(of: units[unit].work) : nil
    let named = catches.firstIndex { entry in
      guard case .named(let name) = entry.error else { return false }
      return name == text || reason == .busy && graph[name] == BusyPolicy.errorName
    }
    return named ?? catches.firstIndex { $0.error == .kind(reason.kind) }
  }

  private func triesAgain(_ step: StepID, _ unit: UnitHandle, after kind: ErrorKind) -> Bool {
    // The workflow engine has already retried a `reliable` call, so a non-durable caller does not retry it again.
    if deployment[step].call?.isReliable == true, node.work != .durable { return false }
    let retry = deployment[retriesOf: step].byKind[kind.caseIndex]
    guard deployment[retriesOf: step].countsKindsApart, retry != .forever else {
      return retry.allowsAnother(after: units[unit].attempts.retries)
    }
    defer { units[unit].errors.append(kind) }
    return retry.allowsAnother(after: units[unit].errors.count { $0 == kind })
  }

  private func backOff(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    // Wait at least 10 µs, or a step that always fails would be retried forever at one simulated instant.
    let wait = max(
      .microseconds(10), deployment[retriesOf: step].backoff.wait(afterRetries: units[unit].attempts.retries))
    units[unit].attempts.retries += 1
    units[unit].phase = .backingOff
    out.observe(.retrying(units[unit].work, step, attempt: units[unit].attempts.retries + 1))
    let range = deployment[retriesOf: step].backoff.jitter.range(around: wait)
    guard units[unit].attempts.execution != 0 else { return out.arm(.unit(units[unit].serial), after: range) }
    storeAttempts(of: unit, isRunning: false, into: &out)
    out.armDurably(deadline(of: unit), after: range)
  }

  func performAgain(_ unit: UnitHandle, into out: inout LabOutbox) {
    units[unit].phase = .ready
    performInstruction(unit, into: &out)
  }

  // MARK: Waiting for a person

  private func pauses(at step: StepID, _ unit: UnitHandle) -> Bool {
    guard node.work == .durable, deployment[retriesOf: step].pausesWhenExhausted else { return false }
    // The journal records a suspension like a `wait` at that step, so a real `wait` step cannot be suspended.
    return !deployment[step].isWait
  }

  private func recordSuspension(at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    units[unit].phase = .journaling(.wait)
    journal?.append(.waiting(run: units[unit].identity, strand: units[unit].path, step: step), into: &out)
  }

  /// True if journal replay has reached the step at which the durable workflow was suspended for an operator.
  func wasSuspended(at step: StepID, _ unit: UnitHandle) -> Bool {
    guard pauses(at: step, unit), isRecorded(step, unit), let top = top(of: unit) else { return false }
    return units[top].replay.openWaits.contains(units[unit].path)
  }

  func suspend(_ unit: UnitHandle, into out: inout LabOutbox) {
    units[unit].phase = .suspended
    if let step = currentStep(of: unit) { out.observe(.suspended(units[unit].work, step)) }
  }

  // MARK: The texts of errors

  /// Stores a terminal error's name in a database row, so that a repeated request gets the same error, even after a
  /// crash.
  func note(error: NameID?, of work: WorkUnit, into out: inout LabOutbox) {
    guard deployment.catchesByName, error != self.error(of: work) else { return }
    commit(
      .versioned(RowVersion(row: errorRow(of: work), version: error.map { UInt64($0.index + 1) } ?? 0)), into: &out)
  }

  private func error(of work: WorkUnit) -> NameID? {
    database.versions[errorRow(of: work)].flatMap { $0 == 0 ? nil : NameID(Int($0 - 1)) }
  }

  private func errorRow(of work: WorkUnit) -> UInt64 { work.root.fingerprint ^ work.path }

  func reply(
    to waiter: Unit.Waiter, _ failure: FailureReason?, of work: WorkUnit, answer: NameID? = nil,
    into out: inout LabOutbox
  ) {
    let text = failure == .terminal ? error(of: work) : failure == nil ? answer : nil
    var reply = Reply(request: waiter.request, failure: failure, text: text)
    reply.retry = waiter.retry
    out.send(.reply(reply), to: waiter.machine)
  }

  // MARK: Compensating

  /// Fails a parallel branch or the whole unit of work. Registered compensations run first, in reverse order.
  func failUnit(
    _ unit: UnitHandle, _ step: StepID, _ reason: FailureReason, into out: inout LabOutbox
  ) {
    if deployment[step].hasDeadline { disarmDeadline(of: step, unit, into: &out) }
    if units[unit].strand != nil { return failStrand(unit, step, reason, into: &out) }
    if units[unit].compensation.isRunning { return abandonUndo(unit, into: &out) }
    out.observe(.failed(units[unit].work, step, reason))
    closeTransaction(of: unit, into: &out)
    units[unit].compensation.cause = reason.isTerminal ? reason : node.work == .durable ? .terminal : .failed
    withdrawUndo(of: step, unit, after: reason, into: &out)
    units[unit].compensation.undos.reverse()
    if node.work == .durable {
      recordCompensation(unit, into: &out)
    } else if units[unit].compensation.undos.isEmpty {
      settle(unit, units[unit].compensation.cause, into: &out)
    } else {
      beginCompensation(unit, into: &out)
    }
  }

  func beginCompensation(_ unit: UnitHandle, into out: inout LabOutbox) {
    units[unit].compensation.isRunning = true
    if !units[unit].compensation.undos.isEmpty { out.observe(.compensating(units[unit].work)) }
    compensate(unit, into: &out)
  }

  func compensate(_ unit: UnitHandle, into out: inout LabOutbox) {
    if let undo = units[unit].compensation.undos.first {
      units[unit].position = self[programOf: unit].start(ofUndo: undo.step)
      advance(unit, into: &out)
    } else {
      endCompensation(unit, into: &out)
    }
  }

  /// Moves on to the next compensation after one has failed permanently. A non-durable node tries each only once.
  private func abandonUndo(_ unit: UnitHandle, into out: inout LabOutbox) {
    let program = self[programOf: unit]
    units[unit].next = program.endOfUndo(around: units[unit].position)
    // Move back to the start of the open transaction, because a transaction is recorded as one step even if it fails.
    if let transaction = units[unit].buffer?.step {
      units[unit].position = program.begin(of: transaction, before: units[unit].position)
    }
    closeTransaction(of: unit, into: &out)
    recordStep(unit, into: &out)
  }

  private func endCompensation(_ unit: UnitHandle, into out: inout LabOutbox) {
    if node.work == .durable {
      recordEnd(unit, into: &out)
    } else {
      // The work was compensated, so clear its checkpointed progress: the next attempt must start from the beginning.
      forgetProgress(of: unit, into: &out)
      settle(unit, units[unit].compensation.cause, into: &out)
    }
  }
}

extension FailureReason {
  var kind: ErrorKind {
    switch self {
    case .timedOut: .timeout
    case .refused, .busy: .refused
    case .failed, .terminal, .poisoned, .killed, .mismatched, .cancelled, .conflict, .replaced: .failed
    }
  }
}
