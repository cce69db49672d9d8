public import LogContract
public import MachineContract
public import Primitives

/// One machine of a topic on BookKeeper: every role, closed. README.md tells sources and differences.
public enum BookKeeperMachine: Machine {
  case bookie(Bookie)
  /// A Pulsar broker, with the managed ledger and the ledger client in it.
  case broker(Broker)
  case metadataStore(MetadataStore)
  case autoRecovery(AutoRecovery)

  public typealias Message = BookKeeperMessage
  public typealias Timer = BookKeeperTimer
  public typealias Write = BookKeeperWrite
  public typealias Store = BookKeeperStore
  public typealias Operation = BookKeeperOperation

  public mutating func step(_ input: Input<Self>, into out: inout Outbox<Self>) {
    switch self {
    case .bookie(var bookie):
      switch input {
      case .start(let incarnation): bookie.start(incarnation: incarnation, into: &out)
      case .message(let message, let sender): bookie.onMessage(message, from: sender, into: &out)
      case .timer(let timer): bookie.onTimer(timer, into: &out)
      case .persisted, .chosen, .invoke: return
      }
      self = .bookie(bookie)
    case .broker(var broker):
      broker.step(input, into: &out)
      self = .broker(broker)
    case .metadataStore(var store):
      switch input {
      case .start: store.start(into: &out)
      case .message(let message, let sender): store.onMessage(message, from: sender, into: &out)
      case .timer(let timer): store.onTimer(timer, into: &out)
      case .persisted, .chosen, .invoke: return
      }
      self = .metadataStore(store)
    case .autoRecovery(var recovery):
      recovery.step(input, into: &out)
      self = .autoRecovery(recovery)
    }
  }

  public static func absorb(_ write: Write, into store: inout Store) {
    switch (write, store) {
    case (.bookie(let record), .bookie(var disk)):
      disk.absorb(record)
      store = .bookie(disk)
    case (.metadata(let contents), .metadata): store = .metadata(contents)
    case (.bookie, _), (.metadata, _): preconditionFailure("a write of another role")
    }
  }

  public static func restart(from store: Store, previous: Self) -> Self {
    switch (store, previous) {
    case (.bookie(let disk), .bookie(let old)):
      var bookie = Bookie(id: old.id, group: old.group)
      bookie.journal = disk
      return .bookie(bookie)
    case (.nothing, .broker(let old)): return .broker(Broker(id: old.id, group: old.group))
    case (.nothing, .autoRecovery(let old)): return .autoRecovery(AutoRecovery(id: old.id, group: old.group))
    case (.metadata(let contents), .metadataStore(let old)):
      return .metadataStore(MetadataStore(id: old.id, group: old.group, contents: contents))
    case (.bookie, _), (.nothing, _), (.metadata, _): preconditionFailure("a disk of another role")
    }
  }

  /// A bookie with a new disk has no cookie. The metadata store stands for a replicated service, which keeps what it
  /// has when one of its disks is replaced.
  public static func wiped(_ store: Store) -> Store {
    switch store {
    case .bookie:
      var disk = BookieStore()
      disk.hasCookie = false
      return .bookie(disk)
    case .nothing: return .nothing
    case .metadata: return store
    }
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .bookie(let bookie):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(bookie)
    case .broker(let broker):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(broker)
    case .metadataStore(let store):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(store)
    case .autoRecovery(let recovery):
      fingerprinter.feed(4 as UInt64)
      fingerprinter.feed(recovery)
    }
  }
}

// MARK: A settled group

extension BookKeeperMachine {
  /// A group whose first broker owns the topic and writes ledger 1, which is empty: everything is durable, and
  /// everybody who has to know it does. In the order of `BookKeeperGroup`.
  public static func settled(_ group: BookKeeperGroup) -> [(machine: Self, store: Store)] {
    var contents = MetadataContents()
    let metadata = LedgerMetadata(ensemble: group.firstEnsemble)
    contents.ledgers = [metadata]
    contents.chain = LedgerChain([1])
    contents.owner = group.broker(0)
    var machines: [(machine: Self, store: Store)] = []
    for position in 0..<group.configuration.bookies {
      machines.append((.bookie(Bookie(id: group.bookie(position), group: group)), .bookie(BookieStore())))
    }
    for position in 0..<group.brokers {
      var broker = Broker(id: group.broker(position), group: group)
      if position == 0 { broker.own(LedgerRecord(1, metadata), in: contents.chain) }
      machines.append((.broker(broker), .nothing))
    }
    let store = MetadataStore(id: group.metadataStore, group: group, contents: contents)
    machines.append((.metadataStore(store), .metadata(contents)))
    if let id = group.autoRecovery { machines.append((.autoRecovery(AutoRecovery(id: id, group: group)), .nothing)) }
    return machines
  }
}

