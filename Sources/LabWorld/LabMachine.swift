public import BookKeeperLog
public import GraphNodes
public import IdealLog
public import KafkaLog
public import MachineContract
public import MultiPaxosLog
public import Primitives
public import RaftLog
public import VirtualLog

/// Any machine of a graph's cluster: the one closed enum over all of them.
///
/// Below this target everything is generic over its machine; here the types meet, and node messages carry the messages
/// of the logs. A replica's own messages stay its protocol's.
public enum LabMachine: Equatable, Sendable {
  case node(NodeMachine)
  case broker(BrokerMachine)
  case raft(RaftMachine<Record>)
  case kafka(KafkaMachine<Record>)
  case bookkeeper(BookKeeperMachine<Record>)
  case multipaxos(MultiPaxosMachine<Record>)
  case virtualLog(VirtualLogMachine<Record>)
  case ideal(IdealMachine<Record>)
}

/// Messages among replicas are large and rare; indirect, they leave those of the nodes small enough to move quickly.
public enum LabMessage: Equatable, Sendable {
  /// Among nodes and brokers, and between them and any log.
  case node(NodeMessage)
  /// Among the machines of one log.
  indirect case raft(RaftMessage<Record>)
  indirect case kafka(KafkaMessage<Record>)
  indirect case bookkeeper(BookKeeperMessage<Record>)
  indirect case multipaxos(MultiPaxosMessage<Record>)
  indirect case virtualLog(VirtualLogMessage<Record>)

  public var kind: MessageKind { if case .node(let message) = self { message.kind } else { .log } }
}

public enum LabTimer: Equatable, Sendable {
  case node(NodeTimer)
  case broker(BrokerTimer)
  case raft(RaftTimer)
  case kafka(KafkaTimer)
  case bookkeeper(BookKeeperTimer)
  case multipaxos(MultiPaxosTimer)
  case virtualLog(VirtualLogTimer)
  case ideal(IdealMachine<Record>.Timer)
}

public enum LabWrite: Equatable, Sendable {
  case node(NodeWrite)
  indirect case raft(RaftWrite<Record>)
  indirect case kafka(KafkaWrite<Record>)
  indirect case bookkeeper(BookKeeperWrite<Record>)
  indirect case multipaxos(MultiPaxosWrite<Record>)
  indirect case virtualLog(VirtualLogWrite<Record>)
  indirect case ideal(IdealWrite<Record>)
}

public enum LabStore: Equatable, Sendable {
  case node(NodeStore)
  case broker
  case raft(RaftStore<Record>)
  case kafka(KafkaStore<Record>)
  case bookkeeper(BookKeeperStore<Record>)
  case multipaxos(MultiPaxosStore<Record>)
  case virtualLog(VirtualLogStore<Record>)
  case ideal(IdealStore<Record>)
}

/// Outboxes of the machines inside, used again at every step.
public struct LabWorkspace: Sendable {
  var node = Outbox<NodeMachine>()
  var broker = Outbox<BrokerMachine>()
  var raft = Outbox<RaftMachine<Record>>()
  var kafka = Outbox<KafkaMachine<Record>>()
  var bookkeeper = Outbox<BookKeeperMachine<Record>>()
  var multipaxos = Outbox<MultiPaxosMachine<Record>>()
  var virtualLog = Outbox<VirtualLogMachine<Record>>()
  var ideal = Outbox<IdealMachine<Record>>()
}

extension LabMachine: Machine {
  public typealias Message = LabMessage
  public typealias Timer = LabTimer
  public typealias Write = LabWrite
  public typealias Store = LabStore
  public typealias Operation = NodeOperation
  public typealias Workspace = LabWorkspace

  public static func makeWorkspace() -> LabWorkspace { LabWorkspace() }

