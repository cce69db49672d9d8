# Observed on RabbitMQ 4.2.5, pika 1.5.2: basic.nack counted towards the limit: dropped after 21 deliveries.
channels:
  letters: {product: rabbitmq, counts: all}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  always-nacks:
    faults: [{poison: mailer/mail}]
    outcome: [LOST]