// MARK: What surrounds a machine

/// What a machine's disk holds.
public enum BookKeeperStore: Equatable, Sendable {
  case bookie(BookieStore)
  /// Brokers and auto-recovery remember nothing.
  case nothing
  case metadata(MetadataContents)
}

extension BookKeeperStore: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .bookie(let disk):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(disk)
    case .nothing: fingerprinter.feed(2 as UInt64)
    case .metadata(let contents):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(contents)
    }
  }
}

/// One write to a machine's disk.
public enum BookKeeperWrite: Equatable, Sendable {
  case bookie(BookieWrite)
  case metadata(MetadataContents)
}

extension BookKeeperWrite: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .bookie(let record):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(record)
    case .metadata(let contents):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(contents)
    }
  }
}

/// Armed only in a group that runs itself. All of them keep an idle system alive: whoever waits for an answer has a
/// timer of its own.
public enum BookKeeperTimer: Equatable, Sendable {
  /// Bookies and brokers: tell the metadata store that this machine is alive.
  case heartbeat
  /// Brokers: send again what nobody answered, and suspect who stayed silent. Auto-recovery: ask again.
  case retry
  /// The metadata store: this machine was not heard of for a session's length.
  case session(MachineID)
  /// Auto-recovery: look for bookies that are lost.
  case audit

  static var heartbeatInterval: DurationRange { .exactly(.milliseconds(100)) }
  /// Long against heartbeats; short against the sessions of a real deployment, which last some ten seconds.
  static var sessionLength: DurationRange { .uniform(low: .milliseconds(350), high: .milliseconds(400)) }
  /// Long against a round trip with two syncs in it.
  static var retryInterval: DurationRange { .exactly(.milliseconds(100)) }
  /// Longer than a session: whoever is missed twice was away for an interval at least.
  static var auditInterval: DurationRange { .exactly(.milliseconds(500)) }
}

extension BookKeeperTimer: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .heartbeat: fingerprinter.feed(1 as UInt64)
    case .retry: fingerprinter.feed(2 as UInt64)
    case .session(let machine):
      fingerprinter.feed(3 as UInt64)
      fingerprinter.feed(machine)
    case .audit: fingerprinter.feed(4 as UInt64)
    }
  }
}

/// What the outside may ask of a broker, and the last of auto-recovery. Others take no operations.
public enum BookKeeperOperation: LogOperation {
  case append(request: UInt64, Payload)
  case read(request: UInt64, from: UInt64)
  /// Get the topic, and recover and close what its last owner wrote.
  case takeOver
  /// Open a new ledger, once the old ones are closed.
  case openLedger
  /// Go on in a new ledger.
  case roll
  /// Take a bookie for failed: put another in its place, or, without one, close the ledger and go on in a new one.
  case replace(MachineID, by: MachineID?)
  /// Take a bookie's disk for lost, and give another what it held of closed ledgers.
  case restore(MachineID, on: MachineID)
}

extension BookKeeperOperation: Fingerprintable {
  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .append(let request, let payload):
      fingerprinter.feed(1 as UInt64)
      fingerprinter.feed(request)
      fingerprinter.feed(payload)
    case .read(let request, let position):
      fingerprinter.feed(2 as UInt64)
      fingerprinter.feed(request)
      fingerprinter.feed(position)
    case .takeOver: fingerprinter.feed(3 as UInt64)
    case .openLedger: fingerprinter.feed(4 as UInt64)
    case .roll: fingerprinter.feed(5 as UInt64)
    case .replace(let failed, let spare):
      fingerprinter.feed(6 as UInt64)
      fingerprinter.feed(failed)
      fingerprinter.feed(spare)
    case .restore(let lost, let spare):
      fingerprinter.feed(7 as UInt64)
      fingerprinter.feed(lost)
      fingerprinter.feed(spare)
    }
  }
}
