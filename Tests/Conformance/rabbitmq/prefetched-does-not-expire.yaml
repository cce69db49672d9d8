# The time to live passes for a message that waits in a consumer.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: rabbitmq, retention: 3s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, latency: 5s, do: [{effect: mail}]}
scenarios:
  prefetched-does-not-expire:
    load: {count: 2, every: 100ms}
    faults: []
