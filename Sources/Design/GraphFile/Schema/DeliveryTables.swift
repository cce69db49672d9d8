import Primitives
import ProgressGraph

/// The graph file schema of the delivery and retry settings. A setting can be valid in several kinds of map.
enum DeliveryTables {
  /// A duration that may be unlimited.
  static let limit = Shape.scalar([.word(["none", "forever"]), .duration])

  // MARK: Channels

  /// The delivery keys of queues and topics.
  static let channel = storage + leases + redeliveries

  private static let storage: [Table.Key] = [
    .init(
      "product", .scalar([.word(RealSystem.products.map(\.name))]), "The real system whose defaults it has.",
      details: "See [products and engines](graph-file.md#products-and-engines).", in: .derived(\Channel.product)),
    .init(
      "log", Tables.log, "The replicated log under the channel.",
      default: "a queue: `{protocol: raft}`; a topic: `{protocol: kafka}`", details: "See [logs](graph-file.md#logs).",
      in: .derived(\Channel.log)),
    .init(
      "fifo", .scalar([.flag, .word(["key"])]), "Whether records are delivered in order; `key`: within a key.",
      default: "a queue: `false`; a topic: `true`",
      details: "`true` is the order within a queue's key or a topic's partition.",
      in: .computed { (channel: Channel) in channel.order == .key ? "key" : String(channel.isOrdered) }),
    .init(
      "dedup", .scalar([.word(["none", "session", "forever"]), .duration]), "How long a repeated send is recognised.",
      default: "a queue: `none`, or `5m` with `fifo`; a topic: `session`",
      details: "See [repeated sends](graph-file.md#repeated-sends).", in: .derived(\Channel.sendMemory)),
  ]

  private static let leases: [Table.Key] = [
    .init(
      "lease", hold, "How long a consumer may be silent before its record is redelivered.",
      default: "a queue: `30s`; a topic: `45s`", in: .stored(\Channel.lease)),
    .init(
      "max_hold", hold, "How long a live consumer may work on a delivery.",
      default: "a queue: the `lease`; a topic: `5m`, or a longer `lease`", details: "Its lease is renewed until then.",
      in: .derived(\Channel.hold)),
    .init(
      "late_ack", .word("ignored", "accepted"), "What an acknowledgement does after the lease has ended.",
      default: "`ignored`", details: "If accepted, it finishes the record; copies already delivered still run.",
      in: .computed { (channel: Channel) in channel.acceptsLateAcks ? "accepted" : "ignored" }),
    .init(
      "on_crash", .word(of: CrashResponse.self), "What becomes of the deliveries of a consumer that is killed.",
      default: "`lease`",
      details: """
        Their leases expire; its closed connection requeues them at once; or a parent process reports the work in \
        progress as failed.
        """, in: .stored(\Channel.onCrash)),
    .init(
      "on_shutdown", .word(of: ShutdownResponse.self), "What becomes of work that outlasts the `grace` of a deploy.",
      default: "`kill`",
      details: "It ends as in a crash, or the consumer puts its records back, which uses up no delivery.",
      in: .stored(\Channel.onShutdown)),
    .init(
      "on_timeout", .word(of: TimeoutResponse.self), "What a consumer does when it has exceeded `max_hold`.",
      default: "`continue`",
      details: "With `stop`, the instance releases all its deliveries, and takes no more until it is restarted.",
      in: .stored(\Channel.onTimeout)),
    .init(
      "remembers", .word(of: DeliveryMemory.self), "What the broker knows of its deliveries after a restart.",
      default: "`nothing`",
      details: "`counts`: how often each record was delivered. `deliveries`: also which are in flight, and until when.",
      in: .stored(\Channel.remembers)),
  ]

