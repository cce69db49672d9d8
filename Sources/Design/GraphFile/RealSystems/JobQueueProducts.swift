import ProgressGraph

/// The defaults of background job libraries.
extension RealSystem {
  static let jobQueues: [RealSystem] = [
    RealSystem(
      name: "celery_redis", title: "Celery on Redis",
      defaults: """
        kind: queue, \(redisLog), lease: 1h, max_deliveries: 1, backoff: [3m], counts: failures, late_ack: accepted, \
        remembers: deliveries, delays: consumer, fifo: false, dedup: none, retention: forever
        """,
      reader: "prefetch: 3",
      consumer: "ack: before", traits: Traits(renewsLease: false), facts: ProductFacts(fixed: ["max_hold"]),
      tracing: Tracing(library: .celery, attributes: ["celery.action"], guess: "that Celery's broker is Redis"),
      client: [.celeryPool]),
    RealSystem(
      name: "celery_rabbitmq", title: "Celery on RabbitMQ 4.2, classic queue",
      defaults: """
        kind: queue, log: {protocol: raft, replicas: 1, sync: 30s}, lease: 3m, max_hold: 30m, max_deliveries: 1, \
        backoff: [3m], counts: failures, on_crash: requeue, on_timeout: stop, delays: consumer, fifo: false, \
        dedup: none, retention: forever
        """,
      reader: "prefetch: 3", consumer: "ack: before",
      tracing: Tracing(library: .celery),
      client: [
        .celeryPool,
        ClientDefault(
          .confirmation, "false", "Celery asks for no confirmation",
          see: "`confirm_publish` in `broker_transport_options`"),
      ]),
    RealSystem(
      name: "celery_sqs", title: "Celery on Amazon SQS",
      defaults: """
        kind: queue, log: {protocol: ideal}, lease: 30m, max_deliveries: 1, backoff: [3m], counts: failures, \
        late_ack: accepted, delays: consumer, fifo: false, dedup: none, retention: 4d
        """,
      reader: "prefetch: 3",
      consumer: "ack: before", traits: Traits(renewsLease: false),
      facts: ProductFacts(maxima: sqsMaxima),
      tracing: Tracing(library: .celery),
      client: [.celeryPool]),
    RealSystem(
      name: "sidekiq", title: "Sidekiq",
      defaults: """
        kind: queue, \(redisLog), max_hold: forever, max_deliveries: 26, dlq: \
        true, backoff: [\(fourthPowers(0...24, plus: 15))], remembers: deliveries, fifo: false, dedup: none, \
        retention: forever, on_shutdown: requeue
        """,
      consumer: "ack: fetch",
      client: [.threads(5, see: "`concurrency` in `sidekiq.yml`")]),
    RealSystem(
      name: "bullmq", title: "BullMQ",
      defaults: """
        kind: queue, \(redisLog), lease: 30s, max_hold: forever, \
        max_deliveries: 1, dlq: true, backoff: 0s, counts: failures, remembers: deliveries, fifo: false, dedup: \
        none, retention: forever
        """),
    RealSystem(
      name: "river", title: "River",
      defaults: """
        kind: queue, log: {protocol: raft, replicas: 1}, lease: 1h, max_deliveries: 25, dlq: true, \
        backoff: [\(fourthPowers(1...24, plus: 0))], remembers: deliveries, fifo: false, dedup: none, retention: \
        forever
        """,
      consumer: "max_runtime: 1m", traits: Traits(renewsLease: false, holdIsRuntime: true)),
    RealSystem(
      name: "pgboss", title: "pg-boss",
      defaults: """
        kind: queue, log: {protocol: raft, replicas: 1}, lease: 15m, max_deliveries: 3, dlq: true, backoff: 0s, \
        remembers: deliveries, fifo: false, dedup: none, retention: 14d
        """,
      traits: Traits(renewsLease: false), facts: ProductFacts(maxima: "lease: 24h, max_hold: 24h")),
    RealSystem(
      name: "solid_queue", title: "Solid Queue",
      defaults: """
        kind: queue, log: {protocol: raft, replicas: 1}, lease: 5m, max_hold: forever, max_deliveries: 1, dlq: true, \
        backoff: 0s, remembers: deliveries, fifo: false, dedup: none, retention: forever, on_shutdown: requeue
        """,
      traits: Traits(retriesAfterCrash: false),
      client: [.threads(3, see: "`threads` in `queue.yml`")]),
  ]

  /// A list of backoff waits, each n⁴ seconds plus a constant.
  static func fourthPowers(_ retries: ClosedRange<Int>, plus seconds: Int) -> String {
    retries.map { (n: Int) in "\(n * n * n * n + seconds)s" }.joined(separator: ", ")
  }
}
