# A living consumer takes longer than the idle time at which the other one claims.
horizon: 30s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest, lease: 2s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  slow-once:
    faults:
      - {slow: mailer/1, by: 5s, for: 1s}
