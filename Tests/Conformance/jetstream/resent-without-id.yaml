# The sender misses the confirmation and sends again, without Nats-Msg-Id.
horizon: 30s
channels:
  letters: {product: jetstream, partitions: 1}
nodes:
  shop: {kind: client, do: [{publish: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  resent-without-id:
    faults:
      - {drop: letters -> shop}
