import Documents
import Primitives
import ProgressGraph
import Text

/// What people write from memory of other systems. These words get a hint, and never become a second spelling.
struct EverydayWords: Sendable {
  private let words: [String]
  /// The entry applies where this key or value is valid.
  let meant: String
  /// Nil if the word only has to be replaced.
  private let advice: String?

  private init(_ words: String, _ meant: String, _ advice: String? = nil) {
    (self.words, self.meant, self.advice) = (words.split(separator: " ").map { Self.folded($0) }, meant, advice)
  }

  /// `maxRetries`, `max-retries` and `max_retries` are one word.
  private static func folded(_ word: some StringProtocol) -> String {
    word.lowercased().filter { $0 != "_" && $0 != "-" }
  }

  private static func entry(for word: String, in entries: [EverydayWords], where isValid: (String) -> Bool)
    -> EverydayWords?
  {
    let word = folded(word)
    return entries.first { $0.words.contains(word) && isValid($0.meant) }
  }

  /// What to write instead of a key or a value.
  struct Correction {
    let hint: String
    /// The valid word, if it can simply take the place of the everyday one.
    var word: String?
  }

  /// - Parameter fits: whether the pair's value would be valid under another key.
  static func correction(of pair: Pair, among valid: [Table.Key], fits: (Table.Key) -> Bool) -> Correction? {
    guard isKey(pair.name),
      let entry = entry(for: pair.name, in: keys, where: { name in valid.contains { $0.name == name } })
    else { return nil }
    let value = written(pair.value)
    if entry.meant == "call", pair.value.elements?.first?.pairs != nil {
      return Correction(hint: "write these steps as a block: `{do: [STEPS], retry: N}`", word: "do")
    }
    // A list of groups has the right form already.
    if let advice = entry.advice, value != nil || entry.meant != "all_or_none" {
      return Correction(hint: advice.replacing("VALUE", with: value ?? "NAME"))
    }
    if pair.value.pairs != nil, let advice = mapAdvice[entry.meant] { return Correction(hint: advice) }
    // The unit moves from the key to the value.
    let unit = [("ms", "ms"), ("seconds", "s")].first { folded(pair.name).hasSuffix($0.0) }?.1
    if let unit, let number = value, Double(number) != nil {
      return Correction(hint: "write `\(entry.meant): \(number + unit)`")
    }
    guard let value, valid.contains(where: { $0.name == entry.meant && fits($0) }) else {
      return Correction(hint: "the key is `\(entry.meant)`", word: entry.meant)
    }
    return Correction(hint: "write `\(entry.meant): \(value)`", word: entry.meant)
  }

  /// The hint for a word that stands beside the key that it would replace, as in `{write: order, upsert: true}`.
  static func hint(for word: String, beside key: String) -> String {
    entry(for: word, in: keys.filter { $0.advice != nil }) { $0 == key }?.advice
      ?? "leave it out, or merge it into `\(key)`"
  }

  static func isKey(_ word: String) -> Bool { keyWords.contains(folded(word)) }

  static func isKey(_ word: String, for key: String) -> Bool { entry(for: word, in: keys) { $0 == key } != nil }

  /// True for a word that stands for `write`, but beside another verb names the database.
  static func isWriteOrDatabase(_ word: String) -> Bool {
    [writeWords, databaseWords].allSatisfy { $0.split(separator: " ").contains(folded(word)[...]) }
  }

  private static let writeWords = "insert update upsert delete save store put"
  private static let databaseWords = "table db database store"

  static func correction(of word: String, insteadOf valid: [String]) -> Correction? {
    entry(for: word, in: values, where: valid.contains).map { entry in
      Correction(hint: entry.advice ?? "write `\(entry.meant)`", word: entry.advice == nil ? entry.meant : nil)
    }
  }

  /// True for a `kind` of something that is no node, so that its other keys do not matter.
  static func isNoNode(kind: String) -> Bool { entry(for: kind, in: noNodes) { _ in true } != nil }

