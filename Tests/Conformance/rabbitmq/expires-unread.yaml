# The time to live passes before a consumer starts.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: rabbitmq, retention: 3s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, do: [{effect: mail}]}
scenarios:
  expires-unread:
    faults:
      - {down: mailer, at: 0s, for: 10s}
