import Primitives
import ProgressGraph

/// The defaults of the message brokers of Google Cloud and Azure.
extension RealSystem {
  static let cloudBrokers: [RealSystem] = [
    RealSystem(
      name: "pubsub", title: "Google Pub/Sub, pull subscription",
      defaults: """
        kind: topic, log: {protocol: ideal}, lease: 10s, max_hold: 1h, backoff: 0s, fifo: false, dedup: none, \
        retention: 7d
        """,
      reader: "prefetch: 1000",
      traits: Traits(deliveriesBeforeParking: 5, keepsUnread: false, hasOffsets: false, producerTimeout: .seconds(600)),
      facts: pubSub,
      tracing: Tracing(library: .pubSub, systems: ["gcp_pubsub"], namesSubscriptions: true),
      client: pubSubClient(buffering: "until the process dies or ten minutes have passed")),
    RealSystem(
      name: "pubsub_ordered", title: "Google Pub/Sub with ordering keys",
      defaults: """
        kind: topic, log: {protocol: ideal}, lease: 10s, max_hold: 1h, backoff: 0s, fifo: key, dedup: none, \
        retention: 7d
        """,
      reader: "partial: rest, prefetch: 1000",
      traits: Traits(deliveriesBeforeParking: 5, keepsUnread: false, hasOffsets: false, producerTimeout: .forever),
      facts: pubSub,
      tracing: Tracing(library: .pubSub, namesSubscriptions: true),
      client: pubSubClient(buffering: "until the process dies")),
    RealSystem(
      name: "servicebus", title: "Azure Service Bus queue",
      defaults: """
        kind: queue, log: {protocol: ideal}, lease: 1m, max_hold: 5m, max_deliveries: 10, dlq: true, backoff: 0s, \
        fifo: false, dedup: none, retention: forever
        """,
      facts: serviceBus,
      tracing: Tracing(library: .serviceBus, systems: ["servicebus", "azure_servicebus"], namesSubscriptions: true)),
    RealSystem(
      name: "servicebus_sessions", title: "Azure Service Bus queue with sessions",
      defaults: """
        kind: queue, log: {protocol: ideal}, lease: 1m, max_hold: 5m, max_deliveries: 10, dlq: true, backoff: 0s, \
        fifo: true, dedup: none, retention: forever
        """,
      facts: serviceBus,
      tracing: Tracing(library: .serviceBus, namesSubscriptions: true),
      client: [
        ClientDefault(
          .concurrency, "8", "the .NET processor works on eight sessions at once", see: "`MaxConcurrentSessions`")
      ]),
    RealSystem(
      name: "eventhubs", title: "Azure Event Hubs",
      defaults: """
        kind: topic, log: {protocol: ideal}, lease: 3m, max_hold: forever, counts: failures, fifo: true, \
        dedup: none, retention: 1h, start: latest
        """,
      // Azure Functions stores its position after an exception too, but not after a crash.
      functionReader: "batch: 100, partial: all, max_deliveries: 1", required: [.commit],
      facts: ProductFacts(offsetKeeper: .readerOrPlatform, maxima: "retention: 90d"),
      client: [
        ClientDefault(
          .onError, "skip", "the processor skips an event whose error the handler has caught",
          see: "the `catch` in the event handler")
      ]),
  ]

  private static func pubSubClient(buffering end: String) -> [ClientDefault] {
    [
      ClientDefault(
        .confirmation, "false", "`publish()` only buffers, \(end)", see: "what reads the result of `publish()`"),
      .threads(10, see: "the `scheduler` and `flow_control` of `subscribe()` in Python"),
    ]
  }

  private static let pubSub = ProductFacts(maxima: "lease: 10m, retention: 31d, max_deliveries: 100, backoff: 10m")
  private static let serviceBus = ProductFacts(maxima: "lease: 5m, dedup: 7d")
}
