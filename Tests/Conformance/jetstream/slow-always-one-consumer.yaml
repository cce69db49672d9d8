# All work takes longer than AckWait, on one consumer that pulls only when it is free.
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, lease: 2s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, latency: 5s, do: [{effect: mail}]}
scenarios:
  slow-always-one-consumer:
    faults: []
