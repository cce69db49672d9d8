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
      reader: "prefetch: 1000", traits: Traits(deliveriesBeforeParking: 5, keepsUnread: false),
      facts: pubSub,
      tracing: Tracing(library: .pubSub, systems: ["gcp_pubsub"], namesSubscriptions: true),
      behaviour: """
        The acknowledgement deadline is ten seconds, and the client library extends it for up to an hour. A rejected \
        message returns at once.
        """,
      surprises: [
        "A repeated publish is a second message, even with exactly-once delivery.",
        "A dead-letter topic that has no subscription loses what it receives.",
        "A subscription that is idle for 31 days is deleted, with its messages.",
      ],
      sources: ["google-cloud-pubsub 2.44.1: Subscription, DeadLetterPolicy, FlowControl"],
      example: .lostConfirmation()),
    RealSystem(
      name: "pubsub_ordered", title: "Google Pub/Sub with ordering keys",
      defaults: """
        kind: topic, log: {protocol: ideal}, lease: 10s, max_hold: 1h, backoff: 0s, fifo: key, dedup: none, \
        retention: 7d
        """,
      reader: "partial: rest, prefetch: 1000", traits: Traits(deliveriesBeforeParking: 5, keepsUnread: false),
      facts: pubSub,
      tracing: Tracing(library: .pubSub, namesSubscriptions: true),
      behaviour: "A pull subscription that delivers the messages of each ordering key in order.",
      surprises: ["A redelivery brings back the later messages of its key too, even acknowledged ones."],
      sources: [
        "google-cloud-pubsub 2.44.1: Subscription, DeadLetterPolicy, FlowControl",
        "https://docs.cloud.google.com/pubsub/docs/ordering",
      ],
      example: Demonstration(
        shows: .dup, faults: "{drop: worker -> bank}", channel: "key: customer_id", reader: "batch: 3, window: 5s",
        steps: "{call: bank}", load: "{count: 3, every: 1ms, same: [customer_id]}")),
    RealSystem(
      name: "servicebus", title: "Azure Service Bus queue",
      defaults: """
        kind: queue, log: {protocol: ideal}, lease: 1m, max_hold: 5m, max_deliveries: 10, dlq: true, backoff: 0s, \
        fifo: false, dedup: none, retention: forever
        """,
      facts: serviceBus,
      tracing: Tracing(library: .serviceBus, systems: ["servicebus", "azure_servicebus"], namesSubscriptions: true),
      behaviour: """
        A message is locked for a minute, and the .NET processor renews the lock for five. After ten deliveries it \
        is dead-lettered.
        """,
      surprises: [
        "Every queue has a dead-letter queue, even if nothing monitors it.",
        "Redeliveries have no backoff, so a short outage of a dependency uses up all ten.",
        "The Python client renews no lock unless asked to. For it, set `max_hold: 1m`.",
      ],
      sources: [
        "https://learn.microsoft.com/azure/service-bus-messaging/message-transfers-locks-settlement",
        "https://learn.microsoft.com/azure/service-bus-messaging/service-bus-dead-letter-queues",
        "https://learn.microsoft.com/azure/service-bus-messaging/duplicate-detection",
        "Azure/azure-sdk-for-net: CreateQueueOptions.cs",
      ],
      example: .bankDown(for: "1m", .parked)),
    RealSystem(
      name: "servicebus_sessions", title: "Azure Service Bus queue with sessions",
      defaults: """
        kind: queue, log: {protocol: ideal}, lease: 1m, max_hold: 5m, max_deliveries: 10, dlq: true, backoff: 0s, \
        fifo: true, dedup: none, retention: forever
        """,
      facts: serviceBus,
      tracing: Tracing(library: .serviceBus, namesSubscriptions: true),
      behaviour: "One consumer at a time locks a session, and receives its messages in order.",
      surprises: ["Once a message is dead-lettered, its session continues without it."],
      sources: [
        "https://learn.microsoft.com/azure/service-bus-messaging/message-sessions",
        "https://learn.microsoft.com/azure/service-bus-messaging/service-bus-dead-letter-queues",
      ],
      example: .poison(.parked, channel: "key: customer_id")),
    RealSystem(
      name: "eventhubs", title: "Azure Event Hubs",
      defaults: """
        kind: topic, log: {protocol: ideal}, lease: 3m, max_hold: forever, fifo: true, dedup: none, retention: 1h, \
        start: latest
        """,
      required: [.commit],
      facts: ProductFacts(maxima: "retention: 90d"),
      behaviour: """
        Partitions are read in order, and the application decides when to store its position. There are no dead \
        letters.
        """,
      surprises: [
        "Events are kept for only one hour by default.",
        "A new Python consumer starts at the end. For .NET, set `start: earliest`.",
      ],
      sources: [
        "https://learn.microsoft.com/azure/event-hubs/event-hubs-features",
        "azure-eventhub 5.15.1: _consumer_client.py",
      ],
      example: .workerDown(for: "2h", .lost, channel: "start: earliest", reader: "commit: batch")),
  ]

  private static let pubSub = ProductFacts(maxima: "lease: 10m, retention: 31d, max_deliveries: 100")
  private static let serviceBus = ProductFacts(maxima: "lease: 5m, dedup: 7d")
}
