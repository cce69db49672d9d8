package import LabEngine
package import Primitives
package import ProgressGraph
package import Properties

/// Collects the violations of the runs that a check makes beside its search.
extension SearchTally {
  /// - Parameter plan: has a single request, or a load that the file states.
  package mutating func take(_ judgement: Judgement, of plan: RunPlan, steps: Int, in graph: Graph, seed: UInt64) {
    let ranks = plan.faults.map { _ in FaultMenu.Rank(.outage, 0, nth: runs) }
    let run = Run(
      judgement: judgement, faults: plan.faults, ranks: ranks, steps: steps, seed: seed,
      choices: plan.choices, starts: plan.load.starts, load: plan.load.count > 1 ? plan.load.written : nil)
    var own = SearchTally(graph)
    own.take(run)
    merge(own, sharing: plan.load.sharedFieldsToName(in: graph))
  }
}

extension Load {
  /// The `SearchTally.Finding.same` of a single request, or of a load that the file states.
  package func sharedFieldsToName(in graph: Graph) -> [NameID]? {
    if count > 1 { return same.isEmpty ? nil : same }
    return graph.usualLoad.count > 1 ? [] : nil
  }
}
