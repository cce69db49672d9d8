# The limit is one delivery and the prefetch count is 1. A consumer is killed while two further messages wait.
#| exploratory: true
horizon: 4m
channels:
  letters: {product: rabbitmq, max_deliveries: 1}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: {letters: {prefetch: 0}}, latency: 2s, do: [{effect: mail}]}
scenarios:
  crash-spares-unfetched:
    load: {count: 3, every: 100ms}
    faults:
      - {crash: mailer, after: mail}
