import Checking
import DesignRules
import Documents
import GraphFile
import LabEngine
import ProgressGraph
import Results
import Testing

@testable import Remedies

/// Method: edits are described for each product and reader, and the words are compared with that system's own. The
/// designs are in `Fixtures/practice`. The expected names are model-labelled, from documentation and source code.
@Suite struct PracticeTests {
  /// What remedies set on a channel or its reader, and on a consumer.
  private static let channelKeys = """
    dlq true, redrive ops, counts all, max_deliveries 10, backoff [10m], max_backoff 10m, lease 2m, max_hold 2m, \
    retention 2d, fifo true, dedup 5m, start earliest, resume stored, partial record, commit record, batch 2, \
    on_error retry, isolation read_committed, on_shutdown requeue, log {}, sync always, schema v1, compat backward, \
    every 1s
    """
  private static let nodeKeys = """
    ack after, skip_poison park, max_runtime 1m, concurrency 2, instances 2, dedup_window forever, retry 3, \
    timeout 1m, exhausted pause, guarantee exactly_once, transaction_timeout 1h, checkpoint 1s, state rewound
    """
  /// These stand for code or for people, and have the words of their kind of remedy.
  private static let kinds: [String: RemedyKind] = [
    "redrive": .owner, "on_error": .retryInPlace, "ack": .acknowledgement, "timeout": .timeouts, "exhausted": .pause,
  ]
  private static let readers = ["kind: service", "engine: lambda", "engine: spark", "engine: temporal"]

  private static func pairs(_ text: String) -> [(key: String, value: String)] {
    text.split(separator: ", ").map { $0.split(separator: " ") }.map { (String($0[0]), String($0[1])) }
  }

  private func design(_ product: String, reader: String) throws -> Draft {
    let system = try #require(SystemName.products.first { $0.name == product })
    let start = system.kind == "topic" ? ", start: earliest" : ""
    let commit = system.required.contains("commit") && !reader.contains("spark")
    let text = """
      channels: {jobs: {product: \(product)\(start)}}
      nodes:
        web: {kind: client, do: [{\(system.kind == "topic" ? "publish" : "send"): jobs}]}
        worker: {\(reader), trigger: \(commit ? "{jobs: {commit: batch}}" : "jobs"), do: [{effect: mail}]}
      """
    return try #require(Draft(load(text)), "\(load(text).diagnostics.map(\.message))")
  }

  private func words(_ key: String, _ value: String, on part: Change.Part, in draft: Draft) -> [String] {
    // That kind has no words for code, so a key without any is left with its `purpose`.
    let kind = Self.kinds[key] ?? .contract
    return Change(kind, "jobs", [.set(part, key, .word(value))]).inPractice(in: draft.graph)
  }

  @Test(arguments: SystemName.products.map(\.name))
  func `every key that a remedy edits has words of its own, also beside others`(product: String) throws {
    let isTopic = SystemName.products.first { $0.name == product }?.kind == "topic"
    for reader in Self.readers where isTopic || !reader.contains("spark") {
      let draft = try design(product, reader: reader)
      let edits =
        Self.pairs(Self.channelKeys).map { (Change.Part.channel("jobs"), $0.key, $0.value) }
        + Self.pairs(Self.nodeKeys).map { (Change.Part.node("worker"), $0.key, $0.value) }
      let settings = edits.filter { Self.kinds[$0.1] == nil }
      let together = Change(.deadLetters, "jobs", settings.map { .set($0, $1, .word($2)) }).inPractice(in: draft.graph)
      for (part, key, value) in edits {
        let own = words(key, value, on: part, in: draft)
        let vague = (Self.kinds[key] ?? .contract).purpose
        #expect(own.count == 1 && (key == "ack" || !own[0].hasSuffix(vague)), "\(key) for \(reader): \(own)")
        #expect(Self.kinds[key] != nil || own.allSatisfy(together.contains), "\(key) for \(reader)")
      }
    }
  }

