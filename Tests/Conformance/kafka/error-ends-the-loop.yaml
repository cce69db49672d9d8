# Record 2 of 5 fails once; the error ends the loop, and the consumer is closed.
#| compare: effects
#| real: {defaults: [batch], one_batch: true}
horizon: 1m
channels:
  letters: {product: kafka, start: earliest, log: {protocol: raft, replicas: 1}}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer:
    trigger: {letters: {batch: 500, on_error: skip_rest}}
    do: [{call: post, timeout: 3s}]
  post: {do: [{effect: mail}]}
scenarios:
  error-ends-the-loop:
    load: {count: 5, every: 10ms}
    faults:
      - {down: mailer, at: 0s, for: 2s}
      - {drop: mailer -> post, nth: 2}
