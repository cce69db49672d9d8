public import LogContract
import Quorums

/// The rules that a virtual log follows, and the sizes of its loglets. The same for every machine of a group, and
/// constant over a run.
///
/// The first value that a knob's comment names is the sound one; every other leaves out a rule whose absence some
/// execution shows, unless README.md says what masks it.
public struct VirtualLogConfiguration: LogConfiguration {
  /// Where LogServers run.
  public enum Placement: String, CaseIterable, Sendable {
    /// In every app server: reads are local, and the sequencer is one of them.
    case converged
    /// In a tier of their own.
    case disaggregated
  }

  /// What orders and stores the entries of a segment.
  public enum LogletKind: String, CaseIterable, Sendable {
    /// LogServers under a sequencer.
    case native
    /// Records in the log of a group of another protocol, which every loglet of the chain shares.
    case raft, multipaxos, kafka, bookkeeper
    /// Native; a segment that was closed is moved to a store for cold data.
    case backup
    /// Several native ones in turn, each under a sequencer of its own.
    case striped

    /// Of the loglets that take appends.
    public var home: Loglet.Home {
      switch self {
      case .native, .backup: .logServers
      case .raft, .multipaxos, .kafka, .bookkeeper: .sharedLog
      case .striped: .striped
      }
    }
  }

  public enum SealOrder: String, CaseIterable, Sendable {
    case sealThenTail = "seal_then_tail"
    /// The tail is looked for while appends still succeed beyond it.
    case tailThenSeal = "tail_then_seal"
  }

  public enum Reincarnation: String, CaseIterable, Sendable {
    /// A sequencer that restarts never orders for the same loglet again.
    case never
    /// It begins at position 0 once more.
    case reset
  }

  public enum ReadBound: String, CaseIterable, Sendable {
    /// Learners read below a tail that is known to be committed.
    case virtualTail = "virtual_tail"
    /// Learners read whatever a LogServer stores.
    case localTail = "local_tail"
  }

  // MARK: Settings

  public var logServers = 3
  public var loglet = LogletKind.native
  public var placement = Placement.converged
  /// True: a LogServer confirms an entry once it is on its disk.
  public var fsync = true
  /// How long a client waits for a loglet that does not answer before it replaces it, in milliseconds.
  public var reconfigTimeout = 500

  // MARK: Knobs

  /// Copies that commit a position; nil is a majority, as in the two below.
  public var storeQuorum: Int?
  /// LogServers whose seal seals a loglet.
  public var sealQuorum: Int?
  /// LogServers that are asked for the tail.
  public var tailQuorum: Int?
  /// True: a loglet is sealed before its end is looked for.
  public var sealFirst = true
  public var orderOfSealAndTail = SealOrder.sealThenTail
  /// True: the MetaStore takes a chain only in place of the one that its writer knew.
  public var metaCas = true
  /// True: a LogServer stays sealed when it restarts.
  public var sealPersisted = true
  /// True: what lies below a sealed tail is copied to a majority before the tail is used.
  public var repairOnSealedTail = true
  /// True: a LogServer stores a position only right behind the one before.
  public var inOrderStore = true
  /// True: a position that is stored again is confirmed only if it holds the same entry.
  public var payloadCheckOnDuplicate = true
  public var sequencerReincarnation = Reincarnation.never
  public var readBound = ReadBound.virtualTail
  /// False: a sealed tail is believed only once it is in the chain.
  public var trustLogletSealedTail = false
  /// True: a segment is copied to where the chain will say that it is.
  public var copyBeforeModify = true
  /// True: an append whose loglet ended is repeated only if its request is not below the end.
  public var requestIds = true

  public init() {}

  public var majority: Int { Quorums.majority(of: logServers) }
  public var storeQuorumSize: Int { storeQuorum ?? majority }
  public var sealQuorumSize: Int { sealQuorum ?? majority }
  public var tailQuorumSize: Int { tailQuorum ?? majority }

  public static let knobs: [LogKnob<Self>] = [
    .quorum("store_quorum", \.storeQuorum, "copies that commit a position"),
    .quorum("seal_quorum", \.sealQuorum, "LogServers that seal a loglet"),
    .quorum("tail_quorum", \.tailQuorum, "LogServers that are asked for the tail"),
    .flag("seal_first", \.sealFirst, "a loglet is sealed before its end is looked for"),
    .choice("order_of_seal_and_tail", \.orderOfSealAndTail, "which comes first in a reconfiguration"),
    .flag("meta_cas", \.metaCas, "the chain is written conditionally"),
    .flag("seal_persisted", \.sealPersisted, "a seal outlives a restart"),
    .flag("repair_on_sealed_tail", \.repairOnSealedTail, "entries below a sealed tail are copied to a majority"),
    .flag("in_order_store", \.inOrderStore, "a LogServer stores without gaps"),
    .flag("payload_check_on_duplicate", \.payloadCheckOnDuplicate, "a repeated position holds the same entry"),
    .choice("sequencer_reincarnation", \.sequencerReincarnation, "what a restarted sequencer does"),
    .choice("read_bound", \.readBound, "how far learners read"),
    .flag("trust_loglet_sealed_tail", \.trustLogletSealedTail, default: false, "a sealed tail is used at once"),
    .flag("copy_before_modify", \.copyBeforeModify, "a segment is copied before the chain says where it is"),
    .flag("request_ids", \.requestIds, "a repeated append is recognised across loglets"),
  ]

  public static let settings: [LogKnob<Self>] = [
    .count("log_servers", \.logServers, 1...9, default: 3, "LogServers of a loglet"),
    .choice("loglet", \.loglet, "what orders and stores the entries of a segment"),
    .choice("placement", \.placement, "where LogServers run"),
    .flag("fsync", \.fsync, "a LogServer syncs before it acknowledges"),
    .count(
      "reconfig_timeout", \.reconfigTimeout, 1...60_000, default: 500,
      "milliseconds until a silent loglet is replaced"),
  ]

  /// Every size works alone: a loglet of one LogServer stops with it, and loses nothing.
  public var impossibility: String? { nil }

  public var warnings: [String] {
    let (store, seal, tail) = (storeQuorumSize, sealFirst ? sealQuorumSize : 0, tailQuorumSize)
    var warnings: [String] = []
    if store + seal <= logServers { warnings.append("a store quorum might not overlap a seal quorum") }
    if store + tail <= logServers { warnings.append("a store quorum might not overlap a tail quorum") }
    if seal + tail <= logServers { warnings.append("a seal quorum might not overlap a tail quorum") }
    return warnings
  }
}

extension VirtualLogConfiguration {
  public func kind(of home: Loglet.Home) -> LogletKind {
    switch home {
    case .logServers: .native
    case .striped: .striped
    case .backupStore: .backup
    case .sharedLog: loglet
    }
  }
}
