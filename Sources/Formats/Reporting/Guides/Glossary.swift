/// The words of graph files, reports and screens that are not everybody's words.
struct Glossary {
  var word: String
  var meaning: String
  /// What the word is about, to be seen or read.
  var example: Article.Example

  init(_ word: String, _ meaning: String, _ example: Article.Example) {
    (self.word, self.meaning, self.example) = (word, meaning, example)
  }

  var article: Article {
    // The first sentence is the title of the list.
    let title = meaning.prefix { $0 != "." }
    return Article(
      code: word, title: String(title), kind: .term, sections: [.init(heading: "Meaning", text: meaning)],
      example: example)
  }

  static let all = (work + rows + channels + logs + reports + results).sorted { $0.word < $1.word }

  /// Other spellings that reports and screens use, in lower case, with the term that explains each.
  static let synonyms = [
    "not judged": "not tested", "holds": "expectation", "broken": "expectation", "props": "expectation",
    "properties": "expectation", "random seed": "seed", "waived": "waiver", "anomalies": "anomaly",
    "remedies": "remedy", "database": "row", "edit": "remedy", "edits": "remedy", "half points": "injection point",
    "stays down": "metastable", "in-sync replicas": "isr", "hw": "high watermark", "risky": "breaking",
    "safe": "breaking", "dead letter": "dead-letter queue", "dead letters": "dead-letter queue",
    "known failure": "known", "declared": "known", "cut short": "incomplete",
    "done": "result", "refused": "result", "undone": "result", "failed": "result", "waiting": "result",
    "told": "result", "accepted": "result", "needs a person": "result", "can also happen": "result",
    "rides_out": "rides out", "outage limit": "rides out", "any outage": "rides out", "not measured": "rides out",
    "long_outage": "long outage", "short fault": "long outage", "tolerated": "tolerance", "under": "tolerance",
    "excused": "excuse", "compensated": "compensation", "not checked": "incomplete",
    // The verdicts of earlier releases.
    "as declared": "known", "beyond": "known", "inconclusive": "incomplete", "partly checked": "incomplete",
    "not deployed yet": "incomplete", "nothing checked": "incomplete",
  ]

  private static let work = [
    Glossary(
      "idempotent",
      "Doing it twice has the same result as doing it once. The receiver stores a `key`, or the request id, together "
        + "with the effect, and skips repeats.",
      Article.example(of: "HW202", "{drop: pay -> web}")),
    Glossary(
      "durable",
      """
      A node that records its steps in a journal. After a crash it resumes after the last recorded step. The step in \
      progress runs again, so its effects, and those of a node that it calls, still need a key.
      """,
      Article.example(of: "HW101", "{crash: shop, after: charge}")),
    Glossary(
      "journal", "The log in which a durable node records what it has done. It is replicated like any other log.",
      Article.example(of: "HW507", "{crash: offers, during: discount}", choices: "1=1")),
    Glossary(
      "work unit", "One handler's work for one trigger. It may take several attempts.",
      Article.example(of: "HW207", "{crash: accounts, after: account}")),
    Glossary(
      "reliable trigger",
      "A stored trigger, retried until the work is done. Queues, topics, durable nodes and durable timers provide one.",
      Article.example(of: "HW101", "{crash: shop, before: charge}")),
    Glossary(
      "core", "The nodes that a workflow needs to reach its goal. No other node should be able to block them.",
      Article.example(of: "HW307", "{down: crm, at: 0s, for: 10m}")),
    Glossary(
      "compensation", "An effect that reverses an earlier one. It is registered as an `undo` before the step runs.",
      Article.example(of: "HW405", "{poison: trip/car.book}")),
    Glossary(
      "poison", "A trigger that fails on every attempt. Retries do not help; someone has to fix the cause.",
      Article.example(of: "HW103", "{poison: shipping/parcel}")),
    Glossary(
      "metastable",
      "An overload that outlasts its cause. The design sustained the load before a fault, but afterwards retries and "
        + "the backlog keep it overloaded. It is reported as OVERLOAD, and `headway load` searches for it.",
      AnomalyGuide.overloadExample),
    Glossary(
      "zombie",
      "A process that was presumed dead but was only slow. It resumes work that has since been handed to another "
        + "process.",
      Article.example(of: "HW104", "{pause: mailer, before: email, for: 45s}")),
  ]

