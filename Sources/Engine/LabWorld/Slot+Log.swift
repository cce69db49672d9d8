public import ClusterModel
public import GraphNodes
import IdealLog
import LogContract

extension Slot where M == LabMachine {
  /// What a machine has of its log, on its disk and, while it is up, in memory; none for a node or broker.
  ///
  /// An entry can come twice, and one that is not committed yet is among them. Cost: proportional to the log.
  public var heldRecords: [Record] {
    if case .ideal(let store) = store { return store.payloads.flatMap(\.members) }
    guard case .replica(let store) = store, case .replica(let replica) = machine else { return [] }
    return (store.payloads + (status == .up ? replica.payloads : [])).flatMap { $0[as: Record.self].members }
  }

  /// What a machine of a log does, in which epoch, and how far what it holds is stored, durable and committed. Nil for
  /// a node or broker, and for an ideal log, of which there is nothing to tell.
  public var replicaWords: String? {
    guard case .replica(let store) = store, case .replica(let replica) = machine else { return nil }
    return replica.status(on: store)
  }
}
