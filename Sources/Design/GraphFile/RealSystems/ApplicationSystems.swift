import ProgressGraph

/// The defaults of application frameworks, a payment provider's webhooks, and serverless function platforms.
extension RealSystem {
  static let applicationProducts: [RealSystem] = [
    RealSystem(
      name: "laravel", title: "Laravel queue, database driver",
      defaults: """
        kind: queue, log: {protocol: raft, replicas: 1}, lease: 90s, max_deliveries: 1, dlq: true, backoff: 0s, \
        late_ack: accepted, remembers: deliveries, fifo: false, dedup: none, retention: forever
        """,
      reader: "pull: true", consumer: "max_runtime: 60s", traits: Traits(renewsLease: false),
      behaviour: """
        A worker reserves a job for `retry_after`, 90 seconds, and is stopped after its `--timeout` of 60. A job gets \
        one try, and then goes to `failed_jobs`.
        """,
      surprises: [
        """
        Nothing extends the reservation. If you raise `--timeout` (`max_runtime`) beyond it, a job that is still \
        running is marked as failed, or with more `--tries` (`max_deliveries`) runs a second time.
        """,
        "A worker that is killed uses up the job's only try.",
      ],
      sources: [
        "laravel/laravel 00443b2: config/queue.php",
        "laravel/framework 00805bb: src/Illuminate/Queue/Console/WorkCommand.php",
      ],
      example: Demonstration(
        shows: .dup, channel: "max_deliveries: 3", worker: "instances: 2, latency: 2m, max_runtime: 10m")),
    RealSystem(
      name: "hangfire", title: "Hangfire on PostgreSQL",
      defaults: """
        kind: queue, log: {protocol: raft, replicas: 1}, lease: 30m, max_deliveries: 11, counts: failures, dlq: true, \
        backoff: [\(fourthPowers(0...9, plus: 15))], late_ack: accepted, remembers: deliveries, fifo: false, \
        dedup: none, retention: forever
        """,
      reader: "pull: true", traits: Traits(renewsLease: false),
      behaviour: """
        A fetched job is invisible for 30 minutes. One that throws is retried ten times over about four hours, and \
        then stays in the Failed state.
        """,
      surprises: [
        "A job that runs for more than 30 minutes is started by a second worker, even if its retries are disabled.",
        """
        SQL Server storage with a `SlidingInvisibilityTimeout` renews it while the worker lives. For that, set \
        `lease: 5m, max_hold: forever`.
        """,
      ],
      caveats: ["Hangfire adds up to 29 random seconds to a wait for each retry so far. Here it adds none."],
      sources: [
        "HangfireIO/Hangfire 04a2b45: src/Hangfire.Core/AutomaticRetryAttribute.cs",
        "hangfire-postgres/Hangfire.PostgreSql 0e751a6: PostgreSqlStorageOptions.cs",
      ],
      example: Demonstration(shows: .dup, faults: "{slow: worker/1, by: 45m, for: 1m}", worker: "instances: 2")),
    RealSystem(
      name: "stripe_webhooks", title: "Stripe webhooks, live mode",
      defaults: """
        kind: topic, log: {protocol: ideal}, lease: 20s, max_deliveries: 15, backoff: 1m, max_backoff: 12h, counts: \
        calls, remembers: deliveries, fifo: false, dedup: none, retention: 3d
        """,
      traits: Traits(renewsLease: false, keepsUnread: false),
      facts: ProductFacts(fixed: ["backoff", "dlq", "fifo", "lease", "max_deliveries", "retention"]),
      behaviour: "Stripe calls each endpoint until it answers with 2xx, at growing intervals, for up to three days.",
      surprises: [
        "An event whose response is lost or late is sent again, although its work is done.",
        "One change can become two events with different ids, so only a key from the object prevents the duplicate.",
        "Events arrive in no order.",
      ],
      caveats: [
        """
        Stripe publishes neither its timeout nor its intervals. `lease`, `backoff`, `max_backoff` and \
        `max_deliveries` are unverified, and chosen so that the calls take almost three days.
        """
      ],
      sources: ["https://docs.stripe.com/webhooks", "https://docs.stripe.com/webhooks/process-undelivered-events"],
      example: Demonstration(shows: .dup, faults: "{drop: worker -> orders}")),
  ]

  static let platforms: [RealSystem] = [
    RealSystem(
      name: "lambda", title: "AWS Lambda",
      defaults: "kind: function, max_runtime: 3s, timeout: none",
      facts: ProductFacts(maxima: "max_runtime: 15m"),
      behaviour: "A function is stopped after three seconds, wherever it is. Its `Timeout` can be up to 15 minutes.",
      surprises: [
        "A function that is stopped keeps the effects of its earlier steps, and a retry repeats all of them.",
        "`kind: function` alone has the longest `max_runtime` that Lambda allows, not its default.",
      ],
      caveats: ["The timeouts and retries of its calls are those of your client library. Set them on each call."],
      sources: ["botocore 1.43.11: Lambda, CreateFunction"],
      example: Demonstration(
        shows: .dup, faults: "{slow: bank, by: 5s, for: 1s}", steps: "{effect: mail}, {call: bank}"))
  ]
}
