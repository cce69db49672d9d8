# Record 2 of 5 always fails; the error ends the loop, and the consumer is closed.
#| compare: effects
#| real: {defaults: [batch], one_batch: true}
horizon: 5m
channels:
  letters: {product: kafka, start: earliest, log: {protocol: raft, replicas: 1}}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer:
    trigger: {letters: {batch: 500, on_error: skip_rest}}
    do: [{effect: mail}]
scenarios:
  poison-ends-the-loop:
    load: {count: 5, every: 10ms}
    faults:
      - {down: mailer, at: 0s, for: 2s}
      - {poison: mailer/mail, nth: 2}
