# The control of poll-default: `max_poll_records=1`.
#| compare: effects
#| real: {one_batch: true}
horizon: 1m
channels:
  letters: {product: kafka, start: earliest, log: {protocol: raft, replicas: 1}, lease: 6s, max_hold: 6s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer:
    trigger: {letters: {batch: 1, on_error: retry}}
    latency: 1s
    do: [{effect: mail}]
scenarios:
  poll-of-one:
    load: {count: 10, every: 10ms}
    faults:
      - {down: mailer, at: 0s, for: 2s}
