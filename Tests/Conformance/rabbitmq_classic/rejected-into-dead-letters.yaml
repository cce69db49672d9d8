# The handler throws and rejects without requeueing.
horizon: 30s
channels:
  letters: {product: rabbitmq_classic, max_deliveries: 1, counts: failures, dlq: true}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  rejected-into-dead-letters:
    faults:
      - {poison: mailer/mail}
