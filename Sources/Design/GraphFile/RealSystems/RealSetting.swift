package import ProgressGraph

/// What a key of a graph file is called in a real product or engine, with the settings that it needs beside it.
///
/// `SettingChange` has the properties that Headway also reads from infrastructure files. The article on each system
/// lists its sources.
package struct RealSetting: Sendable {
  /// Noun phrases, such as "the topic's `retention.ms`", by the key in a graph file. For lookup only.
  private typealias Names = [String: String]

  private let systems: [String]
  /// Those of the broker or the engine itself, which do not depend on the consumer.
  private let own: Names
  /// Those of a product's usual client library, or of the Kafka client that a stream engine brings.
  private let client: Names
  /// Those of the platform that reads the product for a function.
  private let function: Names

  private init(_ systems: String..., own: Names = [:], client: Names = [:], function: Names = [:]) {
    (self.systems, self.own, self.client, self.function) = (systems, own, client, function)
  }

  /// For a key of a node or a step; nil if none is known.
  package static func name(of key: String, inEngine engine: String) -> String? {
    name(of: key, in: engine, \.own) ?? (key == "concurrency" ? clientDefault(key, of: engine) : nil)
  }

  /// For a key of a channel or its reader. A stream job and a function do not use the product's client, so they get
  /// the names of their engine or platform, and never that client's.
  ///
  /// - Parameter user: the node that reads or sends; nil if there is none.
  package static func name(of key: String, in product: String?, usedBy user: Node?) -> (system: String, name: String)? {
    if let engine = user?.engine, user?.kind == .stream, product == nil || ProductFacts.of(product).keepsAbortedRecords,
      let name = name(of: key, in: engine, \.client) ?? clientDefault(key, of: engine)
    {
      return (engine, name)
    }
    guard let product else { return nil }
    // A function sends with its own code.
    let isReadByPlatform = user?.kind == .function && key != "await"
    let ofUser =
      user?.kind == .stream
      ? nil
      : isReadByPlatform
        ? name(of: key, in: product, \.function)
        : name(of: key, in: product, \.client) ?? clientDefault(key, of: product)
    return (ofUser ?? name(of: key, in: product, \.own)).map { (product, $0) }
  }

  private static func name(of key: String, in system: String, _ names: KeyPath<Self, Names>) -> String? {
    all.first { $0.systems.contains(system) && $0[keyPath: names][key] != nil }?[keyPath: names][key]
  }

  /// For these keys, the place to look for a default is also the setting to change. For others it is a question about
  /// the code.
  private static func clientDefault(_ key: String, of system: String) -> String? {
    let client = (RealSystem.products + RealSystem.engines).first { $0.name == system }?.client ?? []
    return client.first { $0.key.rawValue == key && [.poll, .isolation, .concurrency].contains($0.key) }?.realSetting
  }

  private static let all = clouds + kafka + brokers + jobQueues + engines

  private static let clouds = [
    Self(
      "sqs", "sqs_fifo", "sns_sqs",
      own: [
        "dlq": "the queue's `RedrivePolicy`", "backoff": "a call of `ChangeMessageVisibility` after a failure",
        "max_hold": "calls of `ChangeMessageVisibility` during the work",
      ]),
    Self(
      "eventbridge",
      client: ["dlq": "the target's `DeadLetterConfig`", "max_deliveries": "the target's `MaximumRetryAttempts`"]),
    Self("kinesis", "dynamodb_streams", client: ["on_error": "a retry of each record inside `processRecords`"]),
    Self(
      "pubsub", "pubsub_ordered",
      own: [
        "dlq": "the subscription's dead-letter policy, and a subscription on its topic",
        "backoff": "`minimum_backoff` and `maximum_backoff` in the subscription's retry policy",
        "retention": "the subscription's `message_retention_duration`",
      ],
      client: [
        "max_hold": "`max_lease_duration` in the subscriber's flow control",
        "await": "a wait for the result of `publish()`",
      ]),
    Self(
      "servicebus", "servicebus_sessions",
      own: ["dedup": "`RequiresDuplicateDetection` and `DuplicateDetectionHistoryTimeWindow`"],
      client: ["max_hold": "the processor's `MaxAutoLockRenewalDuration`"]),
    Self(
      "eventhubs",
      function: [
        "batch": "`maxEventBatchSize` in `host.json`", "start": "`initialOffsetOptions` in `host.json`",
        "max_deliveries": "the count in the function's retry policy",
        "backoff": "the delay in the function's retry policy",
      ]),
  ]

  private static let kafka = [
    Self(
      "kafka", "kafka_librdkafka", "kafka_spring", "kafka_share",
      own: [
        "retention": "the topic's `retention.ms`", "sync": "`flush.messages=1`",
        "log": "`acks=all` and the topic's `min.insync.replicas`",
      ]),
    Self("kafka", "kafka_spring", "kafka_share", client: ["await": "a wait for the result of `send()`"]),
    Self(
      "kafka", "kafka_librdkafka", "kafka_spring",
      client: ["lease": "`session.timeout.ms`", "max_hold": "`max.poll.interval.ms`", "start": "`auto.offset.reset`"]),
    Self(
      "kafka", "kafka_librdkafka",
      client: [
        "backoff": "code that pauses the partition before a retry, and goes on calling `poll()`",
        "on_error": "a `seek()` to the record that failed",
        "commit": "`enable.auto.commit=false`, with a commit after each record",
      ]),
    Self(
      "kafka_librdkafka",
      client: [
        "ack": "`enable.auto.offset.store=false`, with offsets stored after the work",
        "await": "a wait for the delivery report",
      ]),
    Self(
      "kafka_spring",
      client: [
        "dlq": "a `DeadLetterPublishingRecoverer`", "commit": "`AckMode.RECORD`",
        "max_deliveries": "the attempts in the `BackOff` of the `DefaultErrorHandler`",
        // The default handler sleeps in the consumer's thread, which can outlast `max.poll.interval.ms`.
        "backoff": "the interval in the `BackOff` of the `DefaultErrorHandler`, with a "
          + "`ContainerPausingBackOffHandler`",
      ]),
    Self(
      "kafka_share",
      client: [
        "lease": "`share.record.lock.duration.ms`, and above 1m the broker's `group.share.max.record.lock.duration.ms`",
        "max_deliveries": "`group.share.delivery.count.limit`", "start": "the group's `share.auto.offset.reset`",
        "dlq": "the group's `errors.deadletterqueue.topic.name`, since 4.4",
        "batch": "`max.poll.records`, with `share.acquire.mode=record_limit`",
        "on_error": "`share.acknowledgement.mode=explicit`, with a release of the record that failed",
      ]),
  ]

  private static let brokers = [
    Self(
      "rabbitmq",
      own: [
        "max_deliveries": "the policy `delivery-limit`", "counts": "`basic.reject` in place of `basic.nack`",
        "backoff": "the policies `delayed-retry-type`, `delayed-retry-min` and `delayed-retry-max`, since 4.3",
      ]),
    Self("rabbitmq", "celery_rabbitmq", own: ["max_hold": "`consumer_timeout`"]),
    Self(
      "rabbitmq", "rabbitmq_classic",
      own: ["dlq": "a dead-letter exchange with a queue bound to it", "retention": "`x-message-ttl`"]),
    Self(
      "rabbitmq", "rabbitmq_classic", "rabbitmq_stream",
      client: ["await": "publisher confirms (`confirm_delivery()` in pika)"]),
    Self(
      "pulsar", "pulsar_shared", "pulsar_key_shared",
      client: [
        "backoff": "`negativeAckRedeliveryDelay`, or for growing waits `negativeAckRedeliveryBackoff`",
        "start": "`subscriptionInitialPosition`",
      ]),
    Self(
      "pulsar_shared", "pulsar_key_shared",
      client: [
        "dlq": "the consumer's `DeadLetterPolicy`, with an `initialSubscriptionName`",
        "max_deliveries": "`maxRedeliverCount` in the `DeadLetterPolicy`",
      ]),
    Self(
      "jetstream",
      own: [
        "lease": "`AckWait`", "max_deliveries": "`MaxDeliver`", "sync": "`sync_interval: always`",
        "retention": "the stream's `MaxAge`", "start": "`DeliverPolicy`",
      ],
      client: [
        "backoff": "a rejection with `NakWithDelay`, since `Backoff` applies only to timeouts",
        "max_hold": "an `AckProgress` within each `AckWait`",
      ]),
    Self(
      "redis_stream", "celery_redis", "sidekiq", "bullmq",
      own: ["sync": "`appendonly yes` and `appendfsync always` in Redis"]),
  ]

  private static let jobQueues = [
    Self(
      "celery_redis", "celery_rabbitmq", "celery_sqs",
      client: [
        "ack": "`task_acks_late` and `task_reject_on_worker_lost`",
        "max_deliveries": "the task's `autoretry_for` and `max_retries`",
        "backoff": "the task's `default_retry_delay`, or the `countdown` of each `retry()`",
      ]),
    Self(
      "celery_redis",
      client: [
        "lease": "`visibility_timeout` in the app's configuration, in `broker_transport_options` and in "
          + "`result_backend_transport_options`"
      ]),
    Self("celery_sqs", client: ["lease": "`visibility_timeout` in `broker_transport_options`"]),
    Self("celery_rabbitmq", client: ["await": "`confirm_publish` in `broker_transport_options`"]),
    Self(
      "sidekiq",
      client: [
        "ack": "`super_fetch!`, which needs Sidekiq Pro", "max_deliveries": "`retry` in `sidekiq_options`",
        "backoff": "`sidekiq_retry_in`",
      ]),
    Self(
      "bullmq",
      client: ["lease": "`lockDuration`", "max_deliveries": "the job's `attempts`", "backoff": "the job's `backoff`"]),
    Self(
      "river",
      client: [
        "lease": "`RescueStuckJobsAfter`", "max_deliveries": "`MaxAttempts`", "backoff": "the client's `RetryPolicy`",
        "max_runtime": riverTimeout, "max_hold": riverTimeout,
      ]),
    Self(
      "pgboss",
      client: [
        "lease": "`expireInSeconds`", "max_deliveries": "`retryLimit`", "backoff": "`retryDelay`",
        "max_hold": "`expireInSeconds`, with `heartbeatSeconds` for the `lease`", "retention": "`retentionSeconds`",
      ]),
    Self(
      "solid_queue",
      client: [
        "lease": "`process_alive_threshold`", "max_deliveries": "the `attempts` of `retry_on`",
        "backoff": "the `wait` of `retry_on`",
      ]),
    Self(
      "laravel",
      client: [
        "lease": "`retry_after`", "max_deliveries": "`--tries`", "backoff": "`--backoff`",
        "max_runtime": "`--timeout`, and a `retry_after` above it",
      ]),
    Self(
      "hangfire",
      client: [
        "lease": "`InvisibilityTimeout`", "max_deliveries": "the `Attempts` of `AutomaticRetry`",
        "backoff": "the `DelaysInSeconds` of `AutomaticRetry`",
      ]),
  ]

  private static let riverTimeout = "`JobTimeout`, and a `RescueStuckJobsAfter` above it"
  private static let kafkaTransaction = "`transaction.timeout.ms`, and the broker's `transaction.max.timeout.ms`"

  private static let engines = [
    Self(
      "temporal",
      own: [
        "retry": "the activity's `RetryPolicy`", "timeout": "the activity's start-to-close timeout",
        "dedup_window": "a fixed workflow id with the reuse policy `REJECT_DUPLICATE`, and the namespace's retention",
      ]),
    Self(
      "restate",
      own: [
        "retry": "`maxAttempts` in the `retryPolicy`", "exhausted": "`onMaxAttempts` in the `retryPolicy`",
        "dedup_window": "`idempotencyRetention`, or for a workflow `workflowRetention`",
      ]),
    Self(
      "durable_functions",
      own: [
        "dedup_window": "the dedupe statuses of each start, with those of a finished run, since 1.16.0 of the "
          + "isolated worker's extension"
      ]),
    Self("lambda_durable", own: ["dedup_window": "`RetentionPeriodInDays` in the `DurableConfig`"]),
    Self("dbos", own: ["dedup_window": "a fixed workflow id (`SetWorkflowID`)"]),
    Self("langgraph", own: ["on_restart": "a call of `invoke(None, config)` for each open thread, at every start"]),
    Self(
      "kafka_streams",
      own: [
        "guarantee": "`processing.guarantee`", "checkpoint": "`commit.interval.ms`",
        "transaction_timeout": kafkaTransaction,
      ],
      client: ["start": "`auto.offset.reset`"]),
    Self(
      "flink",
      own: [
        "guarantee": "the sink's `setDeliveryGuarantee`, and for exactly-once its `setTransactionalIdPrefix`",
        "checkpoint": "`execution.checkpointing.interval`", "transaction_timeout": kafkaTransaction,
      ],
      client: ["start": "the `OffsetsInitializer` in the source's `setStartingOffsets`"]),
    Self("spark", own: ["checkpoint": "the query's trigger interval"], client: ["start": "`startingOffsets`"]),
  ]
}
