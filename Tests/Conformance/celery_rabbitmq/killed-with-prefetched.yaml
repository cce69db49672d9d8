# A worker is killed after its first task, while it holds two more.
#| exploratory: true
horizon: 30s
channels:
  letters: {product: celery_rabbitmq}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, latency: 1s, do: [{effect: mail}]}
scenarios:
  killed-with-prefetched:
    load: {count: 3, every: 100ms}
    faults:
      - {crash: mailer, after: mail}
