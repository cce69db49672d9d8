import LogContract
import LogPictures
import LogViews
import MultiPaxosLog
import Primitives
import VirtualLog

/// Describes a Neon-style MultiPaxos log: safekeepers (acceptors), a compute node (proposer), pageservers (readers) and
/// the storage controller.
struct MultiPaxosDescriptor: LogDescriptor {
  typealias M = MultiPaxosMachine

  /// The time allowed for recovery: a new proposer starts in three stages, each of which may be retried after 1 s.
  static let settlingTime = SimDuration.seconds(4)

  private let group: MultiPaxosGroup

  init(_ configuration: MultiPaxosConfiguration, first: MachineID) { group = MultiPaxosGroup(at: first, configuration) }

  func machines() -> [(machine: M, store: M.Store)] { M.settledGroup(group) }

  static func payloads(in machine: M) -> [Erased] {
    switch machine {
    case .safekeeper(let safekeeper): safekeeper.wal.payloads
    case .pageserver(let pageserver): pageserver.wal.payloads
    case .compute(let compute): compute.buffer.payloads
    case .storageController: []
    }
  }

  static func payloads(on disk: M.Store) -> [Erased] { disk.wal.payloads + disk.uploaded.payloads }

  static func wrap(_ message: LogMessage<Erased>) -> M.Message { .client(message) }
  static func unwrap(_ message: M.Message) -> LogMessage<Erased>? {
    if case .client(let message) = message { message } else { nil }
  }

  func snapshot(of cluster: ClusterView<M>, committed: CommittedHistory, word: @escaping (Erased) -> String)
    -> LogPicture
  {
    MultiPaxosPicture(group, of: cluster, word: word).picture(committed: committed.last)
  }

  static func status(of machine: M, on disk: M.Store) -> String? { machine.words(disk) }
}

extension MultiPaxosDescriptor: LogletHost {
  init(hosting loglets: VirtualLogConfiguration, first: MachineID) {
    var rules = MultiPaxosConfiguration()
    (rules.acceptors, rules.fsync) = (loglets.logServers, loglets.fsync)
    self.init(rules, first: first)
  }

  var machineCount: Int { group.machineCount }
  var endpoints: [MachineID] { group.fronts }

  static func copies(in machine: M) -> [StoredCopy]? {
    if case .safekeeper(let safekeeper) = machine { safekeeper.wal.copies } else { nil }
  }
  static func copies(on disk: M.Store) -> [StoredCopy]? { disk.wal.copies }
  static func role(of machine: M) -> String { "MultiPaxos \(caseName(of: machine))" }

  func kind(of timer: M.Timer, running: (MachineID) -> M?) -> HostTimerKind {
    switch timer {
    case .boot: .election
    case .heartbeat, .listen, .drive: .routine
    }
  }
}

extension MultiPaxosWal {
  fileprivate var payloads: [Erased] { records(from: start, to: end).map(\.payload) }
  fileprivate var copies: [StoredCopy] { numbered(payloads, from: start) }
}

// MARK: - Status

extension MultiPaxosMachine {
  /// A machine's status line. Like other protocols, it shows the last used log position, not the next free one.
  fileprivate func words(_ disk: MultiPaxosStore) -> String {
    switch self {
    case .safekeeper(let safekeeper):
      let last = safekeeper.wal.end - 1
      return "term \(safekeeper.control.term) commit \(safekeeper.commitLsn - 1) last \(last)"
        + durable(disk.wal.end - 1, of: last)
    case .compute(let compute):
      let term = "term \(compute.term)"
      switch compute.phase {
      case .down: return "down"
      case .greeting: return "asks for terms"
      case .campaigning: return "asks for votes \(term)"
      case .awaitingImage: return "waits for its image"
      case .elected:
        let role = compute.isSyncing ? "settles what was left" : "writes"
        return "\(role) \(term) commit \(compute.commitLsn - 1) last \(compute.buffer.end - 1)"
      }
    case .pageserver(let pageserver): return "applied \(pageserver.wal.end - 1)"
    case .storageController(let controller):
      let register = controller.register
      return "generation \(register.generation), safekeepers \(register.members.numbers)"
        + (register.newMembers.map { " and \($0.numbers)" } ?? "")
    }
  }
}
