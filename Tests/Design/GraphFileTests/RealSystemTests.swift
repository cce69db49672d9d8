import GraphFile
import Primitives
import ProgressGraph
import Testing

/// Method: a file that names only the system is read, and the values in effect are compared with a row that was written
/// from the system's documented defaults, apart from the program's own table.
@Suite struct RealSystemTests {
  /// Kind, log, lease, hold, deliveries, the first three waits, order, dedup, retention, start, counts, flags.
  static let products = """
    sqs queue ideal 30s 30s block - none none 4d earliest all keeps-age
    sqs_fifo queue ideal 30s 30s block - fifo 5m 4d earliest all
    lambda_async queue ideal 16m 16m 3,drop 1m,2m,2m none none 6h earliest all
    sns_sqs topic ideal 30s 30s block - none none 4d earliest all keeps-age loses-unread
    sns_http topic ideal 15s 15s 4,drop 20s,20s,20s none none 1h earliest calls loses-unread
    eventbridge topic ideal 5s 5s 186,drop 1s,2s,4s none none 1d earliest calls loses-unread
    kinesis topic ideal 45s forever block - partition none 1d earliest all
    dynamodb_streams topic ideal 45s forever block - partition forever 1d earliest all
    rabbitmq queue raft,3 3m 30m 21,drop 0,0,0 none none forever earliest crashes
    rabbitmq_classic queue raft,1,30s 3m forever block 0,0,0 none none forever earliest all
    rabbitmq_stream topic raft,3,30s 3m forever 1,drop 0,0,0 partition none forever latest failures
    kafka topic kafka,1,30s 45s 5m block - partition session 7d latest all
    kafka_librdkafka topic kafka,1,30s 45s 5m block - partition none 7d latest all
    kafka_spring topic kafka,1,30s 45s 5m 10,drop 0,0,0 partition session 7d latest failures
    kafka_share topic kafka,1,30s 30s 30s 5,drop 0,0,0 none session 7d latest all
    pulsar topic bookkeeper,2,2,2 30s forever block 1m,1m,1m partition none forever latest failures loses-unread
    pulsar_shared topic bookkeeper,2,2,2 30s forever block 1m,1m,1m none none forever latest failures loses-unread
    pulsar_key_shared topic bookkeeper,2,2,2 30s forever block 1m,1m,1m key none forever latest failures loses-unread
    pubsub topic ideal 10s 1h block 0,0,0 none none 7d earliest all loses-unread
    pubsub_ordered topic ideal 10s 1h block 0,0,0 key none 7d earliest all loses-unread
    servicebus queue ideal 1m 5m 10,park 0,0,0 none none forever earliest all
    servicebus_sessions queue ideal 1m 5m 10,park 0,0,0 fifo none forever earliest all
    eventhubs topic ideal 3m forever 1,drop - partition none 1h latest failures
    redis_stream topic raft,1,1h,memory forever forever block - none none forever earliest all
    jetstream topic raft,1,2m 30s 30s block 0,0,0 none none forever earliest all
    celery_redis queue raft,1,1h,memory 1h 1h 1,drop 3m,3m,3m none none forever earliest failures
    celery_rabbitmq queue raft,1,30s 3m 30m 1,drop 3m,3m,3m none none forever earliest failures
    celery_sqs queue ideal 30m 30m 1,drop 3m,3m,3m none none 4d earliest failures
    sidekiq queue raft,1,1h,memory 30s forever 26,park 15s,16s,31s none none forever earliest all
    bullmq queue raft,1,1h,memory 30s forever 1,park 0,0,0 none none forever earliest failures
    river queue raft,1 1h 1h 25,park 1s,16s,81s none none forever earliest all
    pgboss queue raft,1 15m 15m 3,park 0,0,0 none none 14d earliest all
    solid_queue queue raft,1 5m forever 1,park 0,0,0 none none forever earliest all
    laravel queue raft,1 90s 90s 1,park 0,0,0 none none forever earliest all
    hangfire queue raft,1 30m 30m 11,park 15s,16s,31s none none forever earliest failures
    stripe_webhooks topic ideal 20s 20s 15,drop 1m,2m,4m none none 3d earliest calls loses-unread
    """.split(separator: "\n").map(String.init)

  @Test func `every product has a row`() {
    let rows = Self.products.map(name)
    #expect(rows.sorted() == SystemName.products.map(\.name).sorted())
  }

