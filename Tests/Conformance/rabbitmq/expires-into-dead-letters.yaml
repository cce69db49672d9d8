# The time to live passes before a consumer starts. The queue has a dead-letter exchange.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: rabbitmq, retention: 3s, dlq: true}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  expires-into-dead-letters:
    faults:
      - {down: mailer, at: 0s, for: 10s}
