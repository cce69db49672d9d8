public import Primitives
public import ProgressGraph

/// Control flow within a handler, including the branches that depend on reading or writing a database row.
extension Graph {
  /// The given steps, each followed by the steps nested in its `found`, `missing`, `is` or `else` branches. Plain
  /// blocks are replaced by their steps.
  public func withRowBranches(_ steps: [StepID]) -> [StepID] {
    inliningPlainBlocks(steps).flatMap { step in
      let branches = self[step].row == nil ? [] : inlineBlocks(of: step)
      return [step] + withRowBranches(branches.flatMap(\.steps))
    }
  }
}
