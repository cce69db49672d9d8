import ClusterModel
import GraphNodes
import LabWorld
package import Primitives
import Results
import Simulation

/// Design-wide activity counts over a branch. Each is indexed by step, from step 0.
public struct Activity: Equatable, Sendable {
  /// Unfinished records in channels.
  public private(set) var waiting = [0]
  /// Retries and redeliveries so far.
  public private(set) var retries = [0]
  /// Messages in flight between nodes and channels.
  public private(set) var inFlight = [0]
  /// Each broker's backlog at the last step, so that only brokers that acted are recounted. For lookup only.
  private var backlogs: [MachineID: Int] = [:]

  public init() {}

  /// The history shared with a branch that forks here.
  func prefix(through track: LabTrack) -> Activity {
    var shared = Activity()
    shared.waiting = Array(waiting[...track.step])
    shared.retries = Array(retries[...track.step])
    shared.inFlight = Array(inFlight[...track.step])
    for case let broker? in track.execution.deployment.brokers { shared.backlogs[broker] = track.backlog(at: broker) }
    return shared
  }

  /// Records the run's latest action.
  mutating func record(_ track: LabTrack) {
    var total = waiting[track.step - 1]
    var counted: Set<MachineID> = []
    for event in track.execution.simulator.events {
      // Recount only brokers that acted: most events belong to replicas, and a broker may have thousands of lanes.
      guard let machine = track.machine(of: event), machine.index < track.execution.deployment.firstReplica,
        counted.insert(machine).inserted, let backlog = track.backlog(at: machine)
      else { continue }
      total += backlog - (backlogs.updateValue(backlog, forKey: machine) ?? 0)
    }
    waiting.append(total)
    retries.append(retries[track.step - 1] + track.latestEvents.count(where: \.isRetry))
    inFlight.append(track.traffic.underWay.count)
  }
}

extension LabTrack {
  /// The number of unfinished records; nil if the machine is not a broker.
  package func backlog(at machine: MachineID) -> Int? {
    guard case .broker(let broker) = execution.simulator.cluster[machine].machine else { return nil }
    return broker.lanes.reduce(0) { $0 + $1.entries.count }
  }
}

extension TraceEvent {
  fileprivate var isRetry: Bool {
    if verb == .delivered, case .number(let delivery) = detail { delivery > 1 } else { verb == .retrying }
  }
}
