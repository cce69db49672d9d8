import Primitives
import ProgressGraph

/// The steps and their modifiers.
enum StepTables {
  static let steps = Variants(
    noun: "a step", discriminator: .presence, tables: messages + storage + waits + branches + [block] + endings)

  /// Steps of these kinds are numbered within their handler instead of being called after their object.
  static let verbsWithoutObject = ["tx", "wait", "choose", "parallel", "each", "do"]

  typealias Variant = (name: String, table: Table)

  /// The table of a map that is identified by its first key.
  static func variant(_ verb: Table.Key, _ modifiers: [Table.Key]) -> Variant {
    var verb = verb
    verb.isRequired = true
    return (verb.name, Table("`\(verb.name)`", [verb] + modifiers))
  }

  private static func verb(_ verb: Table.Key, _ modifiers: [Table.Key] = []) -> Variant {
    variant(verb, modifiers + common)
  }

  // MARK: Verbs

  static let call = verb(
    .init("call", .anyName, "An RPC: `node` or `node.handler`."), DeliveryTables.retries + callKeys)

  private static let messages: [Variant] = [
    verb(.init("compute", .anyName, "Local work. A name that is a duration is also its `takes`."), [takes]),
    call,
    verb(
      .init("send", .anyName, "A command on a queue."),
      [
        key, .init("delay", .duration, "Until it is visible.", in: .derived(\Send.delay)),
        .init("reply_to", .anyName, "The `wait` that the consumer's reply completes.", in: .derived(\Send.replyTo)),
        event, confirmation,
      ]),
    verb(
      .init("publish", .anyName, "An event on a topic."),
      [key, event, confirmation]),
  ]

  private static let storage: [Variant] = [
    verb(.init("write", .anyName, "A write to the node's own database, or to a declared row."), [key] + write),
    verb(.init("read", .anyName, "A read of the node's own state, of a declared row, or of a table."), read),
    verb(
      .init(
        "scan", .anyName, "Runs steps for each declared row that matches.",
        details: "See [sweeps](rows.md#sweeps)."), RowTables.scan),
    verb(
      .init("effect", .anyName, "An irreversible effect outside, such as an email or a charge."), [key, undo, cancels]),
    verb(
      .init(
        "tx", .steps, "An atomic group of steps.",
        details: """
          Its writes and messages [commit together](graph-file.md#transactions); the messages go out afterwards, \
          through an outbox. A `call` or an `effect` in it is not part of the commit.
          """),
      [
        .init(
          "dedup", .flag, "The commit includes an inbox row that deduplicates the trigger.", default: "`true`",
          in: .computed { (step: Step) -> Bool? in if case .transaction(_, let dedup) = step.verb { dedup } else { nil }
          }), RowTables.isolation,
      ]),
    verb(
      .init(
        "checkpoint", .anyName, "A durable resume point.",
        details: "It is for a node that is not durable, or that has `resume: checkpoint`.")),
  ]

  private static let waits: [Variant] = [
    verb(
      .init(
        "wait", .mixed(scalar: [.duration, .name(.other)], list: nil, map: .names(.other, .steps, minimum: 1)),
        "A timer, a signal, or a reply; as a map, one of several signals, each with its steps.",
        details: "See [waits and signals](graph-file.md#waits-and-signals).", in: .derived(\Wait.subject)),
      [
        .init("timeout", .duration, "How long it waits at most.", default: "no limit", in: .derived(\Wait.timeout)),
        .init("else", .steps, "What runs after the timeout."), early,
        .init(
          "from", .word("outside"), "A person answers, so no node has to send the signal.",
          details: "`check` tries [each answer](graph-file.md#people), and with a time limit also none and a late one.",
          in: .computed { (wait: Wait) in wait.isFromOutside ? "outside" : nil }),
        .init(
          "takes", .duration, "How long the person takes to answer.",
          default: "a tenth of the time limit, at most `1h`", in: .derived(\Wait.takes)),
      ])
  ]

