import LogContract
import MachineContract
import Primitives
import ProgressGraph

/// A durable node's journal: what it records, when, and how it comes up again from it.
///
/// Recovery by re-execution: the run goes through its program again and recorded steps are skipped. That comes to going
/// on after the last of them, unless the run passes a decision that is not recorded and decides otherwise.
extension NodeMachine {
  // MARK: Recording

  func recordStart(_ unit: UnitHandle, into out: inout LabOutbox) {
    units[unit].phase = .journaling(.start)
    let start = RunStart(
      run: units[unit].identity, unit: units[unit].work, event: units[unit].trigger.event,
      isCompensation: units[unit].trigger.isCompensation, replyTo: units[unit].trigger.replyTo)
    journal?.append(.runStarted(start), into: &out)
  }

  /// Records the step in hand, and where the run goes on; a node without a journal is at the step's end at once.
  func recordStep(_ unit: UnitHandle, into out: inout LabOutbox) {
    if let step = currentStep(of: unit), deployment[step].isTask { keepTask(step, unit, into: &out) }
    guard let step = currentStep(of: unit), isRecorded(step, unit) else { return endStep(unit, into: &out) }
    units[unit].phase = .journaling(.step)
    units[unit].replay.recordedSteps += 1
    journal?.append(
      .stepDone(
        run: units[unit].identity, strand: units[unit].path, step: step, next: units[unit].next,
        number: units[unit].replay.recordedSteps),
      into: &out)
  }

  func recordCompensation(_ unit: UnitHandle, into out: inout LabOutbox) {
    units[unit].phase = .journaling(.compensation)
    journal?.append(
      .compensating(
        run: units[unit].identity, undos: units[unit].compensation.undos, reason: units[unit].compensation.cause),
      into: &out)
  }

  /// The run is over. Without a journal it is answered at once.
  func recordEnd(_ unit: UnitHandle, into out: inout LabOutbox) {
    guard node.work == .durable else { return settle(unit, nil, into: &out) }
    units[unit].phase = .journaling(.end)
    let failure = units[unit].compensation.isRunning ? units[unit].compensation.cause : nil
    journal?.append(.runEnded(run: units[unit].identity, failure: failure), into: &out)
  }

  func take(_ outcome: LogClient<NodeMachine>.Outcome, into out: inout LabOutbox) {
    switch outcome {
    case .entries(let records) where isStream: recoverTable(from: records.flatMap(\.members), into: &out)
    case .entries(let records): recover(from: records, into: &out)
    case .appended(let record, _): recorded(record, into: &out)
    }
  }

  private func recorded(_ record: Record, into out: inout LabOutbox) {
    switch record {
    case .runStarted(let start):
      guard let unit = handle(run: start.run, .journaling(.start)) else { return }
      out.observe(.accepted(units[unit].work))
      acknowledgeStart(unit, into: &out)
      beginWork(unit, into: &out)
      admitWaitingSecondStarts(into: &out)
    case .stepDone(let run, let strand, let step, let next, let number):
      guard let unit = handle(run: run, strand: strand, .journaling(.step)) else { return }
      keepForReplay(Unit.Recorded(strand: strand, step: step, next: next, number: number), unit)
      endStep(unit, into: &out)
    case .waiting(let run, let strand, _):
      guard let unit = handle(run: run, strand: strand, .journaling(.wait)) else { return }
      if currentWait(of: unit) == nil { suspend(unit, into: &out) } else { beginWait(unit, into: &out) }
    case .signalled(let signal):
      recorded(signal, into: &out)
    case .compensating(let run, _, _):
      guard let unit = handle(run: run, .journaling(.compensation)) else { return }
      beginCompensation(unit, into: &out)
    case .runEnded(let run, let failure):
      guard let unit = handle(run: run, .journaling(.end)) else { return }
      noteEnd(of: run, failure, into: &out)
      if failure != nil { out.observe(.aborted(units[unit].work)) }
      settle(unit, failure, into: &out)
    case .group(let records): for record in records { recorded(record, into: &out) }
    case .snapshot: committed(into: &out)
    case .message, .repeated, .acknowledged, .delivery, .retired, .redriven:
      preconditionFailure("a channel's record in a journal")
    }
  }

  private func handle(run: UInt64, strand: [UInt64] = [], _ phase: Unit.Phase) -> UnitHandle? {
    units.first(ofRun: run) { $0.phase == phase && $0.path == strand }
  }

  /// From here on the journal, not the channel, is the trigger.
  private func acknowledgeStart(_ unit: UnitHandle, into out: inout LabOutbox) {
    closeTick(root: units[unit].work.trigger, into: &out)
    guard node.acknowledgement != .end, let lease = units[unit].trigger.lease.take() else { return }
    acknowledge(lease, for: units[unit].work.handler, into: &out)
  }

  // MARK: Replaying after a wait

