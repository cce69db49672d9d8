import ProgressGraph

/// The tables of keys in docs/graph-file.md, as data.
enum Tables {
  static let many = 1...1_000_000
  static let small = 1...9

  static let graph = Table(
    "a graph",
    [
      .init("headway", .count(1...Int.max), "Format version; 1 where absent."),
      .init("name", .text, "The name of the system."),
      .init("summary", .text, "One line for the gallery."),
      .init(
        "from", .mixed(scalar: [.text], list: .list(.text, minimum: 1, maximum: 200), map: nil),
        "The infrastructure files that this design adds to."),
      .init("parameters", .names(.path, .text, minimum: 0), "Values for the parameters and the stage of those files."),
      .init("channels", .names(.other, channel, minimum: 0), "Queues, topics and tables between the nodes."),
      .init("logs", .names(.other, log, minimum: 0), "Replicated logs by name."),
      .init("nodes", .names(.node, .table(node), minimum: 1), required: true, "What does the work."),
      .init("workflow", .table(workflow), "The business goal."),
      .init("expect", .table(expect), "What must hold."),
      .init("scenarios", .names(.other, .table(scenario), minimum: 0), "Named runs: load, faults, expected outcome."),
      .init("network", .table(network), "How long messages take."),
      .init("horizon", .duration, "When a run that does not settle is checked, counted from the last fault."),
      .init("max_outage", .duration, "The longest outage, pause or delay that `check` tries. Without it, any."),
      .init("budgets", .table(budgets), "Thresholds on coupling metrics."),
      .init("spans", .table(spans), "How recorded spans map to the design, for `observe`."),
      .init("allow", .list(.table(waiver)), "Findings that the owners accept, with the reason."),
    ])

  static let node = Table("a node", nodeKeys + DeliveryTables.retries + LoadTables.node)

  private static let nodeKeys: [Table.Key] = [
    .init("kind", .scalar([.word(NodeKind.allCases.map(\.rawValue))]), "What the node is."),
    .init(
      "trigger",
      .oneOrMore([.timer, .name(.other)], map: .names(.other, .table(DeliveryTables.reader), minimum: 1)),
      "What starts `do`: a channel or several, `rpc`, `every 1h` or `cron 1h`; as a map, how each channel is read."),
    .init("do", .steps, "The steps of the single handler."),
    .init("handlers", .names(.other, .steps, minimum: 1), "Steps by channel, method, signal or timer."),
    .init("work", .scalar([.word(WorkControl.allCases.map(\.rawValue))]), "How the work is made safe to repeat."),
    .init("journal", log, "The log of a durable node."),
    .init("ack", .scalar([.word(Acknowledgement.allCases.map(\.rawValue))]), "When a record is acknowledged."),
    .init("team", .text, "Who owns the node."),
    .init("availability", .percentage, "Share of time the node is up."),
    .init("latency", .latency, "Time a handler takes once, before its first step."),
    .init("fails", .percentage, "Share of work units that fail transiently before their first step."),
    .init("concurrency", .count(many), "Parallel work units per instance."),
    .init("instances", .count(1...1_000), "Running copies."),
    .init("max_runtime", .scalar([.word(["none"]), .duration]), "The platform kills work that takes longer."),
    .init("checkpoint", .duration, "Interval between the checkpoints of a stream job."),
    .init("idempotency", .flag, "An external that accepts idempotency keys."),
    .init(
      "dedup_window", .scalar([.word(["forever", "running", "none"]), .duration]),
      "How long the keys of its effects are remembered, and in a durable node the id of a start."),
    .init(
      "serial", .mixed(scalar: [.name(.other)], list: nil, map: .table(lock)),
      "One work unit at a time for each value of this field."),
    .init(
      "skip_poison", .scalar([.word(PoisonPolicy.allCases.map(\.rawValue))]),
      "What becomes of a trigger that fails on every attempt."),
    .init("engine", .scalar([.word(RealSystem.engines.map(\.name))]), "The real system whose defaults it has."),
    .init("managed", .flag, "A provider runs it: its own crashes, pauses and outages are not tried."),
    .init("guarantee", .word(of: Guarantee.self), "What a restart of a stream job does to published records."),
    .init("transaction_timeout", DeliveryTables.limit, "How long the output of a checkpoint waits for its commit."),
    .init("offsets", .word("checkpoint", "transaction"), "Where an `exactly_once` stream job commits its positions."),
    .init("state", .word(of: StreamState.self), "What a restart of a stream job does to its latest writes."),
    .init("attempts", .word(of: AttemptKeeper.self), "Who counts and times the attempts of a durable node."),
    .init(
      "takeover", .scalar([.word(["never"]), .duration]),
      "When another instance of a durable node or a stream job goes on with the work of one that crashed."),
    .init("resume", .word("wait", "checkpoint"), "Where a durable run goes on when a wait is over."),
    StepTables.early,
    .init("pinned", .flag, "Open durable runs keep the code that they began with."),
  ]

