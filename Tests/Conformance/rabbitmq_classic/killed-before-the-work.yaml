# A consumer is killed before the work.
horizon: 4m
channels:
  letters: {product: rabbitmq_classic}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  killed-before-the-work:
    faults:
      - {crash: mailer/1, before: mail}
