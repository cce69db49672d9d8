# Observed on Celery 5.7.0, Redis 8.8.0: with task_acks_late, kill -9 of the pool's child alone lost the task. When the whole worker is killed, it comes again.
channels:
  letters: {product: celery_redis, on_crash: fail}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, ack: after, do: [{effect: mail}]}
scenarios:
  late-only-the-child-killed:
    faults: [{crash: mailer/1, before: mail}]
    outcome: [LOST]
