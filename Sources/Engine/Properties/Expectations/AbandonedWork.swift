import MachineContract
import Primitives
import ProgressGraph

/// Work that ended without an anomaly but left effects unapplied, which can violate an `eventually` expectation.
struct AbandonedWork {
  /// The effects that the abandoned work would have applied, directly or through other nodes.
  let reach: IdentifierSet<NameID>
  var failure: CleanFailure
  /// True if the work was skipped because of a row that all triggers share, so any trigger may supply the effect.
  var isCommon = false

  fileprivate init(_ reach: IdentifierSet<NameID>, by unit: WorkUnit, at step: EventStep) {
    self.reach = reach
    failure = CleanFailure(root: unit.root, step: step, reason: .abandoned, abandonedBy: unit.node)
  }
}

extension Evidence {
  /// All work given up in the run: aborted workflows, failed calls, unfinished parallel branches and skipped steps.
  var abandonedWork: [AbandonedWork] {
    let runs = unfinished.filter(\.isAborted).map { work in
      AbandonedWork(catalogue.reach[work.unit.handler.index], by: work.unit, at: work.abortedAt)
    }
    let calls: [AbandonedWork] = ledger.calls.compactMap { record in
      guard case .failed = record.outcome, case .call(let call) = graph[record.step].verb else { return nil }
      return AbandonedWork(catalogue.reach[call.handler.index], by: ledger.works[record.work].unit, at: record.failedAt)
    }
    return runs + calls + unfinishedBranches + skippedSteps
  }

  /// The steps that finished work may have skipped. The `eventually` check decides whether their effects are missing.
  private var skippedSteps: [AbandonedWork] {
    let steps = graph.stepIDs.filter { step in
      catalogue.index[step].role == .forward && (catalogue.index[step].isSkippable || graph[step].row?.otherwise != nil)
    }
    return steps.flatMap { step in
      let effect = graph[step].verb.ownEffect
      let isVersioned = if case .write(_, _, _?) = graph[step].verb { true } else { false }
      return ledger.works { work in
        // A step that began may still lack its effect, because the attempt was refused, rolled back or interrupted.
        let mayLack = !work.begun.contains(step) || effect != nil && !isVersioned && !work.recognised.contains(step)
        return work.unit.handler == graph[step].handler && work.isFinished && mayLack && isOnPath(step, of: work)
      }
      .map { work in
        var reach = IdentifierSet<NameID>()
        if let effect { reach.insert(effect) } else { reach = catalogue.reach(of: step) }
        var skipped = AbandonedWork(reach, by: work.unit, at: work.finishedAt)
        (skipped.failure.reason, skipped.isCommon) = (.skipped, catalogue.rows.guarded.contains(step))
        return skipped
      }
    }
  }

  private var unfinishedBranches: [AbandonedWork] {
    graph.stepIDs.filter { catalogue.index[$0].role == .forward && graph.isLeftBehind($0) }.flatMap { step in
      ledger.works { work in
        work.unit.handler == graph[step].handler && work.isFinished && !work.ended.contains(step)
          && isOnPath(step, of: work)
      }
      .map { AbandonedWork(catalogue.reach(of: step), by: $0.unit, at: $0.lastSeenAt) }
    }
  }

  /// False for a step in a branch that was not taken, or under a `when` that is not known to have matched.
  private func isOnPath(_ step: StepID, of work: WorkRecord) -> Bool {
    graph.nesting(of: step).allSatisfy { graph[$0].when == nil || work.begun.contains($0) }
      && catalogue.decisions[step.index].allSatisfy { place in
        work.decisions.contains { $0.choose == place.choose && $0.option == place.option }
      }
  }
}
