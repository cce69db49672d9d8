import GraphNodes
import LabWorld
import ProgressGraph
package import Results

extension Deployment {
  /// The running logs whose settings weaken their protocol. A log replaced by `--logs ideal` is not among them.
  package var weakenedLogs: [WeakenedLog] {
    placements.compactMap { placement in
      let knobs = placement.specification.weakenedKnobs
      return knobs.isEmpty
        ? nil : WeakenedLog(log: name(of: placement.owner), runs: placement.runs.rawValue, knobs: knobs)
    }
  }
}
