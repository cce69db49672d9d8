import ProgressGraph

/// The keys of a graph file. docs/keys.md is written from these tables.
enum Tables {
  static let many = 1...1_000_000
  static let small = 1...9

  static let source = Table.Key(
    "source", .oneOrMore([.text]), "The code behind it: `PATH`, `PATH#SYMBOL`, or either followed by `: TEXT`.",
    details: "See [citing code](graph-file.md#citing-code).")

  static let graph = Table(
    "a graph",
    [
      .init("headway", .count(1...Int.max), "The version of the format.", default: "`1`"),
      .init("name", .text, "The name of the system.", default: "the file's name"),
      .init("summary", .text, "One line for the gallery."),
      .init(
        "include", .oneOrMore([.text]), "Shared files, whose parts join the design.",
        details: "Paths start at the design's folder. See [shared files](graph-file.md#shared-files)."),
      .init("shared", .flag, "Makes it a file for `include`, which is no design of its own.", default: "`false`"),
      .init("nodes", .names(.node, .table(node), minimum: 1), required: true, "What does the work."),
      .init(
        "channels", .names(.other, channel, minimum: 0), "Queues, topics and tables between the nodes.",
        details: "An undeclared channel is a queue if `send` uses it first, and a topic if `publish` does."),
      .init(
        "logs", .names(.other, log, minimum: 0), "Replicated logs by name.",
        details: "Channels and journals [refer to them](graph-file.md#logs)."),
      .init(
        "rows", .names(.other, .table(RowTables.declaration), minimum: 0), "Rows with states, and counters.",
        details: "At most \(DeclaredRow.most). See [rows with states](rows.md#rows-with-states)."),
      .init(
        "database", .word(of: Database.self), "The database that holds the rows.",
        details: "It decides what an [isolation level](rows.md#isolation) means, and which one is the default."),
      .init("workflow", .table(workflow), "The business goal."),
      .init("expect", .table(expect), "What must hold."),
      .init("scenarios", .names(.other, .table(scenario), minimum: 0), "Named runs: load, faults, expected outcome."),
      .init("network", .table(network), "How long messages take."),
      .init(
        "horizon", .duration, "How long a run may take to settle after the last fault.", default: "`24h`",
        details: "The design's own load, delays, waits and backoffs finish first."),
      .init(
        "max_outage", .duration, "The longest outage, pause or delay that `check` tries.", default: "no limit",
        details: """
          Some outage outlasts every finite `dedup_window`; this says which ones the design must survive. Scenarios, \
          [late requests](rows.md#late-requests) and the crashes of one second are not limited.
          """),
      .init("budgets", .table(budgets), "Limits on coupling metrics."),
      .init(
        "spans", .table(spans), "How recorded spans map to the design, for `observe`.",
        details: "See [the `spans` key](observe.md#the-spans-key)."),
      .init("allow", .list(.table(waiver)), "Findings that the owners accept, with the reason."),
      .init(
        "from", .mixed(scalar: [.text], list: .list(.text, minimum: 1, maximum: 200), map: nil),
        "The infrastructure files that this design adds to.",
        details: "The file is then [an overlay](repositories.md#the-overlay), and `nodes` is optional."),
      .init("parameters", .names(.path, .text, minimum: 0), "Values for the parameters and the stage of those files."),
    ])

  static let workflow = Table(
    "a workflow",
    [
      .init(
        "start", .nodeName, "The node where the load starts.",
        default: """
          the first client; else the first node that nothing triggers; else, in a file without scenarios, that of an \
          entry point; else the first node that is no stream job
          """, details: "If it is stated, `check` searches from no other [entry point](graph-file.md#entry-points)."),
      .init(
        "core", .list(.nodeName), "The nodes that the goal needs.",
        default: """
          nodes reached from a stated `start`, or else from any entry point, through awaited calls, or through \
          channels that lead to an effect in `expect`
          """, details: "Other edges are indirect."),
      .init(
        "unique", .list(.anyName), "Fields that two requests of one entry point never share.",
        details: "`check` then does not submit the same value twice, and lists that under `assumes`."),
      .init(
        "belongs_to", .names(.other, .oneOrMore([.name(.other)]), minimum: 0),
        "Fields that determine others, as a token is made for one conversation.",
        details: """
          With `{token: conversation_id}`, requests that share the token share the conversation too. If the second \
          field is `unique`, so is the first.
          """),
      .init(
        "must_complete", .flag, "Accepted work must finish.", default: "`false`",
        details: """
          A failure reply that leaves no effect counts as `LOST`, unless a fault \
          [outlasts the retries](faults.md#faults-that-outlast-the-retries).
          """),
    ])

  private static let countedEffects = Shape.list(
    .mixed(scalar: [.name(.other)], list: nil, map: .names(.other, .anyName, minimum: 1)))

