package import ClusterModel
package import GraphNodes
import Primitives
package import Properties
import Simulation

/// The state of a run: that of its machines, and what they have done to the world. An effect without a key leaves no
/// trace in any machine, and a run that did it twice is in another state than one that did it once.
///
/// Every hash of a run is this one: of reports and of saved runs, of the search, of the lab.
package func stateHash(of cluster: Cluster<LabMachine>, _ judge: WorkJudge) -> UInt64 {
  hash(of: cluster, effects: judge.appliedEffects)
}

private func hash(of cluster: Cluster<LabMachine>, effects: UInt64) -> UInt64 {
  var fingerprinter = Fingerprinter()
  fingerprinter.feed(cluster.fingerprint)
  fingerprinter.feed(effects)
  return fingerprinter.value
}

extension Execution {
  package var stateHash: UInt64 {
    hash(of: simulator.cluster, effects: judging.appliedEffects)
  }
}
