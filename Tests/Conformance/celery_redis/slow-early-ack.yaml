# With the default early acknowledgement, a task outlasts the visibility timeout.
#| real: {sweep: 500ms}
horizon: 30s
channels:
  letters: {product: celery_redis, lease: 2s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, do: [{effect: mail}]}
scenarios:
  slow-early-ack:
    faults:
      - {slow: mailer/1, by: 5s, for: 1s}
