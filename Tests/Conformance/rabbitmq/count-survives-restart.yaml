# The limit is 4 deliveries, and a fifth would succeed. The broker is killed in the third.
horizon: 30s
channels:
  letters: {product: rabbitmq, log: {protocol: raft, replicas: 1}, counts: all, max_deliveries: 4, dlq: true}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, do: [{call: bank, timeout: 2s}]}
  bank: {concurrency: 10, do: [{effect: charge}]}
scenarios:
  count-survives-restart:
    faults:
      - {drop: mailer -> bank, nth: 1}
      - {drop: mailer -> bank, nth: 2}
      - {drop: mailer -> bank, nth: 3}
      - {drop: mailer -> bank, nth: 4}
      - {crash: letters/broker, at: 5s}
      - {crash: letters/log/1, at: 5s}