  private static let rows = [
    Glossary(
      "row",
      """
      A record in one node's database, of which only the number of committed writes is known. The name of a `read` or \
      `write` and the value of its `row` field identify it. Unlike `key`, `row` skips nothing: `found`, `missing` and \
      `if` say what depends on it.
      """,
      Article.example(of: "HW212")),
    Glossary(
      "race",
      """
      A result that depends on the order in which two attempts read and write a row. It needs no fault. \
      `headway check` tries these orders whatever the latencies are, and gives the one that fails as a list of holds.
      """,
      Article.example(of: "HW212", "{hold: shop, before: paid-2, until: paid-2}")),
    Glossary(
      "hold",
      """
      A delay of one work unit until another has overtaken it. It is listed among a run's faults, but breaks nothing: \
      it picks one order of a race. The work waits `before` or `after` a step, or else as it reaches a node or \
      `CHANNEL/broker`, and `nth`, `until` and `times` say which work and how long. Timeouts and leases are paused \
      meanwhile.
      """,
      Article.example(of: "HW212", "{hold: shop, before: paid-2, until: paid-2}")),
    Glossary(
      "fresh_write",
      """
      The expectation that no write of a row is based on an outdated read. Every row that one handler reads and writes \
      has it, and STALE breaks it.
      """,
      Article.example(of: "HW212")),
    Glossary(
      "unlocks",
      """
      The expectation that a lock is released in the end. Every node whose `serial` has `lease: forever` has it, and a \
      lock that is left held is STUCK.
      """,
      Article.example(of: "HW114", "{crash: worker, before: report}")),
  ]

  private static let channels = [
    Glossary(
      "lease",
      "How long a consumer has to acknowledge a message before it is delivered again. "
        + "A running consumer's lease is renewed for at most `max_hold`. "
        + "In `serial`, it is how long a stored lock lasts at most, and it is never renewed.",
      Article.example(of: "HW104", "{pause: mailer, before: email, for: 45s}")),
    Glossary(
      "dead-letter queue",
      "Where a channel moves messages that have failed too often. For a channel `jobs` it is called `jobs.dlq`.",
      Article.example(of: "HW104", "{poison: mailer/email}")),
    Glossary(
      "redrive",
      "Resending parked messages once the cause is fixed. A channel's `redrive` key says who does it, and "
        + "`--fault '{redrive: CHANNEL}'` does it in a run.",
      Article.example(of: "HW104", "{poison: mailer/email}", "{redrive: mails}")),
    Glossary(
      "recovery",
      "The part of a run that tests whether parked or waiting work can be finished. Every fault ends, dead letters "
        + "are redriven, paused runs resume and timers fire. An expectation that is still unmet then is broken.",
      Article.example(of: "HW104", "{poison: mailer/email}")),
    Glossary(
      "outbox",
      "Outgoing messages stored in the same transaction as the state change. A relay sends them after the commit. In "
        + "a graph file, this is a `send` or `publish` inside a `tx`.",
      Article.example(of: "HW201", "{crash: shop, after: order}")),
    Glossary(
      "inbox",
      "Message ids stored in the same transaction as their effects. A redelivery finds its id and is skipped. In a "
        + "graph file, every `tx` has an inbox unless it sets `dedup: false`.",
      Article.example(of: "HW202", "{duplicate: web -> pay}")),
  ]

  private static let retried = Article.example(of: "HW202", "{drop: pay -> web}")

