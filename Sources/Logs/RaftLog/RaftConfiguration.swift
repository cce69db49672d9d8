public import LogContract
public import Primitives
import Quorums

/// A group's servers and the rules it follows. The same for every server, and constant over a run: what changes when
/// the membership does is in the log.
///
/// The first value that a knob's comment names is the sound one; every other value leaves out a rule whose absence
/// some execution shows.
public struct RaftConfiguration: LogConfiguration {
  /// How a linearizable read is served.
  public enum ReadMode: String, Equatable, Sendable, CaseIterable {
    /// After a round of heartbeats confirms that nobody else leads (thesis §6.4).
    case readIndex = "read_index"
    /// As `readIndex`, and until a timer fires that the leader armed as it began a confirmed round, from its own state
    /// at once (thesis §6.4.1): stale where that timer runs slower than the followers' by more than the bound.
    case lease
    /// From the leader's own state at once: stale when another leader exists.
    case leaderLocal = "leader_local"
  }

  /// Who moves entries from a leader to its followers.
  public enum Replication: String, Equatable, Sendable, CaseIterable {
    /// The leader sends them (§5.3).
    case push
    /// Followers fetch them, as KRaft's do (KIP-595); a fetch confirms what precedes its position.
    case pull
  }

  /// How the membership changes.
  public enum ReconfigMode: String, Equatable, Sendable, CaseIterable {
    /// To any set, through one that is both (§6).
    case joint
    /// By one server (thesis §4.1).
    case single
  }

  /// In the order of the group, spare ones last; a server's position here is its bit in every `ServerSet`.
  public private(set) var servers: [MachineID]
  /// How many of the servers are no members at the start.
  public private(set) var spares = 0

  /// False: nobody waits for a disk before it counts or confirms an entry. Votes still wait.
  public var fsync = true
  /// How many entries are committed from one snapshot to the next (§7). Zero: none is taken, and logs keep everything.
  public var snapshotEntries = 0
  /// Nil: a majority.
  public var electionQuorum: Int?
  /// Nil: a majority.
  public var replicationQuorum: Int?
  /// True: a follower confirms entries once they are on its disk.
  public var followerFsyncBeforeReply = true
  /// False: the leader writes its own copy while the followers write theirs.
  public var leaderFsyncBeforeAppendEntries = false
  /// True: the leader counts its own copy once it is on its disk.
  public var leaderFsyncBeforeIncludeInQuorum = true
  public var persistVote = true
  public var persistTerm = true
  /// True: no vote for a candidate whose log is behind (§5.4.1).
  public var upToDateCheck = true
  /// True: a follower takes entries only after the one that precedes them at the leader (§5.3).
  public var prevLogCheck = true
  /// True: a follower deletes entries only from the first that conflicts (Figure 2).
  public var truncateOnlyOnConflict = true
  /// True: only entries of the leader's own term are committed by counting (§5.4.2).
  public var commitCurrentTermOnly = true
  /// True: a new leader starts its term with an empty entry (§8).
  public var noopOnElection = true
  /// False: no round of questions before a candidacy (thesis §9.6).
  public var preVote = false
  /// False: a leader that hears from no quorum keeps leading in name (thesis §6.2).
  public var checkQuorum = false
  public var readMode = ReadMode.readIndex
  public var reconfigMode = ReconfigMode.joint
  /// True: a leader changes the membership once it has committed an entry of its own term.
  public var reconfigRequiresCommitInTerm = true
  /// True: a server whose disk was replaced takes no part under its old name. Another machine, with another name, takes
  /// its place by a membership change.
  public var freshIdentityOnWipe = true
  /// True: a follower that keeps up is sent entries before it confirmed the ones before.
  public var pipelining = true
  public var replication = Replication.push

  public init(servers: [MachineID]) {
    precondition((1...9).contains(servers.count), "a group has one to nine servers")
    self.servers = servers
  }

  /// The same rules for a group of machines numbered on from one, members first.
  public func placed(at first: MachineID, spares: Int) -> Self {
    precondition((0...7).contains(spares), "a group has at most seven spare servers")
    var placed = self
    placed.spares = spares
    placed.servers = (0..<replicas + spares).map { MachineID(first.index + $0) }
    return placed
  }

  /// Three servers, the first machines.
  public init() { self.init(servers: (0..<3).map { MachineID($0) }) }

  /// How many members the group has at the start. Given another number, servers are numbered on from the first.
  public var replicas: Int {
    get { servers.count - spares }
    set { servers = (0..<newValue + spares).map { MachineID(servers[0].index + $0) } }
  }

  /// In force while a log holds no other.
  public var initialMembership: RaftMembership { RaftMembership(ServerSet(first: replicas)) }

  var followerConfirmsDurable: Bool { fsync && followerFsyncBeforeReply }
  var leaderCountsDurable: Bool { fsync && leaderFsyncBeforeIncludeInQuorum }

  func position(of server: MachineID) -> Int? {
    // Mostly numbered on from the first; searched where they are not.
    let guess = server.index - servers[0].index
    return servers.indices.contains(guess) && servers[guess] == server ? guess : servers.firstIndex(of: server)
  }
}