  public mutating func step(_ input: Input<LabMachine>, into out: inout Outbox<LabMachine>) {
    // Consumed, so that the machine is moved out and back: a copy of it would make each change copy an array.
    switch consume self {
    case .node(var machine):
      machine.step(input, into: &out)
      self = .node(machine)
    case .broker(var machine):
      machine.step(input, into: &out)
      self = .broker(machine)
    case .raft(var machine):
      machine.step(input, into: &out)
      self = .raft(machine)
    case .kafka(var machine):
      machine.step(input, into: &out)
      self = .kafka(machine)
    case .bookkeeper(var machine):
      machine.step(input, into: &out)
      self = .bookkeeper(machine)
    case .multipaxos(var machine):
      machine.step(input, into: &out)
      self = .multipaxos(machine)
    case .virtualLog(var machine):
      machine.step(input, into: &out)
      self = .virtualLog(machine)
    case .ideal(var machine):
      machine.step(input, into: &out)
      self = .ideal(machine)
    }
  }

  public static func absorb(_ write: LabWrite, into store: inout LabStore) {
    switch write {
    case .node(let write): store.withNode { NodeMachine.absorb(write, into: &$0) }
    case .raft(let write): store.withRaft { RaftMachine.absorb(write, into: &$0) }
    case .kafka(let write): store.withKafka { KafkaMachine.absorb(write, into: &$0) }
    case .bookkeeper(let write): store.withBookKeeper { BookKeeperMachine.absorb(write, into: &$0) }
    case .multipaxos(let write): store.withMultiPaxos { MultiPaxosMachine.absorb(write, into: &$0) }
    case .virtualLog(let write): store.withVirtualLog { VirtualLogMachine.absorb(write, into: &$0) }
    case .ideal(let write): store.withIdeal { IdealMachine.absorb(write, into: &$0) }
    }
  }

  public static func restart(from store: LabStore, previous: LabMachine) -> LabMachine {
    switch (previous, store) {
    case (.node(let old), .node(let store)): .node(NodeMachine.restart(from: store, previous: old))
    case (.broker(let old), .broker): .broker(BrokerMachine.restart(from: NoStore(), previous: old))
    case (.raft(let old), .raft(let store)): .raft(.restart(from: store, previous: old))
    case (.kafka(let old), .kafka(let store)): .kafka(.restart(from: store, previous: old))
    case (.bookkeeper(let old), .bookkeeper(let store)): .bookkeeper(.restart(from: store, previous: old))
    case (.multipaxos(let old), .multipaxos(let store)): .multipaxos(.restart(from: store, previous: old))
    case (.virtualLog(let old), .virtualLog(let store)): .virtualLog(.restart(from: store, previous: old))
    case (.ideal(let old), .ideal(let store)): .ideal(.restart(from: store, previous: old))
    case (.node, _), (.broker, _), (.raft, _), (.kafka, _), (.bookkeeper, _), (.multipaxos, _), (.virtualLog, _),
      (.ideal, _):
      preconditionFailure("a machine and its store are of one kind")
    }
  }

  public static func wiped(_ store: LabStore) -> LabStore {
    switch store {
    case .node(let store): .node(NodeMachine.wiped(store))
    case .broker: .broker
    case .raft(let store): .raft(RaftMachine<Record>.wiped(store))
    case .kafka(let store): .kafka(KafkaMachine<Record>.wiped(store))
    case .bookkeeper(let store): .bookkeeper(BookKeeperMachine<Record>.wiped(store))
    case .multipaxos(let store): .multipaxos(MultiPaxosMachine<Record>.wiped(store))
    case .virtualLog(let store): .virtualLog(VirtualLogMachine<Record>.wiped(store))
    case .ideal(let store): .ideal(IdealMachine<Record>.wiped(store))
    }
  }

  public static func refusal(of message: LabMessage) -> LabMessage? {
    switch message {
    case .node(let message): NodeMachine.refusal(of: message).map { .node($0) }
    case .raft, .kafka, .bookkeeper, .multipaxos, .virtualLog: nil
    }
  }

  /// Nodes and brokers keep nothing up, and a log's answer is what one of them waits for.
  public static func isWork(_ message: LabMessage) -> Bool {
    if case .node = message { true } else { false }
  }

  public static func miss(_ operation: NodeOperation) -> MissedOperation<LabMachine>? {
    NodeMachine.miss(operation).map { missed in
      MissedOperation(write: missed.write.map { .node($0) }, observation: missed.observation)
    }
  }

