# A delivery outlasts the consumer timeout by seconds. The broker looks once a minute, as by default.
#| exploratory: true
#| limit:
#|   model: [DUP]
#|   because: >-
#|     The model ends a delivery exactly at `max_hold`. RabbitMQ does so up to a minute later.
horizon: 30s
channels:
  letters: {product: rabbitmq, max_hold: 3s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  timeout-between-sweeps:
    faults:
      - {slow: mailer/1, by: 8s, for: 1s}
