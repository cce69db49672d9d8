public import LogContract
public import MachineContract
public import Primitives

/// A log of another protocol, such as Raft, that stores a virtual log's segments (loglets) as `LogletRecord` payloads.
public protocol LogletHost: ReplicaGroup {
  /// Creates a host log with as many replicas as a native loglet has. It acknowledges once a majority has an entry.
  init(hosting loglets: VirtualLogConfiguration, first: MachineID)

  var machineCount: Int { get }
  /// The machines that accept appends and reads.
  var endpoints: [MachineID] { get }

  /// A machine's stored entries that count towards a write majority, in log order; nil if its role stores none.
  static func copies(in machine: M) -> [StoredCopy]?
  static func copies(on disk: M.Store) -> [StoredCopy]?

  /// A machine's role label, such as `Raft leader t2` or `Kafka controller`.
  static func role(of machine: M) -> String

  /// Classifies a timer of the host log. `running` looks up one of its machines, and returns nil if down or paused.
  func kind(of timer: M.Timer, running: (MachineID) -> M?) -> HostTimerKind
}

extension LogletHost {
  public static func payloads(in machine: M) -> [Erased] { copies(in: machine)?.map(\.payload) ?? [] }
  public static func payloads(on disk: M.Store) -> [Erased] { copies(on: disk)?.map(\.payload) ?? [] }
}

/// A payload that a machine stores, with its log position.
public typealias StoredCopy = (position: UInt64, payload: Erased)

/// The purpose of a timer in a log that hosts loglets, by which a search without a clock decides when it may fire.
public enum HostTimerKind: Sendable {
  case election, lease
  /// A session timeout, which declares the given machine dead when it fires.
  case session(MachineID)
  /// A periodic timer, such as a heartbeat or a retry.
  case routine
  /// A timer whose firing cannot affect the hosted log in the current state, so a search never fires it.
  case idle
}

// Runs a host log's machine inside the virtual log: converts app servers' messages, and passes the host's own through.
extension VirtualLogMachine {
  static func step(_ replica: inout Replica, _ input: Input<Self>, into out: inout Outbox<Self>) {
    guard let input = hostInput(input) else { return }
    let nested = out.workspace
    nested.outbox.detail = .measures
    replica.step(input, into: &nested.outbox)
    // The host protocol's observations describe its own log, but the invariants check the virtual log.
    out.take(
      from: &nested.outbox, withObservations: false, message: embed, timer: { .replica(.init(resizing: $0)) },
      write: { .replica($0) })
  }

  private static func hostInput(_ input: Input<Self>) -> Input<Replica>? {
    switch input {
    case .start(let incarnation): .start(incarnation: incarnation)
    case .message(.shared(let message), let sender): .message(.client(message.map { Erased($0) }), from: sender)
    case .message(.replica(let message), let sender): .message(.peer(message), from: sender)
    case .timer(.replica(let timer)): .timer(.init(resizing: timer))
    case .persisted(.replica(let write)): .persisted(write)
    case .chosen(.replica(let token), let option): .chosen(.init(resizing: token), option: option)
    case .message, .timer, .persisted, .chosen, .invoke: nil
    }
  }

  private static func embed(_ message: Replica.Message) -> Message {
    switch message {
    case .client(let message): .shared(message.map { $0[as: LogletRecord.self] })
    case .peer(let message): .replica(message)
    }
  }
}
