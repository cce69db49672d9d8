# Observed on RabbitMQ 4.2.5, pika 1.5.2: a quorum queue allowed 5 deliveries. The broker got kill -9 in the fourth; it dead-lettered after the fifth. Here a sixth would succeed.
channels:
  letters: {product: rabbitmq, log: {protocol: raft, replicas: 1}, counts: all, max_deliveries: 5, dlq: true}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, do: [{call: bank}]}
  bank: {do: [{effect: mail}]}
scenarios:
  broker-killed-between-rejections:
    faults: [{drop: mailer -> bank, nth: 1}, {drop: mailer -> bank, nth: 2}, {drop: mailer -> bank, nth: 3}, {drop: mailer -> bank, nth: 4}, {drop: mailer -> bank, nth: 5}, {crash: letters/broker, at: 3500ms}, {crash: letters/log/1, at: 3500ms}]
    outcome: [PARKED]
