import MachineContract
import Primitives
import ProgressGraph

/// Keeps the list of compensations that a unit would run if it failed now.
extension NodeMachine {
  /// Registered before the step runs, with the unit at the top; once, however often the step is tried.
  func registerUndo(of step: StepID, _ unit: UnitHandle, into out: inout LabOutbox) {
    guard let undo = deployment[step].undo, let top = top(of: unit), !units[top].compensation.isRunning else { return }
    let work = units[unit].work
    let registered = Undo(step: undo, occurrence: occurrence(of: step, unit), strand: work.strand, items: work.items)
    if !units[top].compensation.undos.contains(registered) {
      units[top].compensation.undos.append(registered)
      storeUndos(of: top, at: step, into: &out)
    } else if deployment[step].isInActivity, units[unit].attempts.retries == 0 {
      // An earlier attempt at the activity has come to this step.
      units[unit].attempts.isOutcomeUnknown = true
    }
  }

  /// A step that certainly did not happen needs no compensation. An unknown outcome counts as happened, and so does a
  /// terminal error: the callee may have applied effects before it failed.
  func withdrawUndo(of step: StepID, _ unit: UnitHandle, after reason: FailureReason, into out: inout LabOutbox) {
    let hasCalleeRun = reason == .terminal && deployment.rules >= .release5 || reason == .replaced
    guard !units[unit].attempts.isOutcomeUnknown, !hasCalleeRun, let undo = deployment[step].undo,
      let top = top(of: unit), !units[top].compensation.isRunning
    else { return }
    let occurrence = occurrence(of: step, unit)
    units[top].compensation.undos.removeAll { $0.step == undo && $0.occurrence == occurrence }
    storeUndos(of: top, at: step, into: &out)
  }

  /// A replay registers only the undos of recorded steps. A block can end without a record of the steps that it began.
  private func storeUndos(of run: UnitHandle, at step: StepID, into out: inout LabOutbox) {
    guard node.work == .durable, graph.bodies(around: step).contains(where: { !graph[$0].isPlainBlock }) else { return }
    let start = Checkpoint(strand: [], step: step, position: 0, turns: [], undos: units[run].compensation.undos)
    commit(.reached(work: progressKey(of: run), start), into: &out)
  }

  func restoreUndos(of run: UnitHandle) {
    guard !units[run].compensation.isRunning,
      let start = database.progress.checkpoint(of: progressKey(of: run), strand: [])
    else { return }
    units[run].compensation.undos = start.undos
  }
}
