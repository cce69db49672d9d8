# MaxAge passes before a consumer starts.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, retention: 3s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  expires-unread:
    faults:
      - {down: mailer, at: 0s, for: 10s}
