# All work takes longer than the idle time, on two consumers.
horizon: 30s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest, lease: 2s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, latency: 5s, do: [{effect: mail}]}
scenarios:
  slow-always:
    faults: []
