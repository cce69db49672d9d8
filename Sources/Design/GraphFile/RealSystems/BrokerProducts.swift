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
      behaviour: """
        The broker pushes messages to connected consumers. It requeues a message as soon as the connection closes, \
        after three heartbeat timeouts of 60 seconds from a silent consumer, or after 30 minutes without an \
        acknowledgement.
        """,
      surprises: [
        "After 20 redeliveries a message is dropped, unless the queue has a dead-letter exchange.",
        """
        Neither `basic.nack` nor a timeout counts towards that limit, so such a message can loop forever. For a \
        consumer that uses `basic.reject`, set `counts: all`.
        """,
        "A restart of the broker uses up a delivery of every unacknowledged message.",
      ],
      caveats: [
        "Version 4.2 counts `basic.nack` and timeouts towards the limit, too. For that, set `counts: all`.",
        "Here a delivery ends exactly at `max_hold`. RabbitMQ checks once a minute, and ends it up to that much later.",
        "If you change the heartbeat timeout, set `lease` to three times its value.",
      ],
      sources: [
        "rabbitmq/rabbitmq-website 0acf2a4: docs/quorum-queues/index.md, docs/consumers.md, docs/heartbeats.md",
        "rabbitmq/rabbitmq-website: docs/confirms.md",
      ],
      example: .poison(.lost, channel: "counts: all")),
    RealSystem(
      name: "rabbitmq_classic", title: "RabbitMQ 4.3, classic queue",
      defaults: """
        kind: queue, log: {protocol: raft, replicas: 1, sync: 30s}, lease: 3m, max_hold: forever, backoff: 0s, \
        on_crash: requeue, fifo: false, dedup: none, retention: forever
        """,
      reader: "prefetch: 100000", traits: Traits(parksExpired: true),
      tracing: Tracing(library: .amqplib, hidesRejections: true),
      behaviour: """
        The queue lives on one machine and counts no deliveries. It requeues a message at once when the consumer \
        rejects it or its connection closes.
        """,
      surprises: [
        "Classic queues have had no replicas since 4.0: losing the disk loses the queue.",
        "A publisher that misses its confirm sends a second copy.",
        """
        A message is confirmed without a sync, so a power failure loses it. One without `delivery_mode=2`, pika's \
        default, does not survive any restart. For those, write `sync: never, unsynced: memory` in the `log`.
        """,
        "Without a prefetch limit, the broker pushes the whole backlog to the consumers.",
      ],
      caveats: ["Up to 4.2, the consumer timeout applies to classic queues, too. For that, set `max_hold: 30m`."],
      sources: ["rabbitmq/rabbitmq-website 0acf2a4: docs/classic-queues.md, docs/confirms.md, docs/reliability.md"],
      example: .lostConfirmation()),
    RealSystem(
      name: "rabbitmq_stream", title: "RabbitMQ stream",
      defaults: """
        kind: topic, log: {protocol: raft, replicas: 3, sync: 30s}, partitions: 1, max_hold: forever, fifo: true, \
        dedup: none, retention: forever, start: latest
        """,
      tracing: Tracing(library: .amqplib, hidesRejections: true),
      behaviour: "A replicated log that keeps every message. Each consumer reads it in order from its own offset.",
      surprises: [
        "A new consumer skips everything that is already in the stream.",
        "Only named producers can have their sends deduplicated.",
        "A stream leaves syncing to the operating system: a power failure of all replicas loses confirmed messages.",
      ],
      sources: ["rabbitmq/rabbitmq-website 0acf2a4: docs/streams.md"],
      example: .workerDown(for: "1h", .lost)),
    RealSystem(
      name: "kafka", title: "Apache Kafka, consumer group of the Java client",
      defaults: "\(kafkaTopic), lease: 45s, max_hold: 5m, fifo: true, dedup: session",
      reader: "commit: 5s, prefetch: 500", functionReader: "batch: 100, window: 500ms, partial: all, commit: batch",
      tracing: Tracing(library: .brave, systems: ["kafka"], attributes: ["kafka.topic"]),
      behaviour: """
        Each partition is read in order by one member of the group. It moves to another after 45 seconds without a \
        heartbeat, or five minutes without a poll.
        """,
      surprises: [
        "Offsets are committed every five seconds, so a crash repeats records that were already done.",
        "A new group starts at the end of the topic, and never reads what was published before.",
        "Work that takes more than five minutes loses its partition, cannot commit, and starts again.",
        "An idempotent producer is recognised only until it restarts.",
      ],
      caveats: [kafkaReplicas, "For Confluent's Python, Go and .NET clients, use `kafka_librdkafka`."],
      sources: [
        "apache/kafka 1eb7644: ConsumerConfig.java, ProducerConfig.java, LogConfig.java",
        "apache/kafka: ServerLogConfigs.java",
        "https://docs.aws.amazon.com/lambda/latest/api/API_CreateEventSourceMapping.html",
      ],
      example: .workerDown(for: "1h", .lost)),
    RealSystem(
      name: "kafka_librdkafka", title: "Apache Kafka, consumer group of librdkafka",
      defaults: "\(kafkaTopic), lease: 45s, max_hold: 5m, fifo: true, dedup: none",
      reader: "commit: 5s, prefetch: 100000", consumer: "ack: poll",
      tracing: Tracing(library: .brave),
      behaviour: """
        The library under Confluent's Python, Go and .NET clients. It stores an offset when it hands the record to \
        the application, and commits in the background every five seconds.
        """,
      surprises: [
        """
        A crash loses the record in progress if a commit happened during its work, and repeats those that were done \
        since the last commit. With `enable.auto.offset.store=false` and a store after the work, set `ack: after`.
        """,
        "A record whose handler throws is skipped, because its offset is stored already.",
        "The producer is not idempotent. With `enable.idempotence`, set `dedup: session`.",
      ],
      caveats: [
        kafkaReplicas,
        """
        Here the five seconds begin with the first uncommitted record. The real timer runs all the time, so a crash \
        can also lose a single short piece of work.
        """,
        "`produce()` only buffers. Unless the sender waits for `flush()` or its callback, write `await: false`.",
      ],
      sources: ["confluentinc/librdkafka 01bdc16: CONFIGURATION.md", "apache/kafka: ServerLogConfigs.java"],
      example: .crash("before", .lost, worker: "latency: 20s")),
    RealSystem(
      name: "kafka_spring", title: "Spring for Apache Kafka",
      defaults: "\(kafkaTopic), lease: 45s, max_hold: 5m, max_deliveries: 10, backoff: 0s, fifo: true, dedup: session",
      reader: "commit: batch",
      tracing: Tracing(library: .brave),
      behaviour: "A Kafka consumer group whose error handler tries a record ten times, then logs it and moves on.",
      surprises: ["There is no pause between the attempts, so even a short outage of a dependency loses records."],
      caveats: [kafkaReplicas],
      sources: [
        "spring-projects/spring-kafka: SeekUtils.java, ContainerProperties.java",
        "apache/kafka 1eb7644: ConsumerConfig.java",
      ],
      example: .bankDown(for: "1m", .lost)),
    RealSystem(
      name: "kafka_share", title: "Apache Kafka, share group",
      defaults: "\(kafkaTopic), lease: 30s, max_deliveries: 5, backoff: 0s, fifo: false, dedup: session",
      reader: "pull: true",
      traits: Traits(renewsLease: false),
      tracing: Tracing(library: .brave),
      behaviour: """
        Consumers share a topic like a queue. Each record is locked for 30 seconds and acknowledged individually.
        """,
      surprises: [
        "After five deliveries a record is archived, and no consumer sees it again.",
        "There is no order, not even within a partition.",
      ],
      caveats: [
        kafkaReplicas, "If your consumer renews its locks (KIP-1222), set `max_hold` to how long it does so.",
        "Since 4.4 a group can have a dead-letter topic. For that, set `dlq`.",
      ],
      sources: [
        "apache/kafka 1eb7644: ShareGroupConfig.java",
        "https://kafka.apache.org/44/configuration/group-configs/",
      ],
      example: .poison(.lost)),
    RealSystem(
      name: "pulsar", title: "Apache Pulsar, exclusive or failover subscription",
      defaults: "\(pulsarTopic), fifo: true", reader: "prefetch: 1000",
      traits: Traits(keepsUnread: false),
      tracing: Tracing(systems: ["pulsar"]),
      behaviour: "One consumer reads each partition in order. It may hold a message for as long as it stays connected.",
      surprises: ["A new subscription starts at the end of the topic.", "Deduplication of sends is off by default."],
      sources: [
        "apache/pulsar-site: docs/concepts-messaging.md, docs/cookbooks-retention-expiry.md",
        "apache/pulsar: conf/broker.conf, ServiceConfiguration.java, ConsumerConfigurationData.java",
      ],
      example: .workerDown(for: "1h", .lost)),
    RealSystem(
      name: "pulsar_shared", title: "Apache Pulsar, shared subscription",
      defaults: "\(pulsarTopic), fifo: false", reader: "prefetch: 1000",
      traits: Traits(keepsUnread: false),
      behaviour: """
        Messages are spread over the consumers in no order. A rejected one returns after a minute, without a limit.
        """,
      surprises: ["A dead-letter topic starts without a subscription, and keeps nothing until it has one."],
      sources: [
        "apache/pulsar-site: docs/concepts-messaging.md, docs/cookbooks-retention-expiry.md",
        "apache/pulsar: conf/broker.conf, ServiceConfiguration.java, ConsumerConfigurationData.java",
      ],
      example: .poison(.stuck)),
    RealSystem(
      name: "pulsar_key_shared", title: "Apache Pulsar, key-shared subscription",
      defaults: "\(pulsarTopic), fifo: key", reader: "prefetch: 1000",
      traits: Traits(keepsUnread: false),
      behaviour: "Keys are spread over the consumers, and the messages of one key are delivered in order.",
      surprises: ["Without a dead-letter policy, a failing message returns every minute, forever."],
      caveats: ["Pulsar lets later messages overtake a negatively acknowledged one. Here they wait for it."],
      sources: [
        "apache/pulsar-site: docs/concepts-messaging.md, docs/cookbooks-retention-expiry.md",
        "apache/pulsar: conf/broker.conf, ServiceConfiguration.java, ConsumerConfigurationData.java",
      ],
      example: .poison(.stuck, channel: "key: customer_id")),
    RealSystem(
      name: "redis_stream", title: "Redis Streams, consumer group",
      defaults: """
        kind: topic, \(redisLog), lease: forever, late_ack: accepted, remembers: deliveries, fifo: false, \
        dedup: none, retention: forever
        """,
      reader: "pull: true", required: [.start], traits: Traits(renewsLease: false),
      behaviour: """
        A delivered entry stays pending with its consumer until it is acknowledged, or another consumer claims it.
        """,
      surprises: [
        """
        Redis never takes entries back from a dead consumer. If your code claims idle entries, set `lease` to its \
        threshold.
        """,
        "A claim goes by idle time alone, so it also takes the entry of a consumer that is only slow.",
        redisDurability,
      ],
      caveats: ["`max_waiting` never drops a pending entry here, while `MAXLEN` trims those, too."],
      sources: [
        "redis/docs 63f31f6: content/develop/data-types/streams/_index.md",
        "redis/docs 63f31f6: content/operate/oss_and_stack/management/persistence.md",
      ],
      example: .crash("before", .stuck, channel: "start: earliest")),
    RealSystem(
      name: "jetstream", title: "NATS JetStream",
      defaults: """
        kind: topic, log: {protocol: raft, replicas: 1, sync: 2m}, lease: 30s, backoff: 0s, late_ack: accepted, \
        remembers: deliveries, fifo: false, dedup: none, retention: forever, start: earliest
        """,
      reader: "pull: true",
      traits: Traits(renewsLease: false, parksAtLimit: true, formerReplicas: 3),
      behaviour: """
        Each message is acknowledged individually. It is delivered again after 30 seconds, or at once when it is \
        rejected. An acknowledgement that comes later still counts.
        """,
      surprises: [
        "A message that reaches `MaxDeliver` stays in the stream, where nothing delivers it again.",
        "Writes are synced every two minutes: a power failure of all replicas loses confirmed messages.",
        "Deduplication needs a header from the sender. If you send it, set `dedup: 2m`.",
      ],
      caveats: [
        "This is a pull consumer that fetches one message when it is free. For a push consumer, set `pull: false`.",
        "A stream has one replica unless you ask for more. Then write its `log`.",
        "A late `ack()` that is not confirmed can lose a race with the next pull. Here it counts, as `ack_sync` does.",
      ],
      sources: [
        "nats-io/nats.docs 9885608: nats-concepts/jetstream/consumers.md, streams.md",
        "nats-io/nats-server 1787eee: server/consumer.go, server/filestore.go, server/stream.go",
      ],
      example: .bankDown(for: "10m", .parked, channel: "max_deliveries: 5")),
  ]

  /// The Redis log syncs hourly: by default Redis takes a snapshot an hour after a change, sooner only after many.
  static let redisLog = "log: {protocol: raft, replicas: 1, sync: 1h, unsynced: memory}"
  static let redisDurability = """
    By default Redis has no append-only file, so killing it loses everything since its last snapshot, up to an hour. \
    With `appendonly yes`, set `log: {protocol: raft, replicas: 1, sync: 1s}`.
    """
  private static let kafkaTopic = """
    kind: topic, log: {protocol: kafka, min_isr: 1, sync: 30s}, partitions: 1, retention: 7d, start: latest
    """
  private static let kafkaReplicas = """
    The log has three replicas, while Kafka's own default is one. All else is what you get by raising only that \
    number. A `log` that you write replaces this one except for its `sync`, so write `min_isr` too. One partition \
    keeps all records in order, so write your `partitions` if you have more.
    """
  private static let pulsarTopic = """
    kind: topic, log: {protocol: bookkeeper, ensemble: 2, write_quorum: 2, ack_quorum: 2}, lease: 30s, max_hold: \
    forever, backoff: [1m], on_crash: requeue, dedup: none, retention: forever, start: latest
    """
}