  @Test(arguments: products)
  func `a product has its documented defaults`(row: String) throws {
    let (_, channel, node, reader) = try design(name(row), kind: name(row) == "eventbridge" ? "service" : "function")
      .read()
    let log = try #require(channel.log)
    let waits = reader.backoff.map { backoff in (0..<3).map { text(backoff.wait(afterRetries: $0)) } }
    let dedup = if case .window(let length) = channel.sendMemory { text(length) } else { "\(channel.sendMemory)" }
    let order = channel.kind == .topic ? "\(channel.order)" : channel.isFifo ? "fifo" : "none"
    let settings = log.settings.map { log.duration($0.key).map { text($0) } ?? $0.value.text }
    let storage = ([log.protocol.rawValue] + settings).joined(separator: ",")
    let found: [String?] = [
      channel.product, channel.kind.rawValue, storage, text(channel.lease), text(channel.hold), limit(reader, node),
      waits?.joined(separator: ",") ?? "-", order, dedup, text(channel.retention), reader.start.rawValue,
      channel.counts.rawValue, channel.keepsAge ? "keeps-age" : nil, channel.keepsUnread ? nil : "loses-unread",
    ]
    #expect(found.compactMap { $0 }.joined(separator: " ") == row)
  }

  @Test(arguments: products, ["function", "service"])
  func `a product's readers have theirs`(row: String, kind: String) throws {
    let expected: (Int, Reader.Partial, Reader.Commit, Acknowledgement) =
      switch (name(row), kind) {
      case ("sqs", "function"), ("sqs_fifo", "function"), ("sns_sqs", "function"): (10, .all, .record, .after)
      case ("eventhubs", "function"): (100, .all, .record, .after)
      case ("kinesis", "function"), ("dynamodb_streams", "function"), ("kafka", "function"): (100, .all, .batch, .after)
      case ("kinesis", _), ("dynamodb_streams", _), ("kafka_spring", _): (1, .record, .batch, .after)
      case ("kafka", _): (1, .record, .every(.seconds(5)), .after)
      case ("kafka_librdkafka", _): (1, .record, .every(.seconds(5)), .poll)
      case ("pubsub_ordered", _): (1, .rest, .record, .after)
      case ("celery_redis", _), ("celery_rabbitmq", _), ("celery_sqs", _): (1, .record, .record, .before)
      case ("kafka_share", _): (500, .record, .batch, .after)
      case ("pulsar", _), ("pulsar_shared", _), ("pulsar_key_shared", _):
        (1, .record, .every(.milliseconds(100)), .after)
      case ("sidekiq", _): (1, .record, .record, .fetch)
      default: (1, .record, .record, .after)
      }
    let (_, _, node, reader) = try design(name(row), kind: kind).read()
    let found = (reader.batch, reader.partial, reader.commit, node.acknowledgement)
    #expect(found == expected)
  }

  /// Partitions, prefetch, `on_crash`, `remembers`, flags.
  @Test(arguments: [
    "rabbitmq 1 2000 requeue counts", "rabbitmq_classic 1 100000 requeue nothing",
    "rabbitmq_stream 1 0 requeue nothing",
    "kafka 1 500 lease nothing", "kafka_librdkafka 1 100000 lease nothing", "kafka_spring 1 0 lease nothing",
    "kafka_share 1 0 lease nothing pulls", "pulsar 1 1000 requeue nothing", "pulsar_shared 3 1000 requeue nothing",
    "pulsar_key_shared 3 1000 requeue nothing", "redis_stream 3 0 lease deliveries pulls late-acks",
    "jetstream 3 0 lease deliveries pulls late-acks", "celery_redis 1 3 lease deliveries late-acks holds-delays",
    "celery_rabbitmq 1 3 requeue nothing holds-delays stops", "celery_sqs 1 3 lease nothing late-acks holds-delays",
    "sidekiq 1 0 lease deliveries", "bullmq 1 0 lease deliveries", "river 1 0 lease deliveries",
    "pgboss 1 0 lease deliveries", "solid_queue 1 0 lease deliveries",
    "laravel 1 0 lease deliveries pulls late-acks", "hangfire 1 0 lease deliveries pulls late-acks",
    "stripe_webhooks 3 0 lease deliveries", "pubsub 3 1000 lease nothing", "pubsub_ordered 3 1000 lease nothing",
  ])
  func `a product treats its consumers as documented`(row: String) throws {
    let (_, channel, _, reader) = try design(name(row)).read()
    let found: [String?] = [
      channel.product, "\(channel.partitions) \(reader.prefetch)", channel.onCrash.rawValue, channel.remembers.rawValue,
      reader.pulls ? "pulls" : nil, channel.acceptsLateAcks ? "late-acks" : nil,
      channel.delays == .consumer ? "holds-delays" : nil, channel.onTimeout == .stop ? "stops" : nil,
    ]
    #expect(found.compactMap { $0 }.joined(separator: " ") == row)
  }

  @Test(arguments: ["rabbitmq", "rabbitmq_classic"], ["dlq: true", "dlq: false", "dlq: true, dlq_expired: false"])
  func `a dead-letter exchange takes expired messages`(product: String, keys: String) throws {
    #expect(try OneReader(channel: "product: \(product), \(keys)").read().channel.parksExpired == (keys == "dlq: true"))
  }