  @Test(arguments: SystemName.products.map(\.name))
  func `those keys are all that the remedies of the rules set on a channel`(product: String) throws {
    let draft = try design(product, reader: "kind: service")
    let proposer = Proposer(draft, about: ["jobs"])
    let known = Self.pairs(Self.channelKeys).map(\.key)
    for change in RuleBook.guides.flatMap(\.remedies).flatMap(proposer.proposals).joined() {
      #expect(!change.inPractice(in: draft.graph).isEmpty, "\([change].title)")
      for case .set(let part, let key, _) in change.operations where part.names.channel != nil {
        #expect(known.contains(key), "\([change].title)")
      }
    }
  }

  @Test(arguments: [
    ("kafka", "kind: service", "start", "earliest", "on `kafka`: `auto.offset.reset`"),
    ("kafka", "engine: flink, checkpoint: 1s", "start", "earliest", "on `flink`: the `OffsetsInitializer`"),
    ("kafka", "engine: spark", "isolation", "read_committed", "on `spark`: `kafka.isolation.level`"),
    ("kafka", "engine: spark", "retention", "9d", "on `kafka`: the topic's `retention.ms`"),
    ("kafka", "engine: spark", "max_hold", "9m", "a setting, or else code to write"),
    ("kinesis", "engine: spark", "start", "earliest", "a setting, or else code to write"),
    ("kafka", "engine: lambda", "max_hold", "9m", "a setting, or else code to write"),
    ("kafka", "engine: lambda", "max_deliveries", "5", "`MaximumRetryAttempts: 4`, in provisioned mode"),
    ("kinesis", "kind: service", "batch", "10", "`maxRecords`, if the consumer polls"),
    ("eventhubs", "kind: function", "batch", "10", "`maxEventBatchSize`"),
    ("jetstream", "kind: service", "backoff", "[1m]", "`NakWithDelay`"),
    ("pulsar", "kind: service", "backoff", "[1m]", "`negativeAckRedeliveryDelay`"),
    ("rabbitmq", "kind: service", "backoff", "[1m]", "`delayed-retry-min`"),
  ])
  func `a setting is named for the consumer`(
    product: String, reader: String, key: String, value: String, name: String
  ) throws {
    let found = words(key, value, on: .channel("jobs"), in: try design(product, reader: reader))
    #expect(found.map { $0.contains(name) } == [true], "\(found)")
  }

  @Test func `each reader of a channel gets its own name`() throws {
    let text = """
      channels: {jobs: {product: kafka}}
      nodes:
        worker: {trigger: jobs, do: [{effect: mail}]}
        job: {engine: spark, trigger: jobs, do: [{write: total}]}
      """
    let found = words("start", "earliest", on: .channel("jobs"), in: try #require(Draft(load(text))))
    #expect(found == ["on `kafka`: `auto.offset.reset`", "on `spark`: `startingOffsets`"])
  }

  @Test(arguments: [
    ("celery_redis-outage", "backoff", "`default_retry_delay`", "a dead-letter queue"),
    ("durable-functions-window", "dedup_window", "dedupe statuses", "instance id"),
    ("kafka_spring-outage", "backoff", "`ContainerPausingBackOffHandler`", "a setting, or"),
    ("key-of-a-write-outside-once", "pin, key: order_id", "idempotency key", "unique index"),
    ("lambda-kafka-batch", "batch", "`BatchSize: 2`", "max.poll"),
    ("lambda-kafka-start", "start", "`StartingPosition: TRIM_HORIZON`", "auto.offset.reset"),
    ("lambda-kinesis-batch", "batch", "`BatchSize: 10`", "maxRecords"),
    ("pubsub-outage", "backoff", "`minimum_backoff`", "a setting, or"),
    ("redis-sync", "sync", "`appendonly yes` and `appendfsync always`", "a setting, or"),
    ("restate-window", "dedup_window", "`idempotencyRetention`", "of each start"),
    ("river-slow", "max_hold", "`JobTimeout`", "extend its lease"),
    ("share-lease", "lease", "`group.share.max.record.lock.duration.ms`", "a setting, or"),
    ("spark-start", "start", "`startingOffsets`", "auto.offset.reset"),
  ])
  func `a remedy names what does the work`(file: String, edit: String, right: String, wrong: String) throws {
    let text = try fixture("practice/\(file).yaml")
    // Redis loses its jobs only on its own log.
    let plan = FixSearch.plan(for: load(text), FixRequest(), pace: { _ in .goOn })
    let fixes = plan.fixes + [plan.partial?.fix].compactMap(\.self)
    let fix = try #require(
      fixes.first { fix in
        fix.text.split(separator: "\n").contains { $0.contains(edit) && !text.split(separator: "\n").contains($0) }
      }, "\(fixes.map(\.text))")
    let graph = try #require(fix.design.graph)
    let words = fix.changes.flatMap { $0.inPractice(in: graph) }.joined(separator: "\n")
    #expect(words.contains(right) && !words.contains(wrong), "\(words)")
  }

