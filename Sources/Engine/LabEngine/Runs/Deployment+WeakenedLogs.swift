import GraphNodes
import LabWorld
import ProgressGraph
package import Results

extension Deployment {
  /// The replicated logs whose settings weaken their protocol's guarantees. Excludes logs replaced by `--logs ideal`.
  package var weakenedLogs: [WeakenedLog] {
    placements.compactMap { placement in
      let knobs = placement.specification.weakenedKnobs
      return knobs.isEmpty
        ? nil : WeakenedLog(log: name(of: placement.owner), runs: placement.runs.rawValue, knobs: knobs)
    }
  }
}