  @Test(arguments: [("kind: service", "60s"), ("max_runtime: 10m", "600s")])
  func `a Laravel worker is stopped after its timeout`(keys: String, expected: String) throws {
    let limit = try #require(OneReader(channel: "product: laravel", node: keys).read().node.maxRuntime)
    #expect("\(limit.microseconds / 1_000_000)s" == expected)
  }

  @Test func `a function fills a batch of Kafka records for half a second`() throws {
    #expect(try text(design("kafka", kind: "function").read().reader.window) == "500ms")
  }

  @Test(arguments: [
    (OneReader(channel: "kind: topic, delays: consumer"), "delays"),
    (OneReader(channel: "kind: topic", node: "kind: stream", reader: "pull: true"), "`pull` is not for stream jobs"),
    (OneReader(channel: "kind: topic", node: "kind: stream, ack: poll"), "`ack: poll` is not for stream jobs"),
  ])
  func `a key of deliveries is refused where it means nothing`(design: OneReader, words: String) {
    #expect(design.decoded.graph == nil && messages(design.decoded).contains(words))
  }

  @Test(arguments: [
    ("sqs", "dlq: true", "10,park"), ("sqs_fifo", "dlq: failed", "10,park"), ("sns_sqs", "dlq: true", "10,park"),
    ("pubsub", "dlq: news", "5,park"), ("pubsub_ordered", "dlq: true", "5,park"), ("rabbitmq", "dlq: true", "21,park"),
    ("jetstream", "max_deliveries: 7", "7,park"), ("jetstream", "max_deliveries: 7, dlq: false", "7,drop"),
    ("servicebus", "dlq: false", "10,drop"), ("servicebus", "max_deliveries: none", "block"),
  ])
  func `limits follow the keys of the channel or the reader`(product: String, keys: String, expected: String) throws {
    let channel = "product: \(product)"
    for design in [OneReader(channel: "\(channel), \(keys)"), OneReader(channel: channel, reader: keys)] {
      let (_, _, node, reader) = try design.read()
      #expect(limit(reader, node) == expected)
    }
  }

  @Test(arguments: [
    ("sidekiq", 24, "331791s"), ("river", 23, "331776s"), ("eventbridge", 184, "8m"),
    ("hangfire", 9, "6576s"), ("stripe_webhooks", 13, "12h"),
  ])
  func `the last wait`(product: String, retries: Int, expected: String) throws {
    #expect(try text(design(product).read().channel.backoff?.wait(afterRetries: retries)) == expected)
  }

  @Test func `a hold that is not renewed follows the lease`() throws {
    for product in "sqs sqs_fifo sns_sqs kafka_share jetstream celery_redis celery_sqs pgboss".split(separator: " ") {
      #expect(try text(OneReader(channel: "product: \(product), lease: 7s").read().channel.hold) == "7s")
    }
    #expect(try text(OneReader(channel: "product: redis_stream, start: latest, lease: 7s").read().channel.hold) == "7s")
    #expect(try text(OneReader(channel: "product: lambda_async", node: "max_runtime: 3s").read().channel.hold) == "63s")
  }

  @Test(arguments: [
    (OneReader(channel: "product: kinesis"), "start"), (OneReader(channel: "product: dynamodb_streams"), "start"),
    (OneReader(channel: "product: redis_stream"), "start"), (OneReader(channel: "product: eventhubs"), "commit"),
    (OneReader(channel: "kind: topic", node: "engine: flink"), "checkpoint"),
  ])
  func `a value without a default must be set`(design: OneReader, key: String) {
    #expect(design.decoded.graph == nil && messages(design.decoded).contains("`\(key)` must be set"))
  }

  private func design(_ product: String, kind: String = "service") -> OneReader {
    let start = ["kinesis", "dynamodb_streams", "redis_stream"].contains(product) ? "start: earliest" : ""
    return OneReader(
      channel: "product: \(product)", node: "kind: \(kind)", reader: product == "eventhubs" ? "commit: record" : start)
  }

  private func name(_ row: String) -> String { String(row.prefix { $0 != " " }) }

  private func limit(_ reader: Reader, _ node: Node) -> String {
    reader.limit(at: node).map { "\($0.deliveries),\($0.then)" } ?? "block"
  }

  private func text(_ duration: SimDuration?) -> String {
    guard let milliseconds = duration?.finite.map({ $0.microseconds / 1000 }) else { return "forever" }
    let units: [(Int64, String)] = [(86_400_000, "d"), (3_600_000, "h"), (60_000, "m"), (1000, "s"), (1, "ms")]
    let unit = units.first { milliseconds > 0 && milliseconds.isMultiple(of: $0.0) }
    return unit.map { "\(milliseconds / $0.0)\($0.1)" } ?? "0"
  }
}
