public import Primitives

/// How often, and for how long, the steps around a step let it run.
extension Graph {
  /// How often one trigger of its handler can lead to a step: by the turns of the loops and the strands of the fan-outs
  /// around it. No more than a million.
  public func mostExecutions(of step: StepID, countsStrands: Bool = true) -> Int {
    var executions = 1
    var current = self[step].parent
    while let parent = current, executions < 1_000_000 {
      if countsStrands || !self[parent].verb.forks { executions *= self[parent].verb.iterations ?? 1 }
      current = self[parent].parent
    }
    return min(executions, 1_000_000)
  }

  /// The steps, with each plain block replaced by its own steps.
  public func inliningPlainBlocks(_ steps: [StepID]) -> [StepID] {
    steps.flatMap { self[$0].isPlainBlock ? inliningPlainBlocks(inlineBlocks(of: $0).flatMap(\.steps)) : [$0] }
  }

  /// The blocks that can run the step again within one run of its handler, innermost first. In a durable node that is
  /// every activity, since a crash restarts it.
  public func blocks(repeating step: StepID) -> [StepID] {
    bodies(around: step).filter { block in
      self[block].verb.isActivity
        && (retry(of: block) != .times(0) || self[self[self[step].handler].node].work == .durable)
    }
  }

  /// The step itself or the block around it, whichever has the shortest `within`; nil if none has one.
  public func deadlineOwner(of step: StepID) -> StepID? {
    let owners = scopes(of: step).filter { self[$0].within != nil }
    return owners.min { self[$0].within ?? .forever < self[$1].within ?? .forever }
  }

  /// The shortest `within` that applies to the step, or `forever`.
  public func shortestDeadline(of step: StepID) -> SimDuration {
    deadlineOwner(of: step).flatMap { self[$0].within } ?? .forever
  }

  /// The innermost block whose `on_error` takes this `fail`; nil if none does, or the step is no `fail`.
  public func block(catchingFail step: StepID) -> StepID? {
    guard case .fail(let reason, let isRetryable) = self[step].verb else { return nil }
    return catchers(of: step).first { block in
      let errors = self[block].verb.catches.map(\.error)
      return errors.isEmpty || errors.contains(.kind(.failed)) || !isRetryable && errors.contains(.named(reason))
    }
  }

  /// True if the step is in a parallel branch that may not be awaited, so it can run after its handler has finished.
  public func isLeftBehind(_ id: StepID) -> Bool {
    guard let parent = self[id].parent else { return false }
    return self[parent].verb.join ?? .all != .all || isLeftBehind(parent)
  }
}
