import ProgressGraph

/// The defaults of background job libraries.
extension RealSystem {
  static let jobQueues: [RealSystem] = [
    RealSystem(
      name: "celery_redis", title: "Celery on Redis",
      defaults: """
        kind: queue, \(redisLog), lease: 1h, max_deliveries: 1, counts: \
        failures, late_ack: accepted, remembers: deliveries, delays: consumer, fifo: false, dedup: none, retention: \
        forever
        """,
      reader: "prefetch: 3",
      consumer: "ack: before", traits: Traits(renewsLease: false),
      tracing: Tracing(library: .celery, attributes: ["celery.action"], guess: "that Celery's broker is Redis"),
      behaviour: "A worker acknowledges a task before it runs it, and does not retry one that raises an error.",
      surprises: [
        "A worker that crashes loses its task.",
        "With `task_acks_late` (`ack: after`), a task that takes more than an hour runs more than once.",
        "A task that waits in a worker for over an hour, prefetched or for its countdown, is copied. Every copy runs.",
        celeryChild, redisDurability,
      ],
      caveats: ["Here a task is restored exactly at the end of the `lease`. Celery does so up to 100 seconds later."],
      sources: [
        "celery/celery 5dc781f: docs/userguide/configuration.rst",
        "celery/kombu 9ee8595: kombu/transport/redis.py",
      ],
      example: .crash("before", .lost)),
    RealSystem(
      name: "celery_rabbitmq", title: "Celery on RabbitMQ 4.2, classic queue",
      defaults: """
        kind: queue, log: {protocol: raft, replicas: 1, sync: 30s}, lease: 3m, max_hold: 30m, max_deliveries: 1, \
        counts: failures, on_crash: requeue, on_timeout: stop, delays: consumer, fifo: false, dedup: none, \
        retention: forever
        """,
      reader: "prefetch: 3", consumer: "ack: before",
      tracing: Tracing(library: .celery),
      behaviour: """
        A worker acknowledges a task before it runs it, and holds it unacknowledged until then. RabbitMQ closes the \
        channel of a consumer that holds a message for 30 minutes, and the worker exits.
        """,
      surprises: [
        """
        A countdown of more than 30 minutes stops one worker after the other. So does a prefetched task that waits \
        that long, or a long task with `task_acks_late` (`ack: after`).
        """,
        "A worker that crashes loses its task. Its prefetched tasks are requeued at once.", celeryChild,
      ],
      caveats: [
        "If a supervisor restarts the workers, set `on_timeout: continue`. `max_hold` is the `consumer_timeout`.",
        "Here the sender waits for a confirmation, as with `confirm_publish`.",
      ],
      sources: [
        "celery/celery 5dc781f: docs/userguide/configuration.rst", "https://github.com/celery/celery/issues/6760",
        "https://github.com/openedx/openedx-platform/issues/32811",
      ],
      example: Demonstration(shows: .stuck, delay: "1h")),
    RealSystem(
      name: "celery_sqs", title: "Celery on Amazon SQS",
      defaults: """
        kind: queue, log: {protocol: ideal}, lease: 30m, max_deliveries: 1, counts: failures, late_ack: accepted, \
        delays: consumer, fifo: false, dedup: none, retention: 4d
        """,
      reader: "prefetch: 3",
      consumer: "ack: before", traits: Traits(renewsLease: false),
      facts: ProductFacts(maxima: sqsMaxima),
      tracing: Tracing(library: .celery),
      behaviour: "A worker deletes the message before it runs the task. The visibility timeout is 30 minutes.",
      surprises: [
        "SQS does not bring back a task that crashed or failed, because its message is already gone.",
        "A task that waits in a worker for over 30 minutes, prefetched or for its countdown, runs more than once.",
        celeryChild,
      ],
      caveats: ["Here a late delete always succeeds. SQS does not promise that once the message was received again."],
      sources: [
        "celery/celery 5dc781f: docs/userguide/configuration.rst",
        "celery/kombu 9ee8595: kombu/transport/SQS/__init__.py",
      ],
      example: .crash("before", .lost)),
    RealSystem(
      name: "sidekiq", title: "Sidekiq",
      defaults: """
        kind: queue, \(redisLog), max_hold: forever, max_deliveries: 26, dlq: \
        true, backoff: [\(fourthPowers(0...24, plus: 15))], remembers: deliveries, fifo: false, dedup: none, \
        retention: forever
        """,
      consumer: "ack: fetch",
      behaviour: """
        Fetching a job removes it from Redis. One that fails is retried 25 times over about three weeks, and then \
        joins the dead set.
        """,
      surprises: [
        "Retries cover errors only: killing the process loses the jobs that it was running.", redisDurability,
      ],
      caveats: ["Sidekiq deletes dead jobs after six months, and keeps at most 10,000. Here they stay."],
      sources: ["sidekiq/sidekiq 8.1.7: lib/sidekiq/fetch.rb, job_retry.rb, config.rb"],
      example: .crash("before", .lost)),
    RealSystem(
      name: "bullmq", title: "BullMQ",
      defaults: """
        kind: queue, \(redisLog), lease: 30s, max_hold: forever, \
        max_deliveries: 1, dlq: true, backoff: 0s, counts: failures, remembers: deliveries, fifo: false, dedup: \
        none, retention: forever
        """,
      behaviour: """
        A worker renews the lock on its job while its event loop runs. A job that fails goes to the failed set.
        """,
      surprises: [
        "There are no retries by default.",
        "An event loop that is blocked for 30 seconds loses the lock, and a second worker runs the same job.",
        redisDurability,
      ],
      caveats: ["BullMQ fails a job that stalls twice. Here it is delivered again each time."],
      sources: ["taskforcesh/bullmq 6.2.0: src/classes/worker.ts, src/interfaces/base-job-options.ts"],
      example: .stalledInstance(for: "45s")),
    RealSystem(
      name: "river", title: "River",
      defaults: """
        kind: queue, log: {protocol: raft, replicas: 1}, lease: 1h, max_hold: 1m, max_deliveries: 25, dlq: true, \
        backoff: [\(fourthPowers(1...24, plus: 0))], remembers: deliveries, fifo: false, dedup: none, retention: \
        forever
        """,
      behaviour: "Jobs are rows in Postgres. Each gets 25 attempts, with waits that grow from a second to days.",
      surprises: [
        "A job is cancelled after one minute.",
        "The job of a dead worker waits for an hour, and then runs again from its start.",
      ],
      caveats: ["River deletes discarded jobs after seven days. Here they stay."],
      sources: ["riverqueue/river fdf6cdf: client.go, river_common.go, retry_policy.go"],
      example: .crash("after", .dup)),
    RealSystem(
      name: "pgboss", title: "pg-boss",
      defaults: """
        kind: queue, log: {protocol: raft, replicas: 1}, lease: 15m, max_deliveries: 3, dlq: true, backoff: 0s, \
        remembers: deliveries, fifo: false, dedup: none, retention: 14d
        """,
      traits: Traits(renewsLease: false),
      behaviour: "Jobs are rows in Postgres. Each gets three attempts of up to 15 minutes.",
      surprises: [
        "The attempts follow each other at once, so any outage uses them all up.",
        "A job that waits for 14 days is deleted.",
      ],
      caveats: ["pg-boss deletes finished and failed jobs after seven days. Here failed ones stay."],
      sources: ["timgit/pg-boss 55ee32f: docs/api/queues.md", "timgit/pg-boss: src/plans.ts"],
      example: .bankDown(for: "1m", .parked)),
    RealSystem(
      name: "solid_queue", title: "Solid Queue",
      defaults: """
        kind: queue, log: {protocol: raft, replicas: 1}, lease: 5m, max_hold: forever, max_deliveries: 1, dlq: true, \
        remembers: deliveries, fifo: false, dedup: none, retention: forever
        """,
      behaviour: """
        Jobs are database rows, and each runs once. A worker counts as dead after five minutes without a heartbeat.
        """,
      surprises: ["The job of a killed worker is marked as failed, and waits for a manual retry."],
      sources: ["rails/solid_queue 29e818d: README.md"],
      example: .crash("before", .parked)),
  ]

  private static let celeryChild = """
    A crash kills the whole worker. If only a pool process dies, as when it runs out of memory, even \
    `task_acks_late` loses the task: set `on_crash: fail`. With `task_reject_on_worker_lost` it is `on_crash: requeue`.
    """

  /// A list of backoff waits, each n⁴ seconds plus a constant.
  static func fourthPowers(_ retries: ClosedRange<Int>, plus seconds: Int) -> String {
    retries.map { (n: Int) in "\(n * n * n * n + seconds)s" }.joined(separator: ", ")
  }
}