  /// True for a `kind` of a node that is meant as a channel.
  static func isChannel(kind: String) -> Bool { entry(for: kind, in: [channelAsNode]) { _ in true } != nil }

  /// True for a key at the top of a file whose entries are meant as channels.
  static func listsChannels(_ key: String) -> Bool { entry(for: key, in: [channelLists]) { _ in true } != nil }

  /// Advice for a valid key whose value has the form that another system gives it; nil for any other pair.
  static func advice(onValueOf pair: Pair, in table: Table) -> String? {
    let value = pair.value
    if pair.name == "ordered", table.key("once") != nil {
      return value.pairs != nil || value.elements?.contains { $0.text != nil } == true ? orderedAdvice : nil
    }
    if pair.name == "retry", let pairs = value.pairs, pairs.contains(where: { retryWords.contains(folded($0.name)) }) {
      let attempts = pairs.first { folded($0.name).hasSuffix("attempts") }?.value.text.flatMap { Int($0) }
      return
        "replace the map with `retry: \(attempts.map { String(max(1, $0) - 1) } ?? "N")`, which leaves out the first "
        + "attempt; beside it, `backoff: 1s` is the first wait, which doubles with jitter"
    }
    if pair.name == "each", table.key("each") != nil, value.plainText?.first?.isLetter == true {
      return "write how many items to try, and the field that tells them apart: `each: 2, by: item_id`"
    }
    if pair.name == "unique", table.key("unique") != nil, let field = value.validName {
      return "write a list: `unique: [\(shortened(field))]`"
    }
    if pair.name == "isolation", table.key("tx") != nil, value.text == Reader.Isolation.readUncommitted.rawValue {
      return "dirty reads of a database are not modelled; the weakest level is `read_committed`"
    }
    if pair.name == "on_error", table.noun == DeliveryTables.reader.noun, value.text == "ignore" {
      return "write `on_error: skip`"
    }
    if table.noun == Tables.scenario.noun { return advice(onEnding: pair) }
    guard table.noun == Tables.node.noun, let first = value.pairs?.first else { return nil }
    if pair.name == "instances" { return leastInstances }
    if pair.name == "trigger", isTimer(first) { return timerAdvice }
    guard pair.name == "trigger", let name = written(first.value), first.value.text != nil, !first.value.isEmpty
    else { return nil }
    return "write `trigger: \(name)`. If it is a table's change stream, its writer has "
      + "`tx: [{write: NAME}, {publish: \(name)}]`"
  }

  /// True for an entry of a `trigger` that is meant as a timer, such as `cron: "0 3 * * *"`.
  static func isTimer(_ entry: Pair) -> Bool {
    ["cron", "schedule", "every", "rate"].contains(entry.name) && entry.value.text != nil && !entry.value.isEmpty
  }

  /// Tells a scenario's `outcome`, which lists anomaly codes, from its `result`.
  private static func advice(onEnding pair: Pair) -> String? {
    guard let word = pair.value.oneOrMore.first?.text ?? pair.value.pairs?.first?.name else { return nil }
    let code = Spelling.word(word, among: AnomalyCode.allCases.map(\.rawValue))
    let result = Spelling.word(word, among: RequestResult.allCases.map(\.rawValue))
    let isWrongOutcome = pair.name == "outcome" && (pair.value.elements == nil || code == nil)
    let isWrongResult = pair.name == "result" && pair.value.pairs == nil && result == nil
    guard isWrongOutcome || isWrongResult else { return nil }
    let forms = [
      code.map { "`outcome: [\($0)]` for the anomalies of the run" },
      result.map { "`result: \(pair.value.pairs == nil ? $0 : "{\($0): N}")` for what becomes of the requests" },
    ].compactMap(\.self)
    return forms.isEmpty ? nil : "write " + forms.joined(separator: ", or ")
  }

