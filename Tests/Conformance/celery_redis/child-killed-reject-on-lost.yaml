# With task_acks_late and task_reject_on_worker_lost, only the child process of the pool is killed.
horizon: 30s
channels:
  letters: {product: celery_redis, on_crash: requeue}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, ack: after, do: [{effect: mail}]}
scenarios:
  child-killed-reject-on-lost:
    faults:
      - {crash: mailer/1, before: mail}
