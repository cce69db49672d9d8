import GraphNodes
import IdealLog
import LogContract

/// Changes of a store where it lies, by the kind of its machine.
extension LabStore {
  // The store is taken out before it is changed: a copy kept alive by the enum would make each append copy the log.

  mutating func withNode(_ body: (inout NodeStore) -> Void) {
    guard case .node(var store) = self else { preconditionFailure("a node's write to another store") }
    self = .broker
    body(&store)
    self = .node(store)
  }

  mutating func withReplica(_ body: (inout Replica.Store) -> Void) {
    guard case .replica(var store) = self else { preconditionFailure("a write to another log's disk") }
    self = .broker
    body(&store)
    self = .replica(store)
  }

  mutating func withIdeal(_ body: (inout IdealStore<Record>) -> Void) {
    guard case .ideal(var store) = self else { preconditionFailure("an ideal log's write to another store") }
    self = .broker
    body(&store)
    self = .ideal(store)
  }
}
