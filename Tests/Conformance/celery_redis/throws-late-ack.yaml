# With task_acks_late, the task throws.
horizon: 30s
channels:
  letters: {product: celery_redis}
nodes:
  shop: {kind: client, do: [{send: letters}]}
  mailer: {trigger: letters, ack: after, do: [{effect: mail}]}
scenarios:
  throws-late-ack:
    faults:
      - {poison: mailer/mail}
