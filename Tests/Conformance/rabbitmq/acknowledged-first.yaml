# A consumer acknowledges first, and is killed before the work.
horizon: 30s
channels:
  letters: {product: rabbitmq}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, ack: before, do: [{effect: mail}]}
scenarios:
  acknowledged-first:
    faults:
      - {crash: mailer/1, before: mail}
