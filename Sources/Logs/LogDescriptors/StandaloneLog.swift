public import ClusterModel
public import LogContract
public import Primitives
public import ProgressGraph

/// What a run needs of a log that runs without a design. `LogBench` implements it, so that an edit of an invariant does
/// not recompile the engine.
public protocol StandaloneLog: Sendable {
  /// The actions of a counterexample; nil for a log that runs in time.
  var script: [Action<Replica>]? { get }
  var requests: [StandaloneRequest] { get }
  /// The number of the last entry that was appended.
  var appendCount: Int { get }
  /// The first invariant that broke.
  var brokenInvariant: (step: Int, id: String, name: String)? { get }

  func replicas() -> [(machine: Replica, store: Replica.Store)]
  /// Does the action that the simulator has done, and judges the invariants.
  mutating func follow(_ action: Action<Replica>)
}

/// Something that a client or an operator can ask of a machine now.
public struct StandaloneRequest: Sendable {
  public enum Kind: Sendable {
    case append, read, operation
    /// Starts a leader of Multi-Paxos, which has no failure detector.
    case takeover
  }

  public let kind: Kind
  public let machine: MachineID
  public let operation: Erased
  /// As in a script.
  public let words: String
  /// For a menu.
  public let label: String

  public init(kind: Kind, machine: MachineID, operation: Erased, words: String, label: String) {
    self.kind = kind
    self.machine = machine
    self.operation = operation
    self.words = words
    self.label = label
  }
}

extension LogAlone {
  /// The log before its first action.
  public var start: any StandaloneLog {
    guard let log = bench as? any StandaloneLog else { preconditionFailure("only a bench makes a log alone") }
    return log
  }
}
