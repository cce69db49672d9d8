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
    let spare = out.workspace.firstIndex { $0.holds(Spare<M>.self) } ?? out.workspace.count
    if spare == out.workspace.count { out.workspace.append(Erased(Spare<M>())) }
    // Move the reusable outbox out of `out.workspace` for the step, because `out` itself is mutated meanwhile.
    var own = Outbox<M>()
    swap(&own, &out.workspace[spare][as: Spare<M>.self].outbox)
    own.takesDetails = out.takesDetails
    state[as: M.self].step(input, into: &own)
    while !own.isEmpty {
      out.append(own.removeFirst().map(message: erase, timer: { Replica.Timer($0) }, write: { Erased($0) }))
    }
    swap(&own, &out.workspace[spare][as: Spare<M>.self].outbox)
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

/// A reusable outbox. It is empty between steps, so all instances are equal.
private struct Spare<M: Machine>: Erasable {
  var outbox = Outbox<M>()

  func feed(into fingerprinter: inout Fingerprinter) {}
  static func == (left: Self, right: Self) -> Bool { true }
}
