# One delivery takes longer than AckWait.
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, lease: 2s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  slow-once:
    faults:
      - {slow: mailer/1, by: 5s, for: 1s}
