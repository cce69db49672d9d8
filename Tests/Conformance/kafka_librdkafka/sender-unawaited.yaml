# The sender neither waits nor flushes. Its second record stays in the buffer through an outage of ten seconds.
#| compare: effects
#| real: {defaults: [await]}
horizon: 1m
channels:
  letters: {product: kafka_librdkafka, start: earliest, log: {protocol: raft, replicas: 1}}
nodes:
  shop: {kind: client, do: [{publish: letters, await: false}]}
  mailer:
    trigger: letters
    do: [{effect: mail}]
scenarios:
  sender-unawaited:
    load: {count: 2, every: 4s}
    faults:
      - {down: mailer, at: 0s, for: 15s}
      - {crash: letters/broker, at: 2s, restart: 10s}
      - {crash: letters/log/1, at: 2s, restart: 10s}
