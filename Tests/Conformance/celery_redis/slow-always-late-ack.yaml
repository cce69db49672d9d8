# With task_acks_late, every run outlasts the visibility timeout.
#| real: {sweep: 500ms}
horizon: 60s
channels:
  letters: {product: celery_redis, lease: 3s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, ack: after, latency: 5s, do: [{effect: mail}]}
scenarios:
  slow-always-late-ack:
    faults: []
