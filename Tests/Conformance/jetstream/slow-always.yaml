# All work takes longer than AckWait, on two consumers.
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, lease: 2s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, latency: 5s, do: [{effect: mail}]}
scenarios:
  slow-always:
    faults: []
