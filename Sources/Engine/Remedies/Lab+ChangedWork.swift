package import LabEngine
package import ProgressGraph
package import Results

/// Holds a design that somebody has edited to the rule for remedies: it does the same work.
extension Lab {
  /// The first difference in runs without faults that would rule out a remedy.
  package static func changedWork(in edited: LoadedGraph, comparedWith original: Graph, pace: @escaping () -> Pace)
    -> BehaviorChange?
  {
    guard let draft = Draft(edited) else { return .notCompared }
    return BehaviorBaseline(of: original, RunOptions(), pace: pace).changes(in: draft).first(where: \.rulesOut)
  }
}
