public import MachineContract
public import Primitives

/// A type-erased machine of any replicated log protocol, used in graphs, in log tests and inside a virtual log.
///
/// The simulation kernel is compiled once for `Replica`, not once per log protocol. A replica's protocol never changes
/// during a run, so fingerprints omit it.
public struct Replica: Machine {
  public enum Message: Erasable {
    case client(LogMessage<Erased>)
    /// A protocol message between the machines of one log.
    case peer(Erased)

    /// The protocol's own, typed message. Precondition: this is a `peer` message whose content has the type `Content`.
    public subscript<Content: Erasable>(as type: Content.Type) -> Content {
      guard case .peer(let message) = self else { preconditionFailure("a client's message has no protocol") }
      return message[as: type]
    }

    public func feed(into fingerprinter: inout Fingerprinter) {
      switch self {
      case .client(let message): fingerprinter.feed(message)
      case .peer(let message): fingerprinter.feed(message)
      }
    }
  }

  public struct Store: Erasable {
    let group: any AnyReplicaGroup.Type
    public internal(set) var disk: Erased

    public func feed(into fingerprinter: inout Fingerprinter) { disk.feed(into: &fingerprinter) }
    public static func == (left: Self, right: Self) -> Bool { left.disk == right.disk }
  }

  public typealias Operation = Erased
  public typealias Timer = ErasedTimer<SixteenBytes>
  public typealias Write = Erased

  let group: any AnyReplicaGroup.Type
  public internal(set) var state: Erased

  public static func makeWorkspace() -> ProtocolOutboxes { ProtocolOutboxes() }

  public mutating func step(_ input: Input<Self>, into out: inout Outbox<Self>) {
    group.step(&state, input, into: &out)
  }

  public static func absorb(_ write: Write, into store: inout Store) { store.group.absorb(write, into: &store.disk) }

  public static func restart(from store: Store, previous: Self) -> Self {
    Self(group: store.group, state: store.group.restart(from: store.disk, previous: previous.state))
  }

  public static func wiped(_ store: Store) -> Store { Store(group: store.group, disk: store.group.wiped(store.disk)) }

  public func feed(into fingerprinter: inout Fingerprinter) { state.feed(into: &fingerprinter) }
  public static func == (left: Self, right: Self) -> Bool { left.state == right.state }
}

extension Replica {
  public var payloads: [Erased] { group.payloads(inErased: state) }
  public func status(on store: Store) -> String? { group.status(ofErased: state, on: store.disk) }
}

extension Replica.Store {
  public var payloads: [Erased] { group.payloads(onErased: disk) }
}
