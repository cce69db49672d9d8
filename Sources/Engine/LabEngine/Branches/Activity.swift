import ClusterModel
import GraphNodes
import LabWorld
package import Primitives
import Results
import Simulation

/// What the whole design does over a branch. Each count is indexed by step, from step 0.
public struct Activity: Equatable, Sendable {
  /// Records in channels that nobody has finished.
  public private(set) var waiting = [0]
  /// Retries and redeliveries so far.
  public private(set) var retries = [0]
  /// Messages between places.
  public private(set) var inFlight = [0]
  /// By broker, at the last step: only one that has acted is counted anew. For look-up.
  private var backlogs: [MachineID: Int] = [:]

  public init() {}

  /// What a branch shares that leaves here.
  func prefix(through track: LabTrack) -> Activity {
    var shared = Activity()
    shared.waiting = Array(waiting[...track.step])
    shared.retries = Array(retries[...track.step])
    shared.inFlight = Array(inFlight[...track.step])
    for case let broker? in track.execution.deployment.brokers { shared.backlogs[broker] = track.backlog(at: broker) }
    return shared
  }

  /// Takes in the action that the run has just done.
  mutating func record(_ track: LabTrack) {
    var total = waiting[track.step - 1]
    var counted: Set<MachineID> = []
    for event in track.execution.simulator.events {
      // Most events are those of replicas, and a broker may have thousands of lanes to count.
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
  /// Records that nobody has finished yet; nil for a machine that is no broker.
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
