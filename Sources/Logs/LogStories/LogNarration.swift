public import LogContract
public import MachineContract
public import Primitives
public import ProgressGraph

/// The `LogNarrator` of any protocol, for type-erased replicas.
public struct LogNarration: Sendable {
  private let narrator: any LogNarrator & Sendable

  /// Nil for the ideal log, which has no protocol.
  public init?(_ kind: LogProtocol, names: LogNames) {
    switch kind {
    case .ideal: return nil
    case .raft: narrator = RaftNarrator(names: names)
    case .multipaxos: narrator = MultiPaxosNarrator(names: names)
    case .kafka: narrator = KafkaNarrator(names: names)
    case .bookkeeper: narrator = BookKeeperNarrator(names: names)
    case .virtualLog: narrator = VirtualLogNarrator(names: names)
    case .sequencedLog: narrator = SequencedLogNarrator(names: names)
    case .objectLog: narrator = ObjectLogNarrator(names: names)
    }
  }

  public func part(of replica: Replica) -> LogPart { narrator.part(ofErased: replica) }
  public func state(of replica: Replica) -> ReplicaState { narrator.state(ofErased: replica) }
  public func label(of message: Replica.Message) -> MessageLabel { narrator.label(ofErased: message) }
  public func timeout(_ timer: Replica.Timer, of replica: Replica) -> String? {
    narrator.timeout(erased: timer, replica)
  }

  /// - Parameters:
  ///   - replica: as it is before the input.
  ///   - crashed: for a restart, the replica as it was when it crashed.
  public func events(of input: Input<Replica>, to replica: Replica, at id: MachineID, crashed: Replica? = nil)
    -> [LogEvent]
  {
    narrator.events(erased: input, replica, id, crashed)
  }
}

extension LogNarrator {
  fileprivate func part(ofErased replica: Replica) -> LogPart { part(of: replica.state[as: M.self]) }
  fileprivate func state(ofErased replica: Replica) -> ReplicaState { state(of: replica.state[as: M.self]) }
  fileprivate func label(ofErased message: Replica.Message) -> MessageLabel { label(of: typed(message)) }

  fileprivate func timeout(erased timer: Replica.Timer, _ replica: Replica) -> String? {
    timeout(timer[as: M.Timer.self], of: replica.state[as: M.self])
  }

  fileprivate func events(erased input: Input<Replica>, _ replica: Replica, _ id: MachineID, _ crashed: Replica?)
    -> [LogEvent]
  {
    let input: Input<M> = input.map(
      message: typed, timer: { $0[as: M.Timer.self] }, write: { $0[as: M.Write.self] },
      operation: { $0[as: M.Operation.self] })
    return events(in: ReplicaStep(input, to: replica.state[as: M.self], at: id, crashed: crashed?.state[as: M.self]))
  }

  private func typed(_ message: Replica.Message) -> M.Message {
    if case .client(let message) = message { Self.message(fromClient: message) } else { message[as: M.Message.self] }
  }
}
