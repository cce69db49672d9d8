public import MachineContract
import Primitives

/// The placed and configured machines of one log, and the protocol operations that a `Replica` needs.
public protocol ReplicaGroup: AnyReplicaGroup {
  associatedtype M: Machine

  /// Every machine of the log with its disk, in id order. The log starts empty, with a leader or sequencer in place.
  func machines() -> [(machine: M, store: M.Store)]

  static func wrap(_ message: LogMessage<Erased>) -> M.Message
  /// Extracts a client request or reply from a protocol message; nil for a message between the log's own machines.
  static func unwrap(_ message: M.Message) -> LogMessage<Erased>?

  /// The payloads in a machine's memory, committed or not. An entry can appear twice.
  static func payloads(in machine: M) -> [Erased]
  static func payloads(on disk: M.Store) -> [Erased]

  /// A machine's status line: its role, its epoch, and how far its log is stored, durable and committed.
  static func status(of machine: M, on disk: M.Store) -> String?
}

/// A type-erased `ReplicaGroup`. The extension below implements every function. As protocol requirements, they are
/// specialised for each log protocol in the module that declares its conformance, and nowhere else.
public protocol AnyReplicaGroup: Sendable {
  func replicas() -> [(machine: Replica, store: Replica.Store)]
  static func step(_ state: inout Erased, _ input: Input<Replica>, into out: inout Outbox<Replica>)
  static func absorb(_ write: Erased, into disk: inout Erased)
  static func restart(from disk: Erased, previous: Erased) -> Erased
  static func wiped(_ disk: Erased) -> Erased
  static func payloads(inErased state: Erased) -> [Erased]
  static func payloads(onErased disk: Erased) -> [Erased]
  static func status(ofErased state: Erased, on disk: Erased) -> String?
}

extension ReplicaGroup {
  public func replicas() -> [(machine: Replica, store: Replica.Store)] {
    machines().map { (Replica(group: Self.self, state: Erased($0)), Replica.Store(group: Self.self, disk: Erased($1))) }
  }

  public static func step(_ state: inout Erased, _ input: Input<Replica>, into out: inout Outbox<Replica>) {
    let input: Input<M> = input.map(
      message: { message in
        switch message {
        case .client(let message): wrap(message)
        case .peer(let message): message[as: M.Message.self]
        }
      }, timer: { $0[as: M.Timer.self] }, write: { $0[as: M.Write.self] },
      operation: { $0[as: M.Operation.self] })
    let nested = out.workspace.outbox(for: M.self)
    nested.outbox.detail = out.detail
    state[as: M.self].step(input, into: &nested.outbox)
    out.take(from: &nested.outbox, message: erase, timer: { Replica.Timer($0) }, write: { Erased($0) })
  }

  public static func absorb(_ write: Erased, into disk: inout Erased) {
    M.absorb(write[as: M.Write.self], into: &disk[as: M.Store.self])
  }

  public static func restart(from disk: Erased, previous: Erased) -> Erased {
    Erased(M.restart(from: disk[as: M.Store.self], previous: previous[as: M.self]))
  }

  public static func wiped(_ disk: Erased) -> Erased { Erased(M.wiped(disk[as: M.Store.self])) }
  public static func payloads(inErased state: Erased) -> [Erased] { payloads(in: state[as: M.self]) }
  public static func payloads(onErased disk: Erased) -> [Erased] { payloads(on: disk[as: M.Store.self]) }

  public static func status(ofErased state: Erased, on disk: Erased) -> String? {
    status(of: state[as: M.self], on: disk[as: M.Store.self])
  }

  private static func erase(_ message: M.Message) -> Replica.Message {
    if let answer = unwrap(message) { .client(answer) } else { .peer(Erased(message)) }
  }
}

/// One reusable outbox for each log protocol in use.
public final class ProtocolOutboxes {
  private var outboxes: [AnyObject] = []

  @inline(__always)
  fileprivate func outbox<M: Machine>(for type: M.Type) -> NestedOutbox<M> {
    for outbox in outboxes { if let outbox = outbox as? NestedOutbox<M> { return outbox } }
    let outbox = NestedOutbox<M>()
    outboxes.append(outbox)
    return outbox
  }
}
