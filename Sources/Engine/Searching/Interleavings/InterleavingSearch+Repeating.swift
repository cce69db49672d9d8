import Exploration
package import GraphNodes
import Primitives
package import ProgressGraph
package import Results

extension InterleavingSearch {
  /// Repeats those searches of `--exhaustive` that have this load, to find a saved interleaving again.
  package static func findings(in deployment: Deployment, load: Load, crashes: Int, pace: () -> Pace) -> (
    findings: [SearchTally.Finding], isComplete: Bool
  ) {
    let graph = deployment.graph
    var search = InterleavingSearch(
      deployment: deployment, budgets: GraphRules.Budgets(crashes: crashes),
      bounds: ExplorationBounds(states: defaultBound))
    search.starts = load.starts
    if load != graph.usualLoad(sharing: nil, starts: load.starts) {
      search.same = graph.furtherSharings(starts: load.starts).first {
        graph.usualLoad(sharing: $0, starts: load.starts) == load
      }
    }
    var tally = SearchTally(graph)
    var isComplete = true
    for isUntimed in deployment.hasRows ? [false, true] : [false] {
      search.isUntimed = isUntimed
      if search.run(into: &tally, progress: { _ in pace() }).bound != nil { isComplete = false }
    }
    return (tally.findings, isComplete)
  }
}
