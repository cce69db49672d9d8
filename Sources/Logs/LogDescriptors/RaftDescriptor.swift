import LogContract
import LogPictures
import LogViews
import Primitives
import RaftLog
import VirtualLog

/// Describes a Raft log: a group of servers, of which the first is the initial leader.
struct RaftDescriptor: LogDescriptor {
  typealias M = RaftMachine

  /// The time allowed for recovery after a crash: more than an election timeout, which is at most 300 ms.
  static let settlingTime = SimDuration.milliseconds(500)

  private let configuration: RaftConfiguration
  /// Whether the leader's first entry is already committed at the start. If not, as in graphs, the run commits it.
  private var startsCommitted = false

  init(_ configuration: RaftConfiguration, first: MachineID) {
    self.configuration = configuration.placed(at: first, spares: 0)
  }

  func machines() -> [(machine: M, store: M.Store)] {
    if startsCommitted { return M.settledGroup(configuration) }
    return configuration.servers.map { server in
      let machine = M(id: server, configuration: configuration, electedLeader: configuration.servers[0])
      return (machine, machine.settledStore)
    }
  }

  static func isDeferred(_ write: M.Write) -> Bool { if case .ballot = write { false } else { true } }

  static func wrap(_ message: LogMessage<Erased>) -> M.Message { .client(message) }
  static func unwrap(_ message: M.Message) -> LogMessage<Erased>? {
    if case .client(let message) = message { message } else { nil }
  }

  func snapshot(of cluster: ClusterView<M>, committed: CommittedHistory, word: @escaping (Erased) -> String)
    -> LogPicture
  {
    RaftPicture(configuration, of: cluster, word: word)
      .picture(committed: committed.last, membership: nil, agreement: committed.agreement(with:))
  }

  static func status(of machine: M, on disk: M.Store) -> String? { machine.words(disk) }
}

extension RaftDescriptor: LogletHost {
  init(hosting loglets: VirtualLogConfiguration, first: MachineID) {
    var rules = RaftConfiguration()
    (rules.replicas, rules.fsync) = (loglets.logServers, loglets.fsync)
    self.init(rules, first: first)
    startsCommitted = true
  }

  var machineCount: Int { configuration.servers.count }
  var endpoints: [MachineID] { configuration.servers }

  static func copies(in machine: M) -> [StoredCopy]? { numbered(machine.log.values) }
  static func copies(on disk: M.Store) -> [StoredCopy]? { numbered(disk.log.values) }
  static func role(of machine: M) -> String { "Raft \(machine.role) t\(machine.currentTerm)" }

  func kind(of timer: M.Timer, running: (MachineID) -> M?) -> HostTimerKind {
    switch timer {
    case .election: .election
    case .lease: .lease
    case .heartbeat: .routine
    }
  }
}

// MARK: - Status

extension RaftMachine {
  fileprivate func words(_ disk: RaftStore) -> String {
    let role = role == .preCandidate ? "asks for pre-votes" : role.words
    let snapshot = log.snapshot.lastIndex
    return "\(role) term \(currentTerm) commit \(commitIndex) last \(log.lastIndex)"
      + durable(disk.log.lastIndex, of: log.lastIndex) + (snapshot > 0 ? ", snapshot to \(snapshot)" : "")
  }
}