  /// Advice for a list where a map from names to values of this shape is expected; nil for any other item.
  static func advice(onListOfNames item: Item, of shape: Shape) -> String? {
    guard let first = item.elements?.first else { return nil }
    let onlyKey = first.pairs?.count == 1 ? first.pairs?.first?.key : nil
    let name = written(first["name"] ?? first["id"] ?? onlyKey ?? first) ?? "NAME"
    let value = if case .table = shape { "{…}" } else { "…" }
    return "make each name a key, without `-` or brackets: `\(name): \(value)`"
  }

  /// Advice for a cron expression or a similar schedule; nil for any other text.
  static func advice(onSchedule text: String) -> String? {
    let words = text.lowercased().split { $0 == " " || $0 == "(" || $0 == "@" }
    let hasKeyword = words.count > 2 && ["cron", "every", "rate"].contains(words[0])
    let isCronExpression = words.count >= 5 && words.contains("*")
    let isPeriod = words.count == 1 && ["hourly", "daily", "nightly", "weekly"].contains(words[0])
    return hasKeyword || isCronExpression || isPeriod ? timerAdvice : nil
  }

  /// Stands for the duration of a `backoff` among the valid words.
  static let duration = "1s"

  /// A plain scalar or a list of them, if it is short enough for a hint.
  static func written(_ item: Item) -> String? {
    guard let elements = item.elements else { return item.plainText.flatMap { $0.count <= 60 ? $0 : nil } }
    let texts = elements.prefix(9).compactMap(\.plainText).joined(separator: ", ")
    return elements.allSatisfy { $0.plainText != nil } && elements.count <= 9 && texts.count <= 60 ? "[\(texts)]" : nil
  }

  // MARK: Keys

  private static let ownDatabase = "every node has its own database, which `write: NAME` and `read: NAME` steps use"

  private static let sharedDatabase = "to read what another node wrote, `call` it or see `headway explain rows`"
  private static let orderKey = "leave it out here; for the order of messages, give their channel `key: VALUE`"
  private static let expiryAdvice =
    "remove it here; if a step depends on it, declare the row: `rows: {NAME: {by: FIELD, expires: 5m}}`"
  private static let notModelled = "leave it out: the model does not depend on it"

  private static let retryWords = [
    "attempts", "maxattempts", "maximumattempts", "backoff", "initialinterval", "jitter",
  ]
  static let loopAdvice = "write `{each: 2, do: [STEPS]}`, or for turns `{loop: 2, choose: {NAME: [STEPS], done: []}}`"
  private static let cancelAdvice =
    "give the node `serial: {by: FIELD, busy: replace}` and a handler `cancel: []`; a call of it ends the open run"
  private static let leastInstances = "write the least number as `instances: N`"
  private static let timerAdvice =
    "write `trigger: every 1h` with its period, or `trigger: cron 1h` if each instance has a timer in memory"
  private static let orderedAdvice = """
    write `ordered: [{CHANNEL: FIELD}]` if messages with one value of FIELD must stay in order. For the order of \
    effects, leave it out: steps run in the order of `do`
    """

  private static let channelLists = EverydayWords(
    "queues topics streams", "channels",
    "declare them under `channels`, each with `kind: queue` (for `send`) or `kind: topic` (for `publish`)"
  )
  private static let channelAsNode = EverydayWords(
    "queue topic exchange broker bus kafka sqs sns rabbitmq", "service",
    """
    move it under `channels`, with `kind: queue` if one consumer gets each message and steps `send` to it, or \
    `kind: topic` if all do and steps `publish` to it
    """)

  /// For the keys that other systems nest, and that are flat here.
  private static let mapAdvice = [
    "retry":
      "replace it with `retry: N`, where N leaves out the first attempt; beside it, `backoff: 1s` is the first wait",
    "dlq": "replace it with `dlq: true` or `dlq: NAME`; beside it, `max_deliveries: 5` is the limit",
  ]

