public import LogContract
public import MachineContract
public import Primitives

/// One machine of a sequenced log, in any role. README.md compares the model with the systems it is based on.
public enum SequencedMachine: Machine {
  case storage(StorageServer)
  case sequencer(Sequencer)
  case appServer(AppServer)
  case layoutStore(LayoutStore)

  public typealias Message = SequencedMessage
  public typealias Timer = SequencedTimer
  public typealias Write = SequencedWrite
  public typealias Store = SequencedStore
  public typealias Operation = SequencedOperation

  public mutating func step(_ input: Input<Self>, into out: inout Outbox<Self>) {
    // `consume` moves the role's state out of `self`. With a copy instead, every mutation would duplicate the log.
    switch consume self {
    case .storage(var server):
      server.step(input, into: &out)
      self = .storage(server)
    case .sequencer(var sequencer):
      sequencer.step(input, into: &out)
      self = .sequencer(sequencer)
    case .appServer(var server):
      server.step(input, into: &out)
      self = .appServer(server)
    case .layoutStore(var store):
      if case .message(let message, let sender) = input { store.onMessage(message, from: sender, into: &out) }
      self = .layoutStore(store)
    }
  }

  public static func absorb(_ write: Write, into store: inout Store) {
    switch write {
    case .storage(let change):
      guard case .storage(var disk) = store else { preconditionFailure("a write of another role") }
      store = .nothing
      disk.absorb(change)
      store = .storage(disk)
    case .epoch(let epoch): store = .sequencer(epoch: epoch)
    case .layout(let layout): store = .layout(layout)
    }
  }

  public static func restart(from store: Store, previous: Self) -> Self {
    switch (store, previous) {
    case (.storage(let disk), .storage(let old)):
      .storage(StorageServer(group: old.group, place: old.place, disk: disk))
    case (.sequencer(let epoch), .sequencer(let old)): .sequencer(Sequencer(group: old.group, epoch: epoch))
    case (.nothing, .appServer(let old)): .appServer(AppServer(group: old.group, number: old.number))
    case (.layout(let layout), .layoutStore(let old)): .layoutStore(LayoutStore(group: old.group, layout: layout))
    case (.storage, _), (.sequencer, _), (.nothing, _), (.layout, _): preconditionFailure("a disk of another role")
    }
  }

  /// The state after a disk is replaced. The layout store models a replicated service, so it loses nothing.
  public static func wiped(_ store: Store) -> Store {
    switch store {
    case .storage(let disk): .storage(StorageDisk(number: disk.number + 1, epoch: 0))
    case .sequencer: .sequencer(epoch: nil)
    case .nothing, .layout: store
    }
  }

  /// The machines of an empty log in epoch 1, with all storage servers as members, in the order of `SequencedGroup`.
  public static func settled(_ group: SequencedGroup) -> [(machine: Self, store: Store)] {
    var machines: [(machine: Self, store: Store)] = []
    let disk = StorageDisk(number: 0, epoch: 1)
    for place in group.servers {
      machines.append((.storage(StorageServer(group: group, place: place, disk: disk)), .storage(disk)))
    }
    machines.append((.sequencer(Sequencer(group: group, epoch: 1, next: 0)), .sequencer(epoch: 1)))
    machines.append((.sequencer(Sequencer(group: group, epoch: 0)), .sequencer(epoch: 0)))
    for number in 0..<group.appServerCount {
      machines.append((.appServer(AppServer(group: group, number: number)), .nothing))
    }
    machines.append((.layoutStore(LayoutStore(group: group, layout: group.firstLayout)), .layout(group.firstLayout)))
    return machines
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .storage(let server): fingerprinter.feed(numbers: 1, then: server.disk)
    case .sequencer(let sequencer): fingerprinter.feed(numbers: 2, then: sequencer)
    case .appServer(let server): fingerprinter.feed(numbers: 3, then: server)
    case .layoutStore(let store): fingerprinter.feed(numbers: 4, then: store.layout)
    }
  }
}

extension SequencedGroup {
  /// The log's configuration in epoch 1. Every machine is created with it, so a starting machine always knows one.
  public var firstLayout: Layout { Layout(starts: [0], members: servers.map { Layout.Member(server: $0, disk: 0) }) }
}

/// A machine's durable state.
public enum SequencedStore: Equatable, Sendable, Fingerprintable {
  case storage(StorageDisk)
  /// The last epoch that the sequencer began; nil on a new disk.
  case sequencer(epoch: Int?)
  /// The durable state of an app server, which stores nothing.
  case nothing
  case layout(Layout)

  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .storage(let disk): fingerprinter.feed(numbers: 1, then: disk)
    case .sequencer(let epoch): fingerprinter.feed(numbers: 2, epoch ?? -1)
    case .nothing: fingerprinter.feed(numbers: 3)
    case .layout(let layout): fingerprinter.feed(numbers: 4, then: layout)
    }
  }
}

public enum SequencedWrite: Equatable, Sendable, Fingerprintable {
  case storage(StorageDisk.Change)
  /// A sequencer's disk write, which records the epoch that it has begun to serve.
  case epoch(Int)
  case layout(Layout)

  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .storage(let change): fingerprinter.feed(numbers: 1, then: change)
    case .epoch(let epoch): fingerprinter.feed(numbers: 2, epoch)
    case .layout(let layout): fingerprinter.feed(numbers: 3, then: layout)
    }
  }
}

/// The timers of an app server, armed only while a request is pending. No other machine of the log has timers.
public enum SequencedTimer: Equatable, Sendable, Fingerprintable {
  /// Tells the app server to fill the log positions that its reads have found undecided.
  case hole
  /// Tells the app server to resend its unanswered requests.
  case retry
  /// The machine has not replied for `suspect_timeout` or, if it is the layout store, still has no next epoch.
  case silence(MachineID)

  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .hole: fingerprinter.feed(numbers: 1)
    case .retry: fingerprinter.feed(numbers: 2)
    case .silence(let machine): fingerprinter.feed(numbers: 3, then: machine)
    }
  }
}

/// An external request to an app server.
public enum SequencedOperation: LogOperation {
  case append(request: UInt64, Payload)
  case read(request: UInt64, from: UInt64)
  /// Starts a new epoch, optionally without a suspected storage server or with an added one, each given by its index.
  case reconfigure(suspecting: Int?, adding: Int?)
  /// Drop the entries below this position.
  case trim(below: Int)

  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .append(let request, let payload):
      fingerprinter.feed(numbers: 1, then: request)
      fingerprinter.feed(payload)
    case .read(let request, let position): fingerprinter.feed(numbers: 2, Int(position), then: request)
    case .reconfigure(let suspect, let joiner): fingerprinter.feed(numbers: 3, suspect ?? -1, joiner ?? -1)
    case .trim(let position): fingerprinter.feed(numbers: 4, position)
    }
  }
}
