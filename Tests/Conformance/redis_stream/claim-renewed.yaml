# A slow consumer resets the idle time of its own entry with XCLAIM.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest, lease: 4s, max_hold: 1m}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  claim-renewed:
    faults:
      - {slow: mailer/1, by: 8s, for: 1s}
