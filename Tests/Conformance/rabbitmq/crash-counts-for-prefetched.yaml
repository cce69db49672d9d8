# The limit is one delivery. A consumer is killed while it holds two further messages that it has not begun.
#| exploratory: true
horizon: 4m
channels:
  letters: {product: rabbitmq, max_deliveries: 1}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, latency: 2s, do: [{effect: mail}]}
scenarios:
  crash-counts-for-prefetched:
    load: {count: 3, every: 100ms}
    faults:
      - {crash: mailer, after: mail}
