import MachineContract
import Primitives
import ProgressGraph

/// Runs the body of a block as a single strand.
///
/// Its owner stays at the block, as a caller stays at a call. So retries, backoff, the server's timeouts, `on_error`
/// and the journal treat a block like any other step.
extension NodeMachine {
  // MARK: Starting

  func runBody(of block: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    units[unit].join(Unit.Fork(needed: 1, running: 1))
    startBody(of: block, owner: units[unit], path: bodyPath(of: block, unit), isDetached: false, into: &out)
  }

  /// - Parameter isDetached: true for an attempt that has timed out already.
  func startBody(of block: StepID, owner: Unit, path: [UInt64], isDetached: Bool, into out: inout LabOutbox) {
    let strand = Unit.Strand(
      parent: owner.serial, top: owner.topSerial ?? owner.serial, path: path, isDetached: isDetached, block: block)
    let start = deployment.program(of: owner.work.handler).fan(of: block).targets[0]
    let body = units.insert(Unit(strand, of: owner, serial: takeSerial(), at: start, number: nil))
    resumeAtCheckpoint(body, into: &out)
    advance(body, into: &out)
  }

  /// The same in every attempt.
  func bodyPath(of block: StepID, _ unit: UnitHandle) -> [UInt64] { units[unit].path + strandKeys(of: block, unit) }

  /// The unit whose attempt this one continues: a body is an attempt of its own only in an activity.
  func attemptOwner(of unit: UnitHandle) -> UnitHandle {
    guard let block = units[unit].strand?.block, !graph[block].verb.isActivity, let owner = parent(of: unit) else {
      return unit
    }
    return attemptOwner(of: owner)
  }

  // MARK: Ending

  func endBody(_ body: UnitHandle, isStop: Bool, into out: inout LabOutbox) {
    let owner = parent(of: body) ?? ownerAcceptingLateResult(of: body)
    let block = removeBody(body, into: &out)
    guard let owner else { return }
    if hasRecordedEnd(owner) { return skipRest(of: block, owner, into: &out) }
    // After a late result, another attempt may be in progress.
    abandonAttempt(block, owner, into: &out)
    if isStop, let target = self[programOf: owner].stopTarget(of: block) {
      units[owner].next = target
      units[owner].buffer?.isStopped = true
    }
    completeStep(owner, into: &out)
  }

  func failBody(_ body: UnitHandle, at step: StepID, _ reason: FailureReason, into out: inout LabOutbox) {
    let (owner, work) = (parent(of: body), units[body].work)
    let block = removeBody(body, into: &out)
    out.observe(.control(work, block, .blockFailed(at: step, reason)))
    guard let owner else { return }
    if hasRecordedEnd(owner) { return skipRest(of: block, owner, into: &out) }
    units[owner].endJoin()
    failStep(block, owner, reason, into: &out)
  }

  /// Returns its block.
  private func removeBody(_ body: UnitHandle, into out: inout LabOutbox) -> StepID {
    guard let block = units[body].strand?.block else { preconditionFailure("only a body ends a block") }
    forgetHistory(below: units[body].path, of: body)
    closeTransaction(of: body, into: &out)
    units.remove(body)
    return block
  }

  private func ownerAcceptingLateResult(of body: UnitHandle) -> UnitHandle? {
    guard let strand = units[body].strand, let block = strand.block, let owner = units.handle(of: strand.parent),
      currentStep(of: owner) == block, bodyPath(of: block, owner) == strand.path, acceptsLateResult(of: owner)
    else { return nil }
    let phase = units[owner].phase
    return phase == .joining || phase == .backingOff || phase.isBeforeActing ? owner : nil
  }

  // MARK: Replaying

  /// True if a replay is at a block whose end is in the journal.
  func hasRecordedEnd(_ unit: UnitHandle) -> Bool {
    guard node.work == .durable, let top = top(of: unit), let block = currentStep(of: unit) else { return false }
    let path = units[unit].path
    return units[top].replay.history.first { $0.strand == path }?.step == block
  }

  /// Ends the replay of a body at its first new step, if its block has failed there or has run out of time since.
  func leavesEndedBlock(at step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) -> Bool {
    let strands = sequence(first: unit, next: parent(of:))
    for body in strands.reversed() {
      guard let block = units[body].strand?.block, let owner = parent(of: body) else { continue }
      let hasEnded = hasRecordedEnd(owner)
      guard hasEnded ? isJournaled(step, unit) : isOverdue(block, owner) else { continue }
      if !hasEnded, hasEndedInTime(step, unit, before: withinTimer(of: block, owner)) { continue }
      units[unit].phase = .ready
      if hasEnded { skipRest(of: block, owner, into: &out) } else { expire(block, owner, into: &out) }
      return true
    }
    return false
  }

  private func skipRest(of block: StepID, _ owner: UnitHandle, into out: inout LabOutbox) {
    let (path, wasInterrupted) = (bodyPath(of: block, owner), isOverdue(block, owner))
    let rest = strands(of: owner, below: path).filter { strand in
      wasInterrupted || sequence(first: strand, next: parent(of:)).contains(owner)
    }
    cancel(rest, isAnnounced: false, into: &out)
    forgetHistory(below: path, of: owner)
    units[owner].endJoin()
    units[owner].phase = .ready
    _ = skipRecorded(block, owner, into: &out)
    advance(owner, into: &out)
  }
}
