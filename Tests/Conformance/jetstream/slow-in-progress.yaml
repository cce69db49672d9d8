# A slow consumer says that its work is in progress.
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, lease: 4s, max_hold: 1m}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  slow-in-progress:
    faults:
      - {slow: mailer/1, by: 8s, for: 1s}