  /// The first entry that applies counts. A later one with advice serves a word that stands beside its key.
  private static let keys =
    graphKeys + workflowKeys + stepKeys + nodeKeys + channelKeys + readerKeys + rowKeys + expectationKeys + faultKeys
  /// For lookup only. Most unknown keys are none of these, and a file can have thousands.
  private static let keyWords = Set(keys.flatMap(\.words))

  private static let graphKeys: [EverydayWords] = [
    .init("services components functions apps", "nodes"),
    channelLists,
    .init("databases datastores stores", "channels", "leave it out: \(ownDatabase)"),
    .init(
      "edges connections links flows", "nodes",
      "leave it out: edges follow from `call`, `send`, `publish` and `trigger`"),
    .init("expectations invariants guarantees assertions requirements", "expect"),
    .init("db", "database"), .init("description title", "summary"), .init("tests", "scenarios"),
    .init("system app service", "name"),
    .init("version api_version metadata region namespace", "nodes", notModelled),
  ]

  private static let workflowKeys: [EverydayWords] = [
    .init("try block scope sequence", "do"),
    .init("finally ensure", "when", "put these steps after the block, and also before a `fail` in its `on_error`"),
    .init("deadline total_timeout time_limit schedule_to_close_timeout", "within"),
    .init("on_timeout", "within", "write `on_error: {timeout: [STEPS]}`"), .init("on_timeout otherwise", "else"),
    .init("on_reply replies cases match", "is"),
    .init("retryable retriable transient", "fail", "write `retry: VALUE` on a `fail` step"),
    .init("non_retryable terminal", "fail", "leave it out: a `fail` is terminal unless it has `retry: true`"),
    .init("cancel cancel_workflow terminate", "when", cancelAdvice),
    .init("cancel cancellable cancel_on", "serial", cancelAdvice),
    .init("on_cancel", "when", "give each step its `undo`: a replaced run is compensated"),
    .init(
      "interrupt interrupt_before approval approve needs_approval requires_approval human ask_human ask", "when",
      "write a step that waits for the person: `{wait: {approved: [STEPS], rejected: []}, from: outside}`"),
    .init("wait_any race", "wait", "write `wait: {NAME: [STEPS], OTHER: [STEPS]}`, which takes one of the signals"),
    .init("tool tool_call", "effect", "write `effect: VALUE` if the tool acts, or `call: VALUE` if it is a node"),
    .init("llm model prompt", "choose", "write a `call` of the provider, then a `choose` with a branch for each tool"),
    .init("tools", "handlers", "write a step: `{loop: 3, by: call_id, choose: {TOOL: [STEPS], done: []}}`"),
    .init("multitask_strategy id_conflict_policy on_conflict on_busy strategy policy", "busy"),
    .init(
      "multitask_strategy id_conflict_policy workflow_id_conflict_policy on_busy", "serial",
      "write `serial: {by: FIELD, busy: wait}`, or with `join`, `refuse` or `replace`"),
  ]

