public import IdealLog
public import LogContract
public import MachineContract
public import Primitives

/// Any machine of a graph's cluster: the one closed enum over all of them.
///
/// The kernel and the logs are generic over their machine; here the types meet, and node messages carry the messages
/// of the logs. A replica's own messages stay its protocol's.
public enum LabMachine: Equatable, Sendable {
  case node(CopyOnWrite<NodeMachine>)
  case broker(CopyOnWrite<BrokerMachine>)
  case replica(Replica)
  case ideal(Boxed<IdealMachine<Record>>)
  case database(Boxed<DatabaseMachine>)

  public init(_ node: NodeMachine) { self = .node(CopyOnWrite(node)) }
  public init(_ ideal: IdealMachine<Record>) { self = .ideal(Boxed(wrappedValue: ideal)) }
  public init(_ broker: BrokerMachine) { self = .broker(CopyOnWrite(broker)) }
  public init(_ database: DatabaseMachine) { self = .database(Boxed(wrappedValue: database)) }

  // For reading only: snapshots share these objects.
  public var node: NodeMachine? { if case .node(let node) = self { node.shared } else { nil } }
  public var broker: BrokerMachine? { if case .broker(let broker) = self { broker.shared } else { nil } }
}

/// What travels between any two machines.
public enum LabMessage: Equatable, Sendable {
  /// Among nodes and brokers, and between them and any log.
  case node(NodeMessage)
  /// Among the machines of one log.
  case replica(Erased)

  public var kind: MessageKind { if case .node(let message) = self { message.kind } else { .log } }

  /// The work that it brings, as `WorkUnit` names it; nil for a message that brings none, such as a reply.
  public var work: (root: UInt64, path: UInt64)? {
    guard case .node(let message) = self else { return nil }
    if case .request(let request) = message { return (request.root, request.path) }
    if case .put(let record) = message { return (record.root, record.path) }
    if case .signal(let signal) = message { return (signal.root, signal.id) }
    return if case .deliver(let delivery) = message { (delivery.message.root, delivery.message.path) } else { nil }
  }
}

public enum LabTimer: Equatable, Sendable {
  case node(NodeTimer)
  case broker(BrokerTimer)
  case replica(Replica.Timer)
  case ideal(IdealMachine<Record>.Timer)
}

public enum LabWrite: Equatable, Sendable {
  case node(NodeWrite)
  case replica(Replica.Write)
  indirect case ideal(IdealWrite<Record>)
}

public enum LabStore: Equatable, Sendable {
  case node(NodeStore)
  case broker
  case replica(Replica.Store)
  case ideal(IdealStore<Record>)

  fileprivate mutating func absorb(_ write: LabWrite) {
    // Consumed, because a copy that the enum keeps alive would make each append copy the log.
    switch consume self {
    case .node(var store):
      guard case .node(let write) = write else { preconditionFailure("a log's write to a node's store") }
      store.absorb(write)
      self = .node(store)
    case .replica(var store):
      guard case .replica(let write) = write else { preconditionFailure("another machine's write to a replica") }
      Replica.absorb(write, into: &store)
      self = .replica(store)
    case .ideal(var store):
      guard case .ideal(let write) = write else { preconditionFailure("another machine's write to an ideal log") }
      IdealMachine.absorb(write, into: &store)
      self = .ideal(store)
    case .broker: preconditionFailure("a broker writes nothing")
    }
  }
}

extension LabMachine: Machine {
  public typealias Message = LabMessage
  public typealias Timer = LabTimer
  public typealias Write = LabWrite
  public typealias Store = LabStore
  public typealias Operation = NodeOperation
  public typealias Workspace = LabWorkspace

  public static func makeWorkspace() -> LabWorkspace { LabWorkspace() }

  public static func absorb(_ write: LabWrite, into store: inout LabStore) { store.absorb(write) }

  public static func restart(from store: LabStore, previous: LabMachine) -> LabMachine {
    switch (previous, store) {
    case (.node(let old), .node(let store)): LabMachine(NodeMachine.restart(from: store, previous: old.shared))
    case (.broker(let old), .broker): LabMachine(BrokerMachine.restart(previous: old.shared))
    case (.replica(let old), .replica(let store)): .replica(.restart(from: store, previous: old))
    case (.ideal(let old), .ideal(let store)): LabMachine(IdealMachine.restart(from: store, previous: old.wrappedValue))
    case (.database, _): previous
    case (.node, _), (.broker, _), (.replica, _), (.ideal, _):
      preconditionFailure("a machine and its store are of one kind")
    }
  }

  public static func wiped(_ store: LabStore) -> LabStore {
    switch store {
    case .node(let store): .node(NodeMachine.wiped(store))
    case .broker: .broker
    case .replica(let store): .replica(Replica.wiped(store))
    case .ideal(let store): .ideal(IdealMachine<Record>.wiped(store))
    }
  }

  public static func refusal(of message: LabMessage) -> LabMessage? {
    switch message {
    case .node(let message): NodeMachine.refusal(of: message).map { .node($0) }
    case .replica: nil
    }
  }

  /// Nodes and brokers keep nothing up, and a log's answer is what one of them waits for.
  public static func isWork(_ message: LabMessage) -> Bool {
    if case .node = message { true } else { false }
  }

  public static func work(in message: LabMessage) -> (root: UInt64, path: UInt64)? { message.work }
  public static func root(of operation: NodeOperation) -> UInt64? { operation.root }

  public static func miss(_ operation: NodeOperation) -> MissedOperation<LabMachine>? {
    NodeMachine.miss(operation)
  }