  private func keepForReplay(_ recorded: Unit.Recorded, _ unit: UnitHandle) {
    if self[programOf: unit].hasUnrecordedSteps, let top = top(of: unit) { units[top].replay.journal.append(recorded) }
  }

  /// A run that waits is unloaded, and comes back by a replay. Only steps that are not recorded show that. After a wait
  /// in a strand, the replay comes once the strands are joined.
  @inline(__always)
  func replayIfDue(after step: StepID?, _ unit: UnitHandle) {
    guard self[programOf: unit].hasUnrecordedSteps, let step, let top = top(of: unit), isRecorded(step, unit) else {
      return
    }
    if case .wait = graph[step].verb { units[top].replay.isDue = true }
    guard units[unit].replay.isDue, !units[unit].compensation.isRunning,
      units.first(ofRun: units[unit].identity, where: { $0.strand?.top == units[unit].serial }) == nil
    else { return }
    units[unit].replay.isDue = false
    units[unit].replay.history = units[unit].replay.journal
    units[unit].position = 0
    units[unit].turns = []
  }

  // MARK: Recovering

  private func recover(from records: [Record], into out: inout LabOutbox) {
    for record in records { replay(record, into: &out) }
    if deployment.rules > .release5 { disarmEndedWaits(in: records, into: &out) }
    phase = .serving
    if keepsStateOutsideJournal {
      adoptOrphans(into: &out)
      handOverSignals(into: &out)
    }
    beginBoot()
    if !database.changedSteps.isEmpty { commit(.changedSteps([]), into: &out) }
    if node.onRestart == .abandon { abandonRuns(readFrom: records, into: &out) }
    for serial in units.all.map(\.serial) {
      guard let unit = units.handle(of: serial), units[unit].phase != .lost else { continue }
      if isOwnerAway { units[unit].phase = .unclaimed } else { resume(unit, into: &out) }
    }
    runBootHandler(into: &out)
    if keepsStateOutsideJournal { handOverStarts(into: &out) }
    admitWaiting(into: &out)
  }

  func noteOwner(isAway: Bool, into out: inout LabOutbox) {
    isOwnerAway = isAway
    guard !isAway else { return }
    for serial in units.all.filter({ $0.phase == .unclaimed }).map(\.serial) {
      if let unit = units.handle(of: serial) { resume(unit, into: &out) }
    }
    admitWaitingSecondStarts(into: &out)
  }

  private func replay(_ record: Record, into out: inout LabOutbox) {
    switch record {
    case .group(let records): for record in records { replay(record, into: &out) }
    case .runStarted(let start): replayStart(start)
    case .stepDone(let run, let strand, let step, let next, let number):
      compareCode(at: step, of: run, into: &out)
      replay(Unit.Recorded(strand: strand, step: step, next: next, number: number), of: run, into: &out)
    case .waiting(let run, let strand, let step):
      guard let unit = units.first(ofRun: run) else { return }
      compareCode(at: step, of: run, into: &out)
      if !units[unit].replay.openWaits.contains(strand) { units[unit].replay.openWaits.append(strand) }
    case .signalled(let signal):
      if stored(.signalTaken, of: signal.id) != nil { return signals.discard(signal) }
      if signals.insert(signal) { announce(signal, into: &out) }
    case .compensating(let run, let undos, let reason):
      // Its second copy would bring back undos that are done.
      guard let unit = units.first(ofRun: run), !units[unit].compensation.isRunning else {
        return
      }
      units[unit].replay.openWaits = []
      units[unit].replay.history = []
      units[unit].compensation = Unit.Compensation(undos: undos, isRunning: true, cause: reason)
    case .runEnded(let run, let failure):
      if failure != nil, let ended = units.first(ofRun: run) { out.observe(.aborted(units[ended].work)) }
      for unit in units.handles(ofRun: run) { units.remove(unit) }
      if node.lockLease != nil { unlock(holder: run, .released, into: &out) }
      noteEnd(of: run, failure, into: &out)
    case .message, .repeated, .acknowledged, .delivery, .retired, .redriven, .snapshot:
      preconditionFailure("another log's record in a journal")
    }
  }

  /// A repeated append can leave the start in the journal twice; the second is the same run.
  private func replayStart(_ start: RunStart) {
    guard history.runResults[start.run] == nil, units.first(ofRun: start.run) == nil else { return }
    if deployment.forgetsStarts(of: id) {
      history.invokedRuns.set(RowVersion(row: start.unit.trigger, version: start.run))
    }
    let trigger = Arrival(
      work: start.unit, identity: start.run, event: start.event, isCompensation: start.isCompensation,
      replyTo: start.replyTo)
    let unit = units.insert(Unit(serial: takeSerial(), trigger: trigger))
    units[unit].replay.isResumed = true
  }

