package import GraphNodes
package import LabEngine
import Primitives
package import ProgressGraph
import Properties
package import Results
import Synchronization

extension Lab {
  /// Searches single faults, and returns the plans of the first runs that violate an expectation by these anomalies.
  ///
  /// - Parameters:
  ///   - sites: the faults to try, each at all the lengths that this design calls for; nil for every fault.
  ///   - budget: the number of actions left for all runs. Returns nil if the search exceeds it and has found nothing.
  package static func plans(
    showing symptoms: [Advice.Symptom], at sites: Set<NamedFault.Site>?, load: Load, on deployment: Deployment,
    seed: UInt64, budget: inout Int
  ) -> [RunPlan]? {
    var options = SearchOptions(seed: seed)
    (options.onlySites, options.mostSteps) = (sites, budget)
    var search = FaultSearch(deployment, load: load, options)
    let isWanted: @Sendable (SearchTally.Finding) -> Bool = {
      symptoms.contains(Advice.Symptom($0.code, $0.subject(in: deployment.graph)))
    }
    let isFound = Atomic(false)
    search.onFindings = { isFound.store($0.contains(where: isWanted), ordering: .relaxed) }
    search.run { _ in isFound.load(ordering: .relaxed) ? .stop : .goOn }
    budget -= search.tally.steps
    let plans = search.findings.filter(isWanted).map {
      RunPlan(name: "advice", load: load, faults: $0.faults, choices: $0.choices, outcome: nil)
    }
    return !plans.isEmpty || search.tally.isComplete && budget > 0 ? plans : nil
  }
}
