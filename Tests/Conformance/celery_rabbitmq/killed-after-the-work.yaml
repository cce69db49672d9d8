# With task_acks_late, a worker is killed after the work.
horizon: 30s
channels:
  letters: {product: celery_rabbitmq}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, ack: after, do: [{effect: mail}]}
scenarios:
  killed-after-the-work:
    faults:
      - {crash: mailer/1, after: mail}