  @inlinable @inline(__always)
  public static func isInstant(_ message: LabMessage) -> Bool {
    if case .node(.instant) = message { true } else { false }
  }

  public static func bounce(_ message: LabMessage, hasCrashed: Bool) -> LabMessage? {
    guard case .node(let message) = message else { return nil }
    return NodeMachine.bounce(message, hasCrashed: hasCrashed).map { .node($0) }
  }

  public func closingNotices() -> [(message: LabMessage, receiver: MachineID)] {
    node?.closingNotices().map { (.node($0.message), $0.receiver) } ?? []
  }

  public var noticesLosses: Bool { node?.noticesLosses ?? broker?.noticesLosses ?? false }

  public var hasServer: Bool { node?.keepsStateOutsideJournal ?? false }

  public func serverTakes(_ input: Input<LabMachine>) -> Bool { node?.serverTakes(input) ?? false }

  public static func routing(of message: LabMessage) -> Routing {
    if case .node(let message) = message { NodeMachine.routing(of: message) } else { .direct }
  }

  public func claim(on message: LabMessage?) -> Claim {
    guard case .node(let node) = self else { preconditionFailure("only nodes have instances") }
    return node.shared.claim(on: message?.forNode)
  }

  public static func isShared(_ write: LabWrite) -> Bool {
    if case .node(.rows(let write)) = write { write.isShared } else { false }
  }

  public mutating func learn(_ write: LabWrite) {
    guard case .node(let write) = write else { misrouted() }
    switch consume self {
    case .node(var node):
      node.update { $0.learn(write) }
      self = .node(node)
    case .database(var database):
      if case .rows(let write) = write { database.wrappedValue.rows.absorb(write) }
      self = .database(database)
    case .broker, .replica, .ideal: preconditionFailure("only nodes and their database share a store")
    }
  }

  public func catchUp(afterCrash: Bool) -> LabTimer? {
    node?.catchUp(afterCrash: afterCrash).map { .node($0) }
  }

  public func catchUpAfterPause() -> LabTimer? { node?.catchUpAfterPause().map { .node($0) } }

  public var isIdle: Bool { node?.isIdle ?? true }

  @inlinable @inline(__always)
  public static func hash(of timer: LabTimer) -> UInt32 {
    // The timers of units and leases are most of all timers, and their numbers are consecutive.
    if case .node(.unit(let serial)) = timer { return 3 &* serial }
    if case .node(.timeout(let serial)) = timer { return 3 &* serial &+ 1 }
    if case .broker(.lease(let number)) = timer { return UInt32(truncatingIfNeeded: number) }
    return if case .node(.resend(let serial)) = timer { 3 &* serial &+ 2 } else { timer.lookupHash }
  }

  public func role(of timer: LabTimer) -> TimerRole {
    if case .node(let timer) = timer, case .node(let node) = self { return node.shared.role(of: timer) }
    if case .database = self { return .deadline }
    // An ideal log's only timer is the latency of an append.
    if case .ideal = timer { return .delay }
    return if case .broker(let timer) = timer { timer.role } else { .housekeeping }
  }

  public func unluckyBackoff(of timer: LabTimer) -> SimDuration? {
    if case .node(let timer) = timer, case .node(let node) = self { return node.shared.unluckyBackoff(of: timer) }
    guard case .broker(.lease(let lease)) = timer, case .broker(let broker) = self else { return nil }
    return broker.shared.unluckyBackoff(ofLease: lease)
  }

  /// The call or block whose attempt, or the pause after it, ends with this timer. Nil for any other timer, and while a
  /// journal is not replayed that far.
  package func attemptedStep(of timer: LabTimer) -> StepID? {
    if case .node(let timer) = timer, case .node(let node) = self { return node.shared.attemptedStep(of: timer) }
    guard case .broker(.lease(let lease)) = timer, case .broker(let broker) = self else { return nil }
    return broker.shared.invokingStep(ofLease: lease)
  }

  public func pacing(of timer: LabTimer) -> Pacing {
    if case .node(let timer) = timer, case .node(let node) = self { return node.shared.pacing(of: timer) }
    if case .broker(.lease(let lease)) = timer, case .broker(let broker) = self {
      return broker.shared.pacing(of: .lease(lease))
    }
    return .fixed
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .node(let machine): machine.shared.feed(into: &fingerprinter)
    case .broker(let machine): machine.shared.feed(into: &fingerprinter)
    case .replica(let machine): machine.feed(into: &fingerprinter)
    case .ideal(let machine): machine.wrappedValue.feed(into: &fingerprinter)
    // Its store has the same rows.
    case .database: break
    }
  }
}

// MARK: - Fingerprints

extension LabMessage: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .node(let message): message.feed(into: &fingerprinter)
    case .replica(let message): message.feed(into: &fingerprinter)
    }
  }
}

extension LabTimer: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .node(let timer): timer.feed(into: &fingerprinter)
    case .broker(let timer): timer.feed(into: &fingerprinter)
    case .replica(let timer): timer.feed(into: &fingerprinter)
    case .ideal(let timer): timer.feed(into: &fingerprinter)
    }
  }
}

extension LabWrite: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .node(let write): write.feed(into: &fingerprinter)
    case .replica(let write): write.feed(into: &fingerprinter)
    case .ideal(let write): write.feed(into: &fingerprinter)
    }
  }
}

extension LabStore: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .node(let store): store.feed(into: &fingerprinter)
    case .broker: break
    case .replica(let store): store.feed(into: &fingerprinter)
    case .ideal(let store): store.feed(into: &fingerprinter)
    }
  }
}
