public import LogContract
public import MachineContract
public import Primitives

/// A machine of a virtual log, after Balakrishnan et al., Virtual Consensus in Delos (OSDI 2020): the closed enum over
/// its roles. What differs from the paper is listed in this target's README.md.
///
/// Owner: the driver that steps it.
public enum VirtualLogMachine: Machine {
  case appServer(AppServer)
  /// Disaggregated placement.
  case logServer(LogServer)
  case metaStore(MetaStore)
  /// Where the configuration has one.
  case backupStore(BackupStore)
  /// Of the log of another protocol under loglets.
  case replica(Replica)

  public typealias Message = VirtualLogMessage
  public typealias Timer = VirtualLogTimer
  public typealias Write = VirtualLogWrite
  public typealias Store = VirtualLogStore
  public typealias Operation = VirtualLogOperation

  public static func makeWorkspace() -> NestedOutbox<Replica> { NestedOutbox() }

  public mutating func step(_ input: Input<Self>, into out: inout Outbox<Self>) {
    // Consumed, so that the machine is moved out and back: a copy of it would make each change copy an array.
    switch consume self {
    case .appServer(var server):
      server.step(input, into: &out)
      self = .appServer(server)
    case .logServer(var server):
      server.step(input, into: &out)
      self = .logServer(server)
    case .metaStore(var store):
      if case .message(let message, let sender) = input { store.onMessage(message, from: sender, into: &out) }
      self = .metaStore(store)
    case .backupStore(var store):
      if case .message(let message, let sender) = input { store.onMessage(message, from: sender, into: &out) }
      self = .backupStore(store)
    case .replica(var replica):
      Self.step(&replica, input, into: &out)
      self = .replica(replica)
    }
  }

  public static func absorb(_ write: Write, into store: inout Store) {
    // The store is taken out before it is changed, for the same reason.
    switch (consume store, write) {
    case (.logServer(var disk), let write):
      disk.absorb(write)
      store = .logServer(disk)
    case (.backupStore(var disk), let write):
      disk.absorb(write)
      store = .backupStore(disk)
    case (.replica(var disk), .replica(let write)):
      Replica.absorb(write, into: &disk)
      store = .replica(disk)
    case (.metaStore, .chain(let chain)): store = .metaStore(chain)
    case (.metaStore, _), (.none, _), (.replica, _): preconditionFailure("a write to another machine's disk")
    }
  }

  public static func restart(from store: Store, previous: Self) -> Self {
    switch (previous, store) {
    case (.appServer(let server), .logServer(let disk)):
      let logServer = LogServer(id: server.id, group: server.group, store: disk)
      return .appServer(AppServer(id: server.id, group: server.group, logServer: logServer))
    case (.appServer(let server), .none):
      return .appServer(AppServer(id: server.id, group: server.group, logServer: nil))
    case (.logServer(let server), .logServer(let disk)):
      return .logServer(LogServer(id: server.id, group: server.group, store: disk))
    case (.metaStore(let meta), .metaStore(let chain)): return .metaStore(MetaStore(group: meta.group, chain: chain))
    case (.backupStore, .backupStore(let disk)): return .backupStore(BackupStore(disk))
    case (.replica(let old), .replica(let disk)): return .replica(Replica.restart(from: disk, previous: old))
    case (.appServer, _), (.logServer, _), (.metaStore, _), (.backupStore, _), (.replica, _):
      preconditionFailure("a machine and its store are of one kind")
    }
  }

  public var appServer: AppServer? { if case .appServer(let server) = self { server } else { nil } }

  /// Alone, or inside an app server.
  public var logServer: LogServer? {
    switch self {
    case .appServer(let server): server.logServer
    case .logServer(let server): server
    case .metaStore, .backupStore, .replica: nil
    }
  }

  /// A LogServer's disk is replaced by one that will get another number. The MetaStore and the backup store stand for
  /// replicated ones.
  public static func wiped(_ store: Store) -> Store {
    switch store {
    case .logServer: .logServer(LogServerStore(disk: nil))
    case .replica(let disk): .replica(Replica.wiped(disk))
    case .none, .metaStore, .backupStore: store
    }
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .appServer(let server):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(server)
    case .logServer(let server):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(server)
    case .metaStore(let store):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(store)
    case .backupStore(let store):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(store)
    case .replica(let replica):
      fingerprinter.feed(5 as UInt64)
      fingerprinter.feed(replica)
    }
  }
}

extension LogServer {
  /// As a machine of its own.
  mutating func step(_ input: Input<VirtualLogMachine>, into out: inout Out) {
    switch input {
    case .start(let incarnation): onStart(incarnation, into: &out)
    case .message(let message, let sender): _ = onMessage(message, from: sender, into: &out)
    case .persisted(let write): onPersisted(write, into: &out)
    case .timer(.resend(let loglet)): onResendTimer(loglet, into: &out)
    case .timer(.retry), .timer(.reconfigure), .timer(.replica): break
    case .chosen: preconditionFailure("a virtual log leaves nothing open")
    // Clients talk to app servers.
    case .invoke: break
    }
    takeOwnAnswers(into: &out)
  }

  /// What a stripe's sequencer answers to the dealer on its own machine takes no message.
  private mutating func takeOwnAnswers(into out: inout Out) {
    while !ownAnswers.isEmpty {
      let answers = ownAnswers
      ownAnswers = []
      for answer in answers { _ = onMessage(answer, from: id, into: &out) }
    }
  }
}
