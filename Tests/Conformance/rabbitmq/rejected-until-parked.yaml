# The handler always throws and calls basic.reject. The queue has a dead-letter exchange.
horizon: 30s
channels:
  letters: {product: rabbitmq, counts: all, max_deliveries: 3, dlq: true}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  rejected-until-parked:
    faults:
      - {poison: mailer/mail}
