# The length limit drops the oldest messages.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: rabbitmq_classic, max_waiting: 1, overflow: drop_oldest}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  full-queue-drops:
    load: {count: 3, every: 100ms}
    faults:
      - {down: mailer, at: 0s, for: 10s}
