import LogContract
import MachineContract
public import Primitives
import ProgressGraph

/// Waiting: for a timer, a signal or a reply.
///
/// A durable run's wait is in its journal before it begins, and its deadline is kept outside the machine, through every
/// crash. Any other node waits in memory, and a crash forgets both the wait and its timer.
extension NodeMachine {
  func performWait(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    if skipsWait(step, unit, into: &out) { return }
    if let top = top(of: unit), let open = units[top].replay.openWaits.firstIndex(of: units[unit].path) {
      units[top].replay.openWaits.remove(at: open)
      units[unit].replay.isWaitRecorded = true
    }
    guard node.work == .durable, deployment[step].isRecorded, !deployment[step].isInActivity,
      !units[unit].replay.isWaitRecorded
    else {
      return beginWait(unit, into: &out)
    }
    units[unit].phase = .journaling(.wait)
    journal?.append(.waiting(run: units[unit].identity, strand: units[unit].path, step: step), into: &out)
  }

  func beginWait(_ unit: UnitHandle, into out: inout LabOutbox) {
    guard let (step, _) = currentWait(of: unit) else { return }
    units[unit].replay.isWaitRecorded = node.work == .durable
    out.observe(.waiting(units[unit].work, step))
    continueWait(unit, into: &out)
  }

  /// Takes a stored signal, or else sets the wait's timer.
  func continueWait(_ unit: UnitHandle, into out: inout LabOutbox) {
    guard let (step, wait) = currentWait(of: unit) else { return }
    units[unit].phase = .waiting
    if let signal = takeSignal(among: wait.signals, for: unit) {
      return endWait(unit, with: signal, into: &out)
    }
    if wait.isFromOutside, !knowsResponse(at: step, unit, into: &out) { return }
    guard let limit = timelyAnswer(to: unit) == nil ? wait.limit : deployment.responseTime(at: step) else { return }
    // A timer in an activity is a plain sleep.
    if node.work == .durable, !wait.isTimer || !deployment[step].isInActivity {
      out.armDurably(alarm(units[unit].identity, units[unit].path, step), after: .exactly(limit))
    } else {
      out.arm(.unit(units[unit].serial), after: .exactly(limit))
    }
  }

  /// In one strand waits follow each other, so that one name is enough for all turns of a loop.
  func alarm(_ run: UInt64, _ strand: [UInt64], _ step: StepID) -> NodeTimer {
    .alarm(run: run, strand: strand.last ?? 0, step)
  }

  /// Units that wait now.
  public var waitingUnits: Int { units.handles { $0.phase == .waiting }.count }

  /// The wait that this timer ends; nil for any other timer.
  public func wait(endedBy timer: NodeTimer) -> StepID? {
    if case .alarm(_, _, let step) = timer { return step }
    guard case .unit(let serial) = timer, let unit = units.handle(of: serial), units[unit].phase == .waiting
    else { return nil }
    return currentStep(of: unit)
  }

  func currentWait(of unit: UnitHandle) -> (StepID, Wait)? {
    guard let step = currentStep(of: unit), case .wait(let wait) = graph[step].verb else { return nil }
    return (step, wait)
  }

  /// True for a unit that this signal lets go on.
  func isWaiting(_ unit: Unit, for signal: Signal) -> Bool {
    guard unit.phase == .waiting, let position = units.handle(of: unit.serial),
      let (_, wait) = currentWait(of: position)
    else { return false }
    return signal.completes(wait.signals, for: unit.work.lineage, in: deployment) && isInTime(signal, for: position)
  }

  func takeSignal(among names: [NameID], for unit: UnitHandle) -> Signal? {
    signals.take(names, for: units[unit].work.lineage, in: deployment) { isInTime($0, for: unit) }
  }

  /// - Parameter isStored: false for the answer of a person, which goes straight to the wait that has asked.
  func endWait(_ unit: UnitHandle, with signal: Signal, isStored: Bool = true, into out: inout LabOutbox) {
    guard let (step, _) = currentWait(of: unit) else { return }
    if node.work != .durable {
      out.disarm(.unit(units[unit].serial))
    } else if keepsOutcome(ofWait: step) {
      if isStored { store(0, as: .signalTaken, of: signal.id, into: &out) }
    } else {
      let row = waitRow(units[unit].identity, units[unit].path, number: units[unit].replay.recordedSteps + 1)
      let items = units[unit].work.items
      if items != .none { commit(.versioned(RowVersion(row: row, version: items.raw)), into: &out) }
      store(isStored ? nil : 0, as: .answeredDirectly, of: row, into: &out)
    }
    out.observe(.signalTaken(units[unit].work, step, signal: signal.id))
    if deployment[step].hasArms { branch(on: signal.name, at: step, unit, into: &out) }
    completeWait(step, with: signal.name, unit, into: &out)
  }

