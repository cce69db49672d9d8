# MaxMsgs drops messages that no consumer has read.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, max_waiting: 1, overflow: drop_oldest}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  full-stream-drops:
    load: {count: 3, every: 100ms}
    faults:
      - {down: mailer, at: 0s, for: 10s}
