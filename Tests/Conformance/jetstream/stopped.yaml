# A consumer is stopped for longer than AckWait.
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, lease: 2s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  stopped:
    faults:
      - {pause: mailer/1, before: mail, for: 5s}
