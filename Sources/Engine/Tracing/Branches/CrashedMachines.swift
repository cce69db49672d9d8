import ClusterModel
import GraphNodes
import LabEngine
import Primitives

/// Nodes and brokers as they were when they crashed. Until one has read its log again, only this says what is in it.
struct CrashedMachines: Sendable {
  /// For lookup only.
  private var machines: [MachineID: LabMachine] = [:]

  mutating func record(_ events: [Event<LabMachine>], in cluster: Cluster<LabMachine>) {
    for case .crashed(let id, _, _) in events where !cluster[id].machine.isRecovering {
      machines[id] = cluster[id].machine
    }
  }

  /// Nil unless the machine is crashed or still recovers.
  func former(_ id: MachineID, in cluster: Cluster<LabMachine>) -> LabMachine? {
    cluster[id].status == .crashed || cluster[id].machine.isRecovering ? machines[id] : nil
  }
}

extension LabMachine {
  fileprivate var isRecovering: Bool { node?.isRecovering ?? broker?.isRecovering ?? false }
}
