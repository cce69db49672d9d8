# The limit is one delivery, and the broker is killed during it.
#| exploratory: true
horizon: 60s
channels:
  letters: {product: rabbitmq, log: {protocol: raft, replicas: 1}, max_deliveries: 1, dlq: true}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, latency: 10s, do: [{effect: mail}]}
scenarios:
  broker-killed-in-last-delivery:
    faults:
      - {crash: letters/broker, at: 5s}
      - {crash: letters/log/1, at: 5s}
