import MachineContract
import Primitives
import ProgressGraph

/// Ends work in the middle of a step: at the deadline of `within`, or for newer work.
///
/// No further step begins and waits end. Requests that were sent, and attempts that a worker runs, still take effect.
extension NodeMachine {
  // MARK: Deadlines

  /// Returns false if the deadline has passed during a crash, so that the step has failed.
  func armDeadline(of step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) -> Bool {
    guard let limit = graph[step].within?.finite else { return true }
    if !isRecorded(step, unit) {
      out.arm(withinTimer(of: step, unit), after: .exactly(limit))
    } else if !isOverdue(step, unit) {
      out.armDurably(withinTimer(of: step, unit), after: .exactly(limit))
    } else if !graph[step].verb.isBlock || graph[step].verb.isActivity {
      // Any other block first replays its recorded steps, which may be all.
      units[unit].phase = .attempt(.interrupted)
      registerUndo(of: step, unit, into: &out)
      expire(step, unit, into: &out)
      return false
    }
    return true
  }

  func disarmDeadline(of step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    out.disarm(withinTimer(of: step, unit))
  }

  func withinTimer(of step: StepID, _ unit: UnitHandle) -> NodeTimer {
    let execution = isRecorded(step, unit) ? execution(of: step, unit) : UInt64(units[unit].serial)
    return .within(run: units[unit].identity, execution: execution)
  }

  func isOverdue(_ step: StepID, _ unit: UnitHandle) -> Bool {
    deployment[step].hasDeadline && stored(.overdue, of: execution(of: step, unit)) != nil
  }

  func endWithin(of execution: UInt64, in run: UInt64, into out: inout LabOutbox) {
    let timer = NodeTimer.within(run: run, execution: execution)
    out.disarm(timer)
    // A replay may not have come to the step yet.
    if node.work == .durable { store(0, as: .overdue, of: execution, into: &out) }
    if holds(deadline: timer) { return }
    for unit in units.handles(ofRun: run) where isInStep(unit) && !hasRecordedEnd(unit) {
      guard let step = currentStep(of: unit), deployment[step].hasDeadline, withinTimer(of: step, unit) == timer else {
        continue
      }
      if isRecordingTimelyWait(step, unit) { return }
      return expire(step, unit, into: &out)
    }
  }

  /// Fails a block or a call for good with the error `timeout`.
  func expire(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    let work = units[unit].work
    out.observe(.control(work, step, .deadlinePassed))
    if graph[step].verb.isBlock {
      cancelStrands(of: unit, below: bodyPath(of: step, unit), into: &out)
      stopStep(unit, isAnnounced: false, into: &out)
      out.observe(.control(work, step, .blockFailed(at: step, .timedOut)))
    } else {
      stopStep(unit, isAnnounced: true, into: &out)
    }
    units[unit].next = units[unit].position + 1
    note(error: nil, of: work, into: &out)
    giveUp(step, unit, .timedOut, into: &out)
  }

  // MARK: Interrupting

  /// Ends whatever a unit and its strands are doing, and rolls its transaction back. The caller gives it a new phase.
  func interrupt(_ unit: UnitHandle, into out: inout LabOutbox) {
    cancelStrands(of: unit, below: units[unit].path, into: &out)
    stopStep(unit, isAnnounced: true, into: &out)
    closeTransaction(of: unit, into: &out)
  }

  func strands(of unit: UnitHandle, below path: [UInt64]) -> [UnitHandle] {
    let top = units[unit].topSerial ?? units[unit].serial
    return units.handles(ofRun: units[unit].identity).filter {
      $0 != unit && units[$0].topSerial == top && units[$0].path.starts(with: path)
    }
  }

  private func cancelStrands(of unit: UnitHandle, below path: [UInt64], into out: inout LabOutbox) {
    // A deadline inside an activity is the worker's own.
    let isInWorker = currentStep(of: unit).map(isOnWorker) ?? false
    let strands = strands(of: unit, below: path).filter { isInWorker || currentStep(of: $0).map(isOnWorker) != true }
    let lateAnswers = strands.compactMap(lateAnswer(to:))
    cancel(strands, isAnnounced: true, into: &out)
    forgetHistory(below: path, of: unit)
    for signal in lateAnswers { accept(signal, from: .outside, into: &out) }
  }

