# The broker is killed with three unread persistent messages.
horizon: 30s
channels:
  letters: {product: rabbitmq_classic}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  broker-killed-persistent:
    load: {count: 3, every: 100ms}
    faults:
      - {down: mailer, at: 0s, for: 10s}
      - {crash: letters/broker, at: 5s}
      - {crash: letters/log/1, at: 5s}
