public import LogContract
public import Primitives

/// The sizes, timeouts and protocol rules of a log on object storage. With the defaults, no invariant can be violated.
public struct ObjectConfiguration: LogConfiguration {
  public enum Ack: String, CaseIterable, Sendable { case commit, put }

  enum Dedup: String, CaseIterable, Sendable { case service, broker, none }
  enum TailFrom: String, CaseIterable, Sendable { case service, cache }

  enum CollectWhen: String, CaseIterable, Sendable {
    case unreferenced
    case anyTrimmed = "any_trimmed"
  }

  public var brokers = 3
  public var ack = Ack.commit
  /// The user's `idempotence` setting; nil for the default, which is on except with `ack: put`.
  private var chosenIdempotence: Bool?
  public var flushInterval = SimDuration.milliseconds(250)
  public var flushEntries = 64
  public var dedupWindow = 5
  public var deleteDelay = SimDuration.seconds(60)
  public var orphanAge = SimDuration.hours(1)
  public var collector = true
  public var compaction = false
  public var trim = false

  var condemnFirst = true
  var sequenceCheck = true
  var retryMissing = true
  var swapBeforeDelete = true
  var swapCheck = true
  var uniqueKeys = true
  var commitOnce = true
  var putBeforeCommit = true
  var commitInOrder = true
  public internal(set) var serviceSync = true
  var dedup = Dedup.service
  var tailFrom = TailFrom.service
  var collectWhen = CollectWhen.unreferenced

  public init() {}

  public var idempotence: Bool {
    get { chosenIdempotence ?? (ack == .commit) }
    set { chosenIdempotence = newValue }
  }

  public var impossibility: String? {
    ack == .put && idempotence
      ? "ack=commit, which idempotence needs," : nil
  }

  /// Warnings about unsafe quorum sizes: always empty, because this log has no quorums.
  public var warnings: [String] { [] }
}

extension ObjectConfiguration {
  public static let settings: [LogKnob<Self>] = [
    .count("brokers", \.brokers, 1...9, default: 3, "machines that take appends and reads"),
    .choice("ack", \.ack, "acknowledge once an entry has its position, or once it is stored"),
    .flag("idempotence", \.idempotence, "producers number their appends; off with `ack=put`"),
    .duration("flush_interval", \.flushInterval, "how long a broker gathers entries for an object"),
    .count("flush_entries", \.flushEntries, 1...1000, default: 64, "entries that close an object at once"),
    .count("dedup_window", \.dedupWindow, 1...64, default: 5, "sequence numbers remembered for each producer"),
    .duration("delete_delay", \.deleteDelay, "delay before an object with no pointer left is deleted"),
    .duration("orphan_age", \.orphanAge, "age at which an uncommitted object may be deleted"),
    .flag("collector", \.collector, "brokers collect uncommitted objects"),
    .flag("compaction", \.compaction, default: false, "brokers merge small objects"),
    .flag("trim", \.trim, default: false, "an operator may drop the oldest entries"),
  ]

  public static let knobs: [LogKnob<Self>] = [
    .flag("condemn_first", \.condemnFirst, "an orphan is barred from the log before it is deleted"),
    .flag("sequence_check", \.sequenceCheck, "an entry is refused until the one before it is committed"),
    .flag("retry_missing", \.retryMissing, "a reader that finds an object gone asks for the pointers again"),
    .flag("swap_before_delete", \.swapBeforeDelete, "compacted objects are deleted only after the swap"),
    .flag("swap_check", \.swapCheck, "pointers are swapped only if they are still the old ones"),
    .flag("unique_keys", \.uniqueKeys, "a broker that restarts does not use its keys again"),
    .flag("commit_once", \.commitOnce, "a repeated commit gets the answer of the first"),
    .flag("put_before_commit", \.putBeforeCommit, "an object is committed only once it is stored"),
    .flag("commit_in_order", \.commitInOrder, "a broker commits its objects in the order in which it closed them"),
    .flag("service_sync", \.serviceSync, "the metadata service syncs before it answers"),
    .choice("dedup", \.dedup, "where repeated appends are deduplicated"),
    .choice("tail_from", \.tailFrom, "where a linearizable read gets its tail"),
    .choice("collect_when", \.collectWhen, "when trimming frees an object"),
  ]
}
