import CouplingAnalysis
import Primitives
import ProgressGraph

/// A read and a later write of one row that are unsafe if the node runs a second attempt concurrently.
struct RowRace {
  let read: StepID
  let write: StepID
  let field: NameID
  /// The effects without an idempotency key that two racing attempts both perform, since both find the row missing.
  let effects: [StepID]
  /// True if a later, isolated read makes the same decision again, so that the race does no harm.
  let isDecidedAgain: Bool
}

extension Design {
  /// The handler's potential races, at most one per row, regardless of the node's lock or concurrency.
  func races(in handler: HandlerID) -> [RowRace] {
    var told: Set<NameID?> = []
    let rewrites = guards.rewrites(in: handler)
    let races = rewrites.compactMap { read, write -> RowRace? in
      guard let access = graph[write].row, canBothRun(read, write) else { return nil }
      let isSafe = guards.isIsolated(read, write) || access.declared != nil && access.isAtomic
      let claims = rewrites.filter { graph[$0.read].row?.field == access.field }
      // A claim needs no read, and may be on another row with the same key.
      let transitions = index.steps(of: handler).filter { guards.isClaim($0) && graph[$0].row?.field == access.field }
      // True if the step is safe from the race: it follows a conditional write, which only the first attempt gets past.
      func isClaimed(_ step: StepID) -> Bool {
        transitions.contains { guards.isGated(step, by: $0) }
          || claims.contains { guards.isGuarded(step, by: $0.read) && guards.isGated(step, by: $0.write) }
      }
      let effects = index.forwardSteps(of: handler).filter { step in
        guard case .effect(_, key: nil) = graph[step].verb else { return false }
        return guards.isGuarded(step, by: read) && canBothRun(step, write) && !isClaimed(step)
      }
      // A lost update in memory is no harm in itself.
      if graph.usesMemory(write), effects.isEmpty { return nil }
      let isLost = !isSafe && !isTested(write) && !isClaimed(write)
      guard isLost || access.isConditional && !effects.isEmpty else { return nil }
      let isDecidedAgain = rewrites.contains { $0.write == write && repeats($0.read, decisionOf: read, before: write) }
      return RowRace(read: read, write: write, field: access.field, effects: effects, isDecidedAgain: isDecidedAgain)
    }
    let harmfulFirst = races.filter { !$0.isDecidedAgain } + races.filter(\.isDecidedAgain)
    return harmfulFirst.filter { told.insert(graph[$0.write].rowName).inserted }
  }

  /// True if the second read is isolated together with the write, and skips all the work that the first one skips.
  private func repeats(_ second: StepID, decisionOf first: StepID, before write: StepID) -> Bool {
    let isOnEveryPath = index.precedes(second, write) || graph.nesting(of: write).contains(second)
    guard first < second, isOnEveryPath, guards.isIsolated(second, write) else { return false }
    let states = graph[write].row?.declared.map { graph.rows[$0].values } ?? [.missing, .found]
    let work = index.forwardSteps(of: graph[write].handler).filter { step in
      step == write || graph[step].verb.hasSideEffect && canBothRun(step, write)
    }
    return work.allSatisfy { step in
      states.allSatisfy { !guards.skips(step, if: first, finds: $0) || guards.skips(step, if: second, finds: $0) }
    }
  }

  /// True if the write, or another in its transaction, is conditional. Without an `isolation`, such a
  /// condition covers all rows that were read.
  private func isTested(_ write: StepID) -> Bool {
    index.steps(of: graph[write].handler).contains { step in
      guard let access = graph[step].row, access.isConditional else { return false }
      guard graph.isolation(around: step) == nil || guards.isSameRow(step, write) else { return false }
      return step == write
        || guards.commitTogether(step, write) && (access.otherwise == nil || guards.isGated(write, by: step))
    }
  }
}
