# `consume(500)` finds ten records of 1 s, and a commit follows, with 6 s allowed between polls.
horizon: 1m
channels:
  letters: {product: kafka_librdkafka, start: earliest, log: {protocol: raft, replicas: 1}, lease: 6s, max_hold: 6s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer:
    trigger: {letters: {batch: 500, commit: batch, on_error: retry}}
    ack: after
    latency: 1s
    do: [{effect: mail}]
scenarios:
  poll-of-500:
    load: {count: 10, every: 10ms}
    faults:
      - {down: mailer, at: 0s, for: 2s}
