public import ClusterModel
public import LogContract
public import MachineContract
public import Primitives

/// A cluster of type-erased log replicas, viewed as machines of their protocol's own type `M`.
///
/// Invariants and snapshots read this view instead of a `Cluster<M>`, so the kernel is not compiled once per protocol.
public struct ClusterView<M: Machine> {
  private let cluster: Cluster<Replica>

  /// Precondition: every replica is an `M`.
  public init(_ cluster: Cluster<Replica>) { self.cluster = cluster }

  public subscript(_ machine: MachineID) -> SlotView<M> { SlotView(cluster.slots.shared(at: machine.index)) }

  public var machineIDs: [MachineID] { cluster.machineIDs }

  public func isSevered(from: MachineID, to: MachineID) -> Bool { cluster.isSevered(from: from, to: to) }

  public func hasInFlight(where isMeant: (Envelope<Replica>) -> Bool) -> Bool {
    cluster.inFlight.contains(where: isMeant)
  }
}

/// The simulator's state for one type-erased log replica, viewed as a machine of its protocol's own type `M`.
public struct SlotView<M: Machine>: Fingerprintable {
  private let shared: SlotTable<Replica>.Shared

  /// Precondition: the replica is an `M`.
  public init(_ slot: Slot<Replica>) { shared = SlotTable.Shared(slot) }

  init(_ shared: SlotTable<Replica>.Shared) { self.shared = shared }

  public var machine: M { @inline(__always) _read { yield shared.slot.machine.state[as: M.self] } }
  /// The machine's durable state: the contents of its disk.
  public var store: M.Store { @inline(__always) _read { yield shared.slot.store.disk[as: M.Store.self] } }

  public var status: Slot<Replica>.Status { shared.slot.status }
  public var isPaused: Bool { shared.slot.isPaused }
  /// Whether the machine is up and not paused. Avoids `Slot.isRunning`, since that call would copy the whole state.
  public var isRunning: Bool { status == .up && !isPaused }

  /// Whether the machine has a matching message for `receiver` that is held back until an earlier disk write completes.
  public func isHolding(for receiver: MachineID, _ isMeant: (M.Message) -> Bool) -> Bool {
    shared.slot.isHolding(for: receiver) { isMeant($0[as: M.Message.self]) }
  }

  public func feed(into fingerprinter: inout Fingerprinter) { fingerprinter.feed(shared.slot) }
}
