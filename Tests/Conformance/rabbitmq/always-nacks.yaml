# The handler always throws and calls basic.nack.
horizon: 30s
channels:
  letters: {product: rabbitmq}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, latency: 200ms, do: [{effect: mail}]}
scenarios:
  always-nacks:
    faults:
      - {poison: mailer/mail}
