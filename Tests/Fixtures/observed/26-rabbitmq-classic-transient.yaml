# Observed on RabbitMQ 4.2.5, pika 1.5.2: 3 confirmed messages without delivery_mode=2 (pika's default) were gone from a durable classic queue after kill -9. Persistent ones survived.
channels:
  letters: {product: rabbitmq_classic, log: {protocol: raft, replicas: 1, sync: never, unsynced: memory}}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  classic-broker-killed-default-publish:
    load: 3
    faults: [{down: mailer, at: 0s, for: 20s}, {crash: letters/broker, at: 5s}, {crash: letters/log/1, at: 5s}]
    outcome: [LOST]