  private static let branches: [Variant] = [
    verb(
      .init(
        "choose", .names(.other, .steps, minimum: 1), "A branch that the design does not determine.",
        details: "See [branches and fan-outs](graph-file.md#branches-and-fan-outs)."),
      [
        .init(
          "weights", .names(.other, .scalar([.number, .percentage]), minimum: 1), "How likely the branches are.",
          default: "1 each",
          in: .computed { (choose: Choose) in SettingMap(choose.branches.map { ($0.name, $0.weight.plain) }) }),
        .init("loop", .count(1...10_000), "At most this many turns.", in: .derived(\Choose.loop)), by,
      ]),
    verb(.init("parallel", .list(.steps, minimum: 1, maximum: 10_000), "Branches that run concurrently."), [join]),
    verb(
      .init(
        "each", .count(1...10_000), "This many copies of the steps run concurrently.",
        in: .computed { (step: Step) -> Int? in if case .each(let count, _, _) = step.verb { count } else { nil } }),
      [.init("do", .steps, required: true, "The steps."), by, join]),
  ]

  private static let block = verb(
    .init(
      "do", .steps, "A block: steps that share `when`, `on_error`, `retry` or `within`.",
      details: "See [blocks](graph-file.md#blocks)."),
    [
      .init(
        "retry", DeliveryTables.retryLimit, "Makes the block an activity: each attempt starts from the top.",
        details: "The number leaves out the first attempt. Its steps do not inherit the node's retries.",
        in: .derived(\RetryPolicy.byKind), .derived(\RetryPolicy.retry)),
      .init(
        "timeout", DeliveryTables.limit, "The limit for one attempt at an activity, with `attempts: server`.",
        default: "the node's; `none` around a wait for a signal", in: .derived(\BlockStep.timeout.finite)),
    ] + DeliveryTables.retries.filter { activityKeys.contains($0.name) } + [within, onError, background])

  private static let background = Table.Key(
    "await", .flag, "With `false`, the block is a background task: it runs beside the rest of the handler.",
    default: "`true`", details: "See [background tasks](graph-file.md#background-tasks).",
    in: .computed { (step: Step) in !step.verb.startsTask })

  /// The retry keys of a call that a block with `retry` has too.
  static let activityKeys = ["backoff", "factor", "max_backoff", "jitter", "exhausted"]

  private static let endings: [Variant] = [
    verb(.init("signal", .anyName, "Completes a `wait`."), [key]),
    verb(
      .init(
        "reply", .text, "Answers the caller, and continues.",
        details: "In a transaction, the answer waits for the commit. Without `reply`, the end replies `ok`.")),
    verb(
      .init(
        "fail", .text, "An error, by default terminal.",
        details: """
          Unless it is caught, compensations run. A caller does not retry it, but by default a channel redelivers \
          its record.
          """),
      [
        .init(
          "retry", .flag, "With `true`, only this attempt fails, as with an HTTP 500.", default: "`false`",
          details: """
            An `on_error` catches it as `failed`, not by its text. In a durable node, only a block with `retry` \
            repeats that attempt.
            """,
          in: .computed { (step: Step) -> Bool? in if case .fail(_, true) = step.verb { true } else { nil } })
      ]),
    verb(
      .init(
        "stop", .text, "Ends the handler successfully.",
        details: """
          It replies or acknowledges. An open `tx` commits. In `parallel` or `each`, it ends only its branch.
          """)),
  ]

  // MARK: Modifiers

  private static let common: [Table.Key] = [
    .init("when", .anyName, "The step runs only for events with this name.", in: .derived(\Step.when)),
    .init(
      "recorded", .flag, "Whether a durable node journals the step; of a `choose`, whether the decision is kept.",
      default: "`true` in a durable node, except in a block with `retry` or where `resume: checkpoint` repeats it",
      details: """
        A step that is not recorded runs again at every replay, and after each wait. On `do`, `tx`, `parallel` or \
        `each`, it is the default for the steps inside; an activity or a write of the node's own row in a branch stays \
        recorded. In a block with `retry`, later attempts skip a recorded step.
        """,
      in: .computed { (step: Step) in
        if case .choose(let choose) = step.verb { choose.isRecorded } else { Optional(step.isRecorded) }
      }),
    Tables.source,
  ]

  /// Of a wait, and of a node for all its waits.
  static let early = Table.Key(
    "early", .word("kept", "dropped"), "What becomes of a signal that precedes its wait.", default: "`kept`",
    details: "A node sets it for all its waits.", in: .derived(\Wait.early.rawValue))

