# Observed on librdkafka 2.16.0 against its MOCK broker: the client committed a record in the background while it was worked on, and kill -9 lost it.
channels:
  letters: {product: kafka_librdkafka, partitions: 1, lease: 6s, start: earliest}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: {letters: {commit: 1s}}, latency: 2s, do: [{effect: mail}]}
scenarios:
  killed-in-work-longer-than-commit-interval:
    load: {count: 2, every: 1ms}
    faults: [{crash: mailer, before: mail}]
    outcome: [LOST]