  static let expect = Table(
    "`expect`",
    [
      .init(
        "once", countedEffects,
        "Effects that happen exactly once per trigger, or per value of a field.",
        default: "every `effect` on the main path, or in an item or turn, unless it compensates or is under `never`",
        details: """
          `[{email: order_id}]` counts across triggers and branches, and `[{email: none}]` for each request. \
          Reported as `DUP`, `LOST`, `STUCK` or `PARTIAL`.
          """),
      .init(
        "at_most_once", countedEffects, "Optional effects, which must not repeat per trigger, or per value of a field.",
        default: "compensations by `compensated_by` or `cancels`; without `once`, every `effect` off the main path",
        details: "The default of `once` leaves them out. Reported as `DUP`."),
      .init(
        "all_or_none", .list(.list(.anyName, minimum: 2, maximum: .max)), "Groups that happen entirely or not at all.",
        default: "the effects of each handler, also beside listed groups; `[]` turns that off",
        details: "Reported as `PARTIAL` or `SAGA`."),
      .init(
        "compensated_by", .names(.other, .anyName, minimum: 0), "What undoes what.",
        default: "the step's `undo`, and every `cancels`",
        details: "In `{charged: refunded}`, the second undoes the first."),
      .init(
        "eventually", .list(.anyName), "Effects that must happen, on every path.",
        default: """
          with `must_complete`, every effect and write of core nodes on the main path, unless it follows a `stop`, \
          has an `else`, compensates or is under `never`
          """, details: "Reported as `LOST`, `STUCK` or `PARTIAL`."),
      .init(
        "ordered", .list(.names(.other, .anyName, minimum: 1)), "Channels and nodes whose order per field matters.",
        details: "With `[{orders: customer_id}]`, triggers with the same value stay in order. Reported as `OOO`."),
      .init(
        "exclusive", .list(.list(.anyName, minimum: 2, maximum: .max)),
        "Groups of names or branches, of which at most one may happen.",
        default: "the branches of each `choose`, and the answers of an `is` or a `wait` that have steps",
        details: "Reported as `DIVERGE`."),
      RowTables.ends, RowTables.implies, LoadTables.answers, LoadTables.drains,
      .init(
        "rides_out", .mixed(scalar: [.duration], list: nil, map: .names(.other, .duration, minimum: 1)),
        "The longest outage after which accepted work must still get done, without a person.",
        details: """
          For all channels and all nodes but clients, or by name: `{pay: 1m}`. See \
          [outages](expectations-reference.md#outage-limits).
          """,
        rating: Rating(stricter: "must now ride out", weaker: "no longer has to ride out")),
      .init(
        "never", .list(.scalar([.anomaly, .name(.other)])), "Further anomaly codes, and effects, that must not occur."),
      .init("tolerate", .list(.table(tolerance)), "Anomalies that are accepted, with the reason."),
    ])

  static let tolerance = Table(
    "a tolerance",
    [
      .init("anomaly", .scalar([.anomaly]), "The code.", default: "required; with `under`, all"),
      .init("of", .anyName, "The effect, row, channel, node or `node.handler`.", default: "all"),
      .init(
        "under", .oneOrMore([.word(FaultCondition.allCases.map(\.rawValue))]),
        "Limits it to runs with one of these kinds of fault, a `race` or a `long_outage`.", default: "every run",
        details: "See [accepting a risk](expectations-reference.md#accepting-a-risk).",
        rating: Rating(stricter: "is no longer allowed to show", weaker: "is now allowed to show")),
      .init("because", .reason, required: true, "Why it is acceptable."),
    ])

  static let network = Table(
    "`network`", [.init("latency", .latency, "One way, between any two machines.", default: "`1ms`")])

  static let budgets = Table(
    "`budgets`",
    [
      .init(
        "availability", .percentage, "The least availability of the synchronous path.",
        details: "Metric [M5](coupling.md#metrics), reported as `HW701`."),
      .init(
        "sync_depth", .scalar([.count(0...1_000)]), "The most synchronous hops.",
        details: "Metric M7, reported as `HW702`."),
      .init(
        "orchestrator_scope", .percentage, "The largest share of indirect targets of an orchestrator.",
        details: "Metric M20, reported as `HW703`."),
    ])

  static let waiver = Table(
    "a waiver",
    [
      .init("rule", .scalar([.rule]), required: true, "The rule."),
      .init("on", .anyName, "The node, channel, row or effect.", default: "all"),
      .init("because", .reason, required: true, "Why it is acceptable."),
      .init("until", .scalar([.date]), "The last day on which it counts, such as `2027-01-31`.", default: "no expiry"),
    ])

  static let scenario = Table(
    "a scenario",
    [
      .init("summary", .text, "What the run shows."),
      .init(
        "load", LoadTables.load, "Root triggers: a number, `50/s for 10s` or a list of such, or a map.", default: "`1`",
        details: "See [the kinds of load](load.md#kinds-of-load)."),
      .init("faults", .list(.variants(StepTables.faults)), "What to inject."),
      .init(
        "choose", .list(.anyName), "The branches and answers that the decisions of the run take, in order.",
        default: "drawn from the seed",
        details: """
          A decision that lacks the next name takes the last one that it has. A wait with a time limit also has \
          `no_answer` and `ANSWER_too_late`.
          """),
      .init(
        "outcome", .list(.scalar([.anomaly])), "Exactly these anomaly codes must occur.",
        details: """
          `[]` means none of the [codes](glossary.md#anomaly-codes). Without `outcome`, the scenario passes if all \
          expectations hold.
          """),
      .init(
        "result",
        .mixed(
          scalar: [.word(RequestResult.allCases.map(\.rawValue))], list: nil,
          map: .names(.other, .count(0...Int.max), minimum: 1)),
        "What becomes of every request, or how many have each result.",
        details: "Such as `undone` or `{done: 7, parked: 2}`. See [the results](reports.md#results).",
        rating: Rating(stricter: "now requires the result", weaker: "no longer requires the result")),
      .init(
        "effects", .names(.other, .count(0...Int.max), minimum: 1), "How often each of these effects happens.",
        details: "For all requests together, also if it is undone later: `{charged: 1, shipment: 0}`.",
        rating: Rating(stricter: "now requires the effect count", weaker: "no longer requires the effect count")),
    ])

  static let log = Shape.mixed(scalar: [.name(.other)], list: nil, map: .variants(LogTables.protocols))
}
