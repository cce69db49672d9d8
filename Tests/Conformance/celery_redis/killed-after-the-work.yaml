# With task_acks_late, a worker is killed after the work.
#| real: {sweep: 500ms}
horizon: 30s
channels:
  letters: {product: celery_redis, lease: 2s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, ack: after, do: [{effect: mail}]}
scenarios:
  killed-after-the-work:
    faults:
      - {crash: mailer/1, after: mail}
