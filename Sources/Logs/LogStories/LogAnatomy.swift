public import ProgressGraph

/// Which machines of a protocol do which of the four jobs of a replicated log (docs/logs.md#anatomy).
public struct LogAnatomy: Sendable {
  public enum Job: String, CaseIterable, Sendable {
    case orders, stores, decides, recovers

    public var plane: MessageLabel.Plane { self == .orders || self == .stores ? .data : .control }
  }

  /// Machines of one kind.
  public struct Group: Sendable {
    public let name: String
    public let part: LogPart
    /// How it does each of its jobs. For lookup only.
    public var jobs: [Job: String]

    fileprivate init(_ name: String, _ part: LogPart, _ jobs: [Job: String]) {
      self.name = name
      self.part = part
      self.jobs = jobs
    }
  }

  /// The ways to take a log apart, after J. Vanlightly's survey.
  public enum Way: String, Sendable {
    case roles = "the roles"
    case planes = "control from data"
    case segments = "the log into segments"
    case pointers = "data from order"
    case counter = "ordering from I/O"
    case leaderless = "the log from any owner"
  }

  /// One kind of message of an append.
  public struct Hop: Sendable {
    public enum Cargo: String, Sendable { case entry, pointer, position }

    public let from: String
    public let cargo: Cargo
    public let to: String
  }

  public private(set) var groups: [Group]
  public let append: [Hop]
  public let ways: [Way]

  /// Nil for the ideal log.
  ///
  /// - Parameter parts: those that its machines have.
  public init?(_ kind: LogProtocol, parts: [LogPart]) {
    switch kind {
    case .ideal: return nil
    case .raft: self = .raft
    case .multipaxos: self = .multiPaxos
    case .kafka: self = .kafka
    case .bookkeeper: self = .bookKeeper
    case .sequencedLog: self = .sequencedLog
    case .objectLog: self = .objectLog
    case .virtualLog:
      self = .virtualLog
      // With converged placement, the LogServers are inside the app servers.
      guard !parts.contains(.uses) else { return }
      let recovery = groups.removeFirst().jobs[.recovers]
      groups[0].jobs[.recovers] = recovery
    }
  }

  /// `controller: who leads and is in sync`.
  public func words(for job: Job) -> String {
    groups.compactMap { group in group.jobs[job].map { "\(group.name): \($0)" } }.joined(separator: "; ")
  }

  private init(_ groups: Group..., append: (String, Hop.Cargo, String)..., ways: Way...) {
    self.groups = groups
    self.append = append.map { Hop(from: $0.0, cargo: $0.1, to: $0.2) }
    self.ways = ways
  }

  private static let raft = LogAnatomy(
    Group(
      "servers", .ordersAndStores,
      [
        .orders: "the leader", .stores: "all of them", .decides: "a majority elects the leader",
        .recovers: "the new leader repairs the others",
      ]),
    append: ("leader", .entry, "followers"))

  private static let multiPaxos = LogAnatomy(
    Group("computes", .orders, [.orders: "the elected one", .recovers: "a new one adopts the latest log"]),
    Group("safekeepers", .stores, [.stores: "all of them", .decides: "a majority elects the compute"]),
    Group("controller", .keepsMetadata, [.decides: "who is a safekeeper"]),
    append: ("compute", .entry, "safekeepers"), ways: .roles)

  private static let kafka = LogAnatomy(
    Group("brokers", .ordersAndStores, [.orders: "the leader", .stores: "the in-sync replicas"]),
    Group(
      "controller", .keepsMetadata, [.decides: "who leads and is in sync", .recovers: "elects an in-sync replica"]),
    append: ("leader", .entry, "followers"), ways: .roles, .planes)

  private static let bookKeeper = LogAnatomy(
    Group("writers", .orders, [.orders: "the owner", .recovers: "the next owner closes the ledger"]),
    Group("bookies", .stores, [.stores: "a write quorum"]),
    Group("metadata store", .keepsMetadata, [.decides: "the owner and the ledgers"]),
    append: ("writer", .entry, "bookies"), ways: .roles, .planes, .segments)

  private static let virtualLog = LogAnatomy(
    Group("app servers", .uses, [.recovers: "any one seals the loglet"]),
    Group("loglet servers", .ordersAndStores, [.orders: "the sequencer", .stores: "all of them"]),
    Group("MetaStore", .keepsMetadata, [.decides: "the next loglet"]),
    append: ("sequencer", .entry, "loglet servers"), ways: .roles, .planes, .segments)

  private static let sequencedLog = LogAnatomy(
    Group("app servers", .uses, [.recovers: "any one seals, fills holes"]),
    Group("sequencers", .orders, [.orders: "one hands out positions"]),
    Group("storage", .stores, [.stores: "the members"]),
    Group("layout store", .keepsMetadata, [.decides: "the next epoch"]),
    append: ("sequencer", .position, "app server"), ("app server", .entry, "storage"), ways: .roles, .planes, .counter)

  private static let objectLog = LogAnatomy(
    Group("brokers", .uses, [.recovers: "any other takes the retry"]),
    Group("metadata service", .orders, [.orders: "pointers only", .decides: "what is committed"]),
    Group("object store", .stores, [.stores: "the data, in no order"]),
    append: ("broker", .entry, "object store"), ("broker", .pointer, "service"),
    ways: .roles, .planes, .pointers, .leaderless)
}
