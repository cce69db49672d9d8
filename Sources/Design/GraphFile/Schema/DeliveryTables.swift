import ProgressGraph

/// The graph file schema of the delivery and retry settings. A setting can be valid in several kinds of map.
enum DeliveryTables {
  /// A duration that may be unlimited.
  static let limit = Shape.scalar([.word(["none", "forever"]), .duration])

  /// The delivery keys of queues and topics.
  static let channel: [Table.Key] = [
    .init("product", .scalar([.word(RealSystem.products.map(\.name))]), "The real system whose defaults it has."),
    .init("log", Tables.log, "The replicated log under the channel."), deadLetters, maxDeliveries,
    .init("redrive", .text, "The team that redrives dead-lettered records."),
    .init("lease", hold, "How long a consumer may be silent before its record is redelivered."),
    .init("max_hold", hold, "How long a live consumer may work on a delivery."), backoff, factor, maxBackoff,
    .init("counts", .word(of: DeliveryCount.self), "Which deliveries count toward `max_deliveries`."),
    .init("late_ack", .word("ignored", "accepted"), "What an acknowledgement does after the lease has ended."),
    .init("on_crash", .word(of: CrashResponse.self), "What becomes of the deliveries of a consumer that is killed."),
    .init("on_timeout", .word(of: TimeoutResponse.self), "What a consumer does when it has exceeded `max_hold`."),
    .init("remembers", .word(of: DeliveryMemory.self), "What the broker knows of its deliveries after a restart."),
    .init(
      "dedup", .scalar([.word(["none", "session", "forever"]), .duration]), "How long a repeated send is recognised."),
    .init("dlq_expired", .flag, "Expired records are dead-lettered, too."),
    .init("keeps_age", .flag, "The retention of a dead letter counts from its first send."),
    .init("fifo", .scalar([.flag, .word(["key"])]), "Whether records are delivered in order; `key`: within a key."),
  ]

  static let start = Table.Key("start", .word(of: StartPosition.self), "Where a subscriber without a position begins.")

  static let delays = Table.Key("delays", .word(of: DelayPlace.self), "Where a message waits out its `delay`.")

  static let reader = Table(
    "a reader",
    [
      .init("batch", .count(1...10_000), "Records in one attempt."),
      .init("window", .duration, "How long a batch is filled."),
      .init("partial", .word(of: Reader.Partial.self), "What is redelivered if one record of a batch fails."),
      .init("commit", .scalar([.word(["record", "batch"]), .duration]), "When acknowledgements become final."),
      .init("concurrency", .count(Tables.many), "Parallel attempts per instance."),
      .init("pull", .flag, "An instance asks for a record only when it has room."),
      maxDeliveries, deadLetters, backoff, LoadTables.jitter, LoadTables.prefetch, start,
    ])

  /// The retry keys of a call, which a node can also set for all its calls.
  static let retries: [Table.Key] =
    [
      .init("timeout", limit, "How long an attempt of a call is waited for."),
      .init("retry", .mixed(scalar: attempts, list: nil, map: .table(retryByKind)), "Extra attempts."),
      .init("backoff", .oneOrMore([.duration]), "The wait before the first extra attempt, or a list of all waits."),
      factor, maxBackoff,
      .init("late", .word(of: LateResult.self), "What a durable node does with a result that comes after the timeout."),
      .init("exhausted", .word(of: Exhaustion.self), "What a durable run does after the last attempt."),
    ] + LoadTables.calls

  private static let hold = Shape.scalar([.word(["forever"]), .duration])
  private static let deadLetters = Table.Key(
    "dlq", .scalar([.flag, .name(.other)]), "The dead-letter queue: a queue, a topic, or `true` for `NAME.dlq`.")
  private static let maxDeliveries = Table.Key(
    "max_deliveries", .scalar([.count(1...10_000), .word(["none"])]),
    "Deliveries before a record is dead-lettered or dropped.")
  private static let backoff = Table.Key(
    "backoff", .oneOrMore([.duration]), "The wait before a failed record is redelivered; a list's last repeats.")
  private static let factor = Table.Key("factor", .scalar([.number]), "By how much the wait grows each time.")
  private static let maxBackoff = Table.Key("max_backoff", limit, "The longest wait.")
  private static let attempts: [Shape.Scalar] = [.count(0...1_000_000), .word(["forever"])]
  private static let retryByKind = Table(
    "`retry`", ErrorKind.allCases.map { .init($0.rawValue, .scalar(attempts), "Extra attempts after such an error.") })
}