  private func completeWait(_ step: StepID, with signal: NameID?, _ unit: UnitHandle, into out: inout LabOutbox) {
    if keepsOutcome(ofWait: step) {
      keepOutcome(signal, ofWait: step, unit, into: &out)
    } else {
      completeStep(unit, into: &out)
    }
  }

  /// The engine's alarm for a wait. One that comes while the journal is read comes again when the run waits on.
  func soundAlarm(
    run: UInt64, strand: UInt64, _ step: StepID, into out: inout LabOutbox
  ) {
    if hasServer, !graph[step].verb.awaitedSignals.isEmpty, holds(.alarm(run: run, strand: strand, step)) { return }
    // An attempt at an activity that has timed out can wait beside the next one.
    let waiting = units.handles(ofRun: run).filter {
      units[$0].phase == .waiting && (units[$0].path.last ?? 0) == strand && currentStep(of: $0) == step
    }
    for serial in waiting.map({ units[$0].serial }) {
      if let unit = units.handle(of: serial) { wake(unit, into: &out) }
    }
  }

  /// The wait's time is up: that is what a timer waits for, and too late for a signal.
  func wake(_ unit: UnitHandle, into out: inout LabOutbox) {
    guard let (step, wait) = currentWait(of: unit) else { return }
    if let answer = timelyAnswer(to: unit) {
      announce(answer, into: &out)
      return endWait(unit, with: answer, isStored: false, into: &out)
    }
    if wait.limitIsTimeout {
      out.observe(.timedOut(units[unit].work, step))
      let program = deployment.program(of: units[unit].work.handler)
      if let target = program.timeoutTarget(of: step) { units[unit].next = target }
    }
    completeWait(step, with: nil, unit, into: &out)
  }

  /// The end of a wait is recorded. An answer that is just too late arrives now.
  func closeWait(_ unit: UnitHandle, _ step: StepID, into out: inout LabOutbox) {
    let late = lateAnswer(to: unit)
    forgetWait(unit, step, into: &out)
    guard let late else { return }
    units[unit].phase = .performed
    accept(late, from: .outside, into: &out)
  }

  func forgetWait(_ unit: UnitHandle, _ step: StepID, into out: inout LabOutbox) {
    if units[unit].response != nil { keep(response: nil, at: step, unit, into: &out) }
    units[unit].replay.isWaitRecorded = false
    if node.work == .durable { disarm(alarm(units[unit].identity, units[unit].path, step), into: &out) }
  }

  private func disarm(_ alarm: NodeTimer, into out: inout LabOutbox) {
    out.disarm(alarm)
    if !server.order.isEmpty { server.order.remove(alarm.fingerprint) }
  }

  /// The turns of a loop share an alarm, so only the last record of a wait tells whether its alarm is still needed.
  func disarmEndedWaits(in records: [Record], into out: inout LabOutbox) {
    var seen = KeySet()
    for record in records.flatMap(\.members).reversed() {
      if case .waiting(let run, let strand, let step) = record { seen.insert(alarm(run, strand, step).fingerprint) }
      guard case .stepDone(let run, let strand, let step, _, _) = record, deployment[step].isWait else { continue }
      let ended = alarm(run, strand, step)
      if seen.insert(ended.fingerprint) { disarm(ended, into: &out) }
    }
  }

  /// Reads the end of a wait from the journal.
  func replayWait(
    _ wait: Wait, _ recorded: Unit.Recorded, _ unit: UnitHandle, into out: inout LabOutbox
  ) {
    units[unit].replay.openWaits.removeAll { $0 == recorded.strand }
    if deployment.rules <= .release5 { out.disarm(alarm(units[unit].identity, recorded.strand, recorded.step)) }
    let program = deployment.program(of: units[unit].work.handler)
    guard !wait.isTimer, program.timeoutTarget(of: recorded.step) != recorded.next else { return }
    let row = waitRow(units[unit].identity, recorded.strand, number: recorded.number)
    guard stored(.answeredDirectly, of: row) == nil else { return }
    let arm = program.targets(ofArmsOf: recorded.step).firstIndex(of: recorded.next) ?? 0
    let lineage = Lineage(root: units[unit].work.root, items: ItemPath(raw: database.versions[row] ?? 0))
    _ = signals.take([wait.signals[arm]], for: lineage, in: deployment)
  }

  /// Where the item of a finished wait is stored, so that a replay takes that item's signal and not a sibling's.
  private func waitRow(_ run: UInt64, _ strand: [UInt64], number: Int) -> UInt64 {
    var fingerprinter = Fingerprinter()
    fingerprinter.feed(run)
    fingerprinter.feed(strand)
    fingerprinter.feed(number)
    return fingerprinter.value
  }
}