  private static let stepKeys: [EverydayWords] = [
    .init("retries max_retries retry_count retry_policy maximum_retry_attempts backoff_limit", "retry"),
    .init("attempts max_attempts maximum_attempts", "retry", "write `retry: N`, where N leaves out the first attempt"),
    .init("deadline timeout_ms timeout_seconds start_to_close_timeout schedule_to_close_timeout", "timeout"),
    .init("initial_interval interval_seconds retry_delay", "backoff"),
    .init("backoff_coefficient backoff_rate multiplier", "factor"),
    .init("circuit_breaker", "breaker", "write `breaker: 30s`, the time for which it stays open"),
    .init(
      "lock acquire_lock mutex unlock release_lock", "each", "delete this step: `serial: FIELD` on the node is a lock"),
    .init(writeWords, "write"),
    .init("\(databaseWords) into", "write", "leave it out: \(ownDatabase); \(sharedDatabase)"),
    .init("\(databaseWords) from", "read", "leave it out: \(ownDatabase); \(sharedDatabase)"),
    .init(
      "confirm confirms publisher_confirms", "event",
      "write `await: true` if it waits for the broker, or else `await: false`"),
    .init("ttl expires", "read", expiryAdvice), .init("ttl expires", "write", expiryAdvice),
    .init(
      "idempotency_key dedup_key dedupe_key deduplication_id message_deduplication_id workflow_id", "key"),
    .init("compensate compensation rollback", "undo", "write the step that undoes it: `undo: {call: NAME}`"),
    .init("catch except rescue on_failure fallback", "on_error"),
    .init(
      "catch except rescue on_failure fallback", "when",
      "put the step into a block: `{do: [STEP], on_error: [STEPS]}`"),
    .init("retries max_retries retry_policy", "when", "put the step into a block: `{do: [STEP], retry: N}`"),
    .init("deadline", "when", "put the step into a block: `{do: [STEP], within: VALUE}`"),
    .init("async fire_and_forget", "await", "write `await: false`"),
    .init("http rpc grpc invoke request calls activity start start_workflow child_workflow", "call"),
    .init("enqueue push", "send"),
    .init("emit produce publishes", "publish"),
    .init("query select get fetch lookup", "read"),
    .init("sleep wait_for wait_for_signal wait_signal await_signal", "wait"),
    .init("transaction", "tx"),
    .init("for_each map", "each"), .init("switch branch choice", "choose"), .init("respond return", "reply"),
    .init("throw raise", "fail"), .init("as item item_id item_key per", "by"),
    .init("loop", "choose", loopAdvice),
    .init(
      "heartbeat heartbeat_timeout schedule_to_start_timeout", "retry", notModelled),
    .init("non_retryable non_retryable_errors", "retry", "leave it out: a `fail` step in the callee is never retried"),
    .init(
      "condition condition_expression", "if",
      "write `key: FIELD` if it skips a repeat; else see `headway explain if`"),
    // On a step, `key` would deduplicate.
    .init("partition_key message_group message_group_id ordering_key", "when", orderKey),
    .init("protocol", "call", notModelled),
    .init("unique upsert on_conflict", "write", "write `key: FIELD` if a repeat is skipped; else leave it out"),
    .init("for_each", "send", "put the step into a fan-out: `{each: 3, do: [{send: NAME}]}`"),
    .init("idempotent", "key", "write `key: FIELD`, with a field of the request such as `order_id`"),
    .init(
      "transactional atomic outbox", "event",
      "group the steps that commit together: `tx: [{write: NAME}, {publish: NAME}]`"),
    .init("notify email send_email side_effect", "effect"),
  ]

