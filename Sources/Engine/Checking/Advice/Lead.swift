package import LabEngine
package import Primitives
package import ProgressGraph
package import Results

/// What one run suggests against what went wrong in it, for a search that tries it on the whole design.
package struct Lead: Sendable {
  /// Best first; those of one list are to be made together.
  package let candidates: [[Remedy]]
  package let suspects: [NodeID]
  package let obstacle: Advice.Obstacle?

  package init(candidates: [[Remedy]] = [], suspects: [NodeID] = [], obstacle: Advice.Obstacle? = nil) {
    (self.candidates, self.suspects, self.obstacle) = (candidates, suspects, obstacle)
  }
}

extension Lab {
  /// - Parameter symptoms: nil for all that the run shows.
  package static func lead(
    against symptoms: [Advice.Symptom]?, in graph: Graph, load: Load, faults: [String], choices: ForcedChoices,
    _ options: RunOptions, pace: () -> Pace
  ) -> Lead {
    var search = RemedySearch(
      graph: graph, load: load, faults: faults, choices: choices, options: options, budget: adviceBudget.finding)
    return search.lead(against: symptoms, pace: pace)
  }
}
