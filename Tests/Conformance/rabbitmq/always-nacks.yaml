# The handler always throws and calls basic.nack.
#| limit:
#|   model: [STUCK]
#|   because: >-
#|     The entry describes RabbitMQ 4.3. Version 4.2 counts `basic.nack` towards the limit.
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
