# A consumer is killed between the work and the acknowledgement.
horizon: 4m
channels:
  letters: {product: rabbitmq}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  killed-after-the-work:
    faults:
      - {crash: mailer/1, after: mail}