  private static let nodeKeys: [EverydayWords] = [
    .init("replicas pods workers desired_count min_replicas", "instances"),
    .init("threads parallelism reserved_concurrency", "concurrency"),
    .init(
      "consume consumes subscribe subscribes subscribes_to listens listens_to input queue task_queue topic on triggers",
      "trigger"),
    .init("schedule cron every", "trigger", timerAdvice),
    .init("methods endpoints routes operations rpcs", "handlers"),
    .init("steps actions activities", "do"), .init("type", "kind"), .init("owner", "team"), .init("runtime", "engine"),
    .init("calls depends_on dependencies", "handlers", "write a step for each: `do: [{call: NAME}]`"),
    .init("publishes produces emits", "handlers", "write a step for each: `do: [{publish: NAME}]`"),
    .init("sends", "handlers", "write a step for each: `do: [{send: NAME}]`"),
    .init(
      "database db datastore storage", "handlers",
      "remove it here: \(ownDatabase); if that is MySQL, say so with `database` at the top of the file"),
    .init("writes reads", "handlers", "leave it out: \(ownDatabase)"),
    .init("idempotent idempotency_key dedupe dedup_key", "work", "write `work: idempotent`"),
    .init("durable workflow saga", "work", "write `work: durable`"),
    .init("workflow_id", "work", "remove it here, and write `key: VALUE` on a `call` that starts the workflow"),
    .init(
      "poll poll_interval interval", "trigger",
      "write a timer, `trigger: every 1s`; or delete an outbox's relay, as `tx: [{write: A}, {publish: B}]` has one"),
    .init("prefetch", "trigger", "write it in the trigger: `trigger: {CHANNEL: {prefetch: VALUE}}`"),
    .init(
      "commit offset_commit auto_commit", "ack",
      "leave it out if it commits after the work, the default; else write `ack: before`"),
    .init("protocol", "team", notModelled),
    .init("rate_limit throttle", "rate"),
    .init("leader_election singleton", "trigger", "leave it out: `trigger: every 1h` fires in one instance only"),
    .init("description", "team", "write it as a `#` comment"),
    .init(
      "autoscale autoscaling hpa scale scaling max_replicas", "instances", leastInstances),
    .init(
      "memory cpu resources image port ports env region language labels probes liveness_probe", "team", notModelled),
    .init("execution_timeout workflow_timeout run_timeout active_deadline_seconds", "max_runtime"),
    .init("batch_size batch", "trigger", "write it in the trigger: `trigger: {CHANNEL: {batch: VALUE}}`"),
    .init(
      "consumer_group group group_id", "trigger",
      "leave it out: each node that has the topic as its `trigger` is a group"),
    .init(
      "on_failure dlq dead_letter dead_letter_queue", "trigger",
      "remove it here, and write `dlq: true` on the channel that it reads"),
    .init("notify notifies", "handlers", "write a step for each: `do: [{publish: NAME}]`"),
    .init("exactly_once", "work", "leave it out, and list its effects in `expect: {once: [NAME]}`"),
  ]

  private static let channelKeys: [EverydayWords] = [
    .init("visibility_timeout ack_deadline ack_wait ack_timeout lock_duration", "lease"),
    .init("dead_letter dead_letter_queue dead_letter_topic redrive_policy", "dlq"),
    .init("max_receive_count max_delivery_count max_delivery_attempts max_attempts", "max_deliveries"),
    .init(
      "retries max_retries retry", "max_deliveries", "write `max_deliveries: N`, where N includes the first delivery"),
    .init("ordered ordering", "fifo"), .init("ttl message_retention_period", "retention"),
    .init("broker engine", "product"), .init("dedup_window deduplication_window", "dedup"),
    .init("durable persistent", "product", "leave it out: a channel is durable unless its `log` says otherwise"),
    .init(
      "replicas replication_factor", "product",
      "write `log: {protocol: kafka, replicas: VALUE}`, or with `protocol: raft`"),
    .init(
      "consumers subscribers consumer_group", "product",
      "leave it out: a node has `trigger: NAME`, and a queue has `from: NAME`"),
    .init("producers publishers", "product", "leave it out: a node has a `send` or `publish` step"),
    .init(
      "delivery delivery_guarantee semantics exactly_once", "product",
      "leave it out: a channel delivers at least once"),
    .init("partition_key message_group message_group_id ordering_key", "key"), .init("shards", "partitions"),
    .init("alarm alert", "redrive", "write `redrive: TEAM` on the channel whose dead letters are watched"),
    .init("acks", "product", "write `log: {protocol: kafka, acks: VALUE}`"),
    .init("min_insync_replicas min_isr", "product", "write `log: {protocol: kafka, min_isr: VALUE}`"),
    .init("batch_size batch", "product", "move it to the consumer: `trigger: {CHANNEL: {batch: VALUE}}`"),
    .init("description", "product", "write it as a `#` comment"),
  ]

  private static let readerKeys: [EverydayWords] = [
    .init("max_poll_records max.poll.records", "batch"), .init("isolation_level isolation.level", "isolation"),
  ]

