# One of two consumers fetches three messages at once. AckWait runs for all while it works on the first.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, lease: 5s}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: {letters: {batch: 3}}, instances: 2, latency: 3s, do: [{effect: mail}]}
scenarios:
  batch-waits-too-long:
    load: {count: 3, every: 100ms}
    faults:
      - {down: mailer, at: 0s, for: 2s}
