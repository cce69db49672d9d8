public import LogContract

/// The rules that a partition's brokers and their controller follow: the same for every machine, constant over a run.
///
/// The first value that a knob names is the sound one; every other leaves out a rule whose absence some execution
/// shows. Kafka's own names stand in comments where they differ.
public struct KafkaConfiguration: Equatable, Sendable {
  /// What a producer waits for.
  public enum Acks: String, Equatable, Sendable, CaseIterable {
    /// Every member of the in-sync set.
    case all
    /// The leader's own copy.
    case leader = "1"
    /// Nothing.
    case none = "0"
  }

  public enum ProtocolVersion: String, Equatable, Sendable, CaseIterable {
    /// As in Kafka 4: with eligible leader replicas (KIP-966) and directory ids (KIP-858).
    case kip966 = "kip_966"
    /// As in Kafka 3.5: the last in-sync replica stays one, whatever becomes of its disk, and the high watermark does
    /// not wait for `min_isr`.
    case v35 = "v3_5"
  }

  /// What the controller does when no replica that is known to be complete can lead (KIP-966, unclean recovery).
  public enum RecoveryStrategy: String, Equatable, Sendable, CaseIterable {
    /// Waits until nobody is eligible. Then the last known leader leads, or the longest log (`unreleasedLongestLog`).
    case balanced
    /// Waits to be told.
    case manual
    /// Takes the best of whoever answers soon, even where eligible replicas may come back.
    case proactive
  }

  /// How a follower finds out where its log differs from its leader's.
  public enum Truncation: String, Equatable, Sendable, CaseIterable {
    /// By leader epochs, as it fetches (KIP-101, KIP-595).
    case epoch
    /// By its own high watermark, as it becomes a follower: before KIP-101.
    case highWatermark = "hwm"
    /// Not at all.
    case none
  }

  public var replicas = 3
  /// `min.insync.replicas`.
  public var minISR = 2
  public var acks = Acks.all
  public var elr = true
  /// `unclean.leader.election.enable`: any replica that is alive may lead where no other can.
  public var uncleanElection = false
  /// False: a record counts as written while it is in the page cache.
  public var fsync = false
  /// `replica.lag.time.max.ms`, in milliseconds.
  public var lagTimeout = 30_000
  /// True: a balanced recovery waits for all that were last eligible and compares their logs. This is the second part
  /// of KIP-966, which no release of Kafka has.
  public var unreleasedLongestLog = false

  public var protocolVersion = ProtocolVersion.kip966
  public var uncleanRecoveryStrategy = RecoveryStrategy.balanced
  /// True: the high watermark stands still while fewer than `min_isr` replicas are in sync (KIP-966).
  public var hwmRequiresMinISR = true
  /// True: a change of the in-sync set that is not confirmed counts at once where it asks for more replicas.
  public var maximalISR = true
  /// True: nobody gets into the in-sync set by what an earlier uptime fetched.
  public var checkBrokerEpoch = true
  /// True: the controller takes changes only from the leader, and only of the state that it has (`AlterPartition`).
  public var checkPartitionEpoch = true
  /// True: a leader serves fetches of its own epoch only.
  public var checkLeaderEpochInFetch = true
  /// True: the offset at which a leader's epoch starts has to be reached before a replica is in sync, and before the
  /// tail is told.
  public var lesoCheck = true
  /// True: what was fetched in an earlier epoch says nothing of a replica that is out of sync.
  public var fetchInCurrentEpoch = true
  /// True: a follower takes only what answers the fetch that it would send now.
  public var matchFetchReply = true
  public var truncation = Truncation.epoch
  /// True: only a broker that shut down cleanly stays eligible (KIP-966).
  public var cleanShutdownMarker = true
  /// True: a producer's record is not appended twice (KIP-98).
  public var idempotence = true
  /// True: consumers read from followers too (KIP-392).
  public var followerReads = false

  /// True: a restarted broker cannot register until its old session has expired. Where no time passes, the expiry and
  /// the registration may be one step.
  public var waitsForOldSession = false

  public init() {}

  /// Whether the controller keeps eligible leader replicas, with all that hangs on them.
  public var usesELR: Bool { elr && protocolVersion == .kip966 }

