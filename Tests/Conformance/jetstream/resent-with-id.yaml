# The sender misses the confirmation and sends again, with Nats-Msg-Id.
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1, dedup: 2m}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  resent-with-id:
    faults:
      - {drop: letters -> shop}