  /// True in an activity that the engine's server times. It cannot stop the worker, so that attempt runs to its end.
  private func isOnWorker(_ step: StepID) -> Bool {
    deployment[step].isInActivity && graph.bodies(around: step).contains(where: graph.outlivesInterruption)
  }

  func cancel(_ strands: [UnitHandle], isAnnounced: Bool, into out: inout LabOutbox) {
    // All stop first, or a rollback would wake those that its locks have blocked.
    for strand in strands { stopStep(strand, isAnnounced: isAnnounced, into: &out) }
    for strand in strands { closeTransaction(of: strand, into: &out) }
    for strand in strands { units.remove(strand) }
  }

  /// True from the beginning of a step until it has its result.
  private func isInStep(_ unit: UnitHandle) -> Bool {
    switch units[unit].phase {
    case .acknowledging, .trying, .arrived, .latency, .performed, .finished, .lost, .unclaimed, .attempt(.reporting),
      .journaling(.start), .journaling(.step), .journaling(.compensation), .journaling(.end):
      false
    case .ready, .choosing, .computing, .calling, .joining, .backingOff, .storing, .waiting, .replying, .reading,
      .suspended, .attempt, .blocked, .scanning, .journaling(.wait):
      true
    }
  }

  /// Leaves the unit without timers, a worker or anything that it waits for.
  private func stopStep(_ unit: UnitHandle, isAnnounced: Bool, into out: inout LabOutbox) {
    let phase = units[unit].phase
    // A strand has no latency: it is in that phase only before its first step.
    if phase == .computing || phase == .attempt(.scheduled) || phase == .latency && !units[unit].isStrand {
      stopSpending(unit, into: &out)
    }
    killVisit(of: unit, into: &out)
    if let step = currentStep(of: unit) {
      stopAttempt(at: step, unit, into: &out)
      if deployment[step].isWait { forgetWait(unit, step, into: &out) }
      if isAnnounced, isInStep(unit) { out.observe(.control(units[unit].work, step, .interrupted)) }
    }
    disarmTimers(of: unit, into: &out)
    if units[unit].attempts.execution != 0 { closeAttempts(of: unit, into: &out) }
    let path = units[unit].path
    if let top = top(of: unit) { units[top].replay.openWaits.removeAll { $0 == path } }
    units.setAwaited(0, at: unit)
    units[unit].selected = []
    units[unit].endJoin()
    units[unit].phase = .ready
  }

  private func stopAttempt(at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    let phase = units[unit].phase
    let hasWorker = phase == .attempt(.started) || phase == .attempt(.working)
    if hasWorker || phase == .calling || phase == .storing || phase == .attempt(.interrupted) {
      announceUnsentCall(step, unit, into: &out)
      abandonAttempt(step, unit, into: &out)
      units[unit].attempts.isOutcomeUnknown = true
      if deployment[step].call != nil {
        out.observe(.callFailed(units[unit].work, step, request: units[unit].attempts.awaited, .timedOut))
        noteResult(.timedOut, of: step, unit, into: &out)
      }
    }
    if phase == .joining { detachStrands(of: unit) }
    guard graph[step].verb.isBlock, !graph.outlivesInterruption(step) else { return }
    // These attempts have not begun their first step.
    let execution = units[unit].attempts.execution
    while let position = stragglers.firstIndex(where: { $0.attempts.execution == execution }) {
      out.disarm(.attempt(stragglers.remove(at: position).attempts.ticket))
      releaseWorker(into: &out)
    }
  }

  func disarmTimers(of unit: UnitHandle, into out: inout LabOutbox) {
    let serial = units[unit].serial
    out.disarm(.unit(serial))
    out.disarm(.timeout(serial))
    out.disarm(.resend(serial))
    if let step = currentStep(of: unit), deployment[step].hasDeadline { disarmDeadline(of: step, unit, into: &out) }
  }
}
