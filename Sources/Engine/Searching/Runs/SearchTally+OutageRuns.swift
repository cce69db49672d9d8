import GraphNodes
package import LabEngine
import Primitives
import ProgressGraph
package import Properties
import Simulation

/// Collects the violations of the runs that a check makes beside its search.
extension SearchTally {
  /// - Parameter plan: has a single request, or a load that the file states.
  package mutating func take(_ judgement: Judgement, of plan: RunPlan, in execution: Execution, seed: UInt64) {
    guard judgement.hasViolation else { return }
    let graph = execution.deployment.graph
    let ranks = plan.faults.map { _ in FaultMenu.Rank(.outage, 0, nth: runs) }
    let run = Run(
      judgement: judgement, faults: plan.faults, ranks: ranks, steps: execution.simulator.steps, seed: seed,
      choices: plan.choices, starts: plan.load.starts)
    var own = SearchTally(graph)
    own.take(run)
    merge(own, sharing: graph.usualLoad.count > 1 ? [] : nil)
  }
}
