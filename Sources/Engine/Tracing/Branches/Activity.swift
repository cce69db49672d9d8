import ClusterModel
import GraphNodes
import LabEngine
package import Primitives
import Results
import Simulation

/// Counts of activity in the whole design, for each step (from 0) of one branch (timeline) of an interactive run.
public struct Activity: Equatable, Sendable {
  /// For each step of the run, the number of unfinished records in all channels.
  public private(set) var waiting = [0]
  /// For each step of the run, the number of retries and redeliveries up to that step.
  public private(set) var retries = [0]
  /// For each step of the run, the number of messages in flight between nodes and channels.
  public private(set) var inFlight = [0]
  /// Each broker's number of unfinished records at the last step, to avoid recounting idle brokers. For lookup only.
  private var backlogs: [MachineID: Int] = [:]

  public init() {}

  /// A copy of these activity counts up to `track`'s current step, for a new timeline that forks there.
  func prefix(through track: LabTrack) -> Activity {
    guard track.isTraced else { return self }
    var shared = Activity()
    shared.waiting = Array(waiting[...track.step])
    shared.retries = Array(retries[...track.step])
    shared.inFlight = Array(inFlight[...track.step])
    for case let broker? in track.execution.deployment.brokers { shared.backlogs[broker] = track.backlog(at: broker) }
    return shared
  }

  /// Appends the activity counts for the simulator action that `track` has just executed.
  mutating func record(_ track: LabTrack) {
    var total = waiting[track.step - 1]
    var counted: Set<MachineID> = []
    for event in track.execution.simulator.events {
      // Recount only the brokers that acted in this step, because a broker may have thousands of partitions.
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
  /// The number of unfinished records that a broker holds; nil if the machine is not a broker.
  package func backlog(at machine: MachineID) -> Int? {
    guard let broker = execution.simulator.cluster[machine].machine.broker else { return nil }
    return broker.lanes.reduce(0) { $0 + $1.entries.count }
  }
}

extension TraceEvent {
  fileprivate var isRetry: Bool {
    if verb == .delivered, case .number(let delivery) = detail { delivery > 1 } else { verb == .retrying }
  }
}