  /// Whether the high watermark stands still below `min_isr`. A broker does not ask whether `elr` is on.
  var commitsNeedMinISR: Bool { protocolVersion == .kip966 && hwmRequiresMinISR }

  /// Whether the controller can tell a new disk from the one that held the replica.
  public var usesDirectoryIDs: Bool { protocolVersion == .kip966 }

  /// Whether the last leader leads again, whatever its log holds, once nobody is in sync or eligible.
  var electsLastKnownLeader: Bool { usesELR && uncleanRecoveryStrategy == .balanced && !unreleasedLongestLog }
}

extension KafkaConfiguration: LogConfiguration {
  public static let settings: [LogKnob<Self>] = [
    .count("replicas", \.replicas, 1...9, default: 3, "brokers that hold the partition"),
    .count("min_isr", \.minISR, 1...9, default: 2, "in-sync replicas needed to commit"),
    .choice("acks", \.acks, "the replicas that a producer waits for"),
    .flag("elr", \.elr, "eligible leader replicas (KIP-966)"),
    uncleanElectionKnob,
    .flag("fsync", \.fsync, default: false, "whether a copy counts only once it is on the disk"),
    .count("lag_timeout", \.lagTimeout, 1...600_000, default: 30_000, "ms after which a slow replica is out of sync"),
    .flag(
      "unreleased_longest_log", \.unreleasedLongestLog, default: false,
      "with no eligible replica, the longest log leads; in no Kafka release"),
  ]

  public static let knobs: [LogKnob<Self>] = [
    .choice("protocol_version", \.protocolVersion, "eligible leader replicas, or the last replica standing"),
    uncleanElectionKnob,
    .choice("unclean_recovery_strategy", \.uncleanRecoveryStrategy, "how to elect when no complete replica is known"),
    .flag("hwm_requires_min_isr", \.hwmRequiresMinISR, "no commit below min_isr in-sync replicas"),
    .flag("maximal_isr", \.maximalISR, "a replica counts as in sync once it is proposed"),
    .flag("check_broker_epoch", \.checkBrokerEpoch, "a restarted broker must catch up again"),
    .flag("check_partition_epoch", \.checkPartitionEpoch, "ISR changes from an old leader or epoch are rejected"),
    .flag("check_leader_epoch_in_fetch", \.checkLeaderEpochInFetch, "fetches of another epoch are not served"),
    .flag("leso_check", \.lesoCheck, "joining the ISR requires the leader epoch's start offset"),
    .flag("fetch_in_current_epoch", \.fetchInCurrentEpoch, "fetch progress is reset in each leader epoch"),
    .flag("match_fetch_reply", \.matchFetchReply, "late fetch replies are ignored"),
    .choice("truncation", \.truncation, "how a diverged log is truncated"),
    .flag("clean_shutdown_marker", \.cleanShutdownMarker, "a crashed broker is not eligible"),
    .flag("idempotence", \.idempotence, "a repeated append is recognised"),
    .flag("follower_reads", \.followerReads, default: false, "consumers read from any replica"),
  ]

  /// A key of a graph file as well as a rule that is left out.
  private static let uncleanElectionKnob: LogKnob<Self> = .flag(
    "unclean_election", \.uncleanElection, default: false, "any live replica may lead")

  public var impossibility: String? {
    minISR > replicas ? "min_isr <= replicas" : nil
  }

  public var warnings: [String] {
    var warnings: [String] = []
    if acks != .all { warnings.append("acks: \(acks.rawValue): an acknowledged record might not be committed") }
    if uncleanElection { warnings.append("unclean_election: a leader may lack committed records") }
    if !maximalISR { warnings.append("maximal_isr: commits need not wait for a replica that can be elected by then") }
    guard usesELR else { return warnings }
    if !hwmRequiresMinISR, minISR > 1 {
      warnings.append("hwm_requires_min_isr: commits need not wait for eligible replicas outside the in-sync set")
    }
    if !uncleanElection, uncleanRecoveryStrategy != .balanced {
      warnings.append(
        "unclean_recovery_strategy: with \(uncleanRecoveryStrategy.rawValue), the replicas asked may all lack a commit")
    }
    return warnings
  }
}
