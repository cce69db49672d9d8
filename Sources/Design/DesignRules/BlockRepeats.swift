import CouplingAnalysis
import Primitives
import ProgressGraph

/// Finds the steps that a block runs again after they have taken effect, without any crash.
extension Design {
  /// Why a block repeats the step; nil if none does, or if the mark of a row makes the repeat skip it.
  func repetitionByBlock(of step: StepID) -> Repetition? {
    guard !isMarked(step) else { return nil }
    for block in graph.blocks(repeating: step) {
      let cause = index.steps(of: graph[step].handler).first { other in
        graph.bodies(around: other).contains(block) && canFollow(other, step, in: block)
          && restarts(block, at: other, after: step)
      }
      if let cause { return .block(block, after: cause) }
    }
    return nil
  }

  /// True if `other` can end an attempt at the block while the effect of `step` remains.
  private func canFollow(_ other: StepID, _ step: StepID, in block: StepID) -> Bool {
    if other == step { return graph[step].isCall }
    if graph[step].isTask { return false }
    let transaction = index[step].transaction
    let isRolledBack = !graph[step].verb.isOutside && transaction != nil && transaction == index[other].transaction
    let shared = graph.nesting(of: step).prefix { $0 != block }.filter(graph.nesting(of: other).contains)
    let isInAnyOrder = shared.contains { graph[$0].verb.forks || graph[$0].verb.iterations != nil }
    return !isRolledBack && (isInAnyOrder || other > step && canBothRun(step, other))
  }

  private func restarts(_ block: StepID, at cause: StepID, after step: StepID) -> Bool {
    if case .block(let settings) = graph[block].verb, !graph[cause].verb.awaitedSignals.isEmpty {
      return settings.restartsAfterWait && graph.activity(around: cause) == block
    }
    let inner = [cause] + graph.bodies(around: cause).prefix { $0 != block }
    // A call that was refused has had no effect.
    return retryableErrors(of: cause).filter { cause != step || $0 != .refused }.contains { kind in
      let isHandledInside = inner.contains { owner in
        graph.hasFallback(for: kind, at: owner)
          || graph.retry(of: owner, after: kind) == .forever && graph[owner].within == nil
      }
      return !isHandledInside && graph.retry(of: block, after: kind) != .times(0)
    }
  }

  /// The errors that the design itself foresees for a step.
  private func retryableErrors(of id: StepID) -> [ErrorKind] {
    let step = graph[id]
    if case .call(let call) = step.verb, call.isAwaited {
      return call.timeout == .forever && step.within == nil ? [.refused, .failed] : ErrorKind.allCases
    }
    if case .fail(_, isRetryable: true) = step.verb { return [.failed] }
    if let access = step.row, access.isGuarded, access.otherwise == nil { return [.failed] }
    return step.within == nil ? [] : [.timeout]
  }
}