  private static let lock = Table(
    "a lock",
    [
      .init("by", .anyName, required: true, "The field for each value of which there is one lock."),
      .init(
        "lease", .scalar([.word(["forever"]), .duration]),
        "How long the lock lasts at most, whether its holder is dead or still working."),
    ])

  static let workflow = Table(
    "a workflow",
    [
      .init("start", .nodeName, "The node whose start is the root trigger."),
      .init("core", .list(.nodeName), "The nodes the goal needs."),
      .init("must_complete", .flag, "An accepted start must finish."),
    ])

  static let expect = Table(
    "`expect`",
    [
      .init(
        "once", .list(.mixed(scalar: [.name(.other)], list: nil, map: .names(.other, .anyName, minimum: 1))),
        "Effects that happen exactly once per trigger, or per value of a field."),
      .init("all_or_none", .list(.list(.anyName, minimum: 2, maximum: .max)), "Groups that agree at the end."),
      .init("compensated_by", .names(.other, .anyName, minimum: 0), "What undoes what."),
      .init("eventually", .list(.anyName), "Effects that must happen."),
      .init(
        "ordered", .list(.names(.other, .anyName, minimum: 1)), "Channels and nodes whose order per field matters."),
      .init("exclusive", .list(.list(.anyName, minimum: 2, maximum: .max)), "Names that never both happen."),
      LoadTables.answers, LoadTables.drains,
      .init("never", .list(.scalar([.anomaly])), "Further anomaly codes that must not occur."),
      .init("tolerate", .list(.table(tolerance)), "Anomalies that are accepted, with the reason."),
    ])

  static let tolerance = Table(
    "a tolerance",
    [
      .init("anomaly", .scalar([.anomaly]), required: true, "The code."),
      .init("of", .anyName, "The effect, node or channel; all where absent."),
      .init("because", .reason, required: true, "Why it is acceptable."),
    ])

  static let network = Table("`network`", [.init("latency", .latency, "One way, between any two nodes.")])

  static let budgets = Table(
    "`budgets`",
    [
      .init("availability", .percentage, "Least availability along the synchronous path."),
      .init("sync_depth", .scalar([.count(0...1_000)]), "Most synchronous hops."),
      .init("orchestrator_scope", .percentage, "Largest share of indirect targets of an orchestrator."),
    ])

  static let waiver = Table(
    "a waiver",
    [
      .init("rule", .scalar([.rule]), required: true, "The rule."),
      .init("on", .anyName, "The node, channel or effect; all where absent."),
      .init("because", .reason, required: true, "Why it is acceptable."),
      .init("until", .scalar([.date]), "The last day on which it counts."),
    ])

  static let scenario = Table(
    "a scenario",
    [
      .init("summary", .text, "What the run shows."),
      .init("load", LoadTables.load, "Root triggers: a number, `50/s for 10s` or a list of such, or a map."),
      .init("faults", .list(.variants(StepTables.faults)), "What goes wrong."),
      .init("outcome", .list(.scalar([.anomaly])), "Exactly these anomaly codes."),
    ])

  // MARK: Channels and logs

  static let channel = Shape.mixed(
    scalar: [.word(ChannelKind.allCases.map(\.rawValue))], list: nil, map: .variants(channels))

  static let channels = Variants(
    noun: "a channel", discriminator: .value(of: "kind"),
    tables: [("queue", queue), ("topic", topic), ("table", materialised)],
    substitute: ("product", { RealSystem.kind(ofProduct: $0) }))

  private static func kind(_ word: String) -> Table.Key {
    .init("kind", .scalar([.word([word])]), "What the channel is; a `product` implies it.")
  }
  private static let contract: [Table.Key] = [
    .init("retention", .scalar([.word(["forever"]), .duration]), "How long records are kept."),
    .init("schema", .text, "The contract of the records."),
    .init(
      "compat", .word("none", "backward", "forward", "full"), "How the schema may change."),
  ]

  private static let queueKeys: [Table.Key] = [
    kind("queue"), .init("key", .anyName, "The field that orders records."), DeliveryTables.delays,
    .init("from", .oneOrMore([.name(.other)]), "The topics from which it takes a copy of each record."),
  ]
  private static let topicKeys: [Table.Key] = [
    kind("topic"), .init("key", .anyName, "The field that partitions records."),
    .init("partitions", .count(1...1_000), "How many partitions."), DeliveryTables.start,
  ]

  static let queue = Table("a queue", queueKeys + DeliveryTables.channel + LoadTables.channel + contract)
  static let topic = Table("a topic", topicKeys + DeliveryTables.channel + LoadTables.channel + contract)
  static let materialised = Table(
    "a table",
    [kind("table"), .init("from", .anyName, "The topic it is made from.")]
      + [.init("every", .duration, "How often it commits."), .init("key", .anyName, "The field of upserts.")]
      + contract)

  static let log = Shape.mixed(scalar: [.name(.other)], list: nil, map: .variants(LogTables.protocols))
}
