import BookKeeperLog
import GraphNodes
import IdealLog
import KafkaLog
import MultiPaxosLog
import RaftLog
import VirtualLog

/// Changes of a store where it lies, by the kind of its machine.
extension LabStore {
  // The store is taken out before it is changed: a copy kept alive by the enum would make each append copy the log.

  mutating func withNode(_ body: (inout NodeStore) -> Void) {
    guard case .node(var store) = self else { preconditionFailure("a node's write to another store") }
    self = .broker
    body(&store)
    self = .node(store)
  }

  mutating func withRaft(_ body: (inout RaftStore<Record>) -> Void) {
    guard case .raft(var store) = self else { preconditionFailure("a write to another log's disk") }
    self = .broker
    body(&store)
    self = .raft(store)
  }

  mutating func withKafka(_ body: (inout KafkaStore<Record>) -> Void) {
    guard case .kafka(var store) = self else { preconditionFailure("a write to another log's disk") }
    self = .broker
    body(&store)
    self = .kafka(store)
  }

  mutating func withBookKeeper(_ body: (inout BookKeeperStore<Record>) -> Void) {
    guard case .bookkeeper(var store) = self else { preconditionFailure("a write to another log's disk") }
    self = .broker
    body(&store)
    self = .bookkeeper(store)
  }

  mutating func withMultiPaxos(_ body: (inout MultiPaxosStore<Record>) -> Void) {
    guard case .multipaxos(var store) = self else { preconditionFailure("a write to another log's disk") }
    self = .broker
    body(&store)
    self = .multipaxos(store)
  }

  mutating func withVirtualLog(_ body: (inout VirtualLogStore<Record>) -> Void) {
    guard case .virtualLog(var store) = self else { preconditionFailure("a write to another log's disk") }
    self = .broker
    body(&store)
    self = .virtualLog(store)
  }

  mutating func withIdeal(_ body: (inout IdealStore<Record>) -> Void) {
    guard case .ideal(var store) = self else { preconditionFailure("an ideal log's write to another store") }
    self = .broker
    body(&store)
    self = .ideal(store)
  }
}
