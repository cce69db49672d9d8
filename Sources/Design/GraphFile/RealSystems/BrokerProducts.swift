import Primitives
import ProgressGraph

/// The defaults of open-source message brokers and logs.
extension RealSystem {
  static let brokers: [RealSystem] = [
    RealSystem(
      name: "rabbitmq", title: "RabbitMQ 4.3, quorum queue",
      defaults: """
        kind: queue, log: {protocol: raft, replicas: 3}, lease: 3m, max_hold: 30m, max_deliveries: 21, backoff: 0s, \
        counts: crashes, on_crash: requeue, remembers: counts, fifo: false, dedup: none, retention: forever
        """,
      reader: "prefetch: 2000", traits: Traits(parksExpired: true),
      tracing: Tracing(
        library: .amqplib, systems: ["rabbitmq"],
        attributes: ["messaging.rabbitmq.destination.routing_key", "rabbit.queue"], hidesRejections: true),
      client: [.unconfirmedAMQP]),
    RealSystem(
      name: "rabbitmq_classic", title: "RabbitMQ 4.3, classic queue",
      defaults: """
        kind: queue, log: {protocol: raft, replicas: 1, sync: 30s}, lease: 3m, max_hold: forever, backoff: 0s, \
        on_crash: requeue, fifo: false, dedup: none, retention: forever
        """,
      reader: "prefetch: 100000", traits: Traits(parksExpired: true),
      tracing: Tracing(library: .amqplib, hidesRejections: true),
      client: [.unconfirmedAMQP]),
    RealSystem(
      name: "rabbitmq_stream", title: "RabbitMQ stream",
      defaults: """
        kind: topic, log: {protocol: raft, replicas: 3, sync: 30s}, partitions: 1, lease: 3m, max_hold: forever, \
        backoff: 0s, counts: failures, on_crash: requeue, fifo: true, dedup: none, retention: forever, start: latest
        """,
      reader: "resume: start, max_deliveries: 1", facts: ProductFacts(offsetKeeper: .reader),
      tracing: Tracing(library: .amqplib, hidesRejections: true),
      client: [.unconfirmedAMQP]),
    RealSystem(
      name: "kafka", title: "Apache Kafka, consumer group of the Java client",
      defaults: "\(kafkaTopic), lease: 45s, max_hold: 5m, fifo: true, dedup: session",
      reader: "commit: 5s, prefetch: 500", functionReader: "batch: 100, window: 500ms, partial: all, commit: batch",
      traits: Traits(producerTimeout: .seconds(120)),
      facts: ProductFacts(isMappedAsStream: true, keepsAbortedRecords: true),
      tracing: Tracing(library: .brave, systems: ["kafka"], attributes: ["kafka.topic"]),
      client: [.bufferedKafkaSend, .kafkaPoll, .skippedInKafka, .uncommittedReads(see: "isolation.level")]),
    RealSystem(
      name: "kafka_librdkafka", title: "Apache Kafka, consumer group of librdkafka",
      defaults: "\(kafkaTopic), lease: 45s, max_hold: 5m, fifo: true, dedup: none",
      reader: "commit: 5s, prefetch: 100000", consumer: "ack: poll", traits: Traits(producerTimeout: .seconds(300)),
      facts: ProductFacts(isMappedAsStream: true, keepsAbortedRecords: true),
      tracing: Tracing(library: .brave),
      client: [
        ClientDefault(
          .confirmation, "false", "`produce()` only buffers, and gives up after five minutes, even in `flush()`",
          see: "what reads the delivery report, and `message.timeout.ms`"),
        .skippedInKafka,
      ]),
    RealSystem(
      name: "kafka_spring", title: "Spring for Apache Kafka",
      defaults: """
        \(kafkaTopic), lease: 45s, max_hold: 5m, max_deliveries: 10, counts: failures, backoff: 0s, fifo: true, \
        dedup: session
        """,
      reader: "commit: batch", traits: Traits(producerTimeout: .seconds(120)),
      facts: ProductFacts(keepsAbortedRecords: true),
      tracing: Tracing(library: .brave),
      client: [.bufferedKafkaSend, .kafkaPoll, .uncommittedReads(see: "isolation.level")]),
    RealSystem(
      name: "kafka_share", title: "Apache Kafka, share group",
      defaults: "\(kafkaTopic), lease: 30s, max_deliveries: 5, backoff: 0s, fifo: false, dedup: session",
      reader: "batch: 500, commit: batch, pull: true",
      traits: Traits(renewsLease: false, producerTimeout: .seconds(120)),
      facts: ProductFacts(keepsAbortedRecords: true, maxima: "lease: 1h, max_deliveries: 10"),
      tracing: Tracing(library: .brave),
      client: [
        .bufferedKafkaSend, .uncommittedReads(see: "share.isolation.level"),
        ClientDefault(
          .onError, "skip", "the next poll acknowledges a record that failed, and so skips it",
          see: "`share.acknowledgement.mode`"),
      ]),
    RealSystem(
      name: "pulsar", title: "Apache Pulsar, exclusive or failover subscription",
      defaults: "\(pulsarTopic), partitions: 1, fifo: true", reader: pulsarReader,
      traits: pulsarTraits,
      tracing: Tracing(systems: ["pulsar"]),
      client: [.overtakenInPulsar]),
    RealSystem(
      name: "pulsar_shared", title: "Apache Pulsar, shared subscription",
      defaults: "\(pulsarTopic), fifo: false", reader: pulsarReader,
      traits: pulsarTraits),
    RealSystem(
      name: "pulsar_key_shared", title: "Apache Pulsar, key-shared subscription",
      defaults: "\(pulsarTopic), fifo: key", reader: pulsarReader,
      traits: pulsarTraits,
      client: [.overtakenInPulsar]),
    RealSystem(
      name: "redis_stream", title: "Redis Streams, consumer group",
      defaults: """
        kind: topic, \(redisLog), lease: forever, late_ack: accepted, remembers: deliveries, fifo: false, \
        dedup: none, retention: forever
        """,
      reader: "pull: true", required: [.start], traits: Traits(renewsLease: false)),
    RealSystem(
      name: "jetstream", title: "NATS JetStream",
      defaults: """
        kind: topic, log: {protocol: raft, replicas: 1, sync: 2m}, lease: 30s, backoff: 0s, late_ack: accepted, \
        remembers: deliveries, fifo: false, dedup: none, retention: forever, start: earliest
        """,
      reader: "pull: true",
      traits: Traits(renewsLease: false, parksAtLimit: true, formerReplicas: 3)),
  ]

  /// The Redis log syncs hourly: by default Redis takes a snapshot an hour after a change, sooner only after many.
  static let redisLog = "log: {protocol: raft, replicas: 1, sync: 1h, unsynced: memory}"
  private static let kafkaTopic = """
    kind: topic, log: {protocol: kafka, min_isr: 1, sync: 30s}, partitions: 1, retention: 7d, start: latest
    """
  private static let pulsarTopic = """
    kind: topic, log: {protocol: bookkeeper, ensemble: 2, write_quorum: 2, ack_quorum: 2}, lease: 30s, max_hold: \
    forever, backoff: [1m], counts: failures, on_crash: requeue, dedup: none, retention: forever, start: latest
    """
  private static let pulsarTraits = Traits(keepsUnread: false, producerTimeout: .seconds(30))
  /// The Java client collects acknowledgements for 100 ms before it sends them.
  private static let pulsarReader: Defaults = "commit: 100ms, prefetch: 1000"
}
