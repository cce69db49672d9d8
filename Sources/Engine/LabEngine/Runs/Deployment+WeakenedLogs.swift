import GraphNodes
import LabWorld
import ProgressGraph
package import Results

extension Deployment {
  /// Of the logs that run: where an ideal one stands in for what the file asks for, nothing is weakened.
  package var weakenedLogs: [WeakenedLog] {
    placements.compactMap { placement in
      let knobs = placement.specification.weakenedKnobs
      return knobs.isEmpty
        ? nil : WeakenedLog(log: name(of: placement.owner), runs: placement.runs.rawValue, knobs: knobs)
    }
  }
}
