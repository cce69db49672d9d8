import Primitives

/// A design drawn by seed whose consumers have no dead-letter queue, so that a poison message comes back forever.
///
/// Some parts have a limit or a timer that takes effect only after dozens of redeliveries.
public struct RandomConsumers {
  private var generator: SeededGenerator
  private var channels: [String] = []
  private var nodes: [String] = []
  private var effects: [String] = []

  private static let kinds = [
    "kind: queue", "kind: queue, lease: 20s", "kind: topic", "kind: topic, lease: 30s", "product: sqs",
    "product: kafka", "product: rabbitmq", "product: jetstream", "product: sqs_fifo, key: id",
    "kind: topic, partitions: 3", "kind: topic, partitions: 30",
  ]

  public static func text(seed: UInt64) -> String {
    var design = RandomConsumers(generator: SeededGenerator(seed: seed))
    let entry = design.message(depth: 0)
    let goal = design.pick("once", "eventually") + ": [\(design.effects.joined(separator: ", "))]"
    let head = ["horizon: 1h", "expect: {\(goal)}", "nodes:", "  web: {kind: client, do: [\(entry)]}"]
    return (head + design.nodes + ["channels:"] + design.channels + [""]).joined(separator: "\n")
  }

  /// A step that sends to a new channel, which has a consumer unless it is to fill up.
  private mutating func message(depth: Int) -> String {
    let name = "c\(channels.count)"
    let kind = Self.kinds[Int(generator.next(below: UInt64(Self.kinds.count)))]
    let limit = rarely(
      "retention: 40m", "retention: 80m", "max_deliveries: 40", "backoff: 20s", "max_waiting: 30", "dedup: 25m",
      "max_hold: 20m")
    channels.append("  \(name): \(map([kind] + limit))")
    let isTopic = kind.contains("topic") || kind.contains("kafka") || kind.contains("jetstream")
    let reader = rarely("batch: 2, window: 1s", "commit: 5s")
    if depth == 0 || !one(in: 8) { _ = node(["trigger: {\(name): \(map(reader))}"], depth: depth) }
    return "{\(isTopic ? "publish" : "send"): \(name)}"
  }

  private mutating func call(depth: Int) -> String {
    let policy = rarely(
      "retry: 2", "retry: 1, jitter: none", "breaker: 10m", "retry: 1, retry_budget: 10%", "await: false",
      "timeout: none",
      "timeout: 100ms, retry: 20, factor: 1, jitter: none, on_error: ignore")
    return map(["call: \(node([], depth: depth))"] + policy)
  }

  private mutating func node(_ trigger: [String], depth: Int) -> String {
    var steps = [effect()]
    for _ in 0..<2 where depth < 2 && one(in: 2) {
      steps.append(one(in: 2) ? call(depth: depth + 1) : message(depth: depth + 1))
    }
    steps.append(effect())
    let settings = rarely(
      "work: idempotent", "work: transactional", "dedup_window: 20m", "instances: 2", "kind: function",
      "latency: 50s", "latency: 5ms..40ms", "rate: 30/h", "fails: 90%", "latency: 25m", "latency: 30s",
      "kind: function, max_runtime: 1s, latency: 900ms..4s")
    let name = "n\(nodes.count)"
    nodes.append("  \(name): \(map(trigger + settings + ["do: [\(steps.joined(separator: ", "))]"]))")
    return name
  }

  private mutating func effect() -> String {
    effects.append("e\(effects.count)")
    return map(["write: e\(effects.count - 1)"] + (one(in: 2) ? ["key: id"] : []))
  }

  private mutating func one(in chances: UInt64) -> Bool { generator.next(below: chances) == 0 }
  private mutating func pick(_ words: String...) -> String { words[Int(generator.next(below: UInt64(words.count)))] }
  private mutating func rarely(_ words: String...) -> [String] {
    one(in: 3) ? [words[Int(generator.next(below: UInt64(words.count)))]] : []
  }
  private func map(_ entries: [String]) -> String { "{\(entries.joined(separator: ", "))}" }
}
