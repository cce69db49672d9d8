import Primitives

/// A valid design drawn by seed from the settings of real systems: products, engines, readers and instances.
///
/// `RandomGraph` varies the steps. Here the shape is small and nearly fixed, a sender, a channel, a worker and what it
/// calls or feeds, so that one cause of an anomaly seldom hides another.
public struct RandomSystem {
  private var generator: SeededGenerator
  private var channels: [String] = []
  private var nodes: [String] = []

  private static let queues = [
    "kind: queue", "product: sqs", "product: sqs_fifo, key: customer_id", "product: rabbitmq", "product: servicebus",
    "product: celery_redis", "product: sidekiq", "product: bullmq", "product: pgboss",
  ]
  private static let topics = [
    "kind: topic", "kind: topic, fifo: false", "product: kafka", "product: kafka_spring", "product: sns_http",
    "product: pubsub_ordered, key: customer_id", "product: kinesis, start: earliest", "product: jetstream",
    "product: redis_stream, start: earliest",
  ]
  private static let engines = [
    "temporal", "restate", "step_functions", "lambda_durable", "inngest", "dbos", "camunda",
  ]

  public static func text(seed: UInt64) -> String {
    var system = RandomSystem(generator: SeededGenerator(seed: seed))
    system.addParts()
    let lines = ["name: fuzz", "horizon: 10m", "channels:"] + system.channels + ["nodes:"] + system.nodes
    return lines.joined(separator: "\n") + "\n"
  }

  private mutating func addParts() {
    let isTopic = one(in: 2)
    var input = [pick(isTopic ? Self.topics : Self.queues)] + delivery()
    var entry = isTopic ? "publish: jobs" : "send: jobs"
    if !isTopic, one(in: 4) {
      channels.append("  events: topic")
      input.append("from: events")
      entry = "publish: events"
    }
    channels.append("  jobs: \(map(input))")
    nodes.append("  web: {kind: client, do: [{\(entry)}]}")
    let worker = isTopic && one(in: 4) ? streamJob() : one(in: 3) ? workflow() : consumer()
    nodes.append("  worker: \(map(worker))")
  }

  private mutating func delivery() -> [String] {
    var words = sometimes("dedup: none", "dedup: 1m", "dedup: forever") + sometimes("max_deliveries: 2")
    words += sometimes("backoff: 2s", "backoff: [1s, 1m]") + sometimes("lease: 5s, max_hold: 20s", "max_hold: forever")
    guard one(in: 2) else { return words }
    guard one(in: 2) else { return words + ["dlq: true"] + sometimes("counts: failures", "counts: calls") }
    channels.append("  failed: \(pick(["queue", "{kind: queue, retention: 1m}", "{product: sns_sqs}"]))")
    return words + ["dlq: failed"] + sometimes("retention: 1m, dlq_expired: true", "keeps_age: true")
  }

  private mutating func consumer() -> [String] {
    var reader = ["batch: \(pick(["1", "3, window: 1s"]))"] + sometimes("partial: all", "partial: rest")
    reader += sometimes("commit: batch", "commit: 5s")
    var words = sometimes("kind: function", "work: idempotent", "work: transactional") + sometimes("instances: 3")
    words += sometimes("ack: fetch", "managed: true", "latency: 12s")
    return words + ["trigger: {jobs: \(map(reader))}", "do: [\(effect("first")), \(lastStep())]"]
  }

  private mutating func workflow() -> [String] {
    let first = one(in: 4) ? "{effect: first, recorded: false}, {wait: 1s}" : effect("first")
    return ["engine: \(pick(Self.engines))", "trigger: jobs", "do: [\(first), \(lastStep())]"]
      + sometimes("ack: end", "retry: 1, exhausted: pause", "instances: 2")
  }

  private mutating func streamJob() -> [String] {
    let guarantee = pick(["none", "at_least_once", "exactly_once", "exactly_once, transaction_timeout: 1m"])
    return ["kind: stream", "guarantee: \(guarantee)", "trigger: jobs", "do: [{write: total}, \(output())]"]
  }

  private mutating func lastStep() -> String {
    guard one(in: 2) else { return one(in: 2) ? output() : "{compute: rest}" }
    let callee = sometimes("instances: 2", "work: idempotent") + ["do: [\(effect("charge"))]"]
    nodes.append("  bank: \(map(callee))")
    let attempts = sometimes("retry: {refused: 3}", "retry: 4, max_backoff: 1m", "timeout: none")
    return map(["call: bank"] + attempts + sometimes("on_error: {refused: [{write: note}]}"))
  }

  private mutating func output() -> String {
    channels.append("  results: {kind: topic, dlq: true, dedup: \(pick(["none", "session", "forever"]))}")
    let mail = effect("mail")
    nodes.append("  mailer: {trigger: results, work: idempotent, do: [\(mail)]}")
    return "{publish: results}"
  }

  private mutating func effect(_ name: String) -> String {
    "{\(pick(["write", "effect"])): \(name)\(pick(["", ", key: order_id"]))}"
  }

  private mutating func one(in chances: UInt64) -> Bool { generator.next(below: chances) == 0 }
  private mutating func pick(_ words: [String]) -> String { words[Int(generator.next(below: UInt64(words.count)))] }
  private mutating func sometimes(_ words: String...) -> [String] { one(in: 2) ? [pick(words)] : [] }
  private func map(_ entries: [String]) -> String { "{\(entries.joined(separator: ", "))}" }
}
