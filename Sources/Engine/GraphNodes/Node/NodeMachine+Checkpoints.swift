import MachineContract
import Primitives
import ProgressGraph

/// What a node without a journal keeps of unfinished work: checkpoints, and decisions that the file says are recorded.
/// Both are rows of its own database. Checkpoints go when the work is done; a decision stays, like a key.
extension NodeMachine {
  /// In a durable node every step is a resume point already; in a transaction nothing is one, and a stream job goes
  /// back to its own checkpoint, with all that its strands did since.
  func passCheckpoint(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    let isKept = node.work != .durable && !isStream && transaction(of: unit) == nil
    if isKept, let top = top(of: unit), !units[top].compensation.isRunning {
      // The next attempt gets to a checkpoint in a body through the blocks around it.
      let owners = sequence(first: unit) { self.units[$0].strand?.block == nil ? nil : self.parent(of: $0) }
      for owner in owners {
        let checkpoint = Checkpoint(
          strand: units[owner].path, step: step, position: owner == unit ? units[unit].next : units[owner].position,
          turns: units[owner].turns, undos: units[top].compensation.undos)
        commit(.reached(work: progressKey(of: unit), checkpoint), into: &out)
      }
      if deployment.hasRows { storeReads(at: step, unit, into: &out) }
    }
    completeStep(unit, into: &out)
  }

  /// Lets an attempt begin behind the last checkpoint that an earlier one passed.
  func resumeAtCheckpoint(_ unit: UnitHandle, into out: inout LabOutbox) {
    guard !database.progress.isEmpty else { return }
    let work = progressKey(of: unit)
    guard let checkpoint = database.progress.checkpoint(of: work, strand: units[unit].path) else { return }
    units[unit].position = checkpoint.position
    units[unit].turns = checkpoint.turns
    if deployment.hasRows { restoreReads(at: checkpoint.step, unit) }
    if let top = top(of: unit) {
      for undo in checkpoint.undos where !units[top].compensation.undos.contains(undo) {
        units[top].compensation.undos.append(undo)
      }
    }
    out.observe(.replayed(units[unit].work, checkpoint.step))
  }

  // MARK: Decisions

  func keepsDecision(of step: StepID, _ unit: UnitHandle) -> Bool {
    let hasStore = isStream ? deployment.rules > .release5 : transaction(of: unit) == nil
    guard node.work != .durable || deployment[step].isInActivity, hasStore,
      case .choose(let choose) = graph[step].verb
    else {
      return false
    }
    return choose.isRecorded ?? false
  }

  func keptDecision(of step: StepID, _ unit: UnitHandle) -> Int? {
    guard keepsDecision(of: step, unit) else { return nil }
    if isStream { return latestVersion(of: stateKey(ofDecision: step, unit)).map(Int.init) }
    return database.progress.decision(of: decisionsKey(of: unit), decisionKey(of: step, unit))
  }

  func keep(_ option: Int, of step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    guard !isStream else { return keepInState(option, of: step, unit) }
    let decision = Decision(occurrence: decisionKey(of: step, unit), option: option)
    commit(.decided(work: decisionsKey(of: unit), decision), into: &out)
  }

  /// A stream job has no store but its state, so a decision goes back to the checkpoint with that.
  private func keepInState(_ option: Int, of step: StepID, _ unit: UnitHandle) {
    let row = RowVersion(row: stateKey(ofDecision: step, unit), version: UInt64(option))
    guard let transaction = transaction(of: unit) else { return job.epoch.rows.append(row) }
    units[transaction].buffer?.rows.append(row)
  }

  private func stateKey(ofDecision step: StepID, _ unit: UnitHandle) -> UInt64 {
    decisionsKey(of: unit) ^ decisionKey(of: step, unit)
  }

  /// The key of the request, if it has one. Otherwise it names the work whatever the id of its trigger, since a message
  /// that was sent twice is about the same order.
  func decisionsKey(of unit: UnitHandle) -> UInt64 {
    let work = units[unit].work
    guard deployment.rules >= .release5, node.work != .durable, units[unit].identity == work.trigger else {
      // Not in the row of the checkpoints, which is deleted when the work ends.
      return deployment.rules > .release5 ? progressKey(of: unit).fingerprint : progressKey(of: unit)
    }
    return (work.root.fingerprint ^ work.path).fingerprint ^ work.handler.fingerprint
  }

  func decisionKey(of step: StepID, _ unit: UnitHandle) -> UInt64 {
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(step)
    fingerprinter.feed(units[unit].turn(of: step))
    fingerprinter.feed(occurrence(of: step, unit))
    return fingerprinter.value
  }

  // MARK: Forgetting

  /// The work is done, or undone: the next attempt at it, if any, is another piece of work.
  func forgetProgress(of unit: UnitHandle, into out: inout LabOutbox) {
    guard !database.progress.isEmpty else { return }
    let key = progressKey(of: unit)
    if database.progress.contains(key) { commit(.forgotten(work: key), into: &out) }
  }

  func progressKey(of unit: UnitHandle) -> UInt64 {
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(units[unit].work.handler)
    fingerprinter.feed(units[unit].identity)
    return fingerprinter.value
  }
}
