# The group is created with `$` after the entry was added.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: redis_stream, partitions: 1, start: latest}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  group-starts-at-the-end:
    faults:
      - {down: mailer, at: 0s, for: 10s}
