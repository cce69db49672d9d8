public import LogContract
public import MachineContract
public import RaftLog

/// A machine that is a server of a Raft group: the sound one, or one that a test broke on purpose. The laws of Raft
/// look at nothing else.
public protocol RaftReplica: Machine where Store == RaftStore<Payload> {
  associatedtype Payload: LogPayload
  var server: RaftMachine<Payload> { get }
}

extension RaftMachine: RaftReplica {
  public var server: Self { self }
}
