# With task_acks_late, one run outlasts the visibility timeout.
#| real: {sweep: 500ms}
horizon: 30s
channels:
  letters: {product: celery_redis, lease: 2s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, ack: after, do: [{effect: mail}]}
scenarios:
  slow-once-late-ack:
    faults:
      - {slow: mailer/1, by: 5s, for: 1s}
