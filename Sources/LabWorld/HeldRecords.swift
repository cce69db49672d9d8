public import ClusterModel
public import GraphNodes
import IdealLog
import Primitives

extension Slot where M == LabMachine {
  /// What a machine has of its log, on its disk and, while it is up, in memory; none for a node or broker.
  ///
  /// An entry can come twice, and one that is not committed yet is among them. Cost: proportional to the log.
  public var heldRecords: [Record] {
    store.heldRecords + (status == .up ? machine.heldRecords : [])
  }
}

extension LabStore {
  fileprivate var heldRecords: [Record] {
    switch self {
    case .node, .broker: []
    case .ideal(let store): store.payloads
    case .raft(let store): store.heldRecords
    case .kafka(let store): store.heldRecords
    case .bookkeeper(let store): store.heldRecords
    case .multipaxos(let store): store.heldRecords
    case .virtualLog(let store): store.heldRecords
    }
  }
}

extension LabMachine {
  /// In memory; an ideal log has nothing that is not on its disk.
  fileprivate var heldRecords: [Record] {
    switch self {
    case .node, .broker, .ideal: []
    case .raft(let machine): machine.heldRecords
    case .kafka(let machine): machine.heldRecords
    case .bookkeeper(let machine): machine.heldRecords
    case .multipaxos(let machine): machine.heldRecords
    case .virtualLog(let machine): machine.heldRecords
    }
  }
}