  private static let rowKeys: [EverydayWords] = [
    .init("ttl ttl_seconds expiry expires_after window retention", "expires"),
    .init("in_memory local volatile", "memory"),
    .init("node owner job", "expires", "write `in: VALUE`"),
  ]

  private static let expectationKeys: [EverydayWords] = [
    .init("exactly_once no_duplicates", "once"),
    .init("at_least_once never_lost no_loss", "eventually", "list these under `eventually`: `eventually: VALUE`"),
    .init("atomic all_or_nothing", "all_or_none", "write `all_or_none: [VALUE]`"),
    .init("order in_order ordering fifo", "ordered", orderedAdvice),
    .init("completes must_complete", "eventually", "list the effects that must happen: `eventually: [NAME]`"),
    .init(
      "latency p99 slo availability", "answers", "leave it out; `headway explain answers` has the targets under load"),
  ]

  private static let faultKeys: [EverydayWords] = [
    .init("kill terminate reboot oom", "crash"), .init("outage unavailable offline", "down"),
    .init("freeze hang", "pause"), .init("lose", "drop"), .init("netsplit", "partition"),
  ]

  // MARK: Values

  private static let noNodes: [EverydayWords] = [
    .init(
      "database db datastore store postgres postgresql mysql mongodb dynamodb cassandra rds elasticsearch", "external",
      "delete this node: \(ownDatabase); for a shared one, see `headway explain rows`"),
    .init(
      "s3 bucket blob storage", "external",
      "delete this node: a `write: NAME` step stores an object, and a `publish` after it is the notification"),
    .init(
      "cache redis memcached", "external",
      "delete this node; a `read` needs no cache, and a cached call is `{call: NAME, cache: {hits: 90%}}`"),
    channelAsNode,
  ]

  private static let anomalies: [EverydayWords] = [
    .init("duplicate duplicates duplicated duplication double twice", "DUP"),
    .init("loss data_loss dropped missing", "LOST"), .init("out_of_order reorder reordered reordering", "OOO"),
    .init("dead_letter dead_lettered dlq", "PARKED"), .init("hang blocked deadlock", "STUCK"),
    .init("stale_read lost_update", "STALE"), .init("divergence diverged", "DIVERGE"), .init("orphaned", "ORPHAN"),
  ]

  private static let values: [EverydayWords] =
    noNodes + anomalies + [
      .init(
        "worker activity consumer api gateway api_gateway load_balancer proxy server backend microservice", "service"),
      .init(
        "deployment stateful_set pod container", "service"
      ),
      .init("cron cronjob job scheduler timer", "service", "write `kind: service` with `trigger: every 1h`"),
      .init("workflow orchestrator saga state_machine", "service", "write `kind: service` with `work: durable`"),

      .init("user customer browser frontend mobile app", "client"),
      .init("third_party saas vendor provider", "external"),
      .init(
        "human person", "external",
        "write `client` if they start work; if they only answer, delete this node and give the `wait` `from: outside`"),
      .init("enqueue queue block", "replace", "write `wait`"), .init("use_existing attach", "join"),
      .init("reject fail error", "replace", "write `refuse`"),
      .init("interrupt rollback cancel terminate terminate_existing restart", "replace"),
      .init("manual explicit after_processing on_success", "after"), .init("auto automatic", "before"),
      .init("serverless faas", "function"), .init("llm", "agent"),
      .init("pubsub fanout stream event_bus bus exchange sns", "topic"), .init("task_queue work_queue", "queue"),
      .init("signal", "queue", "delete this channel: a step `signal: NAME` completes a step `wait: NAME`"),
      .init(
        "exponential", duration, "write the first wait, such as `100ms`; it then doubles"),
      .init("linear fixed constant", duration, "write the wait, such as `100ms`, with `factor: 1` beside it"),
    ]
}
