import ClusterModel
public import LogContract
public import LogPictures
public import LogViews
public import Primitives
public import ProgressGraph
import Quorums
public import VirtualLog

/// A replicated log under a graph: all that the rest of the program knows of its protocol.
public protocol LogDescriptor: ReplicaGroup {
  associatedtype Configuration: LogConfiguration

  init(_ configuration: Configuration, first: MachineID)

  /// How long its machines may take to get the log going again after a crash, when everybody is back or, where that is
  /// enough, without whoever is not.
  static var settlingTime: SimDuration { get }

  /// True for a write that its machine does not wait for when `fsync` is off. By default, none.
  static func isDeferred(_ write: M.Write) -> Bool

  /// - Parameters:
  ///   - committed: what its machines have called committed so far.
  ///   - word: what a cell says of a payload.
  func snapshot(of cluster: ClusterView<M>, committed: CommittedHistory, word: @escaping (Erased) -> String)
    -> LogPicture

  /// What one of its machines says to another, in a few words.
  func words(for message: M.Message) -> String
}

extension LogDescriptor {
  func words(for message: M.Message) -> String { Self.kind(of: message) }

  static func isDeferred(_ write: M.Write) -> Bool { false }

  public static func isDeferred(erased write: Erased) -> Bool { isDeferred(write[as: M.Write.self]) }

  /// `fetch reply` for `.fetchReply`.
  static func kind(of message: M.Message) -> String { spaced(caseName(of: message)) }

  static func kind(ofErased message: Erased) -> String { kind(of: message[as: M.Message.self]) }
}

extension LogProtocol {
  /// Nil for the ideal log, which is the contract without a protocol.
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
  /// The protocol of the same name; nil where loglets are on LogServers.
  public var host: (any LogletHost.Type)? { LogProtocol(rawValue: rawValue)?.descriptor as? any LogletHost.Type }
}

// MARK: - Shared by descriptors

func spaced(_ name: String) -> String { name.map { $0.isUppercase ? " \($0.lowercased())" : String($0) }.joined() }

func numbered(_ payloads: [Erased], from first: UInt64 = 0) -> [StoredCopy] {
  payloads.enumerated().map { (first + UInt64($0), $1) }
}

/// Positions of servers as people count them.
func numbers(_ servers: ServerSet) -> String {
  servers.isEmpty ? "-" : servers.map { String($0 + 1) }.joined(separator: " ")
}

/// Said only where the disk is behind.
func durable(_ end: UInt64, of whole: UInt64) -> String { end < whole ? ", durable \(end)" : "" }
