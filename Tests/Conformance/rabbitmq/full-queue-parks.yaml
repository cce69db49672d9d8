# The length limit pushes the oldest messages to the dead-letter exchange.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: rabbitmq, max_waiting: 1, overflow: drop_oldest, dlq: true}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  full-queue-parks:
    load: {count: 3, every: 100ms}
    faults:
      - {down: mailer, at: 0s, for: 10s}
