# A consumer is slow, and nothing claims.
horizon: 30s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  slow-without-claims:
    faults:
      - {slow: mailer/1, by: 5s, for: 1s}
