# With task_acks_late, only the child process of the pool is killed.
horizon: 60s
channels:
  letters: {product: celery_rabbitmq, on_crash: fail}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, instances: 2, ack: after, do: [{effect: mail}]}
scenarios:
  child-killed:
    faults:
      - {crash: mailer/1, before: mail}
