# With task_acks_late, one run outlasts the hard time limit.
#| exploratory: true
#| real: {sweep: 500ms}
horizon: 30s
channels:
  letters: {product: celery_redis, lease: 6s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, ack: after, max_runtime: 2s, do: [{effect: mail}]}
scenarios:
  time-limit-late-ack:
    faults:
      - {slow: mailer, by: 8s, for: 1s}
