import ClusterModel
import GraphNodes
import LabEngine
import LabWorld
import MachineContract
import Primitives
import ProgressGraph
import Properties
import Results
import Simulation

/// A state of a run, with what every place would otherwise search all of it for. A class, because each place of a
/// moment refers to it.
final class TrackSurvey: Sendable {
  let track: LabTrack
  let waits: Waits
  /// By machine: the messages of work that are on their way to it.
  let inboxes: [MachineID: Int]
  /// Logs with something on its way among their machines, or to a disk.
  let busyLogs: Set<Deployment.LogOwner>

  /// - Parameter findsWaits: false where nobody will ask who waits.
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

  /// Every place whose facts may differ from those one action earlier, and few others.
  func placesTouched(since before: TrackSurvey) -> Set<Edge.End> {
    let (now, then) = (track.execution.simulator, before.track.execution.simulator)
    let deployment = track.execution.deployment
    let machines =
      now.events.compactMap(track.machine)
      + now.cluster.machineIDs.filter { now.slowness(of: $0) != then.slowness(of: $0) }
    var places = Set(machines).sorted().compactMap(deployment.owner)
    places += track.tally.places(differingFrom: before.track.tally)
    places += track.latestEvents.compactMap(\.place)
    places += waits.places(differingFrom: before.waits)
    return Set(places)
  }
}
