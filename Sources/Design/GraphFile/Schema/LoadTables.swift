import Primitives
import ProgressGraph

/// The schema of loads, limits and load expectations.
enum LoadTables {
  static let load = Shape.mixed(
    scalar: [.count(1...100_000), .load], list: .list(.scalar([.load]), minimum: 1, maximum: 1_000),
    map: .table(Table("a load", loadKeys)))

  private static let loadKeys: [Table.Key] = [
    .init("count", .count(1...100_000), "How many root triggers."), .init("every", .duration, "How far apart."),
    .init("users", .count(1...100_000), "How many start a trigger, and the next one when that has ended."),
    .init("think", .latency, "How long a user waits between two triggers.", default: "`0s`"),
    .init("for", .duration, "How long the users go on."),
    .init("same", .list(.anyName), "Fields that have one value for all triggers."),
  ]

  static let node: [Table.Key] = [
    .init(
      "max_waiting", .scalar([.count(0...1_000_000), none]), "Requests that may wait for a free slot.",
      default: "`none`", details: "Further ones are refused.", in: .stored(\Node.admission.maxWaiting)),
    .init(
      "max_wait", DeliveryTables.limit,
      "A request that has waited this long is refused, unless a durable node has already stored it.", default: "`none`",
      in: .stored(\Node.admission.maxWait)),
    .init(
      "rate", .scalar([none, .rate]), "A token bucket that holds one second of tokens, and at least one.",
      default: "`none`",
      details: """
        A request over the rate is refused; a record stays in its channel. Requests share one bucket, and each channel \
        has its own.
        """, in: .stored(\Node.admission.rate)),
  ]

  static let channel: [Table.Key] = [
    .init(
      "max_waiting", .scalar([.count(Tables.many), none]), "Records that may wait for each consumer group.",
      default: "`none`", in: .stored(\Channel.maxWaiting)),
    .init(
      "overflow", .word(of: Overflow.self), "What happens to a record beyond `max_waiting`.", default: "`refuse`",
      details: """
        With `refuse`, a sender that waits retries every second, and less often after a minute. With `drop_oldest`, \
        the oldest record goes to the `dlq` (`PARKED`) or is dropped (`LOST`).
        """, in: .stored(\Channel.overflow)),
    jitter(default: "`0%`", in: .derived(\Channel.backoff?.jitter)),
  ]

  static let jitter = Shape.scalar([.word(["full", "none"]), .percentage, .duration])

  private static func jitter(default usual: String, in field: Field) -> Table.Key {
    .init(
      "jitter", jitter, "How far a `backoff` varies: a share of it up and down, or a duration that is added at most.",
      default: usual, details: "`full` is anything from zero to the whole backoff.", in: field)
  }

  static let prefetch = Table.Key(
    "prefetch", .count(0...100_000), "Records held beside those that are worked on.",
    default: "`0`, or the `product`'s",
    details: """
      Their leases run, and they count as waiting for `drains`. In an ordered channel the next record is available \
      without a round trip.
      """, in: .stored(\Reader.prefetch))

  /// The overload protection keys of a call, which a node can also set for all its calls.
  static let calls: [Table.Key] = [
    jitter(default: "`10%`", in: .derived(\RetryPolicy.jitter)),
    .init(
      "retry_budget", .scalar([none, .percentage]), "The part of a retry that each success earns.", default: "`none`",
      details: "Each instance saves up to 10 retries for each call, and starts with 10.",
      in: .derived(\RetryPolicy.budget)),
    .init(
      "breaker", .mixed(scalar: [none, .duration], list: nil, map: .table(Table("a breaker", breakerKeys))),
      "A circuit breaker: after many failures, calls fail at once for this time.", default: "`none`",
      details: "Then one trial call decides whether it closes.", in: .derived(\RetryPolicy.breaker)),
  ]

  private static let breakerKeys: [Table.Key] = [
    .init("failures", .percentage, "The share of failures that opens it.", default: "`50%`"),
    .init("of", .count(1...1_000), "How many of the last attempts count.", default: "`20`"),
    .init("for", .duration, "How long it stays open.", default: "`5s`"),
  ]

  static let cache = Table.Key(
    "cache", .table(Table("a cache", cacheKeys)), "The node remembers answers.",
    details: """
      Each trigger requests one key, and only a reply in time fills it. The cache starts full, and is empty after a \
      crash of all instances. The first two triggers always miss, so that `check` exercises the call.
      """, in: .derived(\Call.cache))

  private static let cacheKeys: [Table.Key] = [
    .init("hits", .percentage, "The share of calls that a full cache answers.", default: "`95%`"),
    .init("keys", .count(Tables.many), "How many entries it has.", default: "`1000`"),
  ]

  static let answers = Table.Key(
    "answers", .list(.table(Table("an entry of `answers`", answerKeys))), "How callers are to be served under load.",
    details: overload)
  static let drains = Table.Key(
    "drains", .names(.other, .duration, minimum: 0), "The longest time that a channel's backlog may stay non-empty.",
    details: overload)

  private static let overload = "Reported as [`OVERLOAD`](load.md#expectations)."

  private static let answerKeys: [Table.Key] = [
    .init("of", .nodeName, "A client, or a node that is called.", default: "the start"),
    .init("at_least", .percentage, "The share that is answered in time.", default: "`99%`"),
    .init("within", DeliveryTables.limit, "The latency within which an answer counts as in time.", default: "no limit"),
    .init("recovers", .duration, "How long it may take to recover.", default: "`30s`"),
  ]

  private static let none = Shape.Scalar.word(["none"])
}
