import ClusterModel
import GraphNodes
import LabEngine
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation
import Tracing

/// A run's state at one step, indexed so that describing a node or channel needs no full scan. A class, for sharing.
final class TrackSurvey: Sendable {
  let track: LabTrack
  let waits: Waits
  /// The number of messages in flight to each machine, not counting background traffic such as heartbeats.
  let inboxes: [MachineID: Int]
  /// The logs with a message in flight to or from a replica, or with a pending disk write.
  let busyLogs: Set<Deployment.LogOwner>

  /// - Parameter findsWaits: false to skip working out what each piece of work waits for, if no caller needs that.
  init(_ track: LabTrack, findsWaits: Bool = true) {
    self.track = track
    waits = Waits(findsWaits ? track.execution.judge.progress() : [], in: track.execution.deployment.graph)
    let (cluster, deployment) = (track.execution.simulator.cluster, track.execution.deployment)
    var inboxes: [MachineID: Int] = [:]
    var isBusy = Array(repeating: false, count: deployment.machineCount)
    for envelope in cluster.inFlight {
      if envelope.purpose == .work { inboxes[envelope.to, default: 0] += 1 }
      (isBusy[envelope.from.index], isBusy[envelope.to.index]) = (true, true)
    }
    self.inboxes = inboxes
    let busy = deployment.placements.lazy.filter { log in
      log.replicas.contains { isBusy[$0.index] || cluster[$0].hasPendingWrites }
    }
    busyLogs = Set(busy.map { $0.owner })
  }
}