  /// A repeated append can leave a step in the journal twice; two turns of a loop can do one step twice. The number
  /// tells them apart.
  private func replay(_ recorded: Unit.Recorded, of run: UInt64, into out: inout LabOutbox) {
    guard let unit = units.first(ofRun: run), units[unit].lacks(recorded) else { return }
    if recorded.strand.isEmpty { units[unit].replay.recordedSteps = recorded.number }
    units[unit].replay.history.append(recorded)
    keepForReplay(recorded, unit)
    if case .reply(let text) = graph[recorded.step].verb {
      units[unit].hasReplied = true
      note(answer: text, unit)
      if hasNamedAnswer(unit) { _ = commitAnswer(of: unit, into: &out) }
    }
    if case .wait(let wait) = graph[recorded.step].verb { replayWait(wait, recorded, unit, into: &out) }
    // The run was suspended at this step, and then resumed.
    if !deployment[recorded.step].isWait, !units[unit].replay.openWaits.isEmpty {
      units[unit].replay.openWaits.removeAll { $0 == recorded.strand }
    }
    out.observe(.replayed(units[unit].work, recorded.step))
  }

  /// A step that the run comes to while it goes through its history again: it is not done a second time, and the run
  /// goes on where it did then. Where the journal has another step here the run has lost its way.
  ///
  /// - Returns: false for a step that is to be done, because the history has come to its end or never has this step.
  func skipRecorded(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) -> Bool {
    guard node.work == .durable, let top = top(of: unit), !units[top].replay.history.isEmpty, isRecorded(step, unit)
    else { return false }
    let path = units[unit].path
    guard let position = units[top].replay.history.firstIndex(where: { $0.strand == path }) else {
      return leavesStrands(step, unit, units[top].replay.history) ? loseWay(step, unit, into: &out) : false
    }
    let recorded = units[top].replay.history[position]
    guard recorded.step == step else { return loseWay(step, unit, into: &out) }
    units[top].replay.history.remove(at: position)
    units[unit].replay.recordedSteps = max(units[unit].replay.recordedSteps, recorded.number)
    registerUndo(of: step, unit, into: &out)
    if deployment[step].hasDeadline { disarmDeadline(of: step, unit, into: &out) }
    if deployment.hasRows { restoreReads(at: step, unit) }
    units[unit].position = recorded.next
    return true
  }

  private func loseWay(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) -> Bool {
    units[unit].phase = .lost
    out.observe(.failed(units[unit].work, step, .mismatched))
    return true
  }

  /// True where the journal has steps of strands that this step does not fork, and that do not run. While a run
  /// compensates, such strands may be those that nobody waited for before.
  private func leavesStrands(_ step: StepID, _ unit: UnitHandle, _ history: [Unit.Recorded]) -> Bool {
    if let top = top(of: unit), units[top].compensation.isRunning { return false }
    let path = units[unit].path
    var forked: [UInt64]?
    for recorded in history where recorded.strand.count > path.count && recorded.strand.starts(with: path) {
      let strand = recorded.strand.prefix(path.count + 1)
      if units.first(ofRun: units[unit].identity, where: { $0.path.elementsEqual(strand) }) != nil { continue }
      let keys = forked ?? (graph[step].verb.forks || graph[step].verb.isBlock ? strandKeys(of: step, unit) : [])
      forked = keys
      if !keys.contains(strand[path.count]) { return true }
    }
    return false
  }

  /// What the journal has of strands that are over.
  func forgetHistory(below path: [UInt64], of unit: UnitHandle) {
    guard let top = top(of: unit), !units[top].replay.history.isEmpty else { return }
    units[top].replay.history.removeAll { $0.strand.starts(with: path) }
  }

  // MARK: Changed code

  /// Marks a run whose journal has a step that a deploy has changed. Runs that come to the step later use the new code.
  private func compareCode(at recorded: StepID, of run: UInt64, into out: inout LabOutbox) {
    // A transaction is recorded as a whole. The code of an activity is not replayed, and may change.
    let isChanged = database.changedSteps.contains { changed in
      graph.nesting(of: recorded).contains(changed)
        || graph.isInTransaction(recorded) && graph.nesting(of: changed).contains(recorded)
    }
    guard isChanged else { return }
    commit(.versioned(RowVersion(row: mismatchRow(of: run), version: UInt64(recorded.index))), into: &out)
  }

  private func mismatchRow(of run: UInt64) -> UInt64 { (~run).fingerprint }

  /// Goes on where the journal ends. The handler's latency was spent before its first step.
  private func resume(_ unit: UnitHandle, into out: inout LabOutbox) {
    if node.busy != .replace { restoreUndos(of: unit) }
    if let step = database.versions[mismatchRow(of: units[unit].identity)] {
      _ = loseWay(StepID(Int(step)), unit, into: &out)
    } else if units[unit].compensation.isRunning {
      compensate(unit, into: &out)
    } else if units[unit].compensation.cause == .replaced {
      recordReplacement(of: unit, into: &out)
    } else if units[unit].replay.history.isEmpty {
      beginWork(unit, into: &out)
    } else {
      advance(unit, into: &out)
    }
  }
}
