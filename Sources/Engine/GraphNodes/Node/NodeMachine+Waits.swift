import LogContract
import MachineContract
import Primitives
import ProgressGraph

/// Waiting: for a timer, a signal or a reply.
///
/// A durable run's wait is in its journal before it begins, and its deadline is kept outside the machine, through every
/// crash. Any other node waits in memory, and a crash forgets both the wait and its timer.
extension NodeMachine {
  func performWait(_ step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    if let top = top(of: unit), let open = units[top].replay.openWaits.firstIndex(of: units[unit].path) {
      units[top].replay.openWaits.remove(at: open)
      units[unit].replay.isWaitRecorded = true
    }
    guard node.work == .durable, deployment[step].isRecorded, !units[unit].replay.isWaitRecorded else {
      return beginWait(unit, into: &out)
    }
    units[unit].phase = .journaling(.wait)
    journal?.append(.waiting(run: units[unit].identity, strand: units[unit].path, step: step), into: &out)
  }

  func beginWait(_ unit: UnitHandle, into out: inout LabOutbox) {
    guard let (step, wait) = currentWait(of: unit) else { return }
    units[unit].phase = .waiting
    units[unit].replay.isWaitRecorded = node.work == .durable
    out.observe(.waiting(units[unit].work, step))
    if case .signal(let name) = wait.subject,
      let signal = signals.take(name, for: units[unit].work.lineage, in: deployment)
    {
      return endWait(unit, with: signal, into: &out)
    }
    guard let limit = wait.limit else { return }
    if node.work == .durable {
      out.armDurably(alarm(units[unit].identity, units[unit].path, step), after: .exactly(limit))
    } else {
      out.arm(.unit(units[unit].serial), after: .exactly(limit))
    }
  }

  /// In one strand waits follow each other, so that one name is enough for all turns of a loop.
  private func alarm(_ run: UInt64, _ strand: [UInt64], _ step: StepID) -> NodeTimer {
    .alarm(run: run, strand: strand.last ?? 0, step)
  }

  /// Units that wait now.
  public var waitingUnits: Int { units.handles { $0.phase == .waiting }.count }

  func currentWait(of unit: UnitHandle) -> (StepID, Wait)? {
    guard let step = currentStep(of: unit), case .wait(let wait) = graph[step].verb else { return nil }
    return (step, wait)
  }

  /// True for a unit that this signal lets go on.
  func isWaiting(_ unit: Unit, for signal: Signal) -> Bool {
    guard unit.phase == .waiting, let position = units.handle(of: unit.serial),
      case .signal(let name)? = currentWait(of: position)?.1.subject
    else { return false }
    return signal.completes(name, for: unit.work.lineage, in: deployment)
  }

  func endWait(_ unit: UnitHandle, with signal: Signal, into out: inout LabOutbox) {
    guard let (step, _) = currentWait(of: unit) else { return }
    if node.work != .durable { out.disarm(.unit(units[unit].serial)) }
    if node.work == .durable, units[unit].work.items != .none {
      let row = waitRow(units[unit].identity, units[unit].path, number: units[unit].replay.recordedSteps + 1)
      commit(.versioned(RowVersion(row: row, version: units[unit].work.items.raw)), into: &out)
    }
    out.observe(.signalTaken(units[unit].work, step, signal: signal.id))
    completeStep(unit, into: &out)
  }

  /// The engine's alarm for a wait. One that comes while the journal is read comes again when the run waits on.
  func soundAlarm(
    run: UInt64, strand: UInt64, _ step: StepID, into out: inout LabOutbox
  ) {
    let waiting = units.first(ofRun: run) { $0.phase == .waiting && ($0.path.last ?? 0) == strand }
    guard let unit = waiting, currentStep(of: unit) == step else { return }
    wake(unit, into: &out)
  }

  /// The wait's time is up: that is what a timer waits for, and too late for a signal.
  func wake(_ unit: UnitHandle, into out: inout LabOutbox) {
    guard let (step, wait) = currentWait(of: unit) else { return }
    if wait.limitIsTimeout {
      out.observe(.timedOut(units[unit].work, step))
      let program = deployment.program(of: units[unit].work.handler)
      if let target = program.timeoutTarget(of: step) { units[unit].next = target }
    }
    completeStep(unit, into: &out)
  }

  /// The end of a wait is recorded: its alarm has nothing left to say.
  func closeWait(_ unit: UnitHandle, _ step: StepID, into out: inout LabOutbox) {
    units[unit].replay.isWaitRecorded = false
    if node.work == .durable { out.disarm(alarm(units[unit].identity, units[unit].path, step)) }
  }

  /// Reads the end of a wait from the journal.
  func replayWait(
    _ wait: Wait, _ recorded: Unit.Recorded, _ unit: UnitHandle, into out: inout LabOutbox
  ) {
    units[unit].replay.openWaits.removeAll { $0 == recorded.strand }
    out.disarm(alarm(units[unit].identity, recorded.strand, recorded.step))
    let program = deployment.program(of: units[unit].work.handler)
    if case .signal(let name) = wait.subject, program.timeoutTarget(of: recorded.step) != recorded.next {
      let items = database.versions[waitRow(units[unit].identity, recorded.strand, number: recorded.number)] ?? 0
      _ = signals.take(name, for: Lineage(root: units[unit].work.root, items: ItemPath(raw: items)), in: deployment)
    }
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
