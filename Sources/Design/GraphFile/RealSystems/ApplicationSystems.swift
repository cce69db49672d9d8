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
      facts: ProductFacts(fixed: ["max_hold"])),
    RealSystem(
      name: "hangfire", title: "Hangfire on PostgreSQL",
      defaults: """
        kind: queue, log: {protocol: raft, replicas: 1}, lease: 30m, max_deliveries: 11, counts: failures, dlq: true, \
        backoff: [\(fourthPowers(0...9, plus: 15))], late_ack: accepted, remembers: deliveries, fifo: false, \
        dedup: none, retention: forever
        """,
      reader: "pull: true", traits: Traits(renewsLease: false),
      client: [
        ClientDefault(.concurrency, "5", "a server has five threads for each CPU, up to 20", see: "`WorkerCount`")
      ]),
    RealSystem(
      name: "stripe_webhooks", title: "Stripe webhooks, live mode",
      defaults: """
        kind: topic, log: {protocol: ideal}, lease: 20s, max_deliveries: 15, backoff: 1m, max_backoff: 12h, counts: \
        calls, remembers: deliveries, fifo: false, dedup: none, retention: 3d
        """,
      traits: Traits(renewsLease: false, keepsUnread: false),
      facts: ProductFacts(fixed: ["backoff", "dlq", "fifo", "lease", "max_deliveries", "retention"])),
  ]

  static let platforms: [RealSystem] = [
    RealSystem(
      name: "lambda", title: "AWS Lambda",
      defaults: "kind: function, max_runtime: 3s, timeout: none",
      // Longer timeouts need Managed Instances, and moving there is more than an edit of a setting.
      facts: ProductFacts(maxima: "max_runtime: 30m"))
  ]
}
