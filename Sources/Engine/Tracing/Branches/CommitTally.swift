import ClusterModel
import GraphNodes
import LabEngine
package import LogPictures
import MachineContract
import Primitives

/// What the logs of a run have committed so far.
package struct CommitTally: Sendable {
  private let firstReplica: Int
  /// By machine, from the first replica on: the log it belongs to.
  private let logs: [Int]
  /// In the order of the deployment's placements.
  package private(set) var histories: [CommittedHistory]
  /// The logs that committed something more in the last action, in order.
  private(set) var advanced: [Int] = []

  init(_ deployment: Deployment) {
    firstReplica = deployment.firstReplica
    logs = deployment.placements.indices.flatMap { log in deployment.placements[log].replicas.map { _ in log } }
    histories = deployment.placements.map { _ in CommittedHistory() }
  }

  mutating func record(_ events: [Event<LabMachine>]) {
    advanced.removeAll(keepingCapacity: true)
    for case .observed(let machine, .log(let observation)) in events where machine.index >= firstReplica {
      let log = logs[machine.index - firstReplica]
      let before = histories[log].last
      histories[log].take(observation)
      if histories[log].last > before, !advanced.contains(log) { advanced.append(log) }
    }
  }
}
