# Each piece of work is within the consumer timeout, but the last prefetched message waits for longer.
#| exploratory: true
#| real: {sweep: 500ms}
horizon: 30s
channels:
  letters: {product: rabbitmq, max_hold: 5s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, latency: 2s, do: [{effect: mail}]}
scenarios:
  timeout-of-prefetched:
    load: {count: 4, every: 10ms}
    faults: []
