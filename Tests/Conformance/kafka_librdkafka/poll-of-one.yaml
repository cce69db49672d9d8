# The control of poll-of-500: one record, and then a commit.
#| compare: effects
horizon: 1m
channels:
  letters: {product: kafka_librdkafka, start: earliest, log: {protocol: raft, replicas: 1}, lease: 6s, max_hold: 6s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer:
    trigger: {letters: {batch: 1, commit: batch, on_error: retry}}
    ack: after
    latency: 1s
    do: [{effect: mail}]
scenarios:
  poll-of-one:
    load: {count: 10, every: 10ms}
    faults:
      - {down: mailer, at: 0s, for: 2s}
