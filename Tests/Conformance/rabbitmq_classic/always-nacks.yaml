# The handler always throws and calls basic.nack.
horizon: 15s
channels:
  letters: {product: rabbitmq_classic}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, latency: 300ms, do: [{effect: mail}]}
scenarios:
  always-nacks:
    faults:
      - {poison: mailer/mail}
