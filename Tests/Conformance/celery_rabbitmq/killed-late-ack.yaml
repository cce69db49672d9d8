# With task_acks_late, a worker is killed before the work.
horizon: 30s
channels:
  letters: {product: celery_rabbitmq}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, ack: after, do: [{effect: mail}]}
scenarios:
  killed-late-ack:
    faults:
      - {crash: mailer/1, before: mail}
