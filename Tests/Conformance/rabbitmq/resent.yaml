# The sender misses the confirm and sends again.
horizon: 30s
channels:
  letters: {product: rabbitmq}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  resent:
    faults:
      - {drop: letters -> shop}
