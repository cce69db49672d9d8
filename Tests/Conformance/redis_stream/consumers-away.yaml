# Entries are added before any consumer has started.
horizon: 30s
channels:
  letters: {product: redis_stream, partitions: 1, start: earliest}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  consumers-away:
    load: {count: 3, every: 100ms}
    faults:
      - {down: mailer, at: 0s, for: 10s}
