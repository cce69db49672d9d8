# With task_acks_late, a run outlasts the visibility timeout by seconds. Workers look for such tasks every 100 s, as by
# default.
#| exploratory: true
#| limit:
#|   model: [DUP]
#|   because: >-
#|     The model restores a task exactly at the end of the `lease`. Celery does so up to 100 s later.
horizon: 30s
channels:
  letters: {product: celery_redis, lease: 2s}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, ack: after, do: [{effect: mail}]}
scenarios:
  slow-between-sweeps:
    faults:
      - {slow: mailer/1, by: 5s, for: 1s}