  private static let takes = Table.Key(
    "takes", .latency, "How long it takes.", default: "`0s`",
    in: .computed { (step: Step) -> DurationRange? in if case .compute(let takes) = step.verb { takes } else { nil } })

  private static let key = Table.Key(
    "key", .anyName, "The field that identifies the request, message or effect.",
    default: "of a message, its channel's",
    details: """
      A `write` or `effect` skips a repeat; in a stream job, a `write` does so only on a declared row. For other \
      steps, see [keys](graph-file.md#keys).
      """, in: .derived(\Step.verb.key))

  private static let event = Table.Key(
    "event", .anyName, "The name of the event or the kind of job, which `when` tests.", in: .derived(\Step.verb.event))

  private static let by = Table.Key(
    "by", .anyName, "A field that has its own value in each item or turn.",
    details: "Effects inside are [counted for each value](graph-file.md#items-and-turns).",
    in: .derived(\Step.itemField))

  private static let undo = Table.Key(
    "undo", .step, "The compensation, registered before the step runs.",
    details: """
      When an error ends the handler, the undos [run in reverse order](graph-file.md#compensation). A durable node \
      retries each until it succeeds or has a terminal error; other nodes try once. A `retry` on the undo or the node \
      changes that.
      """)

  private static let cancels = Table.Key(
    "cancels", .anyName, "The effect or write of this node that it undoes, and refuses for this key afterwards.",
    details: "See [late requests](graph-file.md#late-requests).", in: .derived(\Step.cancels))

  private static let write: [Table.Key] =
    [
      .init("version", .anyName, "The field by which older writes are rejected.", in: .derived(\Step.verb.version)),
      undo, cancels,
    ] + RowTables.write

  private static let read: [Table.Key] =
    [
      .init(
        "max_age", .duration, "How stale the table may be.",
        in: .computed { (step: Step) -> SimDuration? in if case .read(_, _, let age) = step.verb { age } else { nil } })
    ] + RowTables.read

  private static let confirmation = Table.Key(
    "await", .flag, "With `false`, nobody waits for the broker.", default: "`true`",
    details: """
      A lost message is not sent again, unless the product's client [buffers it](graph-file.md#buffered-sends). \
      A `transactional` handler or an `exactly_once` job still resends what it commits. Not in a `tx`.
      """,
    in: .computed { (step: Step) in !step.verb.isUnconfirmed })

  private static let join = Table.Key(
    "join", .scalar([.word(["all", "any"]), .count(1...10_000)]), "How many branches to wait for.", default: "`all`",
    in: .computed { (step: Step) -> Join? in
      if case .parallel(_, let join) = step.verb { return join }
      return if case .each(_, _, let join) = step.verb { join } else { nil }
    })

  private static let callKeys: [Table.Key] = [
    key,
    LoadTables.cache,
    .init("await", .flag, "With `false`, the call is one-way.", default: "`true`", in: .stored(\Call.isAwaited)),
    .init(
      "reliable", .flag, "A durable-execution engine stores the call, and by default retries until it completes.",
      default: "`false`",
      details: """
        It also runs the callee, which recognises a retry until it crashes; an external does so only with \
        `idempotency: true`. In a durable node that waits for the reply, this is `late: joins`.
        """, in: .stored(\Call.isReliable)),
    undo,
    onError,
    within,
    .init(
      "is", .names(.path, .steps, minimum: 1), "Steps by the text of the callee's `reply`.",
      details: "After any other reply, the handler goes on. See [answers](graph-file.md#answers).",
      in: .computed { (call: Call) in call.answers.map(\.name) }),
  ]

  private static let onError = Table.Key(
    "on_error", .mixed(scalar: [.word(["fail", "ignore"])], list: .steps, map: catches),
    "What the handler does when the last attempt fails.", default: "`fail`",
    details: "A map [picks by the error](graph-file.md#calls).", in: .derived(\Call.onError),
    .derived(\BlockStep.onError))

  private static let within = Table.Key(
    "within", .duration, "The deadline for all attempts together; its error is `timeout`.", default: "no limit",
    details: "See [deadlines](graph-file.md#deadlines).", in: .derived(\Step.within))

  /// By kind of error, or by the text of a `fail`.
  private static let catches = Shape.names(
    .path, .mixed(scalar: [.word(["ignore"])], list: .steps, map: nil), minimum: 1)
}
