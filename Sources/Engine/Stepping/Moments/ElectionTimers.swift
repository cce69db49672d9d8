import ClusterModel
import GraphNodes
import LabEngine
import Primitives
import ProgressGraph
import Simulation

extension MomentReader {
  /// For each replica of a Raft log, the time until its next timer fires. Except on a leader, that is the election
  /// timeout. Empty for other protocols.
  func timers(of log: Deployment.LogPlacement, in track: LabTrack) -> [SimDuration?] {
    guard log.runs == .raft else { return [] }
    let simulator = track.execution.simulator
    let upcoming = simulator.upcoming
    return log.replicas.map { replica in
      let timer = upcoming.first { if case .fire(replica, _) = $0.action { true } else { false } }
      return timer.map { max(.zero, $0.instant - simulator.now) }
    }
  }
}
