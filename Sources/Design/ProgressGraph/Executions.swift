public import Primitives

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

  /// True if the step is in a parallel branch that may not be awaited, so it can run after its handler has finished.
  public func isLeftBehind(_ id: StepID) -> Bool {
    guard let parent = self[id].parent else { return false }
    return self[parent].verb.join ?? .all != .all || isLeftBehind(parent)
  }
}
