# All work takes longer than the idle time, on one consumer.
horizon: 30s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest, lease: 2s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, latency: 5s, do: [{effect: mail}]}
scenarios:
  slow-always-one-consumer:
    faults: []
