import MachineContract
import Primitives
import ProgressGraph

/// Tells the work that a design declines from the work that a failure ends. In doubt, it was a failure.
extension OpenWork {
  /// True if only decisions of the design have left the work open or undone it, and no failure.
  var isDeclined: Bool {
    guard !hasStuckRow else { return false }
    guard gaps.isEmpty else { return gaps.allSatisfy { $0.state != .stuck && $0.work.map(hasDeclined) == true } }
    return missing.isEmpty
      && works.allSatisfy { position in
        let work = ledger.works[position]
        let hasFailure =
          work.hasTimedOut || !work.rare.control.errors.isEmpty || work.calls.contains { ledger.calls[$0].hasFailed }
          || work.isInterrupted && !work.isFinished
        return !graph[work.unit.handler].isVisit
          && (!hasFailure || evidence.isOutside(work.unit.handler) || hasDeclined(position))
      }
  }

  /// True if a decision explains every failure of this work, and there is one.
  private func hasDeclined(_ position: Int) -> Bool {
    let work = ledger.works[position]
    if work.isDisplaced { return !gaps.contains { $0.work == position && $0.confusion != nil } }
    let failed = work.calls.filter { ledger.calls[$0].hasFailed }
    guard failed.allSatisfy({ ledger.calls[$0].callees.contains { $0 > position && hasDeclined($0) } }) else {
      return false
    }
    if work.hasTimedOut { return work.hasMetSilence || hasWithheldSignal }
    let caught = work.rare.control.errors.filter { $0.isCaught && graph[$0.cause].verb.callee == nil }
    let areChosen = caught.allSatisfy { error in
      work.begun.elements.contains {
        catalogue.nestings[$0.index].contains(error.cause) && isChosenFail($0, in: position)
      }
    }
    return areChosen && (!failed.isEmpty || !caught.isEmpty || hasRejected(position))
  }

  /// True if the work ended at a `fail` that it chose.
  func hasRejected(_ position: Int) -> Bool {
    let work = ledger.works[position]
    return (!work.isFinished || work.lastAttemptFailed)
      && catalogue.index.forwardSteps(of: work.unit.handler).contains {
        catalogue.hasFailed(work, at: $0) && isChosenFail($0, in: position)
      }
  }

  /// True for a `fail` that no error, sweep, late write or earlier attempt of its own led the work to.
  private func isChosenFail(_ step: StepID, in position: Int) -> Bool {
    guard case .fail = graph[step].verb, catalogue.index[step].role == .forward else { return false }
    let tests = catalogue.nestings[step.index].filter { graph[$0].row != nil || graph[$0].verb.callee != nil }
    if evidence.gaps.shadowPaths(of: position, item: nil).contains(where: { $0.avoids(step) }) { return false }
    return tests.isEmpty
      || !metClosedRow(position) && !evidence.hasFailedAtOwnClaim(position)
        && !tests.contains { graph[$0].row != nil && cameTooEarly(position, for: $0) }
  }

  /// True if other work wrote the row of this step after this work had failed, so that it could now pass.
  private func cameTooEarly(_ position: Int, for test: StepID) -> Bool {
    let work = ledger.works[position]
    let end = max(work.failedAt, work.abortedAt)
    guard let access = graph[test].row, let declared = access.declared else {
      return ledger.effects.contains { graph[$0.step].rowName == graph[test].rowName && $0.lastAt > end }
    }
    let later = evidence.history(of: declared, under: work.unit.root)?.entries.filter { $0.at > end } ?? []
    return later.contains { entry in
      graph[test].writesRow
        ? access.accepts(entry.state, age: .forever)
        : !work.hasTaken(Branch(at: test, option: access.branch(for: entry.state)))
    }
  }

  /// True if some work chose a branch without its `signal`, as an approver does who never answers.
  private var hasWithheldSignal: Bool {
    works.contains { position in
      let work = ledger.works[position]
      let signals = catalogue.index.steps(of: work.unit.handler).filter {
        if case .signal = graph[$0].verb { true } else { false }
      }
      return !signals.isEmpty
        && signals.allSatisfy { signal in
          catalogue.decisions[signal.index].contains { branch in
            work.rare.decisions.last { $0.choose == branch.choose }?.option ?? branch.option != branch.option
          }
        }
    }
  }
}