  private static let reports = [
    Glossary(
      "PASS", "The verdict when everything that was asked for ran, and nothing failed. The exit code is 0.",
      .command("headway log raft")),
    Glossary(
      "KNOWN",
      "The verdict when something is broken, but only in ways that are already known. A scenario's `outcome`, a "
        + "baseline or the saved run lists each failure. The exit code is 0, but the failures are real: `headway fix` "
        + "looks for edits. In `headway log`, an invariant breaks only under more faults than the protocol tolerates.",
      retried),
    Glossary(
      "INCOMPLETE",
      "The verdict when nothing failed, but not everything was checked. The reason follows the word. If a limit cut "
        + "the search short, the exit code is 3: raise `--budget`. It is also 3 if no input could be read, or spans "
        + "could not be judged. It is 0 if an expectation was not tested, a part of the infrastructure was not read, "
        + "an overlay overrides a deployed value, or no function, queue or state machine was found. "
        + "With `--strict`, what is not read or not deployed fails, unless a baseline lists it.",
      .commands(["headway explain HW907 --example try.yaml", "headway check try.yaml"])),
    Glossary(
      "ERROR",
      "The verdict when a design could not be checked, because its file is missing or invalid. The exit code is 2. "
        + "A problem with the severity `error` in a valid design gives FAIL instead.",
      .command("headway check absent.yaml")),
    Glossary(
      "expectation",
      "A property that every run must have, such as `once charge`. It is broken if a run violates it, and holds if "
        + "none does and some run could have. The file lists them under `expect`.",
      retried),
    Glossary(
      "not tested",
      "An expectation that no run could have violated. For example, its effect never happened. JSON reports say "
        + "`not judged`.",
      retried),
    Glossary(
      "fault", "A failure that is injected into a run, such as a crash, a pause or a lost message.", retried),
    Glossary(
      "scenario", "A named run in the file: a load, its faults and, optionally, the anomalies that it must show.",
      retried),
    Glossary(
      "anomaly", "Something that went wrong in a run, such as DUP or LOST. It fails if an expectation forbids it.",
      retried),
    Glossary(
      "injection point",
      "A place in a run where `check` tries a fault. Each step has several: before it, during it and after it.",
      retried),
    Glossary(
      "seed", "The number from which all randomness of a run is derived. The same seed gives the same run.", retried),
    Glossary("waiver", "An entry under `allow` that accepts a rule's finding, with a reason.", retried),
    Glossary(
      "baseline", "A file of known problems. With `--baseline`, only problems that it does not list fail.", retried),
    Glossary(
      "remedy",
      "A set of edits after which a design passes its check. An edit writes, changes or removes one key of the file.",
      retried),
    Glossary(
      "breaking",
      "A change that stops something from working during the rollout. `headway diff` calls a change risky if a "
        + "fault does more harm than before or the check is weaker, and safe otherwise.",
      retried),
    Glossary(
      "backlog", "The requests or messages that wait at a node or in a channel. It grows during an overload.",
      AnomalyGuide.overloadExample),
    Glossary(
      "bottleneck",
      "The node with the least capacity. Its capacity is its concurrency divided by its time per request.",
      AnomalyGuide.overloadExample),
  ]

  private static let logs = [
    Glossary(
      "quorum", "Enough replicas that any two such groups overlap. A later quorum sees what an earlier one stored.",
      .command("headway log raft --exhaustive --reads 0 --weaken replication_quorum=1")),
    Glossary(
      "ISR", "In-sync replicas. These Kafka replicas keep up with the leader, so any of them can replace it.",
      .command("headway log kafka --exhaustive --elections 1 --reads 0 --weaken maximal_isr=off")),
    Glossary(
      "ELR", "Eligible leader replicas. They left an ISR that became too small, but have every committed record.",
      .command(
        "headway log kafka --exhaustive --elections 2 --unsynced-crashes 1 --reads 0 --budget 40000 --set elr=off")),
    Glossary(
      "high watermark", "The position up to which a log is committed. Consumers cannot read past it.",
      .command("headway log kafka --appends 2")),
    Glossary(
      "LAC", "Last add confirmed. The last entry of a BookKeeper ledger that its writer has confirmed as stored.",
      .command("headway log bookkeeper --appends 2")),
    Glossary(
      "fencing", "Blocking writes from the old leader before a new leader starts.",
      .command(
        "headway log bookkeeper --exhaustive --set bookies=2 --set ensemble=2 --set write_quorum=2 --set ack_quorum=1 "
          + "--clients 2 --reads 0 --weaken fencing_on=off")),
    Glossary(
      "seal", "Closing a log segment to further appends. The next segment starts where the sealed one ends.",
      .command(
        "headway log virtual_log --exhaustive --set placement=disaggregated --set log_servers=1 --reconfigurations 1 "
          + "--reads 0 --weaken seal_first=off")),
  ]
}