  private static let redeliveries: [Table.Key] = [
    .init(
      "backoff", waits, "The wait before a failed record is redelivered.", default: "the rest of the lease",
      details: "One duration grows by `factor`; the last of a list repeats.", in: .derived(\Channel.backoff?.waits)),
    .init(
      "factor", .scalar([.number]), "By how much the wait grows each time, from 1 to 1000.", default: "`2`",
      in: .derived(\Channel.backoff?.factor.plain)),
    .init("max_backoff", limit, "The longest wait.", default: "`none`", in: .derived(\Channel.backoff?.limit)),
    .init(
      "max_deliveries", deliveries, "Deliveries before a record is parked or, without a `dlq`, dropped.",
      default: "`none`; `5` with a `dlq`, or for a node with `skip_poison: drop`",
      details: "A node's `skip_poison` overrides what becomes of it.", in: .derived(\Channel.maxDeliveries)),
    .init(
      "counts", .word(of: DeliveryCount.self), "Which deliveries count toward `max_deliveries`.", default: "`all`",
      details: """
        `all`: any that was received and not acknowledged. `failures`: only reported failures. `crashes`: only \
        those whose consumer crashes or is silent for the `lease`. `calls`: as `all`, and those that no consumer \
        received.
        """, in: .stored(\Channel.counts)),
    .init(
      "dlq", deadLetters, "The dead-letter queue: a queue, a topic, or `true` for `NAME.dlq`.", default: "`false`",
      details: "Channels may share one.", in: .derived(\Channel.deadLetters)),
    .init(
      "dlq_expired", .flag, "Expired records are dead-lettered, too.", default: "`false`",
      details: "It implies `dlq: true`, unless you name one.", in: .derived(\Channel.parksExpired)),
    .init(
      "keeps_age", .flag, "The retention of a dead letter counts from its first send.", default: "`false`",
      details: "Once it expires, it is `LOST`.", in: .stored(\Channel.keepsAge)),
    .init("redrive", .text, "The team that redrives dead-lettered records.", in: .stored(\Channel.redrive)),
  ]

  static let start = Table.Key(
    "start", .word(of: StartPosition.self), "Where a subscriber without a position begins.", default: "`earliest`",
    in: .derived(\Channel.start.rawValue))

  static let delays = Table.Key(
    "delays", .word(of: DelayPlace.self), "Where a message waits for its `delay` or `backoff`.", default: "`broker`",
    details: "A consumer holds it unacknowledged, so `max_hold` applies.", in: .stored(\Channel.delays))

  // MARK: Readers

  static let reader = Table("a reader", batches + overrides)

  private static let batches: [Table.Key] = [
    .init(
      "batch", .count(1...10_000), "Records in one attempt or poll.", default: "`1`",
      details: "`latency` is spent on each; `max_runtime` and `max_hold` cover them all.", in: .stored(\Reader.batch)),
    .init(
      "window", .duration, "How long a batch is filled, while the lease runs.", default: "`0s`",
      in: .stored(\Reader.window)),
    .init(
      "partial", .word(of: Reader.Partial.self), "What is redelivered if one record of a batch fails.",
      default: "`record`",
      details: "Only that one, also later ones, or the whole batch. With `all`, the first failure ends the attempt.",
      in: .stored(\Reader.partial)),
    .init(
      "on_error", .word(of: Reader.ErrorResponse.self), "What the consumer's code does with a record that fails.",
      default: "the broker redelivers it",
      details: """
        `retry`: tries it again before it goes on, so a batch keeps its order. `skip`: acknowledges it. `skip_rest`: \
        also the rest of the batch. `later`: later records overtake it. Not with `partial`, or in a stream job.
        """, in: .stored(\Reader.onError)),
    .init(
      "isolation", .word(of: Reader.Isolation.self), "Whether the reader of a topic waits for a stream job's commit.",
      default: "`read_committed`", details: "With `read_uncommitted`, it also gets output that a restart aborts.",
      in: .stored(\Reader.isolation)),
    .init(
      "commit", .scalar([.word(["record", "batch"]), .duration]), "When acknowledgements become final.",
      default: "`record`", details: "After a crash, all later records are redelivered.", in: .derived(\Reader.commit)),
    .init(
      "concurrency", .count(Tables.many), "Concurrent attempts per instance.", default: "the node's",
      in: .stored(\Reader.concurrency)),
    .init(
      "pull", .flag, "An instance fetches a record only when it has a free slot.", default: "`false`",
      details: "No redelivery then waits behind slow work.", in: .derived(\Reader.pulls)),
    LoadTables.prefetch,
    .init(
      "resume", .word(of: Reader.Resume.self), "Where the reader of a topic goes on after it loses its connection.",
      default: "`stored`",
      details: """
        With `start`, nobody stores its offset. After a crash or an outage, it then skips all unfinished records \
        (`start: latest`) or repeats all records (`start: earliest`). Finished records can come again after their \
        `retention`, since a log deletes only whole segments.
        """, in: .derived(\Reader.resume.rawValue)),
  ]

