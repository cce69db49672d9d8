# The default poll and commit find ten records of 1 s, with 6 s allowed between polls.
#| real: {defaults: [batch], one_batch: true}
horizon: 1m
channels:
  letters: {product: kafka, start: earliest, log: {protocol: raft, replicas: 1}, lease: 6s, max_hold: 6s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer:
    trigger: {letters: {batch: 500, on_error: retry}}
    latency: 1s
    do: [{effect: mail}]
scenarios:
  poll-default:
    load: {count: 10, every: 10ms}
    faults:
      - {down: mailer, at: 0s, for: 2s}
