import Primitives
import ProgressGraph

/// The keys of a node.
extension Tables {
  static let node = Table("a node", behaviour + capacity + DeliveryTables.retries + durable + stream + ownership)

  private static let behaviour: [Table.Key] = [
    .init(
      "kind", .word(of: NodeKind.self), "What the node is.", default: "`service`",
      details: "The [kinds](graph-file.md#kinds) fail in different ways.", in: .derived(\Node.kind.rawValue)),
    .init(
      "engine", .scalar([.word(RealSystem.engines.map(\.name))]), "The real system whose defaults it has.",
      details: "See [products and engines](graph-file.md#products-and-engines).", in: .derived(\Node.engine)),
    .init(
      "trigger",
      .oneOrMore([.timer, .name(.other)], map: .names(.other, .table(DeliveryTables.reader), minimum: 1)),
      "What starts `do`: channels, `rpc`, `every 1h`, `cron 1h` or `on boot`; as a map, how each channel is read.",
      default: "`rpc`; a client, or an external that nobody calls: `start`",
      details: "See [triggers](graph-file.md#triggers)."),
    .init("do", .steps, "The steps of the single handler."),
    .init(
      "handlers", .names(.other, .mixed(scalar: nil, list: .steps, map: .table(citedHandler)), minimum: 1),
      "Steps by channel, method, signal, timer or `on boot`.",
      details: "A node has `do` or `handlers`; an external may have neither."),
    .init(
      "work", .word(of: WorkControl.self), "How the work is made safe to repeat.", default: "`none`",
      details: "See [how work is protected](graph-file.md#how-work-is-protected).", in: .stored(\Node.work)),
    .init(
      "ack", .word(of: Acknowledgement.self), "When a record is acknowledged.", default: "`after`",
      details: """
        With `fetch`, a failure requeues it and a crash does not. With `poll`, it counts as done when its work begins, \
        and the reader's next `commit` makes that final. With `end`, which is for durable nodes, it stays until the \
        run has ended, and is redelivered if the run fails.
        """, in: .derived(\Node.acknowledgement.rawValue)),
    .init(
      "dedup_window", .scalar([.word(["forever", "running", "none"]), .duration]),
      "How long the keys of its effects are remembered, and in a durable node the id of a start.", default: "`forever`",
      details: """
        The node's database and the receivers of its effects remember the keys. `running`, `none` and an engine's \
        default apply only to the starts of a durable node. Not for clients; an external needs `idempotency: true`.
        """, in: .computed { (node: Node) in node.dedupWindow.map(StartMemory.window) ?? node.startMemory }),
    .init(
      "idempotency", .flag, "Externals only: whether it deduplicates requests by key.", default: "`false`",
      in: .stored(\Node.acceptsKeys)),
    .init(
      "serial", .mixed(scalar: [.flag, .name(.other)], list: nil, map: .table(lock)),
      "One work unit at a time for each value of this field; with `true`, in the whole node.",
      details: "That is an actor or, as a map, [a stored lock](graph-file.md#locks).",
      in: .computed { (node: Node) in
        let busy = node.busy == .wait && !node.hasOneLock ? nil : node.busy
        return SettingMap([("by", node.serial), ("lease", node.lockLease), ("busy", busy)])
      }),
    .init(
      "skip_poison", .word(of: PoisonPolicy.self), "What becomes of a record that fails on every attempt.",
      default: "`park` with a `dlq`, else `drop` with `max_deliveries`, else `block`",
      details: "`park` creates the queue `NAME.dlq` if needed.", in: .stored(\Node.poisonPolicy)),
    StepTables.early,
  ]

  private static let capacity: [Table.Key] =
    [
      .init(
        "latency", .latency, "The time that a handler takes before its first step, not counting its calls.",
        default: "`10ms`",
        details: "With `attempts: server`, it is part of each attempt at the first step that the server times.",
        in: .stored(\Node.latency)),
      .init(
        "fails", .percentage, "The share of attempts that fail before their first step.", default: "`0%`",
        in: .stored(\Node.failureShare)),
      .init(
        "concurrency", .count(many), "Concurrent work units per instance.",
        default: "`1`; a function: `100`; a durable node: no limit",
        details: "A client has no limit. In a durable node, only `latency` and `takes` occupy a slot.",
        in: .stored(\Node.concurrency)),
      .init(
        "instances", .count(1...1_000), "Running copies.", default: "`1`",
        details: "Faults hit [one or all](faults.md#instances).", in: .stored(\Node.instances)),
      .init(
        "max_runtime", .scalar([.word(["none"]), .duration]),
        "The platform kills work that takes longer, unless the node is durable.",
        default: "`none`; a function: `15m`", in: .stored(\Node.maxRuntime)),
    ] + LoadTables.node

