public import LogContract
public import Primitives
import Quorums

/// The sizes and protocol rules of a sequenced log. With the defaults, no invariant can be violated.
public struct SequencedConfiguration: LogConfiguration {
  public enum Replication: String, CaseIterable, Sendable { case chain, quorum }

  enum NextEpochStart: String, CaseIterable, Sendable {
    case sealedTail = "sealed_tail"
    case zero
  }

  enum MemberOrder: String, CaseIterable, Sendable {
    case kept
    case newFirst = "new_first"
  }

  enum Members: String, CaseIterable, Sendable { case answered, old }
  enum WriteOrder: String, CaseIterable, Sendable { case chain, any }
  enum FillFrom: String, CaseIterable, Sendable { case first, last }
  enum ReadFrom: String, CaseIterable, Sendable { case last, any }
  enum SequencerRestart: String, CaseIterable, Sendable { case refuses, resumes }

  public var storageServers = 3
  public var replication = Replication.chain
  /// The user's `min_copies` setting (the shortest chain allowed); nil for the default: 2, or 1 with a single server.
  private var chosenMinCopies: Int?
  public var fsync = true
  public var holeTimeout = SimDuration.seconds(10)
  public var suspectTimeout = SimDuration.seconds(9)
  public var trim = false

  var checkEpoch = true
  var writeOnce = true
  var confirmTail = true
  var settlePosition = true
  var resetReturning = true
  var copyBeforeJoin = true
  var fillHoles = true
  var layoutCAS = true
  var trimMark = true
  var freshIdentityOnWipe = true
  var nextEpochStart = NextEpochStart.sealedTail
  var members = Members.answered
  var memberOrder = MemberOrder.kept
  var writeOrder = WriteOrder.chain
  var fillFrom = FillFrom.first
  var ackCopies: Int?
  var readFrom = ReadFrom.last
  var sequencerRestart = SequencerRestart.refuses
  var storeQuorum: Int?
  var sealQuorum: Int?
  var fillAdopts = true
  var fillPromises = true
  var voidRule = true

  public init() {}

  public var minCopies: Int {
    get { chosenMinCopies ?? min(2, storageServers) }
    set { chosenMinCopies = newValue }
  }

  public var isChain: Bool { replication == .chain }
  public var majority: Int { Quorums.majority(of: storageServers) }

  /// The number of servers that must store a write. At least 1, because quorums are only checked when a reply arrives.
  var storeNeeded: Int { max(1, storeQuorum ?? majority) }
  var sealNeeded: Int { max(1, sealQuorum ?? majority) }

  public var impossibility: String? { minCopies <= storageServers ? nil : "min_copies <= storage_servers" }

  public var warnings: [String] {
    var found: [String] = []
    if isChain, let ackCopies, ackCopies < storageServers {
      found.append("the next layout need not keep any of the \(ackCopies) that acknowledge an entry")
    }
    if !isChain, storeNeeded + min(sealNeeded, majority) <= storageServers {
      found.append("a seal or a fill may miss all of the \(storeNeeded) that store an entry")
    }
    return found
  }
}

extension SequencedConfiguration {
  public static let settings: [LogKnob<Self>] = [
    .count("storage_servers", \.storageServers, 1...9, default: 3, "servers that keep the entries"),
    .choice("replication", \.replication, "write to one member after another, or to a majority at once"),
    .count("min_copies", \.minCopies, 1...9, default: 2, "minimum length of the chain"),
    .flag("fsync", \.fsync, "storage servers sync before they answer"),
    .duration("hole_timeout", \.holeTimeout, "delay before a reader fills an empty position"),
    .duration("suspect_timeout", \.suspectTimeout, "delay before a silent machine is replaced"),
    .flag("trim", \.trim, default: false, "an operator may drop the oldest entries"),
  ]

  public static let knobs: [LogKnob<Self>] = [
    .flag("check_epoch", \.checkEpoch, "storage servers refuse an earlier epoch"),
    .flag("write_once", \.writeOnce, "a cell is never overwritten"),
    .flag("confirm_tail", \.confirmTail, "a read asks the layout store whether its sequencer is current"),
    .flag("settle_position", \.settlePosition, "an interrupted append completes its position before it takes another"),
    .flag("reset_returning", \.resetReturning, "a server that joins discards its old entries"),
    .flag("copy_before_join", \.copyBeforeJoin, "a server that joins gets the log first"),
    .flag("fill_holes", \.fillHoles, "readers complete positions that stay empty"),
    .flag("layout_cas", \.layoutCAS, "the layout is written by compare-and-set"),
    .flag("trim_mark", \.trimMark, "a trimmed position is told apart from an empty one"),
    .flag("fresh_identity_on_wipe", \.freshIdentityOnWipe, "a machine with a new disk is a new machine"),
    .choice("next_epoch_start", \.nextEpochStart, "the first position that a new epoch hands out"),
    .choice("members", \.members, "which servers of a chain stay in the next layout"),
    .choice("member_order", \.memberOrder, "where in the chain a server joins"),
    .choice("write_order", \.writeOrder, "whether a member is written only after those before it"),
    .choice("fill_from", \.fillFrom, "the end of the chain at which a fill begins"),
    .quorum("ack_copies", \.ackCopies, rule: "all", "members of a chain that acknowledge an entry"),
    .choice("read_from", \.readFrom, "the members of a chain that serve reads"),
    .choice("sequencer_restart", \.sequencerRestart, "what a sequencer does once it has lost its counter"),
    .quorum("store_quorum", \.storeQuorum, "servers that decide a position, with quorum writes"),
    .quorum("seal_quorum", \.sealQuorum, "servers that seal an epoch, with quorum writes"),
    .flag("fill_adopts", \.fillAdopts, "a quorum fill adopts the value that the promises report"),
    .flag("fill_promises", \.fillPromises, "a quorum fill asks for promises before it writes"),
    .flag("void_rule", \.voidRule, "writes beyond the end of an earlier epoch are ignored"),
  ]
}
