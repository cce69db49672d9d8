# The consumer is created with DeliverNew after the message was stored.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, start: latest}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  consumer-starts-at-the-end:
    faults:
      - {down: mailer, at: 0s, for: 10s}
