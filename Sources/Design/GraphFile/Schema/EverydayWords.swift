import Documents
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

  /// - Parameter fits: whether the pair's value would be valid under another key.
  static func hint(for pair: Pair, among valid: [Table.Key], fits: (Table.Key) -> Bool) -> String? {
    guard let entry = entry(for: pair.name, in: keys, where: { name in valid.contains { $0.name == name } }) else {
      return nil
    }
    let value = written(pair.value)
    if let advice = entry.advice { return advice.replacing("VALUE", with: value ?? "NAME") }
    guard let value, valid.contains(where: { $0.name == entry.meant && fits($0) }) else {
      return "the key is `\(entry.meant)`; `headway explain \(entry.meant)` shows its values"
    }
    return "write `\(entry.meant): \(value)`"
  }

  static func hint(for word: String, insteadOf valid: [String]) -> String? {
    entry(for: word, in: values, where: valid.contains).map { $0.advice ?? "write `\($0.meant)`" }
  }

  /// A plain scalar or a list of them, if it is short enough for a hint.
  static func written(_ item: Item) -> String? {
    guard let elements = item.elements else { return item.plainText.flatMap { $0.count <= 60 ? $0 : nil } }
    let texts = elements.prefix(9).compactMap(\.plainText).joined(separator: ", ")
    return elements.allSatisfy { $0.plainText != nil } && elements.count <= 9 && texts.count <= 60 ? "[\(texts)]" : nil
  }

  // MARK: Keys

  private static let ownDatabase = "every node has its own database, which `write: NAME` and `read: NAME` steps use"

  /// The first entry that applies counts.
  private static let keys = graphKeys + stepKeys + nodeKeys + channelKeys + expectationKeys

  private static let graphKeys: [EverydayWords] = [
    .init("services components functions apps", "nodes"),
    .init(
      "queues topics streams", "channels", "declare them under `channels`, each with `kind: queue` or `kind: topic`"),
    .init("databases datastores stores", "channels", "leave it out: \(ownDatabase)"),
    .init(
      "edges connections links flows", "nodes",
      "leave it out: edges follow from `call`, `send`, `publish` and `trigger`"),
    .init("expectations invariants guarantees assertions requirements", "expect"),
    .init("description title", "summary"), .init("tests", "scenarios"),
  ]

  private static let stepKeys: [EverydayWords] = [
    .init("retries max_retries retry_count retry_policy maximum_retry_attempts backoff_limit", "retry"),
    .init("attempts max_attempts maximum_attempts", "retry", "write `retry: N`, where N leaves out the first attempt"),
    .init("deadline timeout_ms timeout_seconds start_to_close_timeout schedule_to_close_timeout", "timeout"),
    .init("initial_interval interval_seconds retry_delay", "backoff"),
    .init("backoff_coefficient backoff_rate multiplier", "factor"), .init("circuit_breaker", "breaker"),
    .init(
      "idempotency_key dedup_key dedupe_key deduplication_id message_deduplication_id workflow_id", "key"),
    .init("compensate compensation rollback", "undo", "write the step that undoes it: `undo: {call: NAME}`"),
    .init("catch on_failure fallback", "on_error"),
    .init("async fire_and_forget", "await", "write `await: false`"),
    .init("http rpc grpc invoke request calls activity start_workflow child_workflow", "call"),
    .init("enqueue push", "send"),
    .init("emit produce publishes", "publish"), .init("insert update upsert save store put", "write"),
    .init("query select get fetch lookup", "read"), .init("sleep wait_for wait_for_signal", "wait"),
    .init("transaction", "tx"),
    .init("for_each map", "each"), .init("switch branch choice", "choose"), .init("respond return", "reply"),
    .init("throw raise", "fail"),
  ]

  private static let nodeKeys: [EverydayWords] = [
    .init("replicas pods workers desired_count min_replicas", "instances"),
    .init("threads parallelism reserved_concurrency", "concurrency"),
    .init(
      "consumes subscribes subscribes_to listens listens_to source input queue task_queue topic on triggers",
      "trigger"),
    .init("schedule cron every", "trigger", "write `trigger: cron 1h`, or `every 1h` for a timer in memory"),
    .init("steps actions activities", "do"), .init("type", "kind"), .init("owner", "team"), .init("runtime", "engine"),
    .init("calls depends_on dependencies", "handlers", "write a step for each: `do: [{call: NAME}]`"),
    .init("publishes produces emits", "handlers", "write a step for each: `do: [{publish: NAME}]`"),
    .init("sends", "handlers", "write a step for each: `do: [{send: NAME}]`"),
    .init("database db datastore storage writes reads", "handlers", "leave it out: \(ownDatabase)"),
    .init("idempotent", "work", "write `work: idempotent`"),
    .init("durable workflow saga", "work", "write `work: durable`"),
    .init("description", "team", "write it as a `#` comment"),
  ]

  private static let channelKeys: [EverydayWords] = [
    .init("visibility_timeout ack_deadline ack_wait ack_timeout lock_duration", "lease"),
    .init("dead_letter dead_letter_queue dead_letter_topic redrive_policy", "dlq"),
    .init("max_receive_count max_delivery_count max_delivery_attempts max_attempts", "max_deliveries"),
    .init(
      "retries max_retries retry", "max_deliveries", "write `max_deliveries: N`, where N includes the first delivery"),
    .init("ordered ordering", "fifo"), .init("ttl message_retention_period", "retention"),
    .init("broker engine", "product"),
    .init("replicas replication_factor", "product", "write `log: {replicas: VALUE}`"),
    .init(
      "consumers subscribers consumer_group", "product", "leave it out: a consumer has `trigger: NAME`"),
    .init("producers publishers", "product", "leave it out: a node has a `send` or `publish` step"),
  ]

  private static let expectationKeys: [EverydayWords] = [
    .init("exactly_once at_most_once no_duplicates", "once"), .init("at_least_once never_lost no_loss", "eventually"),
    .init("atomic all_or_nothing", "all_or_none", "write `all_or_none: [VALUE]`"),
    .init("in_order ordering", "ordered"),
  ]

  // MARK: Values

  private static let values: [EverydayWords] = [
    .init(
      "database db datastore store postgres postgresql mysql mongodb dynamodb cassandra rds s3", "external",
      "delete this node: \(ownDatabase); for a shared one, declare its `rows`"),
    .init(
      "cache redis memcached", "external", "delete this node; a `call` that it saves can have `cache: {hits: 90%}`"),
    .init(
      "worker activity consumer api gateway api_gateway server backend microservice deployment pod container", "service"
    ),
    .init("cron cronjob job scheduler timer", "service", "write `kind: service` with `trigger: cron 1h`"),
    .init("workflow orchestrator saga state_machine", "service", "write `kind: service` with `work: durable`"),
    .init("queue topic broker bus", "service", "move it to `channels`, with `kind: queue` or `kind: topic`"),
    .init("user customer browser frontend mobile app", "client"), .init("third_party saas vendor provider", "external"),
    .init("serverless faas", "function"), .init("llm", "agent"),
    .init("pubsub fanout stream event_bus bus exchange sns", "topic"), .init("task_queue work_queue", "queue"),
  ]
}