  private static let durable: [Table.Key] = [
    .init(
      "journal", log, "The log of a durable node.", default: "`{protocol: virtual_log}`",
      details: "See [logs](graph-file.md#logs).", in: .derived(\Node.journal)),
    .init(
      "attempts", .word(of: AttemptKeeper.self), "Who counts and times the attempts of a durable node.",
      default: "`worker`",
      details: """
        With `server`, a crash [uses one up](runtime.md#attempts-of-a-durable-node), and `timeout` also limits the \
        node's own steps.
        """, in: .derived(\Node.attemptKeeper.rawValue)),
    .init(
      "takeover", .scalar([.word(["never"]), .duration]),
      "When another instance of a durable node or a stream job resumes the work of one that crashed.", default: "`1s`",
      in: .stored(\Node.takeover)),
    .init(
      "on_restart", .word(of: RestartResponse.self), "What becomes of the open runs of a durable node after a crash.",
      default: "`resume`",
      details: "With `abandon`, they stay in the journal, and nothing resumes them unless they only wait for a signal.",
      in: .stored(\Node.onRestart)),
    .init(
      "resume", .word("wait", "checkpoint"), "Where a durable run resumes when a wait is over.", default: "`wait`",
      details: "See [waits and signals](graph-file.md#waits-and-signals)."),
    .init(
      "pinned", .flag, "Open durable runs keep the code that they began with.", default: "`false`",
      details: "See [deploys](faults.md#deploys).", in: .stored(\Node.isPinned)),
  ]

  private static let stream: [Table.Key] = [
    .init(
      "checkpoint", .duration, "The interval between the checkpoints of a stream job.", default: "`10s`",
      in: .stored(\Node.checkpointInterval)),
    .init(
      "guarantee", .word(of: Guarantee.self), "What a restart of a stream job does to published records.",
      default: "`exactly_once`", details: "`none` may also lose them.", in: .derived(\Node.guarantee.rawValue)),
    .init(
      "transaction_timeout", DeliveryTables.limit, "How long the output of a stream job waits for its commit.",
      default: "`none`",
      details: "With `exactly_once`, a longer outage between a checkpoint and its commit loses that output.",
      in: .computed { (node: Node) in node.transactionTimeout ?? node.openTransactionLimit }),
    .init(
      "offsets", .word("checkpoint", "transaction"), "Where an `exactly_once` stream job commits its positions.",
      default: "`checkpoint`",
      details: """
        With `transaction`, they are committed together with the output. `transaction_timeout` then runs from the \
        first output to the checkpoint, and restarts the job without a loss.
        """, in: .computed { (node: Node) in node.openTransactionLimit.map { _ in "transaction" } }),
    .init(
      "state", .word(of: StreamState.self), "What a restart of a stream job does to its latest writes.",
      default: "`rewound`",
      details: "With `kept`, writes take effect at once, and a restart repeats those since the last checkpoint.",
      in: .derived(\Node.state.rawValue)),
  ]

  private static let ownership: [Table.Key] = [
    .init("team", .text, "Who owns the node.", default: "`default`", in: .stored(\Node.team)),
    .init(
      "managed", .flag, "A provider runs it, so `check` tries no crash, pause or outage of it beyond `rides_out`.",
      default: "`false`",
      details: "`check` still restarts it if it has a row in `memory`, and measures the outage limits.",
      in: .stored(\Node.isManaged)),
    .init(
      "availability", .percentage, "The share of time that it is up, for the coupling metrics.",
      default: "`99.9%`; an external: `99.5%`", in: .stored(\Node.availability)),
    source,
  ]

  static let citedHandler = Table(
    "a handler with a source",
    [
      .init("source", source.shape, required: true, source.summary, details: source.details),
      .init("do", .steps, required: true, "The steps of the handler."),
    ])

  private static let lock = Table(
    "a lock",
    [
      .init("by", .anyName, "The field for each value of which there is one lock.", default: "one lock for the node"),
      .init(
        "lease", .scalar([.word(["forever"]), .duration]),
        "How long the lock lasts at most, whether its holder is dead or still working."),
      .init(
        "busy", .word(of: BusyPolicy.self), "What becomes of new work while a run with its value is open.",
        default: "`wait`", details: "See [a second start](graph-file.md#a-second-start)."),
    ])
}