  public static func isInstant(_ message: LabMessage) -> Bool {
    if case .node(let message) = message { NodeMachine.isInstant(message) } else { false }
  }

  public static func bounce(_ message: LabMessage, hasCrashed: Bool) -> LabMessage? {
    guard case .node(let message) = message else { return nil }
    return NodeMachine.bounce(message, hasCrashed: hasCrashed).map { .node($0) }
  }

  public static func routing(of message: LabMessage) -> Routing {
    if case .node(let message) = message { NodeMachine.routing(of: message) } else { .direct }
  }

  public func claim(on message: LabMessage?) -> Claim {
    guard case .node(let node) = self else { preconditionFailure("only nodes have instances") }
    return node.claim(on: message.map(NodeMachine.message))
  }

  public mutating func learn(_ write: LabWrite) {
    guard case .node(var node) = consume self else { preconditionFailure("only nodes share a store") }
    node.learn(NodeMachine.write(write))
    self = .node(node)
  }

  public func catchUp(afterCrash: Bool) -> LabTimer? {
    if case .node(let node) = self { node.catchUp(afterCrash: afterCrash).map { .node($0) } } else { nil }
  }

  public func pacing(of timer: LabTimer) -> Pacing {
    if case .node(let timer) = timer, case .node(let node) = self { return node.pacing(of: timer) }
    if case .broker(.lease(let lease)) = timer, case .broker(let broker) = self {
      return broker.pacing(of: .lease(lease))
    }
    return .fixed
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .node(let machine): machine.feed(into: &fingerprinter)
    case .broker(let machine): machine.feed(into: &fingerprinter)
    case .raft(let machine): machine.feed(into: &fingerprinter)
    case .kafka(let machine): machine.feed(into: &fingerprinter)
    case .bookkeeper(let machine): machine.feed(into: &fingerprinter)
    case .multipaxos(let machine): machine.feed(into: &fingerprinter)
    case .virtualLog(let machine): machine.feed(into: &fingerprinter)
    case .ideal(let machine): machine.feed(into: &fingerprinter)
    }
  }
}

// MARK: - Fingerprints

extension LabMessage: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .node(let message): message.feed(into: &fingerprinter)
    case .raft(let message): message.feed(into: &fingerprinter)
    case .kafka(let message): message.feed(into: &fingerprinter)
    case .bookkeeper(let message): message.feed(into: &fingerprinter)
    case .multipaxos(let message): message.feed(into: &fingerprinter)
    case .virtualLog(let message): message.feed(into: &fingerprinter)
    }
  }
}

extension LabTimer: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .node(let timer): timer.feed(into: &fingerprinter)
    case .broker(let timer): timer.feed(into: &fingerprinter)
    case .raft(let timer): timer.feed(into: &fingerprinter)
    case .kafka(let timer): timer.feed(into: &fingerprinter)
    case .bookkeeper(let timer): timer.feed(into: &fingerprinter)
    case .multipaxos(let timer): timer.feed(into: &fingerprinter)
    case .virtualLog(let timer): timer.feed(into: &fingerprinter)
    case .ideal(let timer): timer.feed(into: &fingerprinter)
    }
  }
}

extension LabWrite: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .node(let write): write.feed(into: &fingerprinter)
    case .raft(let write): write.feed(into: &fingerprinter)
    case .kafka(let write): write.feed(into: &fingerprinter)
    case .bookkeeper(let write): write.feed(into: &fingerprinter)
    case .multipaxos(let write): write.feed(into: &fingerprinter)
    case .virtualLog(let write): write.feed(into: &fingerprinter)
    case .ideal(let write): write.feed(into: &fingerprinter)
    }
  }
}

extension LabStore: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .node(let store): store.feed(into: &fingerprinter)
    case .broker: break
    case .raft(let store): store.feed(into: &fingerprinter)
    case .kafka(let store): store.feed(into: &fingerprinter)
    case .bookkeeper(let store): store.feed(into: &fingerprinter)
    case .multipaxos(let store): store.feed(into: &fingerprinter)
    case .virtualLog(let store): store.feed(into: &fingerprinter)
    case .ideal(let store): store.feed(into: &fingerprinter)
    }
  }
}