  @Test(arguments: [
    ("celery-retries-are-three-minutes-apart", "backoff: [1h], lease: 2h"),
    ("solid-queue-does-not-retry-a-killed-job", "counts: failures"),
  ])
  func `the product's own retry decides, unless the file states another`(file: String, other: String) throws {
    let text = try fixture("practice/\(file).yaml")
    #expect(check(load(text)).verdict(failOn: .error) == .fail)
    let stated = text.replacing("max_deliveries: 5", with: "max_deliveries: 5, \(other)")
    #expect(check(load(stated)).verdict(failOn: .error) == .pass)
  }

  @Test(arguments: [("", true), (", dedup_window: 24h", false)])
  func `Restate remembers an offset for longer than a key`(window: String, passes: Bool) throws {
    let text = try fixture("practice/restate-kafka.yaml").replacing("ack: after", with: "ack: after" + window)
    #expect((check(load(text)).verdict(failOn: .error) == .pass) == passes)
  }

  @Test func `no limit of deliveries saves the job of a killed Solid Queue worker`() throws {
    let fixes = plan(load(try fixture("practice/solid-queue.yaml"))).fixes
    #expect(!fixes.contains { $0.changes.contains { $0.kind == .deliveries } })
  }

  @Test(arguments: [
    ("dbos", "kafka_librdkafka", false), ("restate", "kafka", false), ("dbos", "kafka_spring", true),
    ("temporal", "kafka", true),
  ])
  func `a start has a random id unless the engine takes its offset`(engine: String, product: String, isOpen: Bool)
    throws
  {
    let text = try fixture("practice/dbos-kafka.yaml").replacing("dbos", with: engine)
      .replacing("kafka_librdkafka", with: product)
    #expect(load(text).openDefaultNames.contains(DefaultName(node: "flow", key: "dedup_window")) == isOpen)
  }

  @Test(arguments: ["dbos", "restate"])
  func `a record that is stored twice starts two runs`(engine: String) throws {
    let text = try fixture("practice/\(engine)-kafka.yaml").replacing("dedup: session", with: "dedup: none")
    #expect(check(load(text)).search?.violations.contains { $0.code == .dup } == true)
  }

  @Test(arguments: ["pubsub_ordered", "pubsub"])
  func `a publisher that buffers loses a message by its death`(product: String) throws {
    let loaded = load(try fixture("practice/pubsub-ordered.yaml").replacing("pubsub_ordered", with: product))
    var report = check(loaded)
    report.tryDefaults(of: loaded, CheckOptions(run: idealLogs, rules: RuleOptions()))
    let faults = try #require(report.harmfulDefaults?.first?.run).faults.texts
    #expect(faults.contains { $0.contains("crash: shop") }, "\(faults)")
  }
}
