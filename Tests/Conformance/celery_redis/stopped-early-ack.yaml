# A worker with the default early acknowledgement is stopped for longer than the visibility timeout.
#| exploratory: true
#| real: {sweep: 500ms}
horizon: 30s
channels:
  letters: {product: celery_redis, lease: 2s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, latency: 500ms, do: [{effect: mail}]}
scenarios:
  stopped-early-ack:
    faults:
      - {pause: mailer/1, before: mail, for: 6s}
