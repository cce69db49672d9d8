import Primitives

/// A design drawn by seed that is mostly right: keys, retries and dead-letter queues are there, but for a rare slip.
///
/// `RandomGraph` and `RandomSystem` seldom pass a check. These often do, and differ in their timeouts, windows,
/// products, engines, instances and batches.
public struct RandomWorkflow {
  var generator: SeededGenerator
  var channels: [String] = []
  var nodes: [String] = []
  var effects: [String] = []
  var expectations: [String] = []
  var stages = 0
  /// The nodes and channels that `ordered` and `tolerate` can name.
  var places: [String] = []
  /// Entries of `compensated_by`.
  var compensations: [String] = []
  /// Whether channels and journals use the log named `store`.
  var hasLog = false

  static let queues = [
    "kind: queue", "kind: queue, lease: 5s", "product: sqs", "product: sqs_fifo, key: customer_id",
    "product: rabbitmq", "product: servicebus", "product: pgboss", "product: bullmq",
  ]
  static let topics = [
    "kind: topic", "kind: topic, lease: 10s, max_hold: 1m", "product: sns_http", "product: jetstream",
    "product: pubsub_ordered, key: customer_id", "product: kinesis, start: earliest",
  ]
  static let engines = [
    "work: durable", "work: durable", "engine: temporal", "engine: restate", "engine: step_functions",
    "engine: inngest", "engine: dbos", "engine: durable_functions",
  ]

  public static func text(seed: UInt64) -> String {
    var design = RandomWorkflow(generator: SeededGenerator(seed: seed))
    let entry = design.link(depth: 0)
    let lines = ["nodes:", "  web: {kind: client, do: [\(entry)]}"] + design.nodes
    let goal = design.goal()
    return (lines + (design.channels.isEmpty ? [] : ["channels:"] + design.channels) + goal).joined(separator: "\n")
  }

  private mutating func goal() -> [String] {
    if expectations.isEmpty {
      expectations.append("once: [\(effects.joined(separator: ", "))]")
      expectations += rarely("eventually: [\(effects[0])]", "all_or_none: [[\(effects.joined(separator: ", "))]]")
        .filter { effects.count > 1 || $0.hasPrefix("eventually") }
    }
    return rarely("workflow: {must_complete: true}") + ["expect: \(map(expectations))", ""]
  }

  // MARK: Links

  /// A step that leads to a new node.
  private mutating func link(depth: Int) -> String {
    stages += 1
    let name = "n\(stages)"
    return one(in: 2) ? call(to: name, depth: depth) : message(to: name, depth: depth)
  }

  private mutating func call(to name: String, depth: Int) -> String {
    let words = one(in: 2) ? workflow(depth: depth) : service() + ["do: [\(atomicStep())]"]
    nodes.append("  \(name): \(map(words))")
    return map(["call: \(name)"] + attempts() + rarely("reliable: true", "reliable: true, await: false"))
  }

  private mutating func attempts() -> [String] {
    let retry = pick(["1", "2", "3", "5", "8", "forever", "{refused: 4, timeout: 2, failed: 2}"])
    return key() + ["retry: \(retry)"] + sometimes("timeout: 200ms", "timeout: 3s", "timeout: 30s")
      + rarely("backoff: 2s", "backoff: 10ms", "jitter: full") + (retry == "forever" ? ["max_backoff: 1m"] : [])
  }

  private mutating func message(to name: String, depth: Int) -> String {
    let isTopic = one(in: 3)
    var channel = [pick(isTopic ? Self.topics : Self.queues), "dlq: true"] + rarely("max_deliveries: 2", "backoff: 3s")
    channel += rarely("dedup: forever", "dedup: 1m") + slip("retention: 1h", "retention: 1h, dlq_expired: true")
    channels.append("  to-\(name): \(map(channel))")
    let reader = rarely("batch: 3, window: 1s", "batch: 2, partial: all", "commit: 5s")
    let words =
      one(in: 3)
      ? workflow(depth: depth) + ["trigger: to-\(name)"]
      : service() + ["trigger: {to-\(name): \(map(reader))}", "do: [\(steps(depth: depth).joined(separator: ", "))]"]
    nodes.append("  \(name): \(map(words))")
    return "{\(isTopic ? "publish" : "send"): to-\(name)}"
  }

  // MARK: Nodes

  private mutating func service() -> [String] {
    sometimes("work: idempotent", "kind: function", "kind: function, max_runtime: 20s") + rarely("instances: 2")
      + rarely("latency: 150ms", "latency: 5ms..40ms", "concurrency: 4")
      + slip("dedup_window: 5s", "dedup_window: 10m", "dedup_window: 24h")
  }

  private mutating func workflow(depth: Int) -> [String] {
    let steps = expectations.isEmpty && one(in: 4) ? saga() : one(in: 6) ? approval() : steps(depth: depth)
    return [pick(Self.engines), "do: [\(steps.joined(separator: ", "))]"] + rarely("instances: 2")
      + slip("dedup_window: 10m", "dedup_window: running")
  }

  // MARK: Steps

  private mutating func steps(depth: Int) -> [String] {
    var steps = [atomicStep()] + rarely("{compute: work, takes: 2s}", "{wait: 3s}")
    if depth < 2, one(in: 2) { steps.insert(link(depth: depth + 1), at: one(in: 2) ? 0 : steps.count) }
    return steps + (one(in: 3) ? [atomicStep()] : [])
  }

  private mutating func saga() -> [String] {
    expectations = ["all_or_none: [[room, seat]]", "compensated_by: {room: room_freed, seat: seat_freed}"]
    return ["room", "seat"].map { name in
      let cancel = map(["effect: \(name)_freed", "key: id"] + (one(in: 8) ? [] : ["cancels: \(name)"]))
      let handlers = "handlers: {book: [{effect: \(name), key: id}], cancel: [\(cancel)]}"
      nodes.append("  \(name)s: \(map(service() + [handlers]))")
      return map(["call: \(name)s.book", "undo: {call: \(name)s.cancel, key: id, retry: forever}"] + attempts())
    }
  }

  private mutating func approval() -> [String] {
    stages += 1
    let name = "n\(stages)"
    channels.append("  to-\(name): {kind: queue, dlq: true}")
    nodes.append("  \(name): {trigger: to-\(name), do: [{signal: \(name)-done, key: id}]}")
    let timeout = pick(["20s", "2m", "1h"])
    return ["{send: to-\(name)}", "{wait: \(name)-done, timeout: \(timeout), else: [{fail: late}]}", atomicStep()]
  }

  private mutating func atomicStep() -> String {
    effects.append("e\(effects.count + 1)")
    return map(["\(pick(["write", "effect"])): e\(effects.count)"] + key())
  }

  private mutating func key() -> [String] { one(in: 20) ? [] : ["key: id"] }

  mutating func one(in chances: UInt64) -> Bool { generator.next(below: chances) == 0 }
  mutating func pick(_ words: [String]) -> String { words[Int(generator.next(below: UInt64(words.count)))] }
  mutating func sometimes(_ words: String...) -> [String] { one(in: 2) ? [pick(words)] : [] }
  mutating func rarely(_ words: String...) -> [String] { one(in: 4) ? [pick(words)] : [] }
  mutating func slip(_ words: String...) -> [String] { one(in: 10) ? [pick(words)] : [] }
  func map(_ entries: [String]) -> String { "{\(entries.joined(separator: ", "))}" }
}
