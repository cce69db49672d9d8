package import GraphNodes
package import LabEngine
package import Primitives
package import ProgressGraph
import Properties
package import Results
import Synchronization

/// A search of single faults that tests an edit: it stops at the first failure that the edit was meant to end.
package struct FaultSurvey: Sendable {
  /// The first runs with such a failure.
  package let failing: [RunPlan]
  /// All that the search saw before it ended, each with a run that shows it.
  package let violations: [(failure: FailureID, run: RunSpecification)]
  /// Empty if there is such a run.
  package let harms: [RunHarms]
  /// Nil if the search ended early, or was limited to `sites`.
  package let coverage: CoverageReport?

  /// Nil if the search exceeds its budget, and has found nothing.
  ///
  /// - Parameters:
  ///   - sites: the faults to try, each at all the lengths that this design calls for; nil for every fault.
  ///   - nodes: as `SearchOptions.onlyNodes`.
  ///   - load: as `SearchOptions.onlyLoad`.
  ///   - budget: the number of actions left for all runs.
  package init?(
    of deployment: Deployment, seed: UInt64, for wanted: [FailureID] = [], at sites: Set<NamedFault.Site>? = nil,
    around nodes: [NodeID]? = nil, under load: Load? = nil, budget: inout Int
  ) {
    let graph = deployment.graph
    var options = SearchOptions(seed: seed)
    options.onlySites = sites
    options.onlyNodes = nodes
    options.onlyLoad = load
    options.mostSteps = budget
    // A search of every fault must have the single faults of a check.
    options.runsCombinationsFirst = sites == nil && nodes == nil
    options.notesHarms = true
    options.thinsRepeats = true
    var search = WholeSearch(deployment, options, crew: OneByOne())
    let failure: @Sendable (SearchTally.Finding) -> FailureID = { FailureID($0.code, $0.subject(in: graph)) }
    let isWanted: @Sendable (SearchTally.Finding) -> Bool = { wanted.contains(failure($0)) }
    let isFound = Atomic(false)
    search.onFindings = { isFound.store($0.contains(where: isWanted), ordering: .relaxed) }
    let result = search.run { _ in isFound.load(ordering: .relaxed) ? .stop : .goOn }
    let tally = result.tally
    budget -= tally.steps
    violations = tally.findings.map { (failure($0), $0.run(in: graph)) }
    failing = tally.findings.filter(isWanted).map {
      let load = $0.run(in: graph).load(in: graph)
      return RunPlan(name: "advice", load: load, faults: $0.faults, choices: $0.choices, outcome: nil)
    }
    guard !failing.isEmpty || tally.isComplete && result.rounds.stop == nil && budget > 0 else { return nil }
    harms = failing.isEmpty ? tally.harms(in: graph) : []
    coverage = failing.isEmpty && sites == nil ? tally.coverage.report(graph) : nil
  }

  package var failures: [FailureID] { violations.map(\.failure) }
}
