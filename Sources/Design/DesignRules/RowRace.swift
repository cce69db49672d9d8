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
  /// Nil unless a later read is isolated together with the write. Then the states in which the first read skips work,
  /// and the second does not.
  let untested: [RowState]?
  /// True if a callee's claim lets only one attempt reach the write and the effects.
  let isClaimedByCallee: Bool

  /// True if the race does no harm, because the decision is made again or only once.
  var isPrevented: Bool { untested == [] || isClaimedByCallee }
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
      let untested = rewrites.filter { $0.write == write }
        .compactMap { states(untestedBy: $0.read, after: read, before: write) }.min { $0.count < $1.count }
      let isClaimedByCallee = ([write] + effects).allSatisfy { step in
        claimInCallee(before: step).map { graph[$0].row?.field == access.field } ?? false
      }
      return RowRace(
        read: read, write: write, field: access.field, effects: effects, untested: untested,
        isClaimedByCallee: isClaimedByCallee)
    }
    let harmfulFirst = races.filter { !$0.isPrevented } + races.filter(\.isPrevented)
    return harmfulFirst.filter { told.insert(graph[$0.write].rowName).inserted }
  }

  /// The states that the row can get after the first read, and in which only that read skips some work. Nil unless the
  /// second read is isolated together with the write.
  private func states(untestedBy second: StepID, after first: StepID, before write: StepID) -> [RowState]? {
    let isOnEveryPath = index.precedes(second, write) || graph.nesting(of: write).contains(second)
    guard first < second, isOnEveryPath, guards.isIsolated(second, write) else { return nil }
    let work = index.forwardSteps(of: graph[write].handler).filter { step in
      // Only one of two attempts wins a claim.
      let isOwnClaim = guards.isClaim(step) && graph[step].row?.field == graph[write].row?.field
      return step == write || graph[step].verb.hasSideEffect && canBothRun(step, write) && !isOwnClaim
    }
    let untested = work.flatMap { step in
      states(after: first, reaching: step).filter {
        guards.skips(step, if: first, finds: $0) && !guards.skips(step, if: second, finds: $0)
      }
    }
    return untested.withoutRepeats
  }

  /// The states that the row can have while an attempt that has passed the read is on its way to the step.
  private func states(after read: StepID, reaching step: StepID) -> [RowState] {
    guard let row = graph[read].row?.declared else { return [.missing, .found] }
    let declared = graph.rows[row]
    guard declared.expires == nil else { return declared.values }
    return guards.states(of: row, from: declared.values.filter { !guards.skips(step, if: read, finds: $0) })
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
