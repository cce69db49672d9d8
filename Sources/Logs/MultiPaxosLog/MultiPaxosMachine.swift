public import MachineContract
public import Primitives

/// One machine of a timeline: MultiPaxos with its roles apart, as Neon places them. What differs from the sources is
/// listed in this target's README.md.
///
/// Owner: the driver that steps it. Each role is a value of its own; here they only get their inputs.
public enum MultiPaxosMachine: Machine {
  public typealias Message = MultiPaxosMessage
  public typealias Timer = MultiPaxosTimer
  public typealias Write = MultiPaxosWrite
  public typealias Store = MultiPaxosStore
  public typealias Operation = MultiPaxosOperation

  /// The proposer.
  case compute(MultiPaxosCompute)
  /// An acceptor.
  case safekeeper(MultiPaxosSafekeeper)
  /// A learner.
  case pageserver(MultiPaxosPageserver)
  /// The register of configurations, and the driver of their changes.
  case storageController(MultiPaxosStorageController)

  public mutating func step(_ input: Input<Self>, into out: inout Outbox<Self>) {
    // Consumed, so that the machine is moved out and back: a copy of it would make each change copy an array.
    switch consume self {
    case .compute(var compute):
      compute.step(input, into: &out)
      self = .compute(compute)
    case .safekeeper(var safekeeper):
      safekeeper.step(input, into: &out)
      self = .safekeeper(safekeeper)
    case .pageserver(var pageserver):
      pageserver.step(input, into: &out)
      self = .pageserver(pageserver)
    case .storageController(var controller):
      controller.step(input, into: &out)
      self = .storageController(controller)
    }
  }

  public static func absorb(_ write: Write, into store: inout Store) {
    switch write {
    case .control(let control, _):
      store.replaceControl(by: control)
    case .adoption(let control, let lsn):
      store.replaceControl(by: control)
      store.wal.truncate(from: lsn)
    case .records(let lsn, let records):
      precondition(lsn <= store.wal.end, "a write would leave a gap in the WAL")
      store.wal.overwrite(at: lsn, with: records)
    case .timeline(let control, let wal):
      store.replaceControl(by: control)
      store.wal = wal
    case .membership(let membership):
      store.membership = membership
    case .trimming(let lsn):
      store.wal.trim(below: lsn)
    case .upload(let lsn, let records):
      precondition(lsn == store.uploaded.end, "an upload would leave a gap")
      for record in records { store.uploaded.append(record) }
    }
  }

  public static func restart(from store: Store, previous: Self) -> Self {
    switch previous {
    case .compute(let old):
      .compute(MultiPaxosCompute(id: old.id, group: old.group, membership: store.membership))
    case .safekeeper(let old):
      .safekeeper(MultiPaxosSafekeeper(id: old.id, group: old.group, store: store))
    case .pageserver(let old):
      .pageserver(MultiPaxosPageserver(id: old.id, group: old.group, wal: store.uploaded))
    case .storageController(let old):
      .storageController(MultiPaxosStorageController(group: old.group, register: store.membership))
    }
  }

  /// A safekeeper under its old name with no memory of what it promised: outside what MultiPaxos tolerates.
  public static func wiped(_ store: Store) -> Store {
    var empty = Store()
    empty.uploaded = store.uploaded
    return empty
  }

  public func feed(into fingerprinter: inout Fingerprinter) {
    switch self {
    case .compute(let compute): fingerprinter.feed(compute)
    case .safekeeper(let safekeeper): fingerprinter.feed(safekeeper)
    case .pageserver(let pageserver): fingerprinter.feed(pageserver)
    case .storageController(let controller): fingerprinter.feed(controller)
    }
  }
}

extension MultiPaxosMachine {
  /// Every machine of a timeline with its disk, by number: the first compute is elected in term 1, everything is on
  /// every disk, and everybody knows so.
  public static func settledGroup(_ group: MultiPaxosGroup) -> [(machine: Self, store: Store)] {
    (0..<group.machineCount).map { offset in
      let id = MachineID(group.first.index + offset)
      var store = Store()
      if group.position(of: id) != nil {
        store.control = MultiPaxosSafekeeper.settledControl(of: id, in: group)
        return (.safekeeper(MultiPaxosSafekeeper(id: id, group: group, store: store).heard), store)
      }
      if group.isPageserver(id) { return (.pageserver(MultiPaxosPageserver(id: id, group: group)), store) }
      store.membership = group.firstMembership
      if id == group.storageController {
        return (.storageController(MultiPaxosStorageController(group: group, register: store.membership)), store)
      }
      let compute = MultiPaxosCompute(id: id, group: group, membership: store.membership)
      return (.compute(id == group.compute(0) ? compute.electedAtStart : compute), store)
    }
  }

  /// A timeline of safekeepers that nobody has voted in, with empty disks, and computes that nobody has started.
  public static func emptyGroup(_ group: MultiPaxosGroup) -> [(machine: Self, store: Store)] {
    settledGroup(group).map { machine, store in
      var store = store
      switch machine {
      case .safekeeper(let safekeeper):
        store.control.term = 0
        store.control.history = MultiPaxosTermHistory()
        return (.safekeeper(MultiPaxosSafekeeper(id: safekeeper.id, group: group, store: store).heard), store)
      case .compute(let compute):
        let idle = MultiPaxosCompute(id: compute.id, group: group, membership: store.membership)
        return (.compute(idle), store)
      case .pageserver, .storageController:
        return (machine, store)
      }
    }
  }
}