  private static let overrides: [Table.Key] = [
    override("max_deliveries", deliveries, .derived(\Reader.maxDeliveries)),
    override("dlq", deadLetters, .derived(\Reader.deadLetters)),
    override("backoff", waits, .derived(\Reader.backoff?.waits)),
    override("jitter", LoadTables.jitter, .derived(\Reader.backoff?.jitter)),
    override("start", start.shape, .derived(\Reader.start.rawValue)),
  ]

  private static func override(_ name: String, _ shape: Shape, _ field: Field) -> Table.Key {
    .init(name, shape, "As on the channel, for this reader only.", default: "the channel's", in: field)
  }

  // MARK: Retries

  /// The retry keys of a call, which a node can also set for all its calls and effects.
  static let retries: [Table.Key] =
    [
      .init(
        "timeout", limit, "How long an attempt of a call is waited for.", default: "`1s`", in: .stored(\Call.timeout),
        .computed { (node: Node) in node.attemptKeeper == .server ? node.stepTimeout : nil }),
      .init(
        "retry", retryLimit,
        "Extra attempts after a timeout, a refusal or a failed attempt, but not after a terminal `fail`.",
        default: "`0`; a durable node or a `reliable` call: `forever`",
        details: "A kind of error that a map leaves out gets none.",
        in: .derived(\RetryPolicy.byKind), .derived(\RetryPolicy.retry)),
      .init(
        "backoff", waits, "The wait before the first extra attempt, or a list of all waits.", default: "`100ms`",
        details: "The last of a list repeats.",
        in: .computed { (policy: RetryPolicy) in [policy.backoff] + policy.furtherWaits }),
      .init(
        "factor", .scalar([.number]), "By how much the wait grows each time, from 1 to 1000.", default: "`2`",
        in: .derived(\RetryPolicy.factor.plain)),
      .init(
        "max_backoff", limit, "The longest wait.", default: "`none`; a durable node: 100 × a single `backoff`",
        in: .derived(\RetryPolicy.maxBackoff)),
      .init(
        "late", .word(of: LateResult.self), "What a durable node does with a result that comes after the timeout.",
        default: "`ignored`", details: "See [attempts of a durable node](runtime.md#attempts-of-a-durable-node).",
        in: .derived(\RetryPolicy.late.rawValue)),
      .init(
        "exhausted", .word(of: Exhaustion.self), "What happens after the last attempt.", default: "`fail`",
        details: "With `pause`, which is for durable nodes, the run waits for an operator (`PARKED`).",
        in: .derived(\RetryPolicy.exhausted.rawValue)),
    ] + LoadTables.calls

  static let retryLimit = Shape.mixed(scalar: attempts, list: nil, map: .table(retryByKind))

  private static let hold = Shape.scalar([.word(["forever"]), .duration])
  private static let waits = Shape.oneOrMore([.duration])
  private static let deadLetters = Shape.scalar([.flag, .name(.other)])
  private static let deliveries = Shape.scalar([.count(1...10_000), .word(["none"])])
  private static let attempts: [Shape.Scalar] = [.count(0...1_000_000), .word(["forever"])]
  private static let retryByKind = Table(
    "`retry`",
    ErrorKind.allCases.map {
      .init($0.rawValue, .scalar(attempts), "Extra attempts after such an error.", default: "`0`")
    })
}
