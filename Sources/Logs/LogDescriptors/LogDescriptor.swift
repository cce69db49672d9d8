public import LogContract
public import LogPictures
public import LogViews
public import Primitives
public import ProgressGraph
public import VirtualLog

/// A replicated log as used by a graph. The rest of the program knows the protocol only through this interface.
public protocol LogDescriptor: ReplicaGroup {
  associatedtype Configuration: LogConfiguration

  init(_ configuration: Configuration, first: MachineID)

  /// The longest time that the log may need to recover from a crash, once all machines, or enough of them, are up.
  static var settlingTime: SimDuration { get }

  /// True for a disk write that the writing machine does not wait for when `fsync` is off. False by default.
  static func isDeferred(_ write: M.Write) -> Bool
  /// A requirement, so that it is specialized for each protocol.
  static func isDeferred(erased write: Erased) -> Bool

  /// - Parameters:
  ///   - committed: the entries that the machines have reported as committed so far.
  ///   - word: returns a payload's label in a cell.
  func snapshot(of cluster: ClusterView<M>, committed: CommittedHistory, word: @escaping (Erased) -> String)
    -> LogPicture
}

extension LogDescriptor {

  static func isDeferred(_ write: M.Write) -> Bool { false }

  public static func isDeferred(erased write: Erased) -> Bool { isDeferred(write[as: M.Write.self]) }
}

extension LogProtocol {
  /// The type that implements this log protocol; nil for the ideal log, which has a log's guarantees but no protocol.
  public var descriptor: (any LogDescriptor.Type)? {
    switch self {
    case .ideal: nil
    case .raft: RaftDescriptor.self
    case .multipaxos: MultiPaxosDescriptor.self
    case .kafka: KafkaDescriptor.self
    case .bookkeeper: BookKeeperDescriptor.self
    case .virtualLog: VirtualLogDescriptor.self
    case .sequencedLog: SequencedLogDescriptor.self
    case .objectLog: ObjectLogDescriptor.self
    }
  }
}

extension VirtualLogConfiguration.LogletKind {
  /// The log protocol that stores this kind of loglet (virtual log segment); nil for loglets on native LogServers.
  public var host: (any LogletHost.Type)? { LogProtocol(rawValue: rawValue)?.descriptor as? any LogletHost.Type }
}

// MARK: - Shared by descriptors

func numbered(_ payloads: [Erased], from first: UInt64 = 0) -> [StoredCopy] {
  payloads.enumerated().map { (first + UInt64($0), $1) }
}

/// A suffix for a status line, such as `, durable 3`, that shows how much of the log is on disk; empty if all is.
func durable(_ end: UInt64, of whole: UInt64) -> String { end < whole ? ", durable \(end)" : "" }
