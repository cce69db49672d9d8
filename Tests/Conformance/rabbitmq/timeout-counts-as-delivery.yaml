# The limit is one delivery, and it outlasts the consumer timeout.
#| exploratory: true
#| real: {sweep: 500ms}
#| limit:
#|   model: [DUP]
#|   because: >-
#|     The entry describes RabbitMQ 4.3. Version 4.2 counts a consumer timeout towards the limit.
horizon: 30s
channels:
  letters: {product: rabbitmq, max_hold: 3s, max_deliveries: 1, dlq: true}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  timeout-counts-as-delivery:
    faults:
      - {slow: mailer/1, by: 8s, for: 1s}
