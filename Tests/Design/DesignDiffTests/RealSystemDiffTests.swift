import DesignDiff
import LabTesting
import Testing

/// Method: one setting goes from a first value to a second, which is a risk, and back, which is none.
@Suite struct RealSystemDiffTests {
  private static let queue = WorkerDesign(jobs: "kind: queue, dlq: true, %")
  private static let reader = WorkerDesign(reader: "batch: 5, %")
  private static let durable = WorkerDesign(worker: "work: durable, %")
  private static let call = WorkerDesign(steps: "{call: bank, %}")
  private static let topic = WorkerDesign(topic: "key: user, %")
  private static let job = WorkerDesign(topic: "dlq: true", worker: "kind: stream, %")

  private static let risks: [(WorkerDesign, String, String, String, String)] = [
    (queue, "lease", "1m", "forever", "forever"),
    (queue, "max_hold", "forever", "1m", "less processing time"),
    (queue, "backoff", "[1s, 1m]", "[1s, 2s]", "sooner"),
    (queue, "backoff: 1s, factor", "3", "2", "sooner"),
    (queue, "backoff: 1s, max_backoff", "1h", "1m", "sooner"),
    (queue, "dedup", "5m", "none", "deduplicates fewer"),
    (queue, "dlq_expired", "true", "false", "deletes expired"),
    (queue, "keeps_age", "false", "true", "keeps the age"),
    (queue, "on_crash", "requeue", "fail", "as a failed delivery"),
    (queue, "on_timeout", "continue", "stop", "stops a consumer"),
    (queue, "delays", "broker", "consumer", "hold delayed"),
    (reader, "pull", "true", "false", "while busy"),
    (topic, "start", "earliest", "latest", "at the end"),
    (topic, "fifo", "key", "false", "no order"),
    (WorkerDesign(reader: "%"), "batch", "2", "9", "batches of 9"),
    (reader, "window", "1s", "5s", "longer batch window"),
    (reader, "partial", "rest", "all", "returns more"),
    (reader, "on_error", "skip", "skip_rest", "the rest of its batch"),
    (durable, "on_restart", "resume", "abandon", "abandons"),
    (reader, "commit", "batch", "5s", "commits"),
    (reader, "max_deliveries", "9", "2", "less often"),
    (reader, "dlq", "true", "false", "no longer dead-letters"),
    (reader, "backoff", "9s", "1s", "sooner"),
    (reader, "concurrency", "4", "2", "lower concurrency"),
    (WorkerDesign(worker: "%"), "ack", "after", "fetch", "fetches"),
    (durable, "managed", "false", "true", "is managed"),
    (durable, "dedup_window", "running", "none", "starts for less time"),
    (durable, "retry", "5", "2", "less often"),
    (WorkerDesign(worker: "work: durable", steps: "{effect: x, %}"), "recorded", "true", "false", "no longer journals"),
    (call, "retry", "{refused: 2, failed: 1}", "{refused: 2}", "less often"),
    (call, "retry: 3, factor", "2", "1", "slower"),
    (call, "retry: 3, max_backoff", "none", "1s", "lower"),
    (call, "timeout", "1s", "none", "no timeout"),
    (durable, "takeover", "1s", "never", "later"),
    (durable, "late", "joins", "ignored", "late: ignored"),
    (durable, "attempts: server, timeout", "1m", "2s", "less time"),
    (WorkerDesign(steps: "{signal: go}, {wait: go, %}"), "early", "kept", "dropped", "drops a signal"),
    (job, "state", "rewound", "kept", "keeps its state"),
    (job, "guarantee", "exactly_once", "at_least_once", "guarantees"),
    (job, "transaction_timeout", "none", "15m", "less time to commit"),
  ]

  @Test(arguments: risks) func aRiskHasADirection(
    design: WorkerDesign, key: String, from: String, to: String, words: String
  ) throws {
    let (old, new) = design.versions("\(key): \(from)", "\(key): \(to)")
    #expect(try ShopVersions.changes(old, new).contains { $0.weight == .risky && $0.change.contains(words) })
    // An end where there was none has a risk of its own.
    let back = try ShopVersions.changes(new, old)
    #expect(back.contains { $0.weight == (["forever", "no timeout"].contains(words) ? .risky : .safe) })
  }

  private static let exchanges: [(WorkerDesign, String, String, DesignChange.Weight, String)] = [
    (queue, "late_ack: ignored", "late_ack: accepted", .risky, "late acknowledgements"),
    (queue, "remembers: nothing", "remembers: deliveries", .risky, "its deliveries"),
    (queue, "product: sqs", "product: servicebus", .breaking, "runs on"),
    (durable, "engine: dbos", "engine: temporal", .breaking, "runs on"),
    (
      WorkerDesign(jobs: "kind: queue, from: %", channel: "a: topic\n  b: topic"), "a", "b", .breaking,
      "no longer subscribes"
    ),
    (
      WorkerDesign(jobs: "kind: queue, dlq: %", channel: "a: queue\n  b: queue"), "a", "b", .risky,
      "dead-letters records"
    ),
    (queue, "counts: all", "counts: calls", .risky, "counts"),
    (queue, "dedup: 5m", "dedup: session", .risky, "deduplicates fewer"),
    (durable, "attempts: worker", "attempts: server", .risky, "its attempts"),
    (durable, "ack: after", "ack: end", .risky, "when its run"),
    (durable, "retry: 1", "retry: 1, exhausted: pause", .risky, "last attempt"),
    (call, "on_error: {timeout: []}", "on_error: {refused: []}", .risky, "differently"),
  ]

  @Test(arguments: exchanges) func anExchangeWeighsTheSameBothWays(
    design: WorkerDesign, one: String, other: String, weight: DesignChange.Weight, words: String
  ) throws {
    for (old, new) in [design.versions(one, other), design.versions(other, one)] {
      #expect(try ShopVersions.changes(old, new).contains { $0.weight == weight && $0.change.contains(words) })
    }
  }
}
